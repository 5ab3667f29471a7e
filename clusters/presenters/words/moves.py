"""Where a moving role goes, and its present step."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.items import Role
from clusters.domain.observing import move_steps
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence

STEP_WORDS = {
    move_steps.GOING_OFFLINE: lazy("Stopping"),
    move_steps.SAVING: lazy("Saving"),
    move_steps.SHUTTING_DOWN: lazy("Shutting down"),
    move_steps.TURNING_OFF: lazy("Turning off"),
    move_steps.COMING_ONLINE: lazy("Starting"),
    move_steps.RESTORING: lazy("Restoring"),
    move_steps.STARTING: lazy("Starting"),
}


def target_text(role: Role, names: Names) -> str:
    """Return "To NODE", or "" if the role has no known target."""
    return _("To %(node)s") % {"node": names.get(role.target, role.target)} if role.target else ""


def step_word(role: Role) -> str:
    """Return the step of a move where space is short, or ""."""
    return str(STEP_WORDS.get(role.information, ""))


def step_with_target(role: Role, names: Names) -> str:
    """Return "Saving → NODE", or "" if the role reports no step."""
    step = step_word(role)
    return f"{step} → {names.get(role.target, role.target)}" if step and role.target else step


def step_sentence(role: Role) -> str:
    """Return the step of a move with its number, or ""."""
    return sentence(role.information) if role.information in move_steps.STEPS else ""


def with_move(information: str, role: Role, names: Names) -> str:
    """Return the information about a role after the target of its move, or the step if it reports one."""
    if step := step_with_target(role, names):
        return step
    return f"{target_text(role, names)}. {information}".rstrip() if role.target else information
