"""The functions that write set-ups. The settings name their module, because they also know virtual machines."""

from collections.abc import Mapping, Sequence
from datetime import datetime, tzinfo
from importlib import import_module
from typing import Protocol, cast

from django.conf import settings

from clusters.domain.messages import Message
from clusters.domain.state import State


class SetupDifference(Protocol):
    """Something that a copy cannot have. It `matters` if a rehearsal may end differently."""

    @property
    def what(self) -> Message: ...
    @property
    def effect(self) -> Message: ...
    @property
    def matters(self) -> bool: ...


class SetupFormat(Protocol):
    """See `clustermgr/server/backend_table/setups.py`."""

    def differences(self, state: State) -> Sequence[SetupDifference]: ...
    def replaced_ids(self, state: State, numbers: Mapping[str, int] | None = None) -> dict[str, str]: ...
    def replaced_setup(
        self, state: State, at: datetime, zone: tzinfo, name: str, earlier: Mapping[str, int] | None = None
    ) -> tuple[str, dict[str, int]]: ...
    def write_setup(self, state: State, at: datetime, zone: tzinfo, name: str, replace_names: bool = False) -> str: ...


def setup_format() -> SetupFormat:
    return cast(SetupFormat, import_module(settings.BACKEND_SETUPS))
