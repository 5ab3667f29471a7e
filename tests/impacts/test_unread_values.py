"""After a restart of the console, a queued operation waits for the values that a backend reads in the background."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.contract.backend import Observation
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.items import Disk, key_of
from clusters.domain.values.traits import Trait
from clusters.ledger import lease, processes
from clusters.models import Operation
from clusters.operations import services
from clusters.operations.controller import FIRST_READING, Controller
from tests.impacts.drawing import cluster_of
from vms.domain.commands import ApplyCheckpoint
from vms.domain.hardware import Checkpoint, CheckpointType
from vms.domain.items import VirtualMachine

APPLY = ApplyCheckpoint("web", "before", keep_as="present")
CAPACITY_MB = 1_000_000
WAITING = ("queued", "waits-for-reading")
REFUSED = ("failed", "more-than-confirmed")


def state_with(used_mb=1, checkpoint_type=CheckpointType.STANDARD):
    state = cluster_of("cluster profile=2022 nodes=2", "csv vol1 on=N1", "vm web on=N1 csv=vol1").state()
    checkpoint = Checkpoint("before", "before", type=checkpoint_type)
    items = (
        replace(state.cluster, traits=tuple(one for one in state.cluster.traits if one != Trait.SIMULATED)),
        replace(state.find(Disk, "vol1"), capacity_mb=CAPACITY_MB, used_mb=used_mb),
        replace(state.find(VirtualMachine, "web"), checkpoints=(checkpoint,)),
    )
    return state.with_changes((key_of(item), item) for item in items)


class RestartedConsole:
    """It was stopped with a confirmed operation in its queue. This is also its backend."""

    def __init__(self, user):
        self.cluster = services.add_cluster("hv", "hv", "simulator", {"sample": "utrecht"})
        self.now = timezone.now()
        self.state = state_with()
        self.sent = []
        asyncio.run(self._new_controller().step())
        services.request(self.cluster, APPLY, user, impact=Assessment([APPLY], self.state).impact)
        self.now += FIRST_READING
        self.controller = self._new_controller()

    def _new_controller(self):
        term = lease.acquire(self.cluster.pk, processes.own_name(), self.now)
        return Controller(self.cluster.pk, self, term, clock=lambda: self.now)

    async def observe(self, cursor):
        return Observation(self.now, self.state)

    async def submit(self, key, command):
        self.sent.append(command)

    def reads(self, after=timedelta(seconds=1), **values):
        self.now += after
        self.state = state_with(**values)
        asyncio.run(self.controller.step())
        operation = Operation.objects.get()
        return operation.status, operation.message.get("code", "")


@pytest.fixture
def restarted(transactional_db, admin_user):
    return RestartedConsole(admin_user)


@pytest.mark.slow_variants
@pytest.mark.parametrize("unread", [{"used_mb": None}, {"checkpoint_type": CheckpointType.UNKNOWN}])
def test_it_is_sent_when_the_value_has_been_read(restarted, unread):
    assert (restarted.reads(**unread), restarted.sent) == (WAITING, [])
    number = restarted.controller.number
    assert (restarted.reads(**unread), restarted.controller.number) == (WAITING, number)
    assert (restarted.reads(), restarted.sent) == (("running", ""), [APPLY])


def test_it_fails_if_the_volume_turns_out_to_be_full(restarted):
    assert restarted.reads(used_mb=None) == WAITING
    assert (restarted.reads(used_mb=CAPACITY_MB), restarted.sent) == (REFUSED, [])


def test_it_fails_if_the_value_stays_unread(restarted):
    assert restarted.reads(used_mb=None) == WAITING
    assert (restarted.reads(FIRST_READING, used_mb=None), restarted.sent) == (REFUSED, [])
