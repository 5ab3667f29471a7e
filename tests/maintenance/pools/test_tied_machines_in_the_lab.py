"""A patch night through the Windows backend: a pool, a backup, a pinned machine and a guest that does not shut down."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.maintenance.domain.patching import repairs, restarting
from clustermgr.maintenance.domain.patching.tied_machines import named_machine
from clusters.domain import codec
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.patched_lab import PatchedLab
from tests.maintenance.domain.test_tied_machines import MACHINES, POOL
from tests.maintenance.pools.patched_pool import Invariants, in_mode
from tests.winlab.lab import Lab
from vms.domain.items import VirtualMachine


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("is_killed", [False, True])
async def test_only_the_pinned_machine_is_interrupted(monkeypatch, is_killed):
    """The clock of the run does not move, so its waits are left out."""
    for module, name in ((repairs, "SETTLED_FOR"), (repairs, "RETRY_AFTER"), (restarting, "SLOW_GUEST")):
        monkeypatch.setattr(module, name, timedelta(0))
    lab, invariants, seen, interrupted = Lab.scenario(POOL.format("2019") + MACHINES), Invariants(), set(), set()
    lab.run("fail guest-deaf dc\nfail backup gpu minutes=10")
    async with controlled(lab, poll_s=0.03, guest_shutdown_s=0.5) as console:
        patching = PatchedLab(console, ["N1", "N2", "N3"], unattended=True, restarts=True)
        machines = tuple(named_machine(console.state, console.find(VirtualMachine, name)) for name in ("gpu", "dc"))
        patching.run = replace(patching.run, may_shut_down=machines)

        def position():
            invariants.check(lab.engine)
            roles = map(lab.engine.facts.role, ("web", "gpu", "dc"))
            interrupted.update(role.id for role in roles if role.status == "off")
            assert not (lab.engine.facts.role("gpu").backup and "gpu" in interrupted)
            stages = tuple((work.stage, work.storage_mode.phase, work.shutdowns) for work in patching.run.nodes)
            return stages, tuple(command.name for command in console.store.open.values())

        while not patching.run.has_ended:
            seen.add(position())
            await patching.until(lambda: position() not in seen or patching.run.paused)
            assert not patching.run.paused, patching.run
            if is_killed:
                await console.restart()
                patching.run = codec.decode(codec.encode(patching.run))
    assert [work.was_patched for work in patching.run.nodes] == [True, False, True]
    assert patching.work("N2").message.code == "patching-machine-keeps-running"
    found = [(role.owner, role.status) for role in map(lab.engine.facts.role, ("web", "gpu", "dc"))]
    assert (found, interrupted, in_mode(lab.engine)) == (
        [("N1", "running"), ("N1", "running"), ("N2", "running")],
        {"gpu"},
        set(),
    )
