"""The steps of an incident or a handover, as values."""

from dataclasses import dataclass

SHOWN_STEPS = 3


@dataclass(frozen=True, slots=True)
class NextStep:
    """A step with a button: a link to a page, or the dialog of an action."""

    title: str
    text: str
    label: str
    href: str
    is_action: bool = False
    role: str = ""  # whose reason the text gives
    node: str = ""  # to which it moves roles back
    is_advice: bool = False  # the console cannot tell when it is done


@dataclass(frozen=True, slots=True)
class StepList:
    """The content of `clusters/incidents/incidentsteps.html`."""

    steps: tuple[NextStep, ...]

    @property
    def shown(self) -> tuple[NextStep, ...]:
        return self.steps[:SHOWN_STEPS]

    @property
    def folded(self) -> tuple[NextStep, ...]:
        return self.steps[SHOWN_STEPS:]

    @property
    def primary(self) -> NextStep | None:
        """The step whose button is highlighted."""
        return next((step for step in self.shown if not step.is_advice), None)
