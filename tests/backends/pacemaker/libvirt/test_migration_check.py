"""Testing the connections for live migrations between the nodes."""

from collections.abc import Sequence
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.checks.migration_check import MAX_TARGETS, migrations_reach
from clusters.contract.access_checks import AccessVerdict
from clusters.contract.ssh.transport import Finished, Local
from clusters.presenters.words.sentences import sentence

NODES = ("node1", "node2", "node3")
CERTIFICATE = "error: Cannot read CA certificate '/etc/pki/CA/cacert.pem': No such file or directory"
REFUSED = "error: unable to connect to server at 'node2:16509': Connection refused"
HOST_KEY = "error: Cannot recv data: Host key verification failed.: Connection reset by peer"


class Host(Local):
    """Runs the test with programs from a folder: `virsh` fails for node2 with the given text."""

    def __init__(self, folder: Path, text: str = "", account: str = "0") -> None:
        super().__init__("node1")
        self.path = folder
        self._add("id", f"echo {account}")
        self._add("virsh", f'echo "$*" >>{folder}/log; case $* in *node2*) [ ! -e {folder}/text ] || '
                  f'{{ cat {folder}/text >&2; exit 1; }} ;; esac')  # fmt: skip
        if text:
            (folder / "text").write_text(text)

    def allow(self) -> None:
        """Let the account run programs as root."""
        self._add("sudo", '[ "$2" != --list ] || exit 0; shift; exec "$@"')

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        return await super().run(("env", f"PATH={self.path}:/bin", *argv), deadline_s, stdin)

    def _add(self, name: str, text: str) -> None:
        (self.path / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.path / name).chmod(0o755)


async def test_a_node_that_reaches_the_others_passes(tmp_path: Path) -> None:
    found = await migrations_reach(Host(tmp_path), NODES, "ssh")
    assert (found.verdict, dict(found.message.params)) == (AccessVerdict.WELL, {"nodes": "node2, node3"})
    assert "qemu+ssh://node3/system?no_tty=1" in (tmp_path / "log").read_text()


@pytest.mark.parametrize(("text", "expected"), [
    (CERTIFICATE, "certificates"), (REFUSED, "refused the connection"), (HOST_KEY, "host key"),
])  # fmt: skip
async def test_the_cause_of_a_failure_is_named(tmp_path: Path, text: str, expected: str) -> None:
    found = await migrations_reach(Host(tmp_path, text), NODES, "tls")
    assert (found.verdict, dict(found.message.params)["nodes"]) == (AccessVerdict.WARNING, "node2")
    assert expected in sentence(found.message)
    assert "storage" not in sentence(found.message)


async def test_the_test_works_with_a_rule_that_has_no_question_mark(tmp_path: Path) -> None:
    host = Host(tmp_path, account="1000")
    host._add("sudo", 'case $* in *[?]*) exit 1 ;; esac; [ "$2" != --list ] || exit 0; shift; exec "$@"')
    assert (await migrations_reach(host, NODES, "ssh")).verdict is AccessVerdict.WELL
    assert "--readonly --connect qemu+ssh://node3/system uri" in (tmp_path / "log").read_text()


async def test_another_account_needs_permission_for_the_test(tmp_path: Path) -> None:
    host = Host(tmp_path, account="1000")
    host._add("sudo", "exit 1")
    assert (await migrations_reach(host, NODES, "ssh")).verdict is AccessVerdict.SKIPPED
    host.allow()
    assert (await migrations_reach(host, NODES, "ssh")).verdict is AccessVerdict.WELL


async def test_a_node_of_a_large_cluster_tests_only_some_others(tmp_path: Path) -> None:
    nodes = [f"node{number}" for number in range(64)]
    found = await migrations_reach(Host(tmp_path), nodes, "ssh")
    assert len(dict(found.message.params)["nodes"].split(", ")) == MAX_TARGETS
