"""The page "Configure quorum"."""

import re
from dataclasses import replace
from html import unescape

import pytest
from django.test import Client
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.commands import SetWitness
from clusters.domain.items import Disk, Limits, Node, Witness
from clusters.domain.limits import ANY
from clusters.domain.messages import say
from clusters.domain.states import DiskUse, NodeState, QuorumModel, WitnessKind
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation
from clusters.operations import services
from tests.support import sample_cluster

PAGE = reverse("quorum", args=["ams"])
CHANGES = reverse("quorum-changes", args=["ams"])
SHARE = {"witness": "share", "share": "\\\\utr-fs01\\ams", "voting": "all", "dynamic": "on"}


def text(page: str) -> str:
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", page)).split())


def seen(browser: Client) -> dict[str, str]:
    """Return the hidden field with the settings that the page shows."""
    found = re.search(r'name="seen" value="([^"]*)"', browser.get(PAGE).content.decode())
    assert found
    return {"seen": unescape(found[1])}


def requested() -> SetWitness:
    command = codec.decode(Operation.objects.get().command)
    assert isinstance(command, SetWitness)
    return command


def test_the_page_shows_how_many_nodes_may_fail_with_each_choice(alice: Client) -> None:
    page = text(alice.get(PAGE).content.decode())
    assert "File share witness keeps quorum if 3 nodes fail at the same time" in page
    assert "No witness keeps quorum if 2 nodes fail at the same time" in page
    assert "No nodes, disk witness only keeps quorum if 5 nodes fail, but not if the disk fails" in page
    assert "Nothing has been changed yet." in page


def test_the_entered_settings_are_compared_with_the_present_ones(alice: Client) -> None:
    page = text(
        alice.post(CHANGES, SHARE | {"voting": "selected", "voter": list(sample_cluster.NODES[:3])}).content.decode()
    )
    assert "The quorum survives fewer node failures than now: 1 instead of 3 at the same time." in page
    assert "Voting nodes 6 of 6 3 of 6" in page
    assert "If utr-fs01 fails No effect The cluster continues without a witness" in page


def test_all_settings_are_applied_with_one_command(alice: Client) -> None:
    answer = alice.post(PAGE, SHARE | seen(alice) | {"reason": "Storage is replaced", "token": "click"})
    assert answer.url == reverse("cluster", args=["ams"])  # type: ignore[attr-defined]
    assert requested() == SetWitness("share", share="\\\\utr-fs01\\ams", voters=sample_cluster.NODES, dynamic=True)
    assert Operation.objects.get().reason == "Storage is replaced"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"share": ""}, "Enter the path of the file share."),
        ({"share": "utr-fs01"}, "utr-fs01 is not the path of a file share."),
        ({"witness": "disk"}, "Select the disk of the witness."),
        ({"witness": "none", "voting": "disk-only"}, "Without voting nodes, the cluster needs a disk witness."),
        ({"voting": "selected"}, "Select at least one node that has a vote."),
    ],
)
def test_impossible_settings_are_refused_with_the_reason(alice: Client, changes: dict[str, str], message: str) -> None:
    answer = alice.post(PAGE, SHARE | seen(alice) | changes)
    assert answer.status_code == 409
    assert message in text(answer.content.decode())
    assert not Operation.objects.exists()


def test_a_choice_that_would_stop_the_cluster_is_refused_with_the_votes(alice: Client, cluster: Cluster) -> None:
    nodes = snapshots.current(cluster.pk).state.nodes()
    down = (replace(node, state=NodeState.DOWN, current_vote=0) for node in nodes[2:])
    sample_cluster.store(cluster, instead=tuple(down))
    answer = alice.post(PAGE, {"witness": "none", "voting": "all"} | seen(alice))
    assert answer.status_code == 409
    assert "only 2 of 6 votes would be present, and 4 are needed" in text(answer.content.decode())
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_settings_that_another_user_changed_are_not_overwritten(alice: Client, cluster: Cluster) -> None:
    before = seen(alice)
    node = snapshots.current(cluster.pk).state.find(Node, "ams-hv06")
    assert node
    sample_cluster.store(cluster, instead=(replace(node, assigned_vote=0),))
    answer = alice.post(PAGE, SHARE | before)
    page = text(answer.content.decode())
    assert answer.status_code == 409
    assert "Another user has changed the quorum settings meanwhile." in page
    assert "Voting nodes 5 of 6 6 of 6" in page
    assert not Operation.objects.exists()
    assert alice.post(PAGE, SHARE | seen(alice)).status_code == 302


def test_windows_server_2008_r2_has_its_four_models(alice: Client, cluster: Cluster) -> None:
    info = snapshots.current(cluster.pk).state.cluster
    old = replace(info, profile="2008R2", dynamic_quorum=False, quorum_model=QuorumModel.NODE_AND_DISK)
    disk = Disk("q", "Quorum", use=DiskUse.WITNESS)
    sample_cluster.store(cluster, instead=(old, disk, Witness("witness", "Disk witness", WitnessKind.DISK, disk="q")))
    page = text(alice.get(PAGE).content.decode())
    labels = [
        "Node Majority keeps quorum",
        "Node and Disk Majority now",
        "Node and File Share Majority keeps quorum",
        "No Majority: Disk Only keeps quorum",
    ]
    assert [label for label in labels if label not in page] == []
    assert "Cloud witness" not in page
    assert (
        alice.post(PAGE, {"witness": "disk-only", "only_disk": "q", "voting": "all"} | seen(alice)).status_code == 302
    )
    assert requested() == SetWitness("disk", "q", voters=sample_cluster.NODES, dynamic=False, disk_only=True)


def test_a_reader_sees_the_settings_but_cannot_change_them(bob: Client) -> None:
    page = bob.get(PAGE).content.decode()
    assert re.search(r"<button[^>]* disabled[^>]*>\s*Apply quorum settings", page)
    assert bob.post(PAGE, SHARE | seen(bob)).status_code == 403


def test_a_pacemaker_cluster_shows_its_options_and_why_they_cannot_be_changed(alice: Client, cluster: Cluster) -> None:
    options = (("quorum.last_man_standing", "0"), ("quorum.wait_for_all", "1"), ("quorum.device.algorithm", "lms"))
    info = replace(snapshots.current(cluster.pk).state.cluster, traits=(), properties=options)
    reason = say("quorum-set-in-corosync")
    sample_cluster.store(cluster, instead=(info, Limits(ANY, refuses=(("set-witness", reason),))))
    page = text(alice.get(PAGE).content.decode())
    assert "The console cannot change votes and quorum of this cluster." in page
    assert "wait_for_all After a complete stop, the cluster starts only when all nodes have been seen. On" in page
    assert "so that it can continue with fewer nodes. Off" in page
    assert "continue with the last node. lms" in page
    assert alice.post(PAGE, SHARE).status_code == 409
    assert not Operation.objects.exists()


def test_the_page_opens_for_a_cluster_that_has_never_responded(alice: Client, cluster: Cluster) -> None:
    alice.get(PAGE)
    new = services.add_cluster("new", "New", "simulator")
    cluster.grants.update(cluster=new)
    assert alice.get(reverse("quorum", args=["new"])).status_code == 200
