"""A preview says what the cluster survives afterwards, and a result what became of the edit."""

import re

import pytest
from django.contrib.auth.models import User

from clustermgr.approvals.services import deciding
from clusters.models import Approval, ApprovalRule
from tests.bulk.office import text_of

pytestmark = pytest.mark.slow

NAMES = [f"VM-000{number}" for number in range(1, 5)]


def consequences(preview):
    return preview.context["preview"].clusters[0].consequences


def fill_nodes(office):
    """Give the machines so much memory that no node can fail."""
    node_mb = office.clusters["A"].engine.facts.nodes()[0].memory_for_machines_mb
    for name in NAMES:
        office.change(name, memory_mb=node_mb // 2048 * 1024 - 1024)
    office.change(NAMES[0], memory_mb=node_mb - 2048)
    office.change(NAMES[1], memory_mb=node_mb - 2048)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("wish", [{"memory_mb": ("set", "2")}, {"priority": "=0"}], ids=str)
def test_the_preview_foresees_the_margin_of_the_result(office, wish):
    fill_nodes(office)
    preview = office.preview(**wish)
    shown = consequences(preview)
    assert "Cannot lose a node" in shown.now
    ((_name, _counts, margin, _is_weak),) = office.apply(preview).context["result"].clusters()
    assert margin != shown.now
    assert shown.afterwards == margin


@pytest.mark.thorough
def test_memory_that_is_freed_at_the_next_start_is_not_counted_yet(office):
    office.add("OLD", profile="2012R2", machines=1)
    preview = office.preview(memory_mb=("set", "512 MB"))
    found = {line.consequences.part.cluster_name: line.consequences for line in preview.context["preview"].clusters}
    assert found["OLD"].afterwards == "The same until the machines start again."


@pytest.mark.thorough
def test_a_rejected_edit_says_who_rejected_it_and_why(office):
    ApprovalRule.objects.create(cluster=office.clusters["A"].cluster, level="interrupts")
    address = office.confirm(office.choose("shut-down")).request["PATH_INFO"]
    office.worker.step()
    deciding.reject(Approval.objects.get(), User.objects.create_superuser("olga"), "Month-end close", office.now)
    office.work()
    text = text_of(office.client.get(address))
    assert "Rejected: 0 of 4 virtual machines done" in text
    assert "A: Rejected by olga. Reason: Month-end close" in text


@pytest.mark.thorough
def test_an_edit_offers_undo_until_all_of_it_is_undone(office):
    result = office.apply(office.preview(*NAMES[:2], notes=("set", "new")))
    address = result.request["PATH_INFO"]
    office.change(NAMES[0], notes="by somebody else")
    undo = office.press(result, "undo")
    assert "Undo by" not in text_of(office.client.get(address))
    office.apply(undo)
    assert 'id="undo"' in office.client.get(address).text
    office.change(NAMES[0], notes="new")
    office.apply(office.press(result, "undo"))
    page = office.client.get(address)
    assert 'id="undo"' not in page.text
    assert len(re.findall("Undo by root: 1 of 1 done", text_of(page))) == 2
