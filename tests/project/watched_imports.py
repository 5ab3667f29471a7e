"""Starts Django, imports the modules that its input names, and prints as JSON what changed the values of other modules.

It must be a process of its own, in which none of them is imported yet.
"""

import json
import sys
from importlib import import_module
from importlib.machinery import PathFinder, SourceFileLoader

import django
from django.contrib.auth import signals as auth_signals
from django.db.models import signals as model_signals
from django.dispatch import Signal

START = "the start"
CONTAINERS = (dict, list, set)


class Watcher:
    """Compares the sizes of all containers and signals before and after the code of each module."""

    def __init__(self, packages):
        self.packages = packages
        self.running = [START]
        self.names = {}  # by the id of each container
        self.containers = []
        self.sizes = []
        self.changes = set()

    def find_spec(self, name, path, target=None):
        spec = PathFinder.find_spec(name, path) if name.partition(".")[0] in self.packages else None
        if spec and spec.loader:
            spec.loader = Loader(name, spec.origin, self)
        return spec

    def watch(self, name, value):
        container = value.receivers if isinstance(value, Signal) else value
        if isinstance(container, CONTAINERS) and id(container) not in self.names:
            self.names[id(container)] = name, type(value).__name__
            self.containers.append(container)
            self.sizes.append(len(container))
            for key, part in value.items() if isinstance(value, dict) else ():
                self.watch(f"{name}[{key!r}]", part)

    def watch_module(self, module):
        for name, value in vars(module).items():
            if not name.startswith("__"):
                self.watch(f"{module.__name__}.{name}", value)

    def compare(self):
        sizes = list(map(len, self.containers))
        if sizes != self.sizes:
            found = zip(self.containers, self.sizes, sizes, strict=True)
            self.changes |= {(self.running[-1], *self.names[id(one)]) for one, old, new in found if old != new}
            self.sizes = sizes


class Loader(SourceFileLoader):
    def __init__(self, name, path, watcher):
        super().__init__(name, path)
        self.watcher = watcher

    def exec_module(self, module):
        self.watcher.compare()
        self.watcher.running.append(module.__name__)
        super().exec_module(module)
        self.watcher.compare()
        self.watcher.running.pop()
        self.watcher.watch_module(module)


def main():
    names = sys.stdin.read().split()
    watcher = Watcher({name.partition(".")[0] for name in names})
    for module in (auth_signals, model_signals):  # libraries connect to those of requests when they are imported
        watcher.watch_module(module)
    sys.meta_path.insert(0, watcher)
    django.setup()
    for name in names:
        import_module(name)
    print(json.dumps(sorted(watcher.changes)))


if __name__ == "__main__":
    main()
