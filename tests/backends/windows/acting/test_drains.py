"""Drains and failbacks that do not simply succeed."""

import pytest

from clusters.domain.commands import PauseNode, ResumeNode, ShutDownNode
from clusters.domain.items import Disk, Node, Role, VolumeAccess
from clusters.domain.operations import Phase
from clusters.domain.placement.leaving_nodes import is_shutting_down
from clusters.domain.states import DiskUse, DrainState, NodeState
from clusters.domain.verdicts.loses import ROLE_PENDING
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.storage import hides_paths
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.commands import nodes
from tests.winlab.commands.call import TRANSLATIONS
from tests.winlab.commands.refusals import win32_error
from tests.winlab.disagreeing.distortions import rows_changed
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow

TOO_SMALL = """cluster nodes=2 witness=share memory=16g
csv data
vm large on=N1 memory=12g
vm '<b>klein</b> ä' on=N1 memory=1g
vm other on=N2 memory=8g
"""


def text(console, task):
    return sentence(task.message, names_of(console.state))


async def draining(console):
    """Begin to drain N2, and return the key when that shows. The lab's clock stands still."""
    key = await console.begin(PauseNode(console.id(Node, "N2")))
    await console.until(lambda: console.tasks[key][-1].message.code == "draining")
    return key


async def test_a_drain_reports_how_many_roles_have_left():
    async with controlled(Lab.sized(nodes=2, machines=6)) as console:
        key = await draining(console)
        assert text(console, console.tasks[key][-1]) == "Draining: 0 of 3 roles moved."
        assert not console.tasks[key][-1].against_cancelling
        assert (await console.end(key)).phase is Phase.SUCCEEDED


async def test_a_node_counts_as_away_while_it_is_drained_for_its_restart():
    async with controlled(Lab.sized(nodes=3, machines=6)) as console:
        before = margin(console.state).nodes
        key = await console.begin(ShutDownNode(console.id(Node, "N2"), restart=True))
        await console.until(lambda: console.find(Node, "N2").drain is DrainState.DRAINING)
        assert is_shutting_down(console.find(Node, "N2"))
        assert margin(console.state).nodes < before
        assert (await console.end(key)).phase is Phase.SUCCEEDED
        await console.look()
        assert not console.find(Node, "N2").information


async def test_a_machine_that_does_not_finish_stopping_gives_its_node_no_yes_for_a_drain():
    stuck = {
        "groups": ("Name", "web", {"State": 4}),
        "resources": ("Name", "Virtual Machine web", {"State": 130}),
        "machines": ("ElementName", "web", {"EnabledState": 4, "Heartbeat": None}),
    }

    def distortion(table, column, name, values):
        return rows_changed(table, lambda _node, row: values if row[column] == name else {})

    lab = Lab.scenario("cluster nodes=3 witness=share\ncsv vol1\nvm web on=N1 memory=4g\nvm db on=N2 memory=4g")
    for node in lab.nodes.values():
        node.distortions = [distortion(table, *change) for table, change in stuck.items()]
    async with controlled(lab) as console:
        await console.read_everything()
        doubts = {
            name: [one.message.code for one in verdict_on(console.state, [PauseNode(console.id(Node, name))]).missing]
            for name in ("N1", "N2")
        }
        assert ROLE_PENDING in doubts["N1"]
        assert ROLE_PENDING not in doubts["N2"]


async def test_a_failed_drain_names_the_role_and_the_reason_and_can_be_repeated():
    async with controlled(Lab.scenario(TOO_SMALL)) as console:
        drain = PauseNode(console.id(Node, "N1"))
        task = await console.carry_out(drain)
        assert task.phase is Phase.FAILED
        assert text(console, task).startswith("The drain stopped. large could not leave. No node has enough")
        assert console.owner("<b>klein</b> ä") == "N2"
        console.lab.run("stop other\nsettle")
        assert (await console.carry_out(drain)).phase is Phase.SUCCEEDED
        assert console.owner("large") == "N2"


async def test_a_cancelled_drain_leaves_the_node_paused_with_its_roles():
    async with controlled(Lab.sized(nodes=2, machines=6)) as console:
        key = await draining(console)
        await console.backend.cancel(key)
        await console.restart()
        task = await console.end(key, step_s=0)
        console.lab.run("settle")
        node = console.lab.engine.facts.node("N2")
        assert (task.phase, node.state, node.drain) == (Phase.CANCELLED, NodeState.PAUSED, DrainState.NONE)
        assert console.lab.engine.facts.roles_on("N2")


@pytest.mark.parametrize(
    ("lines", "phase", "code"),
    [("resume N2", Phase.CANCELLED, "windows-drain-resumed"), ("fail power N2\nrun 30s", Phase.FAILED, "node-lost")],
)
async def test_a_drain_ends_with_what_happens_to_its_node(lines, phase, code):
    async with controlled(Lab.sized(nodes=3, machines=6)) as console:
        key = await draining(console)
        console.lab.run(lines)
        task = await console.end(key)
        assert (task.phase, task.message.code) == (phase, code)


async def test_a_paused_node_is_resumed_first_if_windows_does_not_drain_it(monkeypatch):
    def strict(call, drain=False, target_node=""):
        if call.item.paused:
            raise win32_error(call.cmdlet, 5070, False)
        return nodes.pause(call, drain, target_node)

    monkeypatch.setitem(TRANSLATIONS, ("Node", "Suspend-ClusterNode"), strict)
    lab = Lab.sized(nodes=2, machines=2)
    lab.run("pause N2")
    async with controlled(lab) as console:
        assert (await console.carry_out(PauseNode(console.id(Node, "N2")))).phase is Phase.SUCCEEDED
        assert not lab.engine.facts.roles_on("N2")


async def test_a_second_refusal_says_that_the_node_is_no_longer_paused(monkeypatch):
    def refusing(call, drain=False, target_node=""):
        raise win32_error(call.cmdlet, 5070 if call.item.paused else 5, False)

    monkeypatch.setitem(TRANSLATIONS, ("Node", "Suspend-ClusterNode"), refusing)
    lab = Lab.sized(nodes=2, machines=2)
    lab.run("pause N2")
    async with controlled(lab) as console:
        task = await console.carry_out(PauseNode(console.id(Node, "N2")))
    assert (task.phase, lab.engine.facts.node("N2").paused) == (Phase.FAILED, False)
    reason, _, rest = sentence(task.message).partition(" The console resumed the node")
    assert reason
    assert "no longer paused" in rest


async def test_the_only_node_is_paused_but_not_drained():
    async with controlled(Lab.sized(nodes=1, machines=1)) as console:
        node = console.id(Node, "N1")
        assert (await console.carry_out(PauseNode(node))).message.code == "no-other-node-up"
        assert not console.lab.commands.calls
        assert (await console.carry_out(PauseNode(node, drain=False))).phase is Phase.SUCCEEDED
        assert (await console.carry_out(ResumeNode(node))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize("version", ["2019", "2025"])
async def test_a_role_that_does_not_fail_back_is_named(version):
    async with controlled(Lab.sized(version, nodes=2, machines=4)) as console:
        node = console.id(Node, "N2")
        await console.carry_out(PauseNode(node))
        assert console.find(Role, "VM-0002").home == node
        resources = console.lab.engine.facts.resources_of("VM-0002")
        console.lab.run("\n".join(f"set resource '{resource.id}' possible_owners=N1" for resource in resources))
        task = await console.carry_out(ResumeNode(node))
        assert text(console, task) == "These roles did not return to this node: VM-0002. Move them manually."
        assert console.owner("VM-0004") == "N2"


async def test_the_end_of_a_volumes_pause_is_seen_without_a_notification():
    def is_paused():
        return any(hides_paths(access) for access in console.state.all(VolumeAccess))

    async with controlled(Lab.sized(nodes=2, machines=6)) as console:
        coordinator = next(disk.owner for disk in console.state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
        await console.begin(PauseNode(coordinator))
        await console.until(is_paused, step_s=0.5)
        await console.until(lambda: not is_paused(), step_s=0.5)
