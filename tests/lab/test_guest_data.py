"""Snapshots from other tools, and TPMs: the verdict, the remedy, and what libvirt then really does."""

from datetime import timedelta

import pytest

from clustermgr.backends.pacemaker.libvirt import host_queries
from clustermgr.backends.pacemaker.libvirt.readings import need_survey
from clusters.domain.commands import FenceNode, PauseNode, StartRole
from clusters.domain.verdicts.of_commands import verdict_on
from tests.lab.cluster.plan import HOSTS, VOLUME
from tests.lab.conftest import all_joined
from tests.lab.guest_console import Guest
from tests.lab.machines.test_machine_actions import do, is_clean, machine, names
from tests.lab.test_backend import until
from tests.lab.test_needs import change, shell
from vms.domain.commands import LiveMigrate, RefreshConfiguration, RepairMachine, TurnOffMachine
from vms.domain.items import Power

pytestmark = [pytest.mark.lab, pytest.mark.thorough]

VM = "data"
FOLDER = f"{VOLUME}/{VM}"
KEYS = "/var/lib/libvirt/swtpm"
TPM = "<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm>"
STOP = TurnOffMachine(VM)
PATTERN = 7


@pytest.fixture(autouse=True)
def guest(lab, monkeypatch):
    """A machine on node1. libvirt announces no snapshots, so the console looks more often than once a minute."""
    monkeypatch.setattr(host_queries, "CONFIGURATION_AGE", timedelta(seconds=2))
    monkeypatch.setattr(need_survey, "MAX_AGE", timedelta(seconds=2))
    lab.run("add-vm", VM, "--node", "node1", "--fill", "0")
    yield
    lab.wait_until(lambda: all_joined(lab))
    lab.run("rm-vm", VM)
    for node in HOSTS:
        shell(lab, node, f"rm -rf {KEYS}/*; umount {KEYS} || true")
    shell(lab, "node1", f"rm -rf {VOLUME}/keys")
    lab.settle()


def on_owner(lab, script):
    (node,) = lab.runs(VM, *HOSTS)
    return shell(lab, node, script)


async def judged(backend, command, *causes):
    """Wait until the verdict has these causes. Without any, it is a yes."""

    def has_causes(seen):
        verdict = verdict_on(seen.state, [command])
        found = {reason.cause.code for reason in (*verdict.reasons, *verdict.missing)}
        print(command, found)
        return found == set(causes)

    await until(backend, has_causes)


async def restart(lab, backend, key, while_off="true"):
    await do(backend, f"stop-{key}", STOP)
    await until(backend, is_clean(lab))
    shell(lab, "node1", while_off)
    await do(backend, f"start-{key}", StartRole(VM))
    await until(backend, lambda seen: machine(seen, VM).power is Power.RUNNING and not lab.temporary_settings())


def write_after_snapshot(lab, name):
    """The guest never uses its disk, so QEMU writes for it."""
    on_owner(lab, f"virsh snapshot-create-as {VM} {name} --disk-only")
    for request in (f"write -P {PATTERN} 0 512", "flush"):
        on_owner(lab, f"""virsh qemu-monitor-command {VM} --hmp 'qemu-io -d virtio-disk0/virtio-backend "{request}"'""")
    assert has_data(lab)


def has_data(lab):
    disk = on_owner(lab, f"virsh -q domblklist {VM}").split()[1]
    return "failed" not in on_owner(lab, f"qemu-io -r -U -c 'read -P {PATTERN} 0 512' {disk} 2>&1 || echo failed")


def migration_error(lab):
    return shell(lab, "node1", f"! virsh migrate --live --unsafe {VM} qemu+tcp://node2/system 2>&1")


async def test_the_data_since_an_external_snapshot_survives_only_after_a_refresh(lab, backend):
    failure = FenceNode((await names(backend))["node1"])
    await judged(backend, failure)
    write_after_snapshot(lab, "first")
    for command in (STOP, failure):
        await judged(backend, command, "boot-loses-data")
    await restart(lab, backend, "warned")
    assert not has_data(lab)

    await judged(backend, STOP)
    write_after_snapshot(lab, "second")
    await judged(backend, STOP, "boot-loses-data")
    await do(backend, "refresh", RefreshConfiguration(VM))
    for command in (STOP, failure):
        await judged(backend, command)
    await restart(lab, backend, "refreshed")
    assert has_data(lab)


@pytest.mark.parametrize(("taken", "deleted"), [("", ""), ("--disk-only", "--metadata")], ids=["internal", "external"])
async def test_a_snapshot_prevents_live_migrations_until_it_is_deleted(taken, deleted, lab, backend):
    ids = await names(backend)
    live = LiveMigrate(VM, ids["node2"])
    on_owner(lab, f"virsh snapshot-create-as {VM} before {taken}")
    disks = on_owner(lab, f"virsh domblklist {VM}")
    await judged(backend, live, "snapshots-prevent-migration")
    await judged(backend, PauseNode(ids["node1"]), "no-other-node-can-run")
    assert "snapshots" in migration_error(lab)

    on_owner(lab, f"virsh snapshot-delete {VM} before {deleted}")
    await judged(backend, live)
    await do(backend, "live", live)
    assert shell(lab, "node2", f"virsh domblklist {VM}") == disks
    Guest(lab, VM).wait_for_heartbeats()


def add_tpm(lab):
    change(lab, VM, "--meta", "-p", "target-role", "-v", "Stopped")
    lab.settle()
    shell(lab, "node1", f'rm -f {VOLUME}/{VM}.state; sed -i "s|</devices>|{TPM}</devices>|" {FOLDER}/{VM}.xml')
    change(lab, VM, "--meta", "-d", "target-role")
    lab.settle()
    assert lab.runs(VM, "node1"), shell(lab, "node1", "crm_mon -1; cat /var/log/swtpm/libvirt/qemu/* || true")


def endorsement_key(lab):
    """Return the modulus of the RSA key in the TPM's certificate, which is made anew with each TPM."""
    state = bytes.fromhex(on_owner(lab, f"od -An -v -tx1 {KEYS}/*/tpm2/tpm2-00.permall"))
    start = state.index(bytes.fromhex("3082010a0282010100"))
    return state[start : start + 256].hex()


async def test_the_keys_of_a_tpm_are_kept_from_the_boot_after_the_repair(lab, backend):
    add_tpm(lab)
    ids = await names(backend)
    first = endorsement_key(lab)
    await judged(backend, STOP, "stop-deletes-tpm-keys")
    await restart(lab, backend, "warned")
    key = endorsement_key(lab)
    assert key != first

    await do(backend, "repair", RepairMachine(VM))
    await do(backend, "refresh", RefreshConfiguration(VM))  # must not undo the repair
    await judged(backend, STOP, "stop-deletes-tpm-keys-once")
    shell(lab, "node1", f"cp -a {KEYS} {FOLDER}/keys")
    await restart(lab, backend, "copied", f'test -z "$(find {KEYS} -type f)"; cp -a {FOLDER}/keys/. {KEYS}')
    await judged(backend, STOP)
    await restart(lab, backend, "repaired")
    assert endorsement_key(lab) == key

    await judged(backend, FenceNode(ids["node1"]), "tpm-keys-not-shared")
    await judged(backend, live := LiveMigrate(VM, ids["node2"]))
    await do(backend, "live", live)
    assert endorsement_key(lab) == key


async def test_shared_keys_survive_a_power_cut_and_need_a_new_emulator_to_migrate(lab, backend):
    for node in HOSTS:  # the lab's kernel has no network file system
        mount = f"bindfs -o subtype=glusterfs,fsname=files:/keys {VOLUME}/keys {KEYS}"
        shell(lab, node, f"mkdir -p {KEYS} {VOLUME}/keys; {mount}")
    add_tpm(lab)
    ids = await names(backend)
    key = endorsement_key(lab)
    live = LiveMigrate(VM, ids["node2"])
    if "version 0.7" in on_owner(lab, "swtpm --version"):
        await judged(backend, live, "tpm-emulator-too-old")
        assert "swtpm" in migration_error(lab)
    else:
        await judged(backend, live)

    await judged(backend, FenceNode(ids["node1"]))
    lab.run("power-off", "node1")
    lab.wait_until(lambda: lab.runs(VM, "node2", "node3"))
    lab.wait_until(lambda: all_joined(lab))
    lab.settle()
    assert endorsement_key(lab) == key
