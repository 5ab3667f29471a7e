"""What the console changes itself is never shown as changed outside the cluster."""

import asyncio
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job, Jobs
from clustermgr.backends.pacemaker.libvirt.own_changes import OwnChanges
from clusters.domain.messages import NOTHING, Message
from tests.backends.pacemaker.libvirt.libvirt_simulation import until
from vms.domain.items import VirtualMachine

WEB = VirtualMachine("web", "web", "web")
MOVED = replace(WEB, drift=(("disk", "vda /two/web.qcow2"),))


async def test_a_difference_counts_only_after_the_job_and_the_observation_during_its_end() -> None:
    jobs, may_end = Jobs(), asyncio.Event()
    changes = OwnChanges(jobs.is_running)

    async def move(job: Job) -> Message:
        await may_end.wait()
        return NOTHING

    jobs.begin("op-1", move)
    changes.add("web", "op-1")
    changes.begin_observation()
    assert changes.with_former_drift(MOVED, WEB) == WEB
    may_end.set()
    await until(lambda: not jobs.is_running("op-1"))
    assert changes.with_former_drift(MOVED, WEB) == WEB
    changes.begin_observation()
    assert changes.with_former_drift(MOVED, WEB) == MOVED


def test_a_change_made_outside_before_is_still_shown() -> None:
    changes = OwnChanges(lambda job: True)
    changes.add("web", "op-1")
    assert changes.with_former_drift(WEB, MOVED) == MOVED
