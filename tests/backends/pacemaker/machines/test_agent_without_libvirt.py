"""The resource agent says "stopped" only with proof, and then also if libvirt does not respond."""

import subprocess
from contextlib import contextmanager
from uuid import uuid4

import pytest

from tests.backends.pacemaker.machines import test_resource_agent
from tests.backends.pacemaker.machines.test_resource_agent import attempt

folder = test_resource_agent.folder
NAME = f"web-{uuid4().hex}"  # all tests see the same processes
REFUSES, HANGS = 1, 124  # the second is the exit code of `timeout`


@pytest.fixture(autouse=True)
def definition(folder):
    (folder / "vm.xml").write_text(f"<domain type='kvm'>\n  <name>{NAME}</name>\n</domain>\n")


def break_libvirt(folder, code=REFUSES):
    (folder / "bin/virsh").write_text(f"#!/bin/sh\nexit {code}\n")


@contextmanager
def qemu(name):
    argv = ["sh", "-c", "echo; read line", "qemu", "-name", f"guest={name},debug-threads=on"]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        yield


def confirms_the_stop(folder):
    """Otherwise the agent leaves the stop to VirtualDomain, which fails without libvirt."""
    done = attempt(folder, "stop")
    return (done.returncode, done.stdout) == (0, "")


@pytest.mark.parametrize("code", [REFUSES, HANGS])
@pytest.mark.parametrize(("suffix", "is_running"), [("", True), ("-2", False)])
def test_the_process_decides(folder, code, suffix, is_running):
    break_libvirt(folder, code)
    with qemu(NAME + suffix):
        assert attempt(folder, "monitor").returncode == (0 if is_running else 7)
        assert confirms_the_stop(folder) is not is_running


@pytest.mark.slow_variants
@pytest.mark.parametrize("action", ["start", "migrate_to"])
def test_work_that_needs_libvirt_fails_before_its_timeout(folder, action):
    break_libvirt(folder, HANGS)
    done = attempt(folder, action, {"CRM_meta_timeout": "8000"})
    assert (done.returncode, done.stdout) == (1, "")
    assert confirms_the_stop(folder)


def test_a_hanging_libvirt_may_still_start_the_guest(folder):
    attempt(folder, "start")
    break_libvirt(folder, HANGS)
    assert not confirms_the_stop(folder)


@pytest.mark.parametrize(("old", "new"), [("kvm", "xen"), (NAME, "a,b"), (NAME, "")], ids=["xen", "comma", "nameless"])
def test_a_process_that_cannot_be_recognized_is_not_absent(folder, old, new):
    (folder / "vm.xml").write_text((folder / "vm.xml").read_text().replace(old, new))
    break_libvirt(folder)
    assert not confirms_the_stop(folder)


def test_an_unreadable_list_of_processes_proves_nothing(folder):
    break_libvirt(folder)
    (folder / "bin/tr").symlink_to("virsh")
    assert not confirms_the_stop(folder)


def test_a_guest_is_stopped_although_its_definition_has_become_unreadable(folder):
    attempt(folder, "start")
    (folder / "vm.xml").unlink()
    (folder / "resource.d/heartbeat/VirtualDomain").write_text('#!/bin/sh\ncat "$OCF_RESKEY_config"\n')
    assert f"<name>{NAME}</name>" in attempt(folder, "stop").stdout
    assert attempt(folder, "stop").stdout == ""
