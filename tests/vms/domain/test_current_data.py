"""The verdicts on a machine whose next boot would lack data. The backend's tests show how such a need is found."""

from dataclasses import replace

import pytest

from clusters.domain.commands import BringOnline, SetRole, StartRole, StopRole
from clusters.domain.items import Disk, Resource
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.states import DiskUse, RoleType
from clusters.domain.verdicts.of_commands import verdict_on
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, PACEMAKER, WEB, cluster
from vms.domain.commands import CloneMachine, DeleteSavedState
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.items import Power

OVERLAY = UnmetNeed("/srv/vms/web.overlay", NeedKind.CURRENT_DISK, Shortfall.LOST)
KEYS = UnmetNeed("/var/lib/libvirt/swtpm", NeedKind.TPM_KEYS, Shortfall.LOST)
OTHERS = (
    Disk("vol", "vol", use=DiskUse.SHARED_VOLUME, owner="N1", capacity_mb=1000 * GB, used_mb=GB),
    Resource("web-guest", "web-guest", "web", "virtual-machine"),
    replace(WEB, id="files", name="files", type=RoleType.FILE_SERVER),
    replace(WEB, id="db", name="db"),
    replace(MACHINE, id="db", name="db", role="db"),
)


def with_need(need, **machine):
    return cluster(PACEMAKER, *OTHERS, replace(MACHINE, unmet_needs=(need,), **machine))


CASES = {
    "start": (Power.OFF, StartRole("web"), "no"),
    "bring its resource online": (Power.OFF, BringOnline("web-guest"), "no"),
    "start, and nobody knows whether it is saved": (Power.UNKNOWN, StartRole("web"), "no"),
    "delete the saved state": (Power.SAVED, DeleteSavedState("web"), "no"),
    "clone": (Power.OFF, CloneMachine("web", "copy"), "no"),
    "continue from the saved state": (Power.SAVED, StartRole("web"), "yes"),
    "start while it runs": (Power.RUNNING, StartRole("web"), "yes"),
    "change a setting": (Power.OFF, SetRole("web", (("priority", "3000"),)), "yes"),
    "start a role without a machine": (Power.OFF, StartRole("files"), "yes"),
    "bring a deleted resource online": (Power.OFF, BringOnline("gone"), "yes"),
    "stop another machine": (Power.RUNNING, StopRole("db"), "yes"),
}


@pytest.mark.parametrize(("power", "command", "answer"), CASES.values(), ids=CASES)
def test_no_command_that_leads_to_a_boot_from_the_old_disk_gets_a_yes(power, command, answer):
    verdict = verdict_on(with_need(OVERLAY, power=power), [command])
    assert verdict.answer == answer
    assert [reason.message.code for reason in verdict.reasons] == (["definition-lacks-disk"] if answer == "no" else [])


def test_the_keys_of_a_tpm_are_lost_by_a_stop_and_not_by_a_clone():
    state = with_need(KEYS)
    assert verdict_on(state, [StopRole("web")]).answer == "no"
    assert verdict_on(state, [CloneMachine("web", "copy")]).answer == "yes"


@pytest.mark.parametrize(("need", "drift", "code", "action"), [
    (OVERLAY, (("disk", "vda"),), "boot-loses-data", "refresh-configuration"),
    (OVERLAY, (), "definition-lacks-disk", ""),
    (KEYS, (), "stop-deletes-tpm-keys", "repair-machine"),
    (replace(KEYS, shortfall=Shortfall.LOST_ONCE), (), "stop-deletes-tpm-keys-once", ""),
])  # fmt: skip
def test_an_action_is_offered_only_if_it_prevents_the_loss(need, drift, code, action):
    (loss,) = data_losses(with_need(need, drift=drift))
    assert (loss.message.code, loss.action) == (code, action)
