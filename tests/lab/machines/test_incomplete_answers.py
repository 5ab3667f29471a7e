"""What the console's account cannot see, and answers that are lost, on the real cluster."""

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.options import transports
from clusters.contract.backend import Question
from clusters.contract.ssh.errors import TimedOut
from clusters.domain.commands import StartRole
from clusters.domain.messages import NOTHING
from clusters.domain.values.unused_files import UNUSED_FILES
from clusters.presenters.words.sentences import sentence
from tests.lab.machines.test_disk_permissions import ACCOUNT, RESTORE, prepare_node
from tests.lab.machines.test_foreign_machines import do, observed
from tests.lab.machines.test_life_of_a_machine import FOLDER, NODES, TEMPLATE
from tests.lab.machines.test_machine_actions import is_clean
from tests.lab.test_backend import until
from vms.domain.commands import (
    ApplyCheckpoint,
    CreateCheckpoint,
    CreateMachine,
    DeleteMachine,
    DiskSource,
    RepairMachine,
    SetMachine,
    TurnOffMachine,
)
from vms.domain.hardware import NewDisk

pytestmark = [pytest.mark.lab, pytest.mark.timeout(600)]

VOLUME = f"{FOLDER}/first"
LAY_OUT = f"""
cd {VOLUME}
mkdir --mode=700 lost+found
mkdir luns
truncate --size=8M luns/share.img luns/forgotten.img
"""
SHARE = f"""<primitive id="share" class="ocf" provider="heartbeat" type="Filesystem">
<instance_attributes id="share-values"><nvpair id="share-device" name="device" value="{VOLUME}/luns/share.img"/>
<nvpair id="share-folder" name="directory" value="/mnt"/><nvpair id="share-type" name="fstype" value="ext4"/>
</instance_attributes><meta_attributes id="share-meta"><nvpair id="share-off" name="target-role" value="Stopped"/>
</meta_attributes></primitive>"""


@pytest.fixture
def limited(lab, closing):
    """A backend with an account that is not root, and a volume with the folder that only root may read on ext4."""
    lab.run("add-volume", "first")
    for node in NODES:
        prepare_node(lab, node)
    lab.run("exec", "node1", "sh", "-ec", LAY_OUT)
    backend = Libvirt(Pacemaker(transports({**lab.options(), "user": ACCOUNT}), "lab"))
    closing(backend)
    yield backend
    lab.run("rm-vm", "web")
    own = "//constraints/*[@rsc='web' or @then='web'] | //primitive[@id='share']"
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", own)
    for node in NODES:
        lab.run("exec", node, "sh", "-c", RESTORE)
    lab.run("rm-volume", "first")


def lose_answer(backend, word, monkeypatch):
    """Lose the answer to the next command with this word. Return the list that then has the command."""
    lost = []
    for host in backend._cluster.transports.values():

        async def run(argv, deadline_s, stdin="", host=host, real=host.run):
            finished = await real(argv, deadline_s, stdin)
            if word in argv and not lost:
                lost.append(argv)
                raise TimedOut(host.node)
            return finished

        monkeypatch.setattr(host, "run", run)
    return lost


async def test_files_stay_unless_the_search_for_their_users_is_complete(lab, limited):
    lab.run("exec", "node1", "cibadmin", "--create", "-o", "resources", "--xml-text", SHARE)
    await observed(limited)
    answer = await limited.ask(
        Question(UNUSED_FILES, files=(f"{VOLUME}/luns/share.img", f"{VOLUME}/luns/forgotten.img"))
    )
    assert ([file.path for file in answer.unused], answer.messages) == ([f"{VOLUME}/luns/forgotten.img"], ())

    create = CreateMachine("web", memory_mb=128, cpus=1, size_mb=16, volume="first", start=False)
    await do(limited, create)
    assert await do(limited, DeleteMachine("web")) == NOTHING
    await until(limited, is_clean(lab))

    await do(limited, create)
    lab.run("exec", "node1", "install", "--directory", "--mode=750", "--group=root", f"{VOLUME}/private")
    assert f"cannot read {VOLUME}/private." in sentence(await do(limited, DeleteMachine("web")))
    assert "web.qcow2" in lab.run("exec", "node1", "ls", f"{VOLUME}/web")
    await until(limited, is_clean(lab))


async def test_jobs_give_the_same_result_after_a_lost_answer(lab, limited, monkeypatch):
    await do(limited, CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE))
    (node,) = lab.runs("web", *NODES)

    lost = lose_answer(limited, "attach-device", monkeypatch)
    await do(limited, SetMachine("web", new_disks=(NewDisk("data", 20),)))
    machine = await observed(limited)
    assert (len(lost), [disk.id for disk in machine.disks], machine.drift) == (1, ["vda", "vdb"], ())
    assert "vdb" in lab.run("exec", node, "virsh", "domblklist", "web")

    await do(limited, CreateCheckpoint("web", "first"))
    lost = lose_answer(limited, "snapshot-revert", monkeypatch)
    await do(limited, ApplyCheckpoint("web", (await observed(limited)).checkpoints[0].id))
    assert (len(lost), [*lab.runs("web", *NODES)]) == (1, [node])

    await do(limited, TurnOffMachine("web"))
    lab.run("exec", "node1", "crm_resource", "--resource=web", "--delete-parameter=migration_transport")
    await until(limited, lambda seen: "migration-transport" in seen.state.find(type(machine), "web").repairs)
    await do(limited, StartRole("web"))
    (node,) = lab.runs("web", *NODES)
    run_number = lab.run("exec", node, "virsh", "domid", "web")
    lost = lose_answer(limited, "--modify", monkeypatch)
    await do(limited, RepairMachine("web"))
    await until(limited, is_clean(lab))
    lab.settle()
    assert (len(lost), lab.run("exec", node, "virsh", "domid", "web")) == (1, run_number)

    await do(limited, TurnOffMachine("web"))
    assert await do(limited, DeleteMachine("web")) == NOTHING
    await until(limited, is_clean(lab))
