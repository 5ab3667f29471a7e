"""The simulator continues from observed states, also from those that it never reaches by itself."""

import asyncio
import threading
from dataclasses import replace
from functools import cache
from random import Random

import pytest

from clustermgr.backends.simulator.copies.forecaster import Forecaster
from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.engine.engine import Tables
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.copies.from_state import assumptions
from clusters.contract.backend import Question
from clusters.domain import states
from clusters.domain.commands import MoveRole, PauseNode, StopNode, StopRole, TakeDiskOffline
from clusters.domain.items import Interface, Network, Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.observing.changes import diff
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState
from clusters.domain.values.traits import Trait
from tests.backends.simulator.random_commands import ORIGIN, cluster
from tests.backends.windows.forecasts.comparing import answer_of, forecast_of, power_failure
from tests.winlab.script import Script
from vms.domain.items import Power

CLUSTER = """cluster nodes=3 memory=16g witness=disk
csv vol1 on=N1
vm web on=N1 memory=4g offline=shut-down
vm off on=N1 state=off
vm db on=N2 memory=8g
role files on=N1 disk=data
----
ok
"""
NODES = ("N1", "N2", "N3", "", "gone")
STATUSES = (*ROLE_STATUSES.values(), "live-migrating", "queued", "saving", "stopping", "waiting", "unmonitored")
VALUES = {
    "cluster": {"has_quorum": (True, False), "forced": (True,), "current_host": NODES, "profile": ("", "23H2")},
    "node": {"state": states.NodeState, "drain": states.DrainState, "current_vote": (0,), "memory_mb": (None, 0)},
    "role": {"state": RoleState, "status": STATUSES, "owner": NODES, "target": NODES, "type": states.RoleType},
    "resource": {"state": ResourceState, "type": ("DHCP Service", "virtual-machine"), "possible_owners": ((),)},
    "vm": {"power": Power, "memory_mb": (None,), "disk": ("", "gone"), "owner": NODES},
    "disk": {"state": states.DiskState, "owner": NODES, "use": states.DiskUse},
    "access": {"state": states.AccessState},
    "witness": {"state": states.WitnessState, "vote": (0, 1)},
    "network": {"use": states.NetworkUse},
    "interface": {"state": states.NetworkState},
}
"""What a real cluster may report, in any combination."""


@cache
def simulated():
    return Script.of_scenario(CLUSTER).cluster.state()


def observed(changes=None, without=()):
    """Return the cluster as a real one, with other values for the objects with these keys, and without some."""
    changes = {"cluster/self": {"traits": (Trait.WINDOWS,)}} | (changes or {})
    kept = (item for key, item in simulated().items() if not str(key).startswith(without))
    return State.of(replace(item, **changes.get(str(key_of(item)), {})) for item in kept)


def effects(state, command):
    return {part.name: (part.effect, part.method) for part in forecast_of(state, command, ORIGIN).outcomes}


def findings(state, command):
    return {finding.code: dict(finding.params) for finding in forecast_of(state, command, ORIGIN).findings}


STOPPED = {"state": RoleState.OFFLINE, "persistent_online": False}
DRAINED = {"web": ("moves", "live"), "off": ("moves", "owner"), "files": ("moves", "move")}


def test_the_copy_of_a_simulated_cluster_has_the_same_state_and_can_be_stored():
    state = cluster().state()
    copy = engine_from_state(state, ORIGIN, VIRTUAL_MACHINES)
    assert rest.at_rest(copy)
    stored = checkpoint.restore(checkpoint.save(copy), VIRTUAL_MACHINES).state()
    calm = state.with_changes([(Key("cluster", "self"), replace(state.cluster, alive=False))])
    assert not diff(calm, stored)


@pytest.mark.parametrize(
    "state",
    [
        pytest.param(lambda: observed({"resource/off.config": {"state": ResourceState.ONLINE}}), id="configuration"),
        pytest.param(lambda: observed({"resource/files.service": {"type": "DHCP Service"}}), id="unknown type"),
        pytest.param(lambda: observed({"vm/web": {"power": Power.UNKNOWN}}), id="unknown power"),
        pytest.param(lambda: observed(without=("resource/files", "resource/data")), id="empty role"),
        pytest.param(lambda: observed(without=("network", "interface", "access")), id="unread tables"),
        pytest.param(lambda: observed({"cluster/self": {"traits": (), "profile": "2.1.5"}}), id="not Windows"),
        pytest.param(lambda: observed({"role/db": {"owner": "", **STOPPED}}), id="no owner"),
    ],
)
def test_what_only_real_clusters_report_does_not_change_a_drain(state):
    assert effects(state(), PauseNode("N1")) == DRAINED


def test_nodes_in_different_subnets_reach_each_other():
    far = (Network("far", "far", migration_rank=1), Interface("x", "x", "N1", "far"))
    state = observed(without=("interface/N1",)).with_changes((key_of(item), item) for item in far)
    assert effects(state, PauseNode("N1")) == DRAINED


def test_a_role_without_its_machine_moves_like_other_roles():
    assert effects(observed(without=("vm/web",)), MoveRole("web")) == {"web": ("moves", "move")}


def test_a_migration_that_the_console_has_just_sent_ends_on_its_target():
    copy = engine_from_state(observed({"role/web": {"target": "N2"}}), ORIGIN, VIRTUAL_MACHINES)
    assert copy.facts.role("web").status == "live-migrating"
    copy.run_until(60_000)
    assert copy.facts.role("web").owner == "N2"


def test_storage_spaces_keep_their_volume_when_the_coordinator_fails():
    redirected = {"state": states.AccessState.BLOCK_REDIRECTED, "reason": "StorageSpaceNotAttached"}
    state = observed({"access/vol1@N2": redirected, "access/vol1@N3": redirected})
    assert effects(state, power_failure("N1"))["web"] == ("moves", "restart")


def test_unknown_memory_stops_only_the_forecasts_that_depend_on_it():
    state = observed({"node/N3": {"memory_mb": None}})
    refused = answer_of(state, MoveRole("web"), ORIGIN)
    assert (refused.state, refused.messages[0].code) == (None, "forecast-needs-memory-of-nodes")
    for command in (MoveRole("web", "N2"), MoveRole("off"), MoveRole("files"), StopRole("web")):
        assert list(effects(state, command)) == [command.role]


@pytest.mark.parametrize(
    ("changes", "command", "code"),
    [
        ({"vm/web": {"guest_shutdown": None}}, StopRole("web"), "forecast-assumes-shutdown"),
        ({"vm/web": {"disk": "", "disks": (), "is_hardware_known": False}}, TakeDiskOffline("vol1"),
         "forecast-assumes-other-disks"),
        ({"role/web": {"state": RoleState.FAILED}, "resource/web.vm": {"state": ResourceState.FAILED}},
         MoveRole("web"), "forecast-assumes-start"),
    ],
)  # fmt: skip
def test_an_assumption_names_its_roles(changes, command, code):
    assert findings(observed(changes), command)[code] == {"names": "web"}
    assert code not in findings(observed(), command)


def test_the_failure_of_a_node_names_the_time_of_isolation():
    assert findings(observed(), power_failure("N1"))["forecast-assumes-no-isolation"] == {"seconds": "240"}


def test_a_cluster_that_was_not_read_has_no_forecast():
    assert answer_of(State(), PauseNode("N1"), ORIGIN).messages[0].code == "forecast-needs-state"


def test_a_fault_of_the_simulator_is_a_reason_and_happens_outside_the_event_loop(caplog):
    def fail(engine):
        raise KeyError(threading.current_thread().name)

    forecaster = Forecaster(VIRTUAL_MACHINES.extended_by(Tables(on_copy=(fail,))), assumptions)
    answer = asyncio.run(forecaster(observed(), Question("forecast", PauseNode("N1"))))
    assert (answer.state, answer.messages[0].code) == (None, "forecast-simulator-failed")
    assert "KeyError: 'forecast_" in caplog.text


def damaged(chance):
    items = dict(observed())
    for key in chance.choices([key for key in items if key.kind in VALUES], k=chance.randint(1, 25)):
        name, values = chance.choice(list(VALUES[key.kind].items()))
        items[key] = replace(items[key], **{name: chance.choice(list(values))})
    missing = chance.sample([key for key in items if key.kind != "cluster"], chance.choice((0, 0, 1, 2)))
    return State({key: item for key, item in items.items() if key not in missing})


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(1, 30))])
def test_the_simulator_continues_from_contradictory_states(seed):
    chance = Random(seed)
    for number in range(25):
        state = damaged(chance)
        node, role = chance.choice(state.all(Node)).id, chance.choice(state.all(Role)).id
        for command in (chance.choice((PauseNode, StopNode, power_failure))(node), MoveRole(role)):
            answer = answer_of(state, command, ORIGIN)
            assert answer.state or answer.messages[0].code.startswith("forecast-needs-memory"), (seed, number, command)
