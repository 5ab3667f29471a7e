"""Machines that run on a host where the cluster does not run them."""

from collections.abc import Sequence

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.observing.queries import MONITOR
from clusters.contract.backend import Observation, Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.actions import conditions
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import StartRole
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.log import Level
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.machines.test_libvirt import machine_statistics
from tests.backends.pacemaker.recordings import NODES, RecordedNode, Script, script

WEB = ("cat", "--", "/srv/vms/web.xml")
UUID, OTHER_UUID = "4071901b-0000-4000-8000-000000000001", "4071901b-0000-4000-8000-000000000002"


def recorded_host(node: str, answers: Script, **machines: str) -> RecordedNode:
    """Return a host that runs these machines. The values are their UUIDs, or "" if libvirt does not report one."""
    libvirt_answers: dict[tuple[str, ...], Finished] = {
        DOMSTATS: Finished(0, "".join(map(machine_statistics, machines)), "")
    }
    for name, uuid in machines.items():
        if uuid:
            libvirt_answers[*VIRSH_READ, "dumpxml", "--domain", name] = domain(name, uuid)
    return RecordedNode(node, {**answers, **libvirt_answers})


def domain(name: str, uuid: str) -> Finished:
    return Finished(0, f"<domain><name>{name}</name><uuid>{uuid}</uuid></domain>", "")


def cluster(name: str, **hosts: dict[str, str]) -> tuple[Libvirt, dict[str, RecordedNode]]:
    """Return an example cluster, with the machines that run on each host."""
    answers = {**example_clusters.script(name), WEB: domain("web", UUID)}
    nodes = {node: recorded_host(node, answers, **hosts.get(node, {})) for node in NODES}
    return Libvirt(Pacemaker(nodes.values())), nodes


def web_role(observation: Observation) -> Role:
    role = observation.state.find(Role, "web")
    assert role
    return role


def shown_text(observation: Observation) -> str:
    """Return the texts in the list and on the start page."""
    return sentence(web_role(observation).information, {node.id: node.name for node in observation.state.all(Node)})


@pytest.mark.parametrize("uuid", [UUID, UUID.upper(), ""])
async def test_a_machine_on_two_hosts_is_critical_and_names_both_hosts(uuid: str) -> None:
    backend, _ = cluster("guest-on-two-hosts", node1={"web": uuid}, node3={"web": uuid})
    observation = await backend.observe("")
    assert (web_role(observation).status, web_role(observation).severity) == ("running-twice", 4)
    assert "several hosts at the same time: node1, node3." in shown_text(observation)
    (event,) = [entry for entry in observation.log if entry.code == 90003]
    assert (event.level, event.subject, dict(event.params)) == (
        Level.CRITICAL, Key("role", "web"), {"vm": "web", "nodes": "node1, node3"}
    )  # fmt: skip
    assert not [entry for entry in (await backend.observe("")).log if entry.code == 90003]


async def test_a_machine_of_the_same_name_with_another_uuid_is_another_machine() -> None:
    backend, _ = cluster("guest-on-two-hosts", node1={"web": UUID}, node3={"web": OTHER_UUID})
    observation = await backend.observe("")
    assert (web_role(observation).status, web_role(observation).severity) == ("running", 0)


async def test_a_machine_with_another_name_is_recognized_by_its_uuid() -> None:
    backend, _ = cluster("guest-on-two-hosts", node1={"web": UUID}, node3={"web-copy": UUID})
    assert web_role(await backend.observe("")).status == "running-twice"


async def test_during_a_live_migration_a_machine_may_be_on_two_hosts() -> None:
    nodes = {node: RecordedNode(node, script("migrating")) for node in NODES}
    for node in ("node1", "node2"):  # source and target of the migration
        nodes[node].answers = {**nodes[node].answers, DOMSTATS: Finished(0, machine_statistics("vm2"), "")}
    backend = Libvirt(Pacemaker(nodes.values()))
    assert _status(await backend.observe(""), "vm2") == "live-migrating"
    nodes["node3"].answers = {**nodes["node3"].answers, DOMSTATS: Finished(0, machine_statistics("vm2"), "")}
    assert _status(await backend.observe(""), "vm2") == "running-twice"


def _status(observation: Observation, name: str) -> str:
    role = observation.state.find(Role, name)
    assert role
    return role.status


def taken_offline(answers: Finished) -> Finished:
    """Change the output of crm_mon: an administrator has taken the machine offline."""
    head, tail = answers.out.split('<resource id="web"')
    tail = tail.replace('role="Started" active="true"', 'role="Stopped" target_role="Stopped" active="false"', 1)
    tail = tail.replace('<node name="node1" id="1" cached="true" />', "", 1)
    return Finished(0, f'{head}<resource id="web"{tail}', "")


async def test_a_machine_that_was_started_manually_is_reported() -> None:
    backend, nodes = cluster("guest-on-two-hosts", node3={"web": UUID})
    for node in nodes.values():
        node.answers = {**node.answers, MONITOR: taken_offline(node.answers[MONITOR])}
    observation = await backend.observe("")
    assert (web_role(observation).status, web_role(observation).severity) == ("running-outside", 4)
    assert shown_text(observation).startswith("Off in the cluster, but running on node3.")
    assert [entry.code for entry in observation.log if entry.level is Level.CRITICAL] == [90004]
    assert (
        conditions.role_not_running(ActionContext(observation.state), Key("role", "web")).code == "runs-outside-cluster"
    )
    assert backend.refusal(StartRole, Key("role", "web")).code == "runs-outside-cluster"
    with pytest.raises(Refused):
        await backend.submit("key", StartRole("web"))
    assert not [argv for node in nodes.values() for argv in node.changes()]


async def test_a_machine_that_was_migrated_manually_is_reported() -> None:
    backend, _ = cluster("guest-on-two-hosts", node3={"web": UUID})
    observation = await backend.observe("")
    assert web_role(observation).status == "running-outside"
    assert "running on node3, but the cluster runs it on node1" in shown_text(observation)


class StartingNode(RecordedNode):
    """A node whose cluster starts the machine after the first query."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        answer = await super().run(argv, deadline_s, stdin)
        if tuple(argv) == MONITOR:
            self.answers = {
                **self.answers,
                MONITOR: Finished(0, example_clusters.text("guest-on-two-hosts.crm_mon.xml"), ""),
            }
        return answer


async def test_a_machine_that_the_cluster_has_just_started_is_not_reported() -> None:
    """Hosts are queried after the cluster. If a machine was started in between, a second query of the cluster shows
    it."""
    answers = example_clusters.script("guest-on-two-hosts")
    answers = {**answers, MONITOR: taken_offline(answers[MONITOR]), WEB: domain("web", UUID)}
    nodes = [recorded_host(node, answers, **({"web": UUID} if node == "node1" else {})) for node in NODES]
    observation = await Libvirt(Pacemaker(StartingNode(node.node, node.answers) for node in nodes)).observe("")
    assert (web_role(observation).status, observation.log) == ("off", ())
