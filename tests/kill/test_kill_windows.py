"""The console is killed in the middle of actions on a Windows cluster of the lab, which it reaches over the network.

`tests/backends/windows/acting/test_interruptions.py` interrupts every command at each of its calls, without processes.
"""

import os

import pytest
from django.contrib.auth.models import User
from django.core.management import call_command

from clustermgr.backends.windows.remoting.runspace import ABANDONED_SECONDS
from clusters.credentials import of_clusters as credentials
from clusters.domain.commands import MoveRole, StopRole
from clusters.domain.items import Role
from clusters.domain.operations import OPEN, Status
from clusters.domain.states import RoleState
from clusters.ledger import snapshots
from clusters.models import Operation
from clusters.operations import services
from tests.kill.console import END_SECONDS, START_SECONDS, Console, wait_until
from tests.winlab.ids import group_id
from tests.winlab.lab import Lab
from vms.domain.commands import CreateCheckpoint, LiveMigrate, QuickMigrate, TurnOffMachine
from vms.domain.items import Power, VirtualMachine

pytestmark = [pytest.mark.kill, pytest.mark.django_db(transaction=True), pytest.mark.timeout(1800)]

NAMES = ("live", "quick", "moved", "stopped", "off", "saved")
CLUSTER = "cluster profile=2022 nodes=2 witness=share\ncsv vol1 size=900g\n{}\n----\nok\n".format(
    "\n".join(f"vm {name} on=N1 csv=vol1" for name in NAMES)
)
ACTIONS = [
    (LiveMigrate(group_id("live")), lambda facts: facts.find(Role, "live").owner == "N2"),
    (QuickMigrate(group_id("quick")), lambda facts: facts.find(Role, "quick").owner == "N2"),
    (MoveRole(group_id("moved")), lambda facts: facts.find(Role, "moved").owner == "N2"),
    (StopRole(group_id("stopped")), lambda facts: facts.find(Role, "stopped").state is RoleState.OFFLINE),
    (TurnOffMachine(group_id("off")), lambda facts: facts.find(VirtualMachine, "off").power is Power.OFF),
    (CreateCheckpoint(group_id("saved"), "first"), lambda facts: facts.find(VirtualMachine, "saved").checkpoints),
]
CALLS = {
    "Stop-ClusterGroup": 1,
    "Move-ClusterVirtualMachineRole": 2,
    "Move-ClusterGroup": 1,
    "Stop-VM": 1,
    "Checkpoint-VM": 1,
}
GROUP_SIZE = 1 if int(os.environ.get("KILLS", "5")) > 5 else 3
"""So many actions are in progress at each kill."""


@pytest.fixture
def lab():
    with Lab.scenario(CLUSTER) as started:
        yield started


@pytest.fixture
def console(tmp_path, settings):
    settings.CREDENTIAL_KEYS_FILE = tmp_path / "credential-keys"
    console = Console("tests.settings", tmp_path, CLUSTERMGR_AUDIT_KEYS=settings.AUDIT_KEYS[0])
    yield console
    console.clean_up()


def test_actions_continue_after_a_kill_and_none_is_sent_twice(lab, console):
    cluster = services.add_cluster("rtm", "Rotterdam", "windows", lab.options(acts=True))
    credentials.save(cluster, credentials.PASSWORD, credentials.Password(lab.password))
    user = User.objects.create_superuser("admin")
    console.start()
    wait_until(lambda: len(snapshots.current(cluster.pk).state.all(VirtualMachine)) == len(NAMES), START_SECONDS)
    for first in range(0, len(ACTIONS), GROUP_SIZE):
        for command, _ in ACTIONS[first : first + GROUP_SIZE]:
            before = arrived(lab)
            services.request(cluster, command, user)
            wait_until(lambda before=before: arrived(lab) > before, END_SECONDS, operations)
        console.kill()  # the lab's clock stands still, so these actions have not ended
        abandoned = [session for node in lab.nodes.values() for session in list(node.sessions.values())]
        lab.advance(3)
        console.start()
        lab.follow_real_time(10)
        wait_until(lambda: not Operation.objects.filter(status__in=list(OPEN)).exists(), END_SECONDS, operations)
        lab.follow_real_time(0)
        # Five kills within the idle timeout would use up MaxShellsPerUser, so that time passes here.
        for session in abandoned:
            session.used_at -= ABANDONED_SECONDS
    console.stop()
    results = list(Operation.objects.values_list("status", "message"))
    assert [status for status, _ in results] == [Status.SUCCEEDED] * len(ACTIONS), results
    assert [command for command, effect in ACTIONS if not effect(lab.engine.facts)] == []
    assert {cmdlet: lab.commands.count(cmdlet) for cmdlet in CALLS} == CALLS
    call_command("checkaudit")


def arrived(lab):
    return sum(map(lab.commands.count, CALLS))


def operations():
    return str(list(Operation.objects.values_list("action", "status", "message")))
