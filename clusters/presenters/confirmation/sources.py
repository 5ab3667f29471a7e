"""What a confirmation is made of."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum

from clusters.domain.commands import Command
from clusters.domain.forecast import Forecast
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.values.impact import NO_HARM, Impact, RoleInterruption
from clusters.presenters.forecasts.forecast import NO_FORECAST, Foresight
from clusters.presenters.words.tones import Tone


class Place(StrEnum):
    """Where the block stands. Its requests send this along."""

    DIALOG = "dialog"
    DRAIN = "drain"
    PATCHING = "patching"
    PAGE = "page"  # a forecast with the width of a page
    PANEL = "panel"  # a forecast beside something else

    @property
    def holds_impact(self) -> bool:
        """Whether a form confirms what the block shows."""
        return self not in (Place.PAGE, Place.PANEL)

    @property
    def is_wide(self) -> bool:
        return self in (Place.DRAIN, Place.PAGE)


@dataclass(frozen=True, slots=True)
class Effect:
    """A message of the action. Without a tone, it is a note."""

    message: Message
    tone: Tone = ""
    is_usual: bool = False  # the action always has it


@dataclass(frozen=True, slots=True)
class SettingChange:
    label: str
    now: str
    afterwards: str


@dataclass(frozen=True, slots=True)
class Readiness:
    """The verdict of a page that has no forecast."""

    text: str
    is_yes: bool
    detail: str = ""


@dataclass(frozen=True, slots=True)
class Sources:
    """`impact` is the one that the form holds. `causes` explain it, as far as they still agree with it."""

    state: State
    place: Place
    impact: Impact = NO_HARM
    causes: Sequence[RoleInterruption] = ()
    selected: Sequence[Key] = ()
    refusals: Mapping[Key, Message] = field(default_factory=dict)
    targets: Mapping[str, str] = field(default_factory=dict)  # by role
    effects: Sequence[Effect] = ()
    foresight: Foresight = NO_FORECAST
    readiness: Readiness | None = None
    settings: Sequence[SettingChange] = ()
    is_simulated_fault: bool = False  # it can be removed again
    is_in_move: bool = False  # its dialog shows the selected roles itself
    command: type[Command] | None = None  # the class of the commands, if they are possible
    limits: Sequence[str] = ()  # of the verdict, which the effects show

    @property
    def forecast(self) -> Forecast:
        return self.foresight.forecast or Forecast(())

    @property
    def selected_roles(self) -> list[str]:
        return [key.id for key in self.selected if key.kind in ("role", "vm")]

    @property
    def drained_node(self) -> str:
        subject = self.foresight.subject
        return "" if subject.lost else subject.node

    def finding(self, code: str) -> Message | None:
        return next((finding for finding in self.forecast.findings if finding.code == code), None)
