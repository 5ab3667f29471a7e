"""The field `risk` in the answers to `?check=yes`, and in requests for approval."""

from collections.abc import Iterable
from typing import Literal, cast

from clusters.domain.actions.command_risks import risk_of
from clusters.domain.actions.definition import Risk
from clusters.domain.commands import Command
from clusters.domain.state import State

RiskName = Literal["harmless", "reversible", "interrupts", "destroys"]
RISK = (
    "What the request would do now, by its content and the state. Approval and the scope follow it. `confirm` "
    "follows the risk that the action declares, which may be lower."
)


def risk_name(commands: Iterable[Command], state: State) -> RiskName:
    """Return the highest risk of the commands; without any, "harmless"."""
    return name_of_risk(max((risk_of(command, state) for command in commands), default=Risk.HARMLESS))


def name_of_risk(risk: Risk) -> RiskName:
    return cast(RiskName, risk.name.lower())
