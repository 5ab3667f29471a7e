"""Changes of a definition that belongs to root are refused beforehand, with the folder that needs a right."""

from clusters.contract.ssh.transport import Finished
from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.messages import NOTHING, say
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster
from vms.domain.commands import CreateCheckpoint, SetMachine

FOLDER = "/srv/ClusterStorage/Volume1/vm2"


async def test_only_changes_of_that_file_are_refused():
    backend, nodes = cluster("healthy", HEALTHY)
    for node in nodes.values():
        node.answers["find", "-H", FOLDER, "-maxdepth", "0", "!", "-writable"] = Finished(0, f"{FOLDER}\n", "")
    context = ActionContext((await backend.observe("")).state)
    for command in (SetMachine("vm2", (("notes", "new"),)), CreateCheckpoint("vm2")):
        assert admission.refusal(command, context) == say("definition-read-only", folder=FOLDER)
    for command in (SetMachine("vm2", (("priority", "3000"),)), CreateCheckpoint("vm1")):
        assert admission.refusal(command, context) == NOTHING
