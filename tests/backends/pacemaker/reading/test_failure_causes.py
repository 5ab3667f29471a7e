"""Causes of failures, read from the output of the programs that failed."""

from collections.abc import Sequence
from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.failure_output import LOG, FailureOutput
from clustermgr.backends.pacemaker.parsing.monitor import Failure, read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import failure_causes
from clustermgr.backends.pacemaker.words.causes import CAUSES
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.presenters.words.sentences import original_message, sentence
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script, text

FULL = "error: internal error: qemu unexpectedly closed the monitor: No space left on device"
LINE = (
    "Nov 23 04:53:18.196 node1 pacemaker-controld  [68] (log_executor_event) \tnotice: vm1_migrate_to_0@node1 output "
    f"[ {FULL}\\nocf-exit-reason:vm1: live migration to node2 failed: 1\\n ]"
)


@pytest.mark.parametrize(("code", "message"), [
    ("cause-cpu", "error: unsupported configuration: guest and host CPU are not compatible: missing features: vmx"),
    ("cause-cpu", "error: operation failed: guest CPU doesn't match specification: missing features: avx2, host CPU"),
    ("cause-storage", "error: Cannot access storage file '/srv/vm1/disk.qcow2': No such file or directory"),
    ("cause-storage", "Configuration file /srv/vm1/vm1.xml does not exist or is not readable."),
    ("cause-locked", 'qemu-system-x86_64: Failed to get "write" lock'),
    ("cause-locked", "error: resource busy: Lockspace resource '/srv/vm1/disk' is locked"),
    ("cause-timeout", "Timed Out"),
    ("cause-disk-full", FULL),
    ("cause-host-key", "Cannot recv data: Host key verification failed.: Connection reset by peer"),
    ("cause-login", "authentication failed: Failed to verify peer's certificate"),
    ("cause-refused", "error: unable to connect to server at 'node2:16509': Connection refused"),
    ("cause-certificate", "error: Cannot read CA certificate '/etc/pki/CA/cacert.pem': No such file or directory"),
    ("cause-memory", "cannot set up guest memory 'pc.ram': Cannot allocate memory"),
    ("cause-there-already", "operation failed: domain 'vm1' already exists with uuid 0b3c"),
    ("cause-unsafe", "error: Unsafe migration: Migration may lead to data corruption if disks use cache != none"),
    ("cause-libvirt", "error: Failed to connect socket to '/var/run/libvirt/libvirt-sock': No such file or directory"),
    ("cause-broken-off", "error: operation aborted: job 'migration out' canceled by client"),
    ("cause-stopped-outside", "not running"),
])  # fmt: skip
def test_causes_are_recognized_in_messages_of_libvirt_and_qemu(code: str, message: str) -> None:
    assert failure_causes.find_cause(message) == code


def test_each_cause_has_a_text() -> None:
    assert {code for code, _ in failure_causes.CAUSES} == CAUSES.keys()


def test_an_unknown_cause_is_shown_as_the_original_message() -> None:
    message = say(
        "move-failed", role="vm1", task="stop", node="node1", reason="odd", cause=failure_causes.find_cause("odd")
    )
    assert sentence(message).endswith("odd.")


def test_the_message_of_a_program_is_read_from_the_log() -> None:
    failure = Failure("vm1", "node1", "migrate_to", "error", "15", None)
    assert failure_causes.find_output(f"x\n{LINE}\ny", failure) == f"{FULL}; vm1: live migration to node2 failed: 1"
    assert failure_causes.find_output(LINE, replace(failure, node="node2")) == ""
    assert failure_causes.find_output(LINE, replace(failure, resource="vm11")) == ""


def entries(head: str, *lines: str, at: str = "04:53:18.196") -> str:
    """Return a log in the format of Pacemaker, with one entry for each line of output."""
    return "\n".join(f"Nov 23 {at} node1 pacemaker-controld [68] (log) notice: {head} [ {line} ]" for line in lines)


@pytest.mark.parametrize("log", [
    entries("vm1_migrate_to_0@node1 output", FULL, "ocf-exit-reason:vm1: failed"),  # 2.1.8
    entries("vm1_migrate_to_0@node1 output", FULL, "ocf-exit-reason:vm1: failed", ""),  # 3.0.2
    entries("node1-vm1_migrate_to_0:15", FULL, "ocf-exit-reason:vm1: failed"),  # 2.1.2
    entries("vm1_migrate_to_0@node1 output", "an earlier failure", at="04:51:00.000")
    + "\n"
    + entries("vm1_migrate_to_0@node1 output", FULL, "ocf-exit-reason:vm1: failed"),
])  # fmt: skip
async def test_the_log_format_of_every_version_is_read(log: str) -> None:
    failure = Failure("vm1", "node1", "migrate_to", "error", "15", None)
    view = recorded_view("healthy")
    view = replace(view, monitor=replace(view.monitor, failures=(failure,)))
    completed = await FailureOutput().with_output(
        view, {"node1": RecordedNode("node1", {LOG: Finished(0, f"x\n{log}\ny", "")})}
    )
    assert completed.monitor.failures[0].output == f"{FULL}; vm1: failed"


@pytest.mark.parametrize(("facts", "reason"), [
    ('exitreason="none" exitstatus="error" status="Timed Out"', "Timed Out"),
    ('exitreason="none" exitstatus="not running" status="complete"', "not running"),
    ('exitreason="none of the disks" exitstatus="error" status="complete"', "none of the disks"),
])  # fmt: skip
def test_the_reason_none_is_shown_as_no_reason(facts: str, reason: str) -> None:
    failure = f'<failures><failure op_key="vm1_start_0" node="node1" task="start" {facts}/></failures>'
    recording = text("healthy.crm_mon.xml").replace("<status ", f"{failure}<status ")
    assert read_monitor(recording).failures[0].reason == reason


def cluster(log: Finished) -> tuple[Pacemaker, list[RecordedNode]]:
    nodes = [RecordedNode(node, {**script("migration-failed-blocked"), LOG: log}) for node in NODES]
    return Pacemaker(nodes), nodes


async def test_a_failed_role_shows_the_cause_and_the_original_message() -> None:
    backend, _ = cluster(Finished(0, LINE, ""))
    role = (await backend.observe("")).state.find(Role, "vm1")
    assert role
    params = dict(role.information.params)
    assert params["cause"] == "cause-disk-full"
    assert FULL in params["reason"]
    assert "Free some space" in sentence(role.information)
    assert FULL in original_message(role.information)


async def test_without_access_to_the_log_the_result_of_pacemaker_is_shown() -> None:
    backend, _ = cluster(Finished(1, "", "Permission denied"))
    role = (await backend.observe("")).state.find(Role, "vm1")
    assert role
    assert dict(role.information.params)["cause"] == "error"


class NodeWithoutLog(RecordedNode):
    """A node whose log cannot be read in time."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if tuple(argv) == LOG:
            raise TimedOut(self.node, program="tail", seconds="2.0")
        return await super().run(argv, deadline_s, stdin)


async def test_a_log_that_cannot_be_read_in_time_hides_no_role() -> None:
    backend = Pacemaker([NodeWithoutLog(node, script("migration-failed-blocked")) for node in NODES])
    assert (await backend.observe("")).state.find(Role, "vm1")


class LogReadCounter(RecordedNode):
    """Counts how often its log is read."""

    logs = 0

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        self.logs += tuple(argv) == LOG
        return await super().run(argv, deadline_s, stdin)


def view_with_failures(count: int) -> View:
    """Return a view with this number of failures; the log contains the output of the first one."""
    view = recorded_view("healthy")
    failures = tuple(Failure(f"vm{place}", "node1", "migrate_to", "error", "15", None) for place in range(1, count + 1))
    return replace(view, monitor=replace(view.monitor, failures=failures))


async def test_the_log_is_read_once_for_any_number_of_failures() -> None:
    node, failure_output = LogReadCounter("node1", {LOG: Finished(0, LINE, "")}), FailureOutput()
    views = [await failure_output.with_output(view_with_failures(700), {"node1": node}) for _ in range(3)]
    assert node.logs == 1
    assert {FULL in view.monitor.failures[0].output for view in views} == {True}


async def test_a_failure_that_returns_after_a_clean_up_is_read_again() -> None:
    node, failure_output = LogReadCounter("node1", {LOG: Finished(0, LINE, "")}), FailureOutput()
    for count in (1, 0, 1):
        await failure_output.with_output(view_with_failures(count), {"node1": node})
    assert node.logs == 2
