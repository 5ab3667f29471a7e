"""Any output of a program is accepted, or refused with the cause (hypothesis)."""

from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from clustermgr.backends.pacemaker.libvirt.domain_stats import read_domstats
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.misplaced_machines import find_misplaced
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.parsing.cib import read_cib, read_stamp
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clustermgr.backends.pacemaker.parsing.links import read_links
from clustermgr.backends.pacemaker.parsing.monitor import Failure, read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state import failure_causes
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.damaged_output import damaged_text, damaged_xml
from tests.backends.pacemaker.reading.test_failure_causes import FULL, LINE, entries
from tests.backends.pacemaker.reading.test_networks import EARLY_3, LATER, RINGS
from tests.backends.pacemaker.recordings import text

SLOW = [HealthCheck.too_slow, HealthCheck.data_too_large]
quick = settings(max_examples=40, suppress_health_check=SLOW)
NOON = datetime(2026, 11, 23, 12, tzinfo=UTC)
CASES = ("tag-in-constraint", "template-in-constraint", "group-left-running", "no-fencing-device", "no-startup-probes")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("read", "answer", "root"), [
    (read_cib, example_clusters.text("template-in-constraint.cib.xml"), "cib"),
    (read_stamp, '<cib admin_epoch="0" epoch="1" num_updates="2" have-quorum="1"/>', "cib"),
    (read_monitor, example_clusters.text("no-fencing-device.crm_mon.xml"), "pacemaker-result"),
    (read_domain, text("vm2.dumpxml.xml"), "domain"),
])  # fmt: skip
@quick
@given(data=st.data())
def test_unreadable_output_is_refused_with_the_cause(
    read: Callable[[str], Any], answer: str, root: str, data: st.DataObject
) -> None:
    refusal = refusal_of(read, data.draw(st.one_of(damaged_xml(answer, root), st.text(max_size=100))))
    assert refusal is None or (dict(refusal.params)["original"] and "cannot be read" in sentence(refusal))


def refusal_of(read: Callable[[str], Any], answer: str) -> Message | None:
    """Return why the output is refused; None if it is accepted."""
    try:
        read(answer)
    except UnreadableOutput as unreadable:
        return unreadable.message
    return None


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
@quick
@given(data=st.data())
def test_every_accepted_configuration_can_be_shown(name: str, data: st.DataObject) -> None:
    monitor = data.draw(damaged_xml(example_clusters.text(f"{name}.crm_mon.xml"), "pacemaker-result"))
    cib = data.draw(damaged_xml(example_clusters.text(f"{name}.cib.xml"), "cib"))
    try:
        view = View("node1", read_monitor(monitor), read_cib(cib))
    except UnreadableOutput:
        return
    assert build_state(ChosenView(view, trusted=True), {"node1": view}, "", State()).cluster


@pytest.mark.slow
@quick
@given(data=st.data())
def test_a_machine_is_misplaced_only_if_a_host_reports_it(data: st.DataObject) -> None:
    output = data.draw(damaged_text("Domain: 'web'\n  state.state=1\n  state.reason=1\n"))
    host = Host(read_domstats(output), {}, NOON)
    web = Subject(example_clusters.role("guest-on-two-hosts", "web"), None, None)
    found = find_misplaced([web], {"1": host, "3": host}, example_clusters.view("guest-on-two-hosts"))
    assert found.keys() <= ({"web"} if "'web'" in output else set())


@pytest.mark.thorough_variants
@pytest.mark.parametrize("answer", [EARLY_3, LATER, RINGS, example_clusters.text("link-down-corosync-3.0.rings.txt")])
@quick
@given(data=st.data())
def test_links_are_read_or_unknown(answer: str, data: st.DataObject) -> None:
    links = read_links(data.draw(damaged_text(answer)))
    assert links is None or links.node.isdigit()


@pytest.mark.slow
@pytest.mark.parametrize("log", [LINE, entries("vm1_migrate_to_0@node1 output", FULL, "")])
@quick
@given(data=st.data())
def test_a_log_gives_the_message_of_a_program_or_none(log: str, data: st.DataObject) -> None:
    output = data.draw(st.one_of(damaged_text(log), st.text(max_size=100)))
    message = failure_causes.find_output(output, Failure("vm1", "node1", "migrate_to", "error", "15", None))
    assert len(message) <= 600
    assert all(part in output for part in message[:500].split("; ")[:-1])
