import re

from clusters.models import Operation, Transition
from tests.support.sample_cluster import NOON


def tab(browser, kind, key, name):
    return browser.get(f"/clusters/ams/selection/?kind={kind}&sel={key}&tab={name}").content.decode()


def test_an_operation_shows_the_changes_that_it_caused(bob, cluster):
    done = Operation.objects.create(
        key="op-1", cluster=cluster, subject_kind="role", subject="dc-02", subject_name="DC-02", action="move-role",
        command={"$": "move-role"}, status="succeeded", requested_by_name="alice", requested_at=NOON, token="t", seq=1,
    )  # fmt: skip
    Transition.objects.create(
        cluster=cluster, seq=1, at=NOON, recorded_at=NOON, kind="role", key="dc-02", what="owner", before="ams-hv01",
        after="ams-hv02", cause="user", operation=done,
    )  # fmt: skip
    assert "AMS-HV01 → AMS-HV02" in tab(bob, "operation", "op-1", "effects")


def test_a_network_shows_its_adapters(bob):
    assert "AMS-HV03 - Migration" in tab(bob, "network", "net-2", "connections")


def test_a_network_shows_its_facts(bob):
    shown = tab(bob, "network", "net-2", "summary")
    assert "10.1.0.0/24" in shown
    assert "yes, preference 1" in re.sub(r"</?span[^>]*>", "", shown)
