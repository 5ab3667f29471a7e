"""How an app adds to the apps before it: its `extension.py` has one value, `EXTENSION`, installed at the start."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, partial
from importlib import import_module
from typing import cast

from django.apps import AppConfig, apps
from django.dispatch import Signal

from clusters.domain.values.registries import Registration


@dataclass(frozen=True, kw_only=True)
class Extension:
    """All that an app adds. Most registrations come from a registry, as in `CATALOGUE.register(SENTENCES)`."""

    stored: tuple[Registration, ...] = ()  # classes that can be stored, and their tables
    actions: tuple[Registration, ...] = ()
    rules: tuple[Registration, ...] = ()  # what the core asks before it decides
    texts: tuple[Registration, ...] = ()
    pages: tuple[Registration, ...] = ()  # tabs, panels, links, and the regions of live pages
    signals: tuple[Registration, ...] = ()  # made by `on`, and other functions that are told of something
    # These are dotted names, because most commands do not need them, and they are slow to load.
    api: tuple[str, ...] = ()  # modules or packages with endpoints of the API
    api_kinds: tuple[str, ...] = ()  # tables of `StoredKind`: rows whose changes programs can follow
    workers: tuple[str, ...] = ()  # classes or functions that return a worker

    @property
    def registrations(self) -> tuple[Registration, ...]:
        return (*self.stored, *self.actions, *self.rules, *self.texts, *self.pages, *self.signals)

    def install(self) -> None:
        """Add all of it."""
        for registration in self.registrations:
            registration.install()


def on(signal: Signal, receiver: Callable[..., object], sender: object = None) -> Registration:
    """Return the registration that calls the receiver for each such signal."""
    return Registration(partial(signal.connect, receiver, sender=sender))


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
