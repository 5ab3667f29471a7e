"""The actions of virtual machines that menus show only in the state to which they apply."""

from clusters.domain.actions.definition import Check
from vms.domain import conditions

ONLY_IN_STATE: dict[str, tuple[Check, str]] = {
    "resume-machine": (conditions.paused, "not-paused"),
    "delete-saved-state": (conditions.saved, "no-saved-state"),
    "cancel-migration": (conditions.migrating, "not-migrating"),
}
