"""The page that configures a role: what is entered, what is wrong with it, and the resources that the role gets."""

from collections.abc import Mapping
from dataclasses import dataclass

from clusters.domain.commands import CreateRole
from clusters.domain.editing import client_access, new_roles
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.versions.features import known_priorities
from clusters.presenters.pages.dependency_report import Picture, present_picture
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.questions import choice_label
from clusters.presenters.words.sentences import sentence

RUNS_FIELDS = {
    RoleType.GENERIC_SERVICE: "service",
    RoleType.GENERIC_APPLICATION: "command_line",
    RoleType.GENERIC_SCRIPT: "script",
}
"""By type: the field for what the role runs."""
FIELDS = ("new_role", *RUNS_FIELDS.values(), "disk", "access_name", "address", "node", "priority")


@dataclass(frozen=True, slots=True)
class RoleChoice:
    """A type, disk, node or priority that can be chosen. `detail` is the size of a disk, or why a node cannot run the
    role."""

    value: str
    label: str
    is_selected: bool
    detail: str = ""


@dataclass(frozen=True, slots=True)
class NewRole:
    """The content of `clusters/roles/newrole.html`. `errors` are by field; `runs` is what was entered for each type."""

    entered: CreateRole
    runs: Mapping[str, str]
    types: tuple[RoleChoice, ...]
    disks: tuple[RoleChoice, ...]
    nodes: tuple[RoleChoice, ...]
    priorities: tuple[RoleChoice, ...]
    errors: Mapping[str, str]
    picture: Picture

    @property
    def wrong(self) -> tuple[tuple[str, str], ...]:
        """Return every field with its error, or ""."""
        return tuple((name, self.errors.get(name, "")) for name in FIELDS)


def proposed_role(state: State) -> CreateRole:
    """Return a file server if a disk is available, otherwise a service, with a free address."""
    disk = next(iter(new_roles.free_disks(state)), None)
    kind = RoleType.FILE_SERVER if disk else RoleType.GENERIC_SERVICE
    return CreateRole("", kind, address=client_access.free_address(state), disk=disk.id if disk else "")


def present_new_role(
    state: State, entered: CreateRole, runs: Mapping[str, str], only_filled: bool = True, is_new: bool = False
) -> NewRole:
    """Return the page with the entered values. `only_filled`: fields that are still empty are not called wrong."""
    names = names_of(state)
    capacity = Capacity(state)
    role = new_roles.role_of(entered)
    return NewRole(
        entered=entered,
        runs=runs,
        types=tuple(
            RoleChoice(kind, choice_label("role_type", kind), kind is entered.role_type)
            for kind in new_roles.ROLE_TYPES
        ),
        disks=tuple(
            RoleChoice(disk.id, disk.name, disk.id == entered.disk, values.size(disk.capacity_mb))
            for disk in new_roles.free_disks(state)
        ),
        nodes=tuple(
            RoleChoice(node.id, node.name, node.id == entered.node, sentence(refusal, names))
            for node in state.nodes()
            for refusal in (placement.refusal(role, node.id, capacity),)
        ),
        priorities=tuple(
            RoleChoice(str(int(priority)), values.word(values.PRIORITIES, int(priority)), priority == entered.priority)
            for priority in known_priorities(state)
        ),
        errors={} if is_new else _errors(state, entered, names, only_filled),
        picture=present_picture(new_roles.resources_of(state, entered), names),
    )


def _errors(state: State, entered: CreateRole, names: Mapping[str, str], only_filled: bool) -> dict[str, str]:
    """Return the texts of the problems by field. An invalid role name is not also called an invalid access name."""
    messages = {problem.field: problem.message for problem in new_roles.problems(state, entered)}
    if "new_role" in messages and not entered.access_name:
        messages.pop("access_name", None)
    return {
        RUNS_FIELDS.get(entered.role_type, field) if field == "runs" else field: sentence(message, names)
        for field, message in messages.items()
        if not only_filled or getattr(entered, field) or (field == "access_name" and entered.new_role)
    }
