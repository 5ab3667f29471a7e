"""A copy continues with the drives, the outdated data and the repairs of its original."""

import json
import zlib
from dataclasses import replace

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.server.backend_table import run_scenario
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Disk, key_of
from clusters.domain.messages import say
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.settling import settling
from tests.backends.simulator.setups.comparing import copy_of, different, text_of
from tests.backends.simulator.setups.test_same_state import codes, failures

SETUP = "cluster nodes=4 witness=share\npool Secret\ncsv vol1 layout=two-way-mirror\ncsv vol2\n----\nok\n\n"
REPAIRING = "pause N2 drain\nresume N2\nrun 30s"
SITUATIONS = {
    "repairing": REPAIRING,
    "paused": "pause N2 drain\nrun 5m",
    "down": "fail power N2\nrun 5m",
    "pulled": "fail drive N2-D1\nrun 5m",
    "rebuilding": "fail drive N2-D1\nrun 17m",
    "half in the mode": "fail storage-maintenance-fails N2\npause N2 drain",
    "too much lost": f"{REPAIRING}\nfail power N3\nrun 5m",
}


def after(lines):
    return run_scenario(SETUP + lines).state


def with_items(state, *items):
    return state.with_changes((key_of(item), item) for item in items)


@pytest.mark.slow_variants
@pytest.mark.parametrize("lines", SITUATIONS.values(), ids=SITUATIONS)
def test_a_copy_is_equal_and_becomes_healthy(lines):
    original = after(lines)
    assert not different(original, copy_of(original))
    assert not failures(original, "heal", "resume N2", "run 20m", "expect vol1 status ok", "expect vol1 state online")


def test_a_repair_whose_node_is_unknown_is_guessed_and_listed():
    state = after(REPAIRING)
    unknown = (replace(volume, outdated_on=None) for volume in state.all(PoolVirtualDisk))
    real = with_items(state, replace(state.cluster, traits=()), *unknown)
    assert "copy-guesses-repairs" in codes(real)
    assert settling(copy_of(real)).bytes_left == settling(state).bytes_left > 0


def test_replaced_names_hide_the_pool_and_keep_its_state():
    state = after(f"{REPAIRING}\nfail drive N2-D1")
    text = text_of(state, replace_names=True)
    assert not [word for word in ("Secret", "vol1", "N2", state.find(PhysicalDisk, "N1-D1").serial) if word in text]
    copy = engine_from_setup(text).state()
    assert {volume.outdated_on for volume in copy.all(PoolVirtualDisk)} == {("NODE-02",)}
    assert settling(copy).bytes_left == settling(state).bytes_left


@pytest.mark.parametrize("replace_names", [False, True])
def test_a_pool_that_was_not_read_stays_unknown(replace_names):
    state = after("run 1s")
    unread = replace(state.find(StoragePool, "Secret"), unread=say("node-lost", node="N1"))
    assert settling(copy_of(with_items(state, unread), replace_names=replace_names)).is_unknown


def test_a_stored_pool_without_drives_stays_without_its_quorum():
    engine = engine_from_setup("cluster observed\nnetwork lan\nnode A B C\npool p\ncsv vol1\nwitness share\n----\nok\n")
    for node in "BC":
        engine.submit(node, InjectFault(Fault(FaultType.POWER, node)))
        engine.run_until(engine.now + 30_000)
    body = json.loads(zlib.decompress(checkpoint.save(engine)))
    del body["world"]["drives"], body["world"]["detached_disks"]
    restored = checkpoint.restore(zlib.compress(json.dumps(body).encode()), VIRTUAL_MACHINES)
    restored.nodes_changed()  # as the backend does when it starts
    restored.run_until(restored.now + 120_000)
    assert restored.facts.find(Disk, "vol1").state == "failed"
