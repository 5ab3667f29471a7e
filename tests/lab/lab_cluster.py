"""The real cluster on this computer, shared by all tests of a session. LAB names the script of another one.

This is a plugin and not a conftest, because the contract tests use it, too."""

import fcntl
import json
import os
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tests.lab.cluster.__main__ import any_host, inside
from tests.lab.configuration_changes import differences, lines

MAX_SECONDS = 180
MAX_WAIT_SECONDS = 60
PAUSE_SECONDS = 0.3
DEFAULT_DOWNTIME_MS = 300
COPIED_DURING_DOWNTIME_MB = 6  # more than a guest of the lab changes during a migration
LOCKED_FOLDER = "/run"  # locked while tests use the lab; no file is written
MAX_LOCK_WAIT_SECONDS = 100
ACCOUNT_EXISTS = 9  # the exit code of useradd
LAB_SCRIPT = Path(__file__).parent / "lab"
CONFIGURATION_CHANGED = "the tests or the console have changed the configuration of the cluster"
MACHINES = {"vm1": "node1", "vm2": "node2"}


@dataclass(frozen=True, slots=True)
class Lab:
    """The script that controls the lab."""

    script: str

    def run(self, *words: str, exit_codes: tuple[int, ...] = (0,)) -> str:
        """Run a command of the script, and return its output. Fails if the exit code is another one."""
        done = subprocess.run(self._command(words), capture_output=True, text=True, timeout=MAX_SECONDS, check=False)
        assert done.returncode in exit_codes, f"{words}: {done.stdout}{done.stderr}"
        return done.stdout

    def _command(self, words: tuple[str, ...]) -> list[str]:
        """Run programs on a node without the script, whose start takes longer than most of them."""
        if words[0] == "exec" and self.script == str(LAB_SCRIPT):
            with suppress(SystemExit):  # the script says why it is not possible
                return inside(*words[1:])
        return [self.script, *words]

    def is_up(self) -> bool:
        """Whether the lab is running."""
        result = subprocess.run([self.script, "status", "--json"], capture_output=True, timeout=9, check=False)
        return result.returncode == 0

    def options(self) -> dict[str, Any]:
        """Return the connection options of the cluster, like those of the command `addcluster`."""
        seen = json.loads(self.run("status", "--json"))
        return {**seen["ssh"], "nodes": {name: {"host": node["address"]} for name, node in seen["nodes"].items()}}

    def add_account(self, node: str, name: str, *options: str) -> None:
        """Create an account unless it exists. Its home is in `/var`, because `/home` is that of this computer."""
        # Without PAM, sshd considers a new account locked because of the "!" in its password.
        login = ("--create-home", "--base-dir", "/var/lib", "--shell", "/bin/sh", "--password", "*")
        self.run("exec", node, "useradd", *login, *options, name, exit_codes=(0, ACCOUNT_EXISTS))

    def constraints(self) -> str:
        """Return all constraints of the cluster as XML."""
        return self.run("exec", "node1", "cibadmin", "--query", "-o", "constraints")

    def cib(self) -> str:
        """Return the configuration and status of the cluster as XML."""
        return self.run("exec", "node1", "cibadmin", "--query")

    def configuration(self) -> list[str]:
        """Return the configuration, with a line for each element."""
        return sorted(lines(self.cib()).elements())

    def changes_since(self, before: str, patience_s: float = 0) -> list[str]:
        """Return the differences from an earlier configuration. Wait up to `patience_s` until there are none, because a
        console may still remove temporary settings."""
        end = time.monotonic() + patience_s
        while (found := differences(before, self.cib())) and time.monotonic() < end:
            time.sleep(PAUSE_SECONDS)
        return found

    def temporary_settings(self) -> set[str]:
        """Return the ids and names of settings that the console makes only for the duration of an operation."""
        text = self.run("exec", any_host(), "cibadmin", "--query", "-o", "configuration")
        return set(re.findall(r'"(console-(?!(?:prefers|bars|with|after|before)-)[^"]*)"', text))

    def runs(self, machine: str, *hosts: str) -> list[str]:
        """Return the hosts on which the hypervisor runs the machine."""
        return [host for host in hosts if machine in self.run("exec", host, "virsh", "list", "--name").split()]

    def limit_migrations(self, machine: str, host: str, speed: str) -> None:
        """Limit the live migrations of a machine to `speed` MiB a second, and let them end after one round.

        Without KVM, QEMU before 9.0 can lose pages that are written during a further round, which crashes the guest.
        """
        downtime_ms = max(DEFAULT_DOWNTIME_MS, 1000 * COPIED_DURING_DOWNTIME_MB // int(speed))
        self.run("exec", host, "virsh", "migrate-setspeed", machine, speed)
        self.run("exec", host, "virsh", "migrate-setmaxdowntime", machine, str(downtime_ms))

    def settle(self) -> None:
        """Wait until the cluster has nothing left to do."""
        self.run("exec", any_host(), "crm_resource", "--wait", "-T", "60")

    def wait_until(self, reached: Callable[[], bool], patience_s: float = MAX_WAIT_SECONDS) -> None:
        """Wait until the condition is met. Fails after `patience_s`."""
        end = time.monotonic() + patience_s
        while not reached():
            assert time.monotonic() < end, "the condition was not met in time"
            time.sleep(PAUSE_SECONDS)


@pytest.fixture(scope="session")
def lab() -> Iterator[Lab]:
    """The running lab. It is stopped at the end if it was not running before. Fails if the configuration of the cluster
    has changed."""
    made = Lab(os.environ.get("LAB", str(LAB_SCRIPT)))
    with _exclusive_use():
        found = made.is_up()
        if not found:
            made.run("up")
        try:
            for name in MACHINES:
                made.run("rm-vm", name)
            before = made.cib()
            yield made
            remains = made.changes_since(before)
        finally:
            if not found:
                made.run("stop")
    assert not remains, CONFIGURATION_CHANGED


@pytest.fixture(scope="session")
def machines(lab: Lab) -> Iterator[dict[str, str]]:
    """Two guests with their preferred nodes, on which they run. Fails if the configuration has changed at the end."""
    for name, node in MACHINES.items():
        lab.run("add-vm", name, "--node", node)
    before = lab.cib()
    yield MACHINES
    remains = lab.changes_since(before)  # before the guests are removed, because that removes their settings, too
    for name in MACHINES:
        lab.run("rm-vm", name)
    assert not remains, CONFIGURATION_CHANGED


@contextmanager
def _exclusive_use() -> Iterator[None]:
    """Wait until no other test session uses the lab, because there is only one on each computer."""
    folder = os.open(LOCKED_FOLDER, os.O_RDONLY)
    end = time.monotonic() + MAX_LOCK_WAIT_SECONDS
    try:
        while True:
            try:
                fcntl.flock(folder, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            except BlockingIOError:
                assert time.monotonic() < end, "other tests use the lab"
                time.sleep(1)
        yield
    finally:
        os.close(folder)
