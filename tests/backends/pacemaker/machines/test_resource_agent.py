"""The resource agent for virtual machines: how it calls the agent that it wraps, and what happens to saved memory. The
lab (tests/lab) tests the effect on guests."""

import os
import re
import subprocess
import time
from collections.abc import Mapping
from math import ceil
from pathlib import Path
from types import MappingProxyType

import pytest

from clustermgr.backends.pacemaker.libvirt.offline import offline_action
from clustermgr.backends.pacemaker.parsing.cib import Definition
from vms.domain.items import OfflineAction

EMPTY: Mapping[str, str] = MappingProxyType({})
AGENT = Path(__file__).parents[4] / "vms/agent/VirtualMachine"
INNER = """#!/bin/sh
head='<resource-agent name="VirtualDomain">\\n<version>1.0</version>'
[ "$1" = meta-data ] && { printf "$head\\n<parameters>\\n"; exit; }
[ "$1" = monitor ] && { ${OCF_RESKEY_monitor_scripts:-true}; exit; }
how="snapshot=$OCF_RESKEY_snapshot force=$OCF_RESKEY_force_stop"
echo "$1 $OCF_RESOURCE_TYPE $how wait=$((OCF_RESKEY_CRM_meta_timeout / 1000))"
"""
# Simulates one guest, whose state is a file. SAVING and ABORT are the results of saving it and of aborting the save.
VIRSH = """#!/bin/sh
echo "$*" >>"$HERE/virsh.log"
case "$*" in
    *domstate*) cat "$HERE/guest" ;;
    *domtime*) [ ! -e "$HERE/guest-agent" ] || . "$HERE/guest-agent" ;;
    *domjobabort*) $ABORT ;;
    *save*) printf LibvirtQemudPart >"${6}"; $SAVING || exit 1; printf LibvirtQemudSave >"${6}"; rm "$HERE/guest" ;;
esac
"""
LIBRARY = """
ocf_log() { echo "$*" >&2; }
ocf_exit_reason() { echo "$*" >&2; }
"""
PROGRAMS = {
    "resource.d/heartbeat/VirtualDomain": INNER,
    "lib/heartbeat/ocf-shellfuncs": LIBRARY,
    "bin/virsh": VIRSH,
    "bin/cibadmin": "#!/bin/sh\nexit 105\n",
    "bin/df": '#!/bin/sh\nprintf "Type\\n$DISK\\n"\n',
}


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """Return a folder with a running guest, and with a wrapped agent that prints how it was called."""
    for name, text in PROGRAMS.items():
        program = tmp_path / name
        program.parent.mkdir(parents=True, exist_ok=True)
        program.write_text(text)
        program.chmod(0o755)
    (tmp_path / "vm.xml").write_text("<domain>\n  <name>vm</name>\n</domain>\n")
    (tmp_path / "guest").write_text("running\n")
    return tmp_path


def attempt(
    folder: Path,
    action: str,
    parameters: Mapping[str, str] = EMPTY,
    disk: str = "nfs4",
    saving: str = "true",
    abort: str = "true",
) -> subprocess.CompletedProcess[str]:
    """Run the agent on a node whose folder is on this type of file system."""
    values = {"config": f"{folder}/vm.xml", "CRM_meta_timeout": "60000", **parameters}
    environment = {
        "PATH": f"{folder}/bin:{os.environ['PATH']}",
        "OCF_ROOT": str(folder),
        "HERE": str(folder),
        "HA_RSCTMP": str(folder),
        "DISK": disk,
        "SAVING": saving,
        "ABORT": abort,
        **{f"OCF_RESKEY_{name}": value for name, value in values.items()},
    }
    return subprocess.run([AGENT, action], env=environment, capture_output=True, text=True, timeout=60, check=False)


def run(folder: Path, action: str, parameters: Mapping[str, str] = EMPTY, **host: str) -> str:
    """Return how the agent called the wrapped one; `host` has further arguments for `attempt`."""
    done = attempt(folder, action, parameters, **host)
    assert done.returncode == 0, done.stderr
    return done.stdout.replace(str(folder), "").strip()


def remaining_seconds(most: int, began: float) -> range:
    """Return the time that the wrapped agent may get: at most what is left of the minute of the whole stop."""
    return range(min(most, 60 - ceil(time.monotonic() - began)), most + 1)


def is_saved(folder: Path) -> bool:
    return (folder / "vm.state").exists()


@pytest.mark.parametrize(
    ("chosen", "inner_call", "seconds", "is_kept"),
    [
        ("save", "force=", 60, True),
        ("shutdown", "force=", 60, False),
        ("forced-shutdown", "force=", 15, False),
        ("turnoff", "force=1", 60, False),
    ],
)
def test_a_stop_runs_the_offline_action(
    folder: Path, chosen: str, inner_call: str, seconds: int, is_kept: bool
) -> None:
    for choice in ({"offline_action": chosen}, {"offline_action": "save", "CRM_meta_offline_action": chosen}):
        (folder / "guest").write_text("running\n")
        began = time.monotonic()
        wrapped, _, wait = run(folder, "stop", choice).rpartition(" wait=")
        assert wrapped == f"stop VirtualDomain snapshot= {inner_call}"
        assert int(wait) in remaining_seconds(seconds, began)
        assert is_saved(folder) is is_kept


@pytest.mark.slow_variants
@pytest.mark.parametrize("word", ["", "save", "Save", "SHUTDOWN", "turn-off"])
def test_an_unknown_offline_action_is_save_for_agent_and_console(folder: Path, word: str) -> None:
    machine = Definition("vm", "ocf:console:VirtualMachine", {"offline_action": word}, {}, {}, None)
    assert offline_action(machine) is OfflineAction.SAVE
    run(folder, "stop", {"offline_action": word})
    assert is_saved(folder)


def test_a_start_restores_the_saved_memory(folder: Path) -> None:
    assert "snapshot=/saved " in run(folder, "start", {"state_dir": "/saved"})


@pytest.mark.parametrize(
    ("saved", "timeout", "is_set"), [("Save", "60000", True), ("Part", "60000", False), ("Save", "8000", False)]
)
def test_the_clock_is_set_after_a_restore_if_time_is_left(folder: Path, saved: str, timeout: str, is_set: bool) -> None:
    (folder / "guest").unlink()
    (folder / "vm.state").write_text(f"LibvirtQemud{saved}")
    run(folder, "start", {"CRM_meta_timeout": timeout})
    assert ("domtime --domain vm --now" in (folder / "virsh.log").read_text()) is is_set


@pytest.mark.thorough_variants
@pytest.mark.parametrize("guest_agent", ["exit 1", "exec tail -f /dev/null"])
def test_a_missing_or_hanging_guest_agent_does_not_fail_a_start(folder: Path, guest_agent: str) -> None:
    run(folder, "stop")
    (folder / "guest-agent").write_text(guest_agent)
    began = time.monotonic()
    assert attempt(folder, "start").returncode == 0
    assert time.monotonic() - began < 15
    assert "domtime" in (folder / "virsh.log").read_text()


def test_memory_is_saved_beside_the_definition_by_default(folder: Path) -> None:
    assert "snapshot= " in run(folder, "start").replace(f"snapshot={folder}", "snapshot=")
    (folder / "elsewhere").mkdir()
    run(folder, "stop", {"state_dir": f"{folder}/elsewhere"})
    assert (folder / "elsewhere/vm.state").exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("disk", ["ext4", "xfs", "btrfs", "tmpfs", "overlay", "fuseblk", "a new one", ""])
def test_memory_is_not_saved_on_a_local_disk(folder: Path, disk: str) -> None:
    # Another node would boot the guest without its memory, and this one would later restore it with newer disks.
    assert "stop VirtualDomain snapshot= force= " in run(folder, "stop", disk=disk)
    assert not is_saved(folder)
    (folder / "guest").unlink()
    (folder / "vm.state").write_text("LibvirtQemudSave of long ago")
    assert attempt(folder, "start", disk=disk).stdout.startswith("start VirtualDomain snapshot= force= ")


def test_a_configured_folder_is_used_on_any_disk(folder: Path) -> None:
    run(folder, "stop", {"state_dir": str(folder)}, disk="ext4")
    assert is_saved(folder)
    assert attempt(folder, "start", {"state_dir": "/vol"}, disk="ext4").stdout.startswith(
        "start VirtualDomain snapshot=/vol "
    )


def test_memory_is_not_saved_in_a_folder_with_a_space_in_its_name(folder: Path) -> None:
    (folder / "of two").mkdir()
    run(folder, "stop", {"state_dir": f"{folder}/of two"})
    assert not (folder / "of two/vm.state").exists()


def test_parameters_of_the_wrapped_agent_for_saving_are_ignored(folder: Path) -> None:
    inner_call = run(folder, "stop", {"offline_action": "shutdown", "snapshot": "/elsewhere", "force_stop": "1"})
    assert inner_call.startswith("stop VirtualDomain snapshot= force= wait=")


@pytest.mark.slow_variants
@pytest.mark.parametrize("scripts", ["true", "false"])
@pytest.mark.parametrize(("state", "is_kept"), [("running", False), ("paused", False), ("crashed", False), ("", True)])
def test_an_outdated_saved_state_is_deleted_when_the_machine_stops(
    folder: Path, state: str, is_kept: bool, scripts: str
) -> None:
    (folder / "vm.state").write_text("LibvirtQemudSave")
    (folder / "guest").write_text(state)
    run(folder, "stop", {"offline_action": "turnoff", "monitor_scripts": scripts})
    assert is_saved(folder) is is_kept


@pytest.mark.parametrize(("state", "is_kept"), [("running", False), ("paused", True), ("", True)])
def test_an_outdated_saved_state_is_deleted_when_a_running_machine_is_found(
    folder: Path, state: str, is_kept: bool
) -> None:
    (folder / "vm.state").write_text("LibvirtQemudSave")
    (folder / "guest").write_text(state)  # a machine is paused while it is saved
    attempt(folder, "monitor", {"CRM_meta_interval": "0"})
    assert is_saved(folder) is is_kept


def test_a_machine_whose_monitor_fails_is_not_saved(folder: Path) -> None:
    assert "stop VirtualDomain snapshot= force= " in run(folder, "stop", {"monitor_scripts": "false"})
    assert not is_saved(folder)
    run(folder, "stop", {"monitor_scripts": "true"})
    assert is_saved(folder)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("saving", ["false", "tail -f /dev/null"])
def test_a_save_that_fails_or_takes_too_long_is_followed_by_a_shutdown(folder: Path, saving: str) -> None:
    inner_call = run(folder, "stop", {"CRM_meta_timeout": "4000"}, saving=saving)
    assert re.fullmatch(r"stop VirtualDomain snapshot= force= wait=(-[0-9]+|[0-4])", inner_call)
    assert not is_saved(folder)
    assert "domjobabort" in (folder / "virsh.log").read_text()  # otherwise libvirt continues to save


def test_a_machine_whose_save_cannot_be_aborted_is_turned_off(folder: Path) -> None:
    inner_call = run(
        folder, "stop", {"CRM_meta_timeout": "2000"}, saving="false", abort="exit 124"
    )  # the exit code of `timeout`
    assert inner_call.startswith("stop VirtualDomain snapshot= force=1 ")


def test_a_partly_saved_state_does_not_prevent_a_start(folder: Path) -> None:
    (folder / "guest").unlink()
    (folder / "vm.state").write_text("LibvirtQemudPart\0\2")
    run(folder, "start")
    assert not is_saved(folder)
    (folder / "vm.state").write_text("LibvirtQemudSave\0\2")
    run(folder, "start")
    assert is_saved(folder)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("grace", "seconds"),
    [("0", 5), ("20", 25), ("10s", 15), ("08", 15), ("-3", 15), ("x[$(id)]", 15), ("9" * 30, 15), ("3600", 60)],
)
def test_a_forced_shutdown_ends_before_the_timeout_of_the_stop(folder: Path, grace: str, seconds: int) -> None:
    began = time.monotonic()
    inner_call = run(folder, "stop", {"offline_action": "forced-shutdown", "forced_grace": grace})
    assert int(inner_call.rpartition("wait=")[2]) in remaining_seconds(seconds, began)


@pytest.mark.parametrize("wrong", [{"forced_grace": "10s"}, {"offline_action": "Save"}, {"state_dir": "relative"}])
def test_validation_names_invalid_parameters(folder: Path, wrong: Mapping[str, str]) -> None:
    done = attempt(folder, "validate-all", wrong)
    assert done.returncode == 6
    assert next(iter(wrong)) in done.stderr
    assert attempt(folder, "validate-all", {"forced_grace": "20", "state_dir": "/vol"}).returncode == 0


def test_the_offline_action_can_be_changed_without_a_restart(folder: Path) -> None:
    metadata = run(folder, "meta-data")
    assert 'name="VirtualMachine"' in metadata
    assert "<version>1.1</version>" in metadata
    assert '<parameter name="offline_action" reloadable="1">' in metadata
    assert run(folder, "reload-agent") == ""


@pytest.mark.slow_variants
@pytest.mark.parametrize(("first", "target", "second"), [(0, "node2", 0), (0, "node3", 1), (1, "node2", 1)])
def test_a_migration_that_is_requested_twice_runs_once(folder: Path, first: int, target: str, second: int) -> None:
    (folder / "guest").unlink()
    (folder / "resource.d/heartbeat/VirtualDomain").write_text(f"#!/bin/sh\necho called\nexit {first}\n")
    attempt(folder, "migrate_to", {"CRM_meta_migrate_target": "node2"})
    repeated = attempt(folder, "migrate_to", {"CRM_meta_migrate_target": target})
    assert (repeated.returncode, repeated.stdout) == (second, "")
    attempt(folder, "monitor")  # the probe after a clean-up
    assert attempt(folder, "migrate_to", {"CRM_meta_migrate_target": target}).stdout == "called\n"
