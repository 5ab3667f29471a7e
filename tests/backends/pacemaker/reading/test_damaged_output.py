"""Output that is damaged, cut off, repeated, very large or from another version: an error or "unknown". A machine is
never shown as running if the output no longer says so."""

import random
import re
from collections.abc import Callable, Iterator
from functools import partial
from xml.etree import ElementTree

import pytest

from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.document import MAX_DEPTH, UnreadableOutput, parse_bool, parse_xml
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.states import NodeState
from tests.backends.pacemaker.recordings import NAMES, state, text

EXAMPLES = ("healthy", "standby", "partitioned-unclean-majority", "migration-failed-blocked", "vm-stopped", "migrating")


def healthy_items(state: State) -> set[tuple[str, str]]:
    """Return the running roles with their owners, and the nodes that are up."""
    roles = {(role.id, role.owner) for role in state.all(Role) if role.status == "running"}
    return roles | {(node.id, "up") for node in state.all(Node) if node.state is NodeState.UP}


def _without_each_attribute(document: str) -> Iterator[tuple[str, str]]:
    root = "cib" if document.startswith("<cib") else "pacemaker-result"
    top = parse_xml(document, root)
    pairs = sorted({(element.tag, name) for element in top.iter() for name in element.attrib})
    for tag, name in pairs:
        changed = parse_xml(document, root)
        for element in changed.iter(tag):
            element.attrib.pop(name, None)
        yield f"{tag}/@{name}", ElementTree.tostring(changed, encoding="unicode")


def _replacement(changed: str, _recording: str) -> str:
    return changed


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("name", EXAMPLES)
def test_a_missing_attribute_of_crm_mon_never_improves_a_state(name: str) -> None:
    before = healthy_items(state(name))
    for attribute, changed in _without_each_attribute(text(f"{name}.crm_mon.xml")):
        try:
            after = healthy_items(state(name, monitor=partial(_replacement, changed)))
        except UnreadableOutput:
            continue
        assert after <= before, attribute


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("name", EXAMPLES)
def test_a_missing_attribute_of_the_cib_never_improves_a_state(name: str) -> None:
    before = healthy_items(state(name))
    for attribute, changed in _without_each_attribute(text(f"{name}.cib.xml")):
        try:
            after = healthy_items(state(name, cib=partial(_replacement, changed)))
        except UnreadableOutput:
            continue
        assert after <= before, attribute


@pytest.mark.parametrize("attribute", ["role", "managed", "failed", "blocked"])
def test_a_resource_with_a_missing_attribute_is_unknown(attribute: str) -> None:
    changed = dict(_without_each_attribute(text("healthy.crm_mon.xml")))
    roles = state("healthy", monitor=lambda _: changed[f"resource/@{attribute}"]).all(Role)
    assert {role.status for role in roles} == {"unknown"}


@pytest.mark.slow_variants
@pytest.mark.parametrize("attribute", ["online", "unclean", "standby", "maintenance", "pending"])
def test_a_node_with_a_missing_attribute_is_unknown(attribute: str) -> None:
    changed = dict(_without_each_attribute(text("healthy.crm_mon.xml")))
    nodes = state("healthy", monitor=lambda _: changed[f"node/@{attribute}"]).nodes()
    assert {node.state for node in nodes} == {NodeState.UNKNOWN}


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", NAMES)
def test_truncated_output_is_an_error(name: str) -> None:
    seed = random.randrange(1 << 30)
    print("seed", seed)
    generator = random.Random(seed)
    for file, read in ((f"{name}.crm_mon.xml", read_monitor), (f"{name}.cib.xml", read_cib)):
        whole = text(file)
        for _ in range(20):
            with pytest.raises(UnreadableOutput):
                read(whole[: generator.randrange(len(whole.strip()) - 1)])


@pytest.mark.parametrize("document", ["", " ", "crm_mon: command not found", "<html/>", "<cib/>", "\x00", "<a", "🙈"])
def test_output_that_is_no_cluster_document_is_an_error(document: str) -> None:
    for read in (read_monitor, read_cib):
        with pytest.raises(UnreadableOutput):
            read(document)


def test_unknown_elements_are_ignored() -> None:
    def with_unknown_elements(recording: str) -> str:
        return recording.replace("<resources>", "<novelty a='1'><resource id='ghost'/></novelty><resources>").replace(
            "<nodes>", "<wonder/><nodes><wonder/>"
        )

    assert dict(state("healthy", with_unknown_elements, with_unknown_elements)) == dict(state("healthy"))


def test_an_unknown_state_of_a_resource_is_unknown() -> None:
    roles = state("healthy", monitor=lambda recording: recording.replace('"Started"', '"Levitating"')).all(Role)
    assert {role.status for role in roles} == {"unknown"}


def test_output_that_is_repeated_is_an_error() -> None:
    for name, read in (("healthy.crm_mon.xml", read_monitor), ("healthy.cib.xml", read_cib)):
        with pytest.raises(UnreadableOutput):
            read(text(name) * 2)


def test_a_repeated_resource_is_shown_once() -> None:
    def with_repeated_resource(recording: str) -> str:
        start, end = recording.index("    <resource "), recording.index("  </resources>")
        return recording[:end] + recording[start:end] + recording[end:]

    assert dict(state("healthy", monitor=with_repeated_resource)) == dict(state("healthy"))


def test_a_resource_with_two_owners_has_failed() -> None:
    def with_second_owner(recording: str) -> str:
        return recording.replace(
            '<node name="node3" id="3" cached="true"/>', '<node name="node3" id="3"/><node name="node1" id="1"/>'
        )

    role = state("healthy", monitor=with_second_owner).find(Role, "vm3")
    assert role
    assert (role.status, role.severity, role.information.code) == ("failed", 4, "several-owners")


def test_every_spelling_of_yes_and_no_is_read() -> None:
    assert [parse_bool(word) for word in ("TRUE", "On", "y")] == [True] * 3
    assert [parse_bool(word) for word in ("No", "fAlse", "OFF")] == [False] * 3
    assert [parse_bool(word) for word in ("perhaps", "")] == [None] * 2


def with_simultaneous_stop(cib: str) -> str:
    """Let the stop of vm2 on node1 (call 126) happen in the same second as its live migration (call 121)."""
    begun = re.search(r'<lrm_rsc_op id="vm2_migrate_to_0"[^>]* call-id="121"[^>]*(last-rc-change="[0-9]+")', cib)
    stopped = re.search(r'<lrm_rsc_op [^>]*operation="stop"[^>]* call-id="126"[^>]*(last-rc-change="[0-9]+")', cib)
    assert begun
    assert stopped
    return cib.replace(stopped[0], stopped[0].replace(stopped[1], begun[1]))


def without_call_number(cib: str) -> str:
    return re.sub(r'( call-id)="126"', r'\1="-1"', cib)


@pytest.mark.parametrize(
    "change", [str, with_simultaneous_stop, without_call_number], ids=["recorded", "same second", "no number"]
)
def test_a_machine_that_runs_on_two_nodes_after_its_migration_is_not_migrating(change: Callable[[str], str]) -> None:
    def with_second_owner(recording: str) -> str:
        there = '<node name="node2" id="2" cached="true"/>'
        return re.sub(
            rf'(<resource id="vm2".*?)({there})',
            r'\1\2<node name="node1" id="1"/>',
            recording,
            count=1,
            flags=re.DOTALL,
        )

    role = state("standby", monitor=with_second_owner, cib=change).find(Role, "vm2")
    assert role
    assert (role.status, role.severity, role.information.code) == ("failed", 4, "several-owners")


def test_a_document_with_entity_declarations_is_refused() -> None:
    bomb = '<!DOCTYPE cib [<!ENTITY a "ha"><!ENTITY b "&a;&a;&a;">]><cib>&b;</cib>'
    with pytest.raises(UnreadableOutput, match="declaration"):
        read_cib(bomb)


def test_a_document_that_is_nested_too_deeply_is_refused() -> None:
    deep = 10_000
    with pytest.raises(UnreadableOutput, match="deep"):
        parse_xml("<cib>" + "<a>" * deep + "</a>" * deep + "</cib>", "cib")
    assert parse_xml("<a>" * MAX_DEPTH + "</a>" * MAX_DEPTH, "a") is not None


@pytest.mark.thorough
def test_a_very_large_cluster_is_read() -> None:
    one = (
        '<resource id="x{0}" resource_agent="ocf:heartbeat:VirtualDomain" role="Started" active="true" '
        'orphaned="false" blocked="false" managed="true" failed="false"><node name="node1" id="1"/></resource>'
    )
    many = "".join(one.format(number) for number in range(3000))
    recorded = state("healthy", monitor=lambda recording: recording.replace("</resources>", many + "</resources>"))
    assert sum(role.status == "running" for role in recorded.all(Role)) == 3004


def test_very_long_numbers_and_names_are_ignored() -> None:
    def with_long_values(recording: str) -> str:
        return recording.replace('id="vm1" resource_agent', f'id="{"v" * 300}" resource_agent').replace(
            'resources_running="2"', f'resources_running="{"9" * 5000}"'
        )

    assert state("healthy", monitor=with_long_values).find(Role, "vm1") is None


def test_a_name_with_html_is_read_as_text() -> None:
    name = "&lt;script&gt;alert(1)&lt;/script&gt;"
    roles = state("healthy", monitor=lambda recording: recording.replace('id="vm1" resource', f'id="{name}" resource'))
    assert roles.find(Role, "<script>alert(1)</script>")
