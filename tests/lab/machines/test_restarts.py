"""Restarts a real guest through the controller: with pending memory, a deaf guest, and a console that is killed."""

import asyncio
import re

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.backends.pacemaker.libvirt.acting.stopping import guest_shutdown
from clusters.domain import codec
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.operations import OPEN, Status
from clusters.ledger import lease, snapshots
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.lab.guest_console import Guest
from vms.domain.commands import RestartMachine, SetMachine
from vms.domain.items import Power, VirtualMachine

pytestmark = [pytest.mark.lab, pytest.mark.django_db(transaction=True)]


class Console:
    def __init__(self, lab, connect):
        self._connect, self._backend = connect, None
        self.cluster = services.add_cluster("lab", "Lab", "pacemaker", options=lab.options())
        self._user = User.objects.create_superuser("root")

    async def start(self):
        await self.kill()
        self._backend = self._connect()
        await sync_to_async(lease.revoke)(self.cluster.pk)
        term = await sync_to_async(lease.acquire)(self.cluster.pk, "a-test", timezone.now())
        self._controller = Controller(self.cluster.pk, self._backend, term)
        await self._controller.step()

    async def kill(self):
        if self._backend:
            await self._backend.close()
            self._backend = None

    async def until(self, condition):
        async with asyncio.timeout(180):
            while not await sync_to_async(condition)():
                await self._controller.step()
                await asyncio.sleep(0.2)

    def machine(self):
        return snapshots.current(self.cluster.pk).state.find(VirtualMachine, "web")

    @sync_to_async
    def request(self, command):
        impact = Assessment([command], snapshots.current(self.cluster.pk).state).impact
        return services.request(self.cluster, command, self._user, impact=impact)

    async def result(self, operation):
        await self.until(lambda: operation.refresh_from_db() or operation.status not in OPEN)
        return operation.status, codec.decode(operation.message).code


@pytest.fixture
def add_machine(lab):
    yield lambda *options: lab.run("add-vm", "web", "--node", "node1", *options)
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", "//*[starts-with(@id,'console-')][rule]")
    lab.run("rm-vm", "web")


async def running(lab, connect):
    console = await sync_to_async(Console)(lab, connect)
    await console.start()
    await console.until(lambda: (found := console.machine()) and found.power is Power.RUNNING and found.started_at)
    return console


async def test_a_restart_applies_pending_memory_and_survives_a_kill_at_each_stage(
    lab, connect, add_machine, monkeypatch
):
    add_machine()
    console, send = await running(lab, connect), Controller._send
    assert (await console.result(await console.request(SetMachine("web", (("memory_mb", "192"),)))))[0] == "succeeded"
    await console.until(lambda: console.machine().pending)
    for stage in ("never", "before the stop", "during the stop", "before the start", "during the start"):
        Guest(lab, "web").wait_for_heartbeats()
        guest, reached = Guest(lab, "web"), []

        def send_unless_killed(controller, effect, stage=stage, reached=reached):
            is_first = not reached and stage.endswith("stop" if effect.command.name == "shut-down-vm" else "start")
            reached.extend([stage] * is_first)
            if not (is_first and stage.startswith("before")):
                send(controller, effect)

        monkeypatch.setattr(Controller, "_send", send_unless_killed)
        operation = await console.request(RestartMachine("web"))
        if stage != "never":
            await console.until(lambda reached=reached: reached)
            if stage == "during the stop":
                await console.until(lambda guest=guest: guest.output().buttons)
            await console.start()
        assert (stage, *await console.result(operation)) == (stage, Status.SUCCEEDED, "")
        lab.wait_until(lambda guest=guest: guest.output().boots)
        assert (stage, guest.output().buttons, guest.output().boots) == (stage, 1, 1)
    [node] = lab.runs("web", "node1", "node2", "node3")
    assert re.search(r"Max memory:\s+196608", lab.run("exec", node, "virsh", "dominfo", "web"))


async def test_a_guest_that_ignores_the_shutdown_keeps_running(lab, connect, add_machine, monkeypatch):
    add_machine("--deaf")
    monkeypatch.setattr(guest_shutdown, "WAIT_MINUTES", 0.2)
    console = await running(lab, connect)
    Guest(lab, "web").wait_for_heartbeats()
    guest = Guest(lab, "web")
    result = await console.result(await console.request(RestartMachine("web")))
    assert result == (Status.FAILED, "guest-keeps-running")
    guest.wait_for_heartbeats()
    assert (guest.output().boots, lab.runs("web", "node1", "node2", "node3")) == (0, ["node1"])
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--meta", "-p", "target-role", "-v", "Stopped")
    lab.run("exec", "node1", "virsh", "destroy", "web", exit_codes=(0, 1))
