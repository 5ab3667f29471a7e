"""A quiet cluster with working notifications is read less often. Anything else brings back the usual pace."""

from datetime import timedelta

import pytest
import pytest_asyncio

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.storage import MAX_CONFIGURATIONS
from clustermgr.backends.pacemaker.observing import cib_cache
from clustermgr.backends.pacemaker.observing.notifications import Notifications
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.observing.quiet import QUIET_AFTER_SECONDS, QUIET_WITH_FAULT_AFTER_SECONDS
from clustermgr.backends.pacemaker.parsing.document import format_time
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveKind
from clusters.contract.backend import Question
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster, machine_statistics
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script
from tests.support.jumping_time import tick


async def observe(backend, seconds=0):
    """Observe now, and again after that time."""
    await backend.observe("")
    await tick(seconds)
    return await backend.observe("")


@pytest_asyncio.fixture
async def quiet(idle_clock):
    backend, nodes = cluster("healthy", HEALTHY)
    backend.watch(lambda: None)
    await tick(1)
    early = await observe(backend, QUIET_AFTER_SECONDS - 1)
    late = await observe(backend, 2)
    assert (early.quiet_interval_s, late.quiet_interval_s, late.interval_s) == (None, 5, 1)
    assert early.sources[0].every_s == late.sources[0].every_s == 5
    yield backend, nodes
    await backend.close()


def replay(nodes, name):
    for node in nodes.values():
        node.answers = {**node.answers, **script(name)}


@pytest.mark.parametrize("recording", ["migrating", "vm-start-failed-everywhere", "partitioned-minority"])
async def test_a_migration_by_another_tool_or_a_fault_keeps_the_pace(quiet, recording):
    backend, nodes = quiet
    replay(nodes, recording)
    assert (await observe(backend, 2 * QUIET_AFTER_SECONDS)).quiet_interval_s is None


@pytest.mark.parametrize("recording", ["one-link-down", "vm-stopped", "standby"])
async def test_a_change_brings_back_the_pace_for_a_while(quiet, recording):
    backend, nodes = quiet
    replay(nodes, recording)
    assert (await backend.observe("")).quiet_interval_s is None


async def test_a_guest_that_only_its_host_reports_as_paused_brings_back_the_pace(quiet):
    backend, nodes = quiet
    nodes["node2"].answers[DOMSTATS] = Finished(0, machine_statistics("vm2", 3), "")
    assert (await backend.observe("")).quiet_interval_s is None


async def test_a_node_that_does_not_respond_keeps_the_pace_for_minutes(quiet):
    backend, nodes = quiet
    nodes["node3"].error = NotReached("node3", reason="off")
    assert (await observe(backend, 2 * QUIET_AFTER_SECONDS)).quiet_interval_s is None


def switch_off(nodes):
    nodes["node3"].error = NotReached("node3", reason="off")


def stop_libvirt(nodes):
    nodes["node2"].answers[DOMSTATS] = Finished(1, "", "error: failed to connect to the hypervisor")


def stop_pacemaker(nodes):
    nodes["node1"].answers |= dict.fromkeys((CIB, MONITOR), Finished(102, "", ""))


def fail_machine(nodes):
    replay(nodes, "vm-start-failed-everywhere")


@pytest.mark.slow_variants
@pytest.mark.parametrize("fault", [switch_off, stop_libvirt, stop_pacemaker, fail_machine])
async def test_a_fault_that_lasts_returns_to_the_quiet_pace_until_it_changes(quiet, fault):
    backend, nodes = quiet
    healthy = {name: dict(node.answers) for name, node in nodes.items()}
    fault(nodes)
    await observe(backend, 5)
    assert (await observe(backend, QUIET_WITH_FAULT_AFTER_SECONDS - 10)).quiet_interval_s is None
    assert (await observe(backend, 20)).quiet_interval_s == 5
    for name, node in nodes.items():
        node.error, node.answers = None, healthy[name]
    assert (await backend.observe("")).quiet_interval_s is None


@pytest.mark.parametrize("second", [stop_libvirt, fail_machine])
async def test_a_second_fault_brings_back_the_pace_at_once(quiet, second):
    backend, nodes = quiet
    switch_off(nodes)
    assert (await observe(backend, QUIET_WITH_FAULT_AFTER_SECONDS + 1)).quiet_interval_s == 5
    second(nodes)
    assert (await backend.observe("")).quiet_interval_s is None


@pytest.mark.parametrize("recording", ["migrating", "partitioned-minority"])
async def test_a_migration_or_a_lost_quorum_keeps_the_pace_for_good(quiet, recording):
    backend, nodes = quiet
    replay(nodes, recording)
    assert (await observe(backend, 2 * QUIET_WITH_FAULT_AFTER_SECONDS)).quiet_interval_s is None


async def test_the_configuration_is_read_again_only_after_a_change_while_a_node_is_off(quiet, monkeypatch):
    async def query_cib(*arguments):
        readings.append(arguments)
        return await real(*arguments)

    backend, nodes = quiet
    readings, real = [], cib_cache.query_cib
    monkeypatch.setattr(cib_cache, "query_cib", query_cib)
    switch_off(nodes)
    await observe(backend, 1)
    assert len(readings) == 1
    for node in nodes.values():  # only the status has changed, if the version can be trusted
        node.answers[CIB] = Finished(0, node.answers[CIB].out.replace('num_updates="', 'num_updates="1'), "")
    await observe(backend, 1)
    assert len(readings) == 2


async def test_notifications_come_from_members_and_not_from_a_node_that_only_answers(idle_clock):
    nodes = [RecordedNode(name, script("node-shutdown-clean")) for name in NODES]
    (left,) = (node.name for node in recorded_view("node-shutdown-clean").monitor.nodes if not node.online)
    backend = Pacemaker(sorted(nodes, key=lambda node: node.node != left))
    backend.watch(lambda: None)
    await tick(10)
    assert not (await backend.observe("")).sources[0].pushed
    assert (await observe(backend, 10)).sources[0].pushed
    await backend.close()


async def test_lost_notifications_keep_the_pace(quiet, monkeypatch):
    backend, _nodes = quiet
    monkeypatch.setattr(Notifications, "is_connected", lambda self, node: node != "node3")
    observation = await observe(backend, 2 * QUIET_WITH_FAULT_AFTER_SECONDS)
    assert (observation.quiet_interval_s, observation.sources[0].every_s) == (None, 1)


async def test_details_that_a_dialog_asks_for_are_observed_soon(quiet):
    backend, _nodes = quiet
    await backend.ask(Question("details"))
    assert (await backend.observe("")).quiet_interval_s is None


async def test_the_pace_stays_until_all_definitions_are_read(quiet):
    backend, nodes = quiet
    others = "".join(machine_statistics(f"other{number}") for number in range(2 * MAX_CONFIGURATIONS))
    nodes["node2"].answers[DOMSTATS] = Finished(0, HEALTHY["node2"] + others, "")
    assert [(await backend.observe("")).quiet_interval_s for _ in range(2)] == [None, 5]


async def test_a_move_is_dated_by_its_request_and_not_by_the_last_observation(idle_clock):
    nodes = [RecordedNode(name, script("healthy")) for name in NODES]
    backend = Pacemaker(nodes)
    observed_at = (await backend.observe("")).at
    await tick(5)
    await backend.move_role("key", "vm1", "2", MoveKind.LIVE)
    await backend.close()
    written = " ".join(argv[-1] for node in nodes for argv in node.changes())
    assert format_time(observed_at + timedelta(seconds=5) + EXPIRES_AFTER) in written
