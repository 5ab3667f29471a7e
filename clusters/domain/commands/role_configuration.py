"""Commands that create, configure and remove roles other than virtual machines."""

from enum import StrEnum

from clusters.domain.commands.definition import Command, OfResource, OfRole, Replay, WithValues, as_command
from clusters.domain.commands.values import present_values
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import Priority, RoleType
from clusters.domain.values.traits import Trait


class NewResource(StrEnum):
    """What can be added to a role."""

    SERVICE = "generic-service"
    APPLICATION = "generic-application"
    SCRIPT = "generic-script"
    ACCESS_POINT = "client-access-point"  # a network name, and the IP address that it depends on
    DISK = "physical-disk"


@as_command("create-role", Replay.CONVERGE)
class CreateRole(Command):
    """Create a role with its resources, and start it.

    `runs` is the name of a service, a command line or the path of a script. Empty fields mean: the name of the role as
    client access name, an address from DHCP, no disk, and the best node. `node` also becomes the preferred owner.
    """

    new_role: str
    role_type: RoleType
    runs: str = ""
    access_name: str = ""
    address: str = ""
    disk: str = ""
    node: str = ""
    priority: int = Priority.MEDIUM

    @property
    def subject(self) -> Key:
        # The role that will exist, so that no other operation can create it meanwhile.
        return Key("role", self.new_role)


@as_command("remove-role", Replay.CONVERGE, scenario="remove-role <role>...")
class RemoveRole(OfRole):
    """Take a role offline and remove it with its resources. Its disks become available storage."""


@as_command("add-resource", Replay.CONVERGE)
class AddResource(OfRole):
    """Add a resource to a role. `runs` is also the name of a client access point, and the id of a disk."""

    resource_type: NewResource
    runs: str
    address: str = ""


@as_command("remove-resource", Replay.CONVERGE, scenario="remove-resource <resource>...")
class RemoveResource(OfResource):
    """Take a resource offline and remove it. A disk becomes available storage."""


@as_command("set-dependencies", Replay.CONVERGE)
class SetDependencies(WithValues, OfResource):
    """Change what a resource depends on: depends_on (all of these) and depends_on_any (one of these is enough), as ids
    with commas."""

    def undo(self, before: State) -> Command | None:
        resource = before.find(Resource, self.resource)
        return SetDependencies(self.resource, present_values(resource, self.values)) if resource else None


@as_command("add-share", Replay.CONVERGE)
class AddShare(OfRole):
    """Share a folder on a disk of a file server. Without a folder, it is in `Shares` and has the name of the share."""

    share: str
    disk: str
    folder: str = ""


@as_command("remove-share", Replay.CONVERGE, scenario="remove-share <role> share=<text>")
class RemoveShare(OfRole):
    """Stop sharing a folder. Its files stay on the disk."""

    share: str

    def undo(self, before: State) -> Command | None:
        if Trait.WINDOWS in before.cluster.traits:
            return None  # the new share would not have the permissions of the removed one
        role = before.find(Role, self.role)
        shares = role.shares if role else ()
        removed = next((share for share in shares if share.name.casefold() == self.share.casefold()), None)
        return AddShare(self.role, removed.name, removed.disk, removed.path) if removed else None
