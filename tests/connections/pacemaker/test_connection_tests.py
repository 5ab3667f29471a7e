"""The connection tests: the first failure is named, and tests that depend on it are skipped."""

import shlex
from pathlib import Path
from typing import Any

import asyncssh
import pytest
from asgiref.sync import async_to_sync
from django.template.loader import render_to_string

from clustermgr.backends.pacemaker import checks
from clustermgr.backends.pacemaker.libvirt.checks import access_check
from clustermgr.backends.pacemaker.observing.queries import CIB, COROSYNC_CONF, MONITOR
from clustermgr.connections.presenters import pacemaker_findings
from clustermgr.connections.presenters.connection import CHECKS, checked_machines
from clustermgr.connections.services import registration
from clusters.contract.access_checks import JUMP, AccessFinding, AccessVerdict, HostKey
from clusters.contract.ssh.keys import PrivateKey
from clusters.contract.ssh.transport import Finished
from clusters.domain.messages import say
from clusters.presenters.words.sentences import CATALOGUE
from tests.backends.pacemaker.recordings import text
from tests.backends.pacemaker.ssh_node import USER, Node, pin
from tests.connections.ssh_hosts import host

NODES = ("node1", "node2", "node3")
HEALTHY = {
    **dict.fromkeys(CHECKS, AccessVerdict.WELL),
    "check-disks": AccessVerdict.SKIPPED,  # the cluster has no shared volume
    "check-service": AccessVerdict.SKIPPED,  # nor polkit
}
REST = tuple(name for name in CHECKS if name not in ("check-reach", "check-host-key", "check-login"))


def run_tests(node: Node, **options: Any) -> tuple[AccessFinding, ...]:
    """Return the findings for node1. All three nodes of the cluster are the same machine."""
    keys = {"key": PrivateKey((node.folder / "id").read_text(), "", "")}
    arguments = {"user": USER, "credential": "key", "nodes": dict.fromkeys(NODES, node.options), **options}
    return async_to_sync(registration.tests)("pacemaker", arguments, registration.secrets(keys))["node1"]


def verdicts(findings: tuple[AccessFinding, ...]) -> dict[str, AccessVerdict]:
    return {finding.check: finding.verdict for finding in findings}


def test_a_healthy_node_passes_every_test(node: Node) -> None:
    assert verdicts(run_tests(node)) == HEALTHY


def test_an_unreachable_node_fails_the_first_test_and_skips_the_others(node: Node) -> None:
    unreachable = {**node.options, "port": 1}
    findings = run_tests(node, nodes={"node1": unreachable})
    assert verdicts(findings) == {"check-reach": AccessVerdict.FAILED} | dict.fromkeys(
        list(CHECKS)[1:], AccessVerdict.SKIPPED
    )


def test_a_changed_host_key_fails_the_host_key_test(node: Node) -> None:
    pin(node, asyncssh.generate_private_key("ssh-ed25519"))
    findings = run_tests(node)
    assert list(verdicts(findings).values())[:3] == [AccessVerdict.WELL, AccessVerdict.FAILED, AccessVerdict.SKIPPED]
    assert findings[1].message.code == "ssh-host-key-changed"


def test_a_node_without_a_confirmed_host_key_is_not_shown_as_reachable(node: Node) -> None:
    unconfirmed, unreachable = {**node.options, "host_key": ""}, {**node.options, "port": 1}
    for findings in (
        run_tests(node, nodes={"node1": unconfirmed}),
        run_tests(node, credential="no", nodes={"node1": unreachable}),
    ):
        assert AccessVerdict.WELL not in verdicts(findings).values()


def test_a_refused_key_fails_the_sign_in_test(node: Node) -> None:
    (node.folder / "id").write_bytes(asyncssh.generate_private_key("ssh-ed25519").export_private_key())
    findings = run_tests(node)
    assert list(verdicts(findings).values())[:3] == [AccessVerdict.WELL, AccessVerdict.WELL, AccessVerdict.FAILED]
    assert set(list(verdicts(findings).values())[3:]) == {AccessVerdict.SKIPPED}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "answer", "check", "code"),
    [
        ("virsh --version", Finished(127, "", ""), "check-programs", "program-missing"),
        (" ".join(MONITOR), Finished(4, text("no-rights.crm_mon.xml"), ""), "check-rights", "program-forbidden"),
        (" ".join(CIB), Finished(4, "", ""), "check-rights", "acl-hides-configuration"),
        ("crm_node -n", Finished(0, "other\n", ""), "check-name", "check-name-differs"),
        (
            "virsh --readonly --connect qemu:///system list --all --name",
            Finished(1, "", "error: failed to connect"),
            "check-libvirt",
            "program-failed",
        ),
    ],
)
def test_the_problem_of_a_node_is_named(node: Node, line: str, answer: Finished, check: str, code: str) -> None:
    node.answers[line] = answer
    (failed,) = [test for test in run_tests(node) if test.verdict is AccessVerdict.FAILED]
    assert (failed.check, failed.message.code) == (check, code)


def test_a_node_of_another_cluster_is_named(node: Node) -> None:
    findings = run_tests(node, nodes={"node1": node.options, "stranger": node.options})
    (members,) = [finding for finding in findings if finding.check == "check-members"]
    assert (members.verdict, dict(members.message.params)) == (AccessVerdict.FAILED, {"nodes": "stranger"})


def test_missing_nodes_are_a_warning(node: Node) -> None:
    findings = run_tests(node, nodes={"node1": node.options})
    (members,) = [finding for finding in findings if finding.check == "check-members"]
    assert (members.verdict, dict(members.message.params)) == (AccessVerdict.WARNING, {"nodes": "node2, node3"})


def test_missing_nodes_are_shown_in_the_format_of_the_node_list(node: Node) -> None:
    node.answers[" ".join(COROSYNC_CONF)] = Finished(0, text("corosync.conf"), "")
    findings = {test.check: test for test in run_tests(node, nodes={"node1": node.options})}
    assert dict(findings["check-members"].message.params)["nodes"] == "node2 10.77.0.12, node3 10.77.0.13"


@pytest.mark.slow
def test_a_partition_without_quorum_is_a_warning(node: Node) -> None:
    node.answers[" ".join(MONITOR)] = Finished(0, text("partitioned-minority.crm_mon.xml"), "")
    node.answers[" ".join(CIB)] = Finished(0, text("partitioned-minority.cib.xml"), "")
    assert verdicts(run_tests(node))["check-quorum"] is AccessVerdict.WARNING


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("who", "groups", "code"),
    [("root", "root", "account-root"), ("console", "haclient", "account-in-haclient"), ("me", "me", "account-plain")],
)
def test_the_type_of_the_account_is_shown(node: Node, who: str, groups: str, code: str) -> None:
    node.answers |= {"id -u -n": Finished(0, f"{who}\n", ""), "id -G -n": Finished(0, f"{groups}\n", "")}
    (account,) = [test for test in run_tests(node) if test.check == "check-account"]
    assert account.message.code == code


@pytest.mark.slow
def test_tests_change_nothing_on_the_cluster(node: Node) -> None:
    run_tests(node)
    assert {line.split()[0] for line in node.commands} <= {
        "true", "id", "crm_mon", "cibadmin", "crm_resource", "crm_attribute", "corosync-quorumtool", "corosync-cfgtool",
        "cat", "printf", "crm_node", "virsh", "sh",
    }  # fmt: skip
    assert not [
        line
        for line in node.commands
        if line.startswith(("cibadmin", "virsh", "sh"))
        and line != "sh -s"  # for queries
        and not {"--query", "--readonly", "--version", "pkcheck"} & set(line.split())
    ]


@pytest.mark.slow
def test_every_result_has_a_text(node: Node) -> None:
    findings = run_tests(node)
    assert not [finding for finding in findings if finding.message and finding.message.code not in CATALOGUE]
    (shown,) = checked_machines({"node1": findings})
    assert all(row.title and row.text for row in shown.rows)


def test_a_cause_has_one_line_for_all_nodes_and_a_command():
    def findings(node, migration):
        disks = say("check-volume-not-writable", folder="/srv/it's here", user="console", group="64055")
        return (
            AccessFinding("check-reach", AccessVerdict.WELL),
            AccessFinding("check-account", AccessVerdict.WELL, say("account-in-haclient", user="console", node=node)),
            AccessFinding("check-migration", migration),
            AccessFinding("check-disks", AccessVerdict.WARNING, disks),
        )

    found = {"node1": findings("node1", AccessVerdict.WELL), "node2": findings("node2", AccessVerdict.SKIPPED)}
    shown = pacemaker_findings.CHECKS.page_context(found) | {"passed": True}
    disks, migration, _reach, account = shown["results"]
    (cause,) = disks.problems
    assert cause.text.startswith("node1, node2: The console cannot create virtual machines in /srv/it's here")
    assert shlex.split(cause.command)[:5] == ["chown", "--", "console:64055", "/srv/it's here", "&&"]
    assert (migration.word, len(account.problems)) == ("Partly tested", 1)
    page = render_to_string("connections/_findings.html", shown)
    assert "some could not run on every node" in page
    assert "have passed" not in page


def test_host_keys_are_read_without_signing_in(node: Node) -> None:
    options = {"user": USER, "credential": "nothing", "nodes": {"node1": {**node.options, "host_key": ""}}}
    host_keys = async_to_sync(registration.host_keys)("pacemaker", options, registration.secrets({}))
    shown = host_keys["node1"]
    assert isinstance(shown, HostKey)
    assert shown.public.split()[:2] == node.host_key.split()[:2]
    assert node.logins == 0


def test_nodes_behind_an_unconfirmed_jump_host_are_not_connected(node: Node, tmp_path: Path) -> None:
    with host(tmp_path / "gate") as jump_host:
        options = {
            "user": USER,
            "credential": "key",
            "jump": {**jump_host.options, "host_key": ""},
            "nodes": {"node1": {**node.options, "host_key": ""}},
        }
        host_keys = async_to_sync(registration.host_keys)("pacemaker", options, registration.secrets({}))
        assert set(host_keys) == {JUMP}
        assert (jump_host.logins, jump_host.forwarded) == (0, [])


@pytest.mark.thorough
def test_a_node_whose_programs_hang_does_not_delay_the_other_results(
    node: Node, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for module in (checks, access_check):
        monkeypatch.setattr(module, "DEADLINE_SECONDS", 5.0)
    monkeypatch.setattr(registration, "MAX_SECONDS", 19)  # one after the other, the queries would take 20 seconds
    with host(tmp_path / "hung", "node3") as hanging:
        hangs = (
            "crm_mon --version",
            "id -u -n",
            "crm_node -n",
            "virsh --readonly --connect qemu:///system list --all --name",
        )
        hanging.answers.update(dict.fromkeys(hangs))
        hanging_node = {**hanging.options, "credential": "hung"}
        keys = {
            name: PrivateKey((node.folder / "id").read_text(), "", "")
            for name, node in {"key": node, "hung": hanging}.items()
        }
        nodes = {"node1": node.options, "node2": node.options, "node3": hanging_node}
        arguments = {"user": USER, "credential": "key", "nodes": nodes}
        findings = async_to_sync(registration.tests)("pacemaker", arguments, registration.secrets(keys))
    assert verdicts(findings["node1"]) == HEALTHY
    failed = {
        finding.check: finding.message.code for finding in findings["node3"] if finding.verdict is AccessVerdict.FAILED
    }
    assert failed == dict.fromkeys(("check-programs", "check-account", "check-name", "check-libvirt"), "timed-out")
