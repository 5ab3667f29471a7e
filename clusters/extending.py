"""How an app adds to the apps before it: its `extension.py` has one value, `EXTENSION`, installed at the start."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, partial
from importlib import import_module
from typing import cast

from django.apps import AppConfig, apps
from django.dispatch import Signal

from clusters.domain.values.tables import Addition


@dataclass(frozen=True, kw_only=True)
class Extension:
    """All that an app adds. Most additions are made by `plus` of a table, such as `CATALOGUE.plus(SENTENCES)`."""

    stored: tuple[Addition, ...] = ()  # classes that can be stored, and their tables
    actions: tuple[Addition, ...] = ()
    rules: tuple[Addition, ...] = ()  # what the core asks before it decides
    texts: tuple[Addition, ...] = ()
    pages: tuple[Addition, ...] = ()  # tabs, panels, links, and the regions of live pages
    signals: tuple[Addition, ...] = ()  # made by `on`, and other functions that are told of something
    # These are dotted names, because most commands do not need them, and they are slow to load.
    api: tuple[str, ...] = ()  # modules or packages with addresses of the API
    api_kinds: tuple[str, ...] = ()  # tables of `StoredKind`: rows whose changes programs can follow
    workers: tuple[str, ...] = ()  # classes or functions that return a worker

    @property
    def additions(self) -> tuple[Addition, ...]:
        return (*self.stored, *self.actions, *self.rules, *self.texts, *self.pages, *self.signals)

    def install(self) -> None:
        """Add all of it."""
        for addition in self.additions:
            addition.install()


def on(signal: Signal, receiver: Callable[..., object], sender: object = None) -> Addition:
    """Return the addition that calls the receiver for each such signal."""
    return Addition(partial(signal.connect, receiver, sender=sender))


class App(AppConfig):
    """An app of the console. The order of `INSTALLED_APPS` is the order in which the apps add."""

    @cached_property
    def extension(self) -> Extension:
        return cast(Extension, import_module(f"{self.name}.extension").EXTENSION)

    def ready(self) -> None:
        self.extension.install()


def extensions() -> list[Extension]:
    """Return the extensions of all apps, in their order."""
    return [app.extension for app in apps.get_app_configs() if isinstance(app, App)]
