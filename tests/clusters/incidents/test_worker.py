"""The incidents of stored clusters: what is written, when, and by which process."""

from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from django.contrib.auth.models import User
from django.db import OperationalError, connection
from django.test.utils import CaptureQueriesContext

from clustermgr.alerts.models import AlertRule
from clusters.contract.backend import LOGON_SOURCE, MAIN_SOURCE, STILL_READING, VITAL, Observation, Source
from clusters.contract.member_checks import ENDPOINT_SOURCE
from clusters.domain.commands import MoveRole, PauseNode, ShutDownNode, StartRole
from clusters.domain.items import ClusterInfo, Item, Node, Role, key_of
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, RoleState
from clusters.incidents import records
from clusters.incidents.acknowledging import acknowledge
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease, retentions, snapshots
from clusters.ledger.changes_since import changes_since
from clusters.models import Claim, Ledger, Operation
from clusters.models import Incident as Row
from clusters.operations import retention, services
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.sentences import sentence
from tests.fixtures.ledger import LedgerWriter, after

INFO = ClusterInfo("self", "Lab", has_quorum=True, survives=1)
N1, N2, N3 = (Node(f"n{number}", f"N{number}") for number in (1, 2, 3))
WEB = Role("web", "web", state=RoleState.ONLINE, status="running", owner="n3")
DOWN = replace(N3, state=NodeState.DOWN)
WAITING = replace(WEB, state=RoleState.OFFLINE, status="waiting", information=say("not-enough-memory-anywhere"))
MOVED = replace(WEB, owner="n1")


class Console:
    """A process that controls the cluster. `see` changes items, and `evaluate` continues the incidents."""

    def __init__(self, books: LedgerWriter) -> None:
        self.books, self.state = books, State()
        self.worker = IncidentWorker("a-test")

    def see(self, *items: Item, at: float) -> None:
        self.state = self.state.with_changes((key_of(item), item) for item in items)
        self.books.commit(Observation(after(at), self.state), now=after(at))

    def evaluate(self, at: float) -> list[str]:
        """Return the open incidents."""
        self.worker.evaluate(after(at))
        return [f"{row.rule} {row.name}" for row in Row.objects.filter(ended_at=None).order_by("pk")]

    def restart(self) -> None:
        """Continue in a new process."""
        self.worker = IncidentWorker("a-test")


@pytest.fixture
def console(books: LedgerWriter) -> Console:
    found = Console(books)
    found.see(INFO, N1, N2, N3, WEB, at=0)
    assert found.evaluate(0) == []
    return found


def roles_of(row: Row) -> list[tuple[str, str, str]]:
    return [(role.name, role.state.value, role.node) for role in records.affected_roles(row)]


def test_an_incident_is_stored_with_its_roles_and_ends(console: Console) -> None:
    console.see(DOWN, WAITING, at=60)
    assert console.evaluate(61) == ["node-down N3"]
    assert roles_of(Row.objects.get()) == [("web", "waiting", "n3")]
    console.see(MOVED, at=90)
    console.see(N3, at=120)
    assert console.evaluate(121) == []
    row = Row.objects.get()
    assert (row.began_at, row.ended_at, row.recorded_at) == (after(60), after(120), after(61))
    assert roles_of(row) == [("web", "restarted", "n1")]


def test_a_failure_that_returns_is_reported_as_new(console: Console) -> None:
    for at in (60, 600):
        console.see(DOWN, at=at)
        assert console.evaluate(at + 1) == ["node-down N3"]
        console.see(N3, at=at + 40)
        assert console.evaluate(at + 41) == []
    row = Row.objects.get()
    assert (row.times, row.began_at, row.recorded_at, row.ended_at) == (2, after(600), after(601), after(640))
    assert [incident.lasted.total_seconds() for incident in records.incident_of(row).earlier] == [40]


def test_pages_receive_changed_incidents(console: Console) -> None:
    console.see(DOWN, at=60)
    before = Ledger.objects.get().seq
    console.evaluate(61)
    row = Row.objects.get()
    assert row.seq == Ledger.objects.get().seq == before + 1
    assert changes_since(console.books.cluster.pk, before) == {"incident": {str(row.pk): False}}


def test_what_happened_between_two_evaluations_is_not_missed(console: Console) -> None:
    console.see(DOWN, WAITING, at=60)
    console.see(N3, WAITING, at=70)
    console.see(MOVED, at=80)
    assert console.evaluate(81) == []
    row = Row.objects.get()
    assert (row.began_at, row.cause_ended_at, row.ended_at) == (after(60), after(70), after(80))


def test_a_quorum_that_is_at_risk_and_lost_between_two_evaluations_is_one_incident(console: Console) -> None:
    console.see(replace(INFO, survives=0), at=60)
    console.see(replace(INFO, has_quorum=False, survives=0), at=70)
    assert console.evaluate(71) == ["quorum Lab"]
    assert Row.objects.get().began_at == after(70)


def test_another_process_continues_the_incidents(console: Console) -> None:
    console.see(DOWN, WAITING, at=60)
    console.evaluate(61)
    console.see(replace(N2, state=NodeState.DOWN), at=70)
    console.restart()
    assert console.evaluate(71) == ["node-down N3", "node-down N2"]
    console.see(MOVED, N3, at=80)
    console.restart()
    assert console.evaluate(81) == ["node-down N2"]
    assert Row.objects.count() == 2


def test_a_process_that_starts_finds_out_which_roles_a_node_lost(console: Console) -> None:
    console.see(DOWN, MOVED, at=60)
    console.restart()
    snapshots._snapshots.clear()
    assert console.evaluate(61) == ["node-down N3"]
    assert roles_of(Row.objects.get()) == [("web", "restarted", "n1")]


def test_problems_from_before_the_first_evaluation_begin_with_their_cause(books: LedgerWriter) -> None:
    console = Console(books)
    console.see(INFO, N1, N2, N3, at=0)
    console.see(DOWN, at=60)
    console.see(DOWN, replace(N1, paused=True), at=3600)
    assert console.evaluate(3601) == ["node-down N3"]
    assert Row.objects.get().began_at == after(60)


def test_a_process_without_the_lease_writes_nothing(console: Console) -> None:
    console.see(DOWN, at=60)
    lease.revoke(console.books.cluster.pk)
    assert console.evaluate(61) == []


def test_a_process_that_lost_the_lease_meanwhile_writes_nothing(
    console: Console, monkeypatch: pytest.MonkeyPatch
) -> None:
    console.see(DOWN, at=60)
    at_head = snapshots.at_head

    def lose_lease(head: Ledger) -> snapshots.Snapshot:
        lease.revoke(head.cluster_id)
        return at_head(head)

    monkeypatch.setattr(snapshots, "at_head", lose_lease)
    assert console.evaluate(61) == []


def test_idle_clusters_need_one_query(console: Console) -> None:
    for number in range(5):
        other = services.add_cluster(f"lab{number}", "Lab", "pretend")
        Console(LedgerWriter(other)).see(INFO, N1, at=0)
    console.evaluate(1)
    console.evaluate(10)
    with CaptureQueriesContext(connection) as queries:
        console.worker.evaluate(after(11))
    assert len(queries) == 1


def test_a_cluster_that_does_not_respond_keeps_its_incidents(console: Console) -> None:
    console.see(DOWN, at=60)
    console.evaluate(60)
    silent = Observation(after(60), console.state, sources=(Source(MAIN_SOURCE, None, say("timeout")),))
    console.books.commit(silent, now=after(70))
    assert console.evaluate(71) == ["node-down N3"]
    assert console.evaluate(86) == ["node-down N3", "no-response Lab"]
    console.see(N3, at=100)
    assert console.evaluate(100) == []


def test_a_refused_logon_is_an_incident_until_the_node_accepts_one(console: Console) -> None:
    refused = Source(LOGON_SOURCE, None, say("windows-logon-refused", name="N2", user="console"))
    for at, more, incidents in ((60, (refused,), ["logon-refused Lab"]), (70, (), [])):
        sources = (Source(MAIN_SOURCE, after(at)), *more)
        console.books.commit(Observation(after(at), console.state, sources=sources), now=after(at))
        assert console.evaluate(at) == incidents


@pytest.mark.parametrize(
    ("reason", "expected"),
    [("windows-endpoint-old", ["endpoint-outdated Lab"]), ("cluster-read-only", []), ("windows-account-is-reader", [])],
)
def test_an_outdated_endpoint_is_an_incident_while_it_prevents_actions(console: Console, reason, expected) -> None:
    outdated = Source(ENDPOINT_SOURCE, None, say("windows-endpoint-old", node="N2"))
    state = refuse_all(console.state, say(reason))
    for at, more, incidents in ((60, (outdated,), expected), (70, (), [])):
        sources = (Source(MAIN_SOURCE, after(at)), *more)
        console.books.commit(Observation(after(at), state, sources=sources), now=after(at))
        assert console.evaluate(at) == incidents


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("marks", "is_silent", "incidents"),
    [([VITAL], False, ["data-missing Lab"]), ([], False, []), ([VITAL], True, ["no-response Lab"])],
)
def test_vital_data_that_stays_missing_is_one_incident(console: Console, marks, is_silent, incidents) -> None:
    main = Source(MAIN_SOURCE, None, say("timeout")) if is_silent else Source(MAIN_SOURCE, after(60))
    lacking = [Source(name, None, say("data-missing", why="[]", **dict(marks))) for name in ("node N1", "storage")]
    console.books.commit(Observation(after(60), console.state, sources=(main, *lacking)), now=after(60))
    assert console.evaluate(61) == []
    assert console.evaluate(121) == incidents
    whole = Observation(after(130), console.state, sources=(Source(MAIN_SOURCE, after(130)),))
    console.books.commit(whole, now=after(130))
    assert console.evaluate(130) == []


def test_a_long_first_read_is_no_incident(console: Console) -> None:
    reading = Observation(after(60), console.state, sources=(Source(MAIN_SOURCE, None, say(STILL_READING)),))
    console.books.commit(reading, now=after(70))
    assert console.evaluate(120) == []


def test_a_drain_without_progress_is_an_incident_after_15_minutes(console: Console) -> None:
    console.see(replace(N3, drain=DrainState.DRAINING, paused=True), at=60)
    assert console.evaluate(61) == []
    source = Source(MAIN_SOURCE, after(970))
    console.books.commit(Observation(after(970), console.state, sources=(source,)), now=after(970))
    assert console.evaluate(970) == ["drain-stuck N3"]
    assert Row.objects.get().began_at == after(60)


def test_a_failed_operation_is_an_incident_until_one_succeeds(console: Console, alice: User) -> None:
    def request(status: Status, ended: datetime) -> None:
        operation = services.request(console.books.cluster, StartRole("web"), alice)
        message = {"code": "migration-failed", "params": [["percent", "63"]]}
        Operation.objects.filter(pk=operation.pk).update(status=status, ended_at=ended, message=message)
        Claim.objects.all().delete()

    console.see(replace(WEB, state=RoleState.OFFLINE, status="off", persistent_online=False), at=30)
    assert console.evaluate(31) == []
    request(Status.UNKNOWN, after(60))
    assert console.evaluate(61) == ["operation-failed web"]
    incident = records.incident_of(Row.objects.get())
    assert incident_title(incident) == "Start failed: web"
    assert sentence(incident.summary).startswith("The live migration failed at 63 %.")
    request(Status.SUCCEEDED, after(70))
    assert console.evaluate(71) == []


@pytest.mark.slow_variants
@pytest.mark.parametrize(("result", "expected"), [(Status.SUCCEEDED, []), (Status.FAILED, ["role-failed web"])])
def test_a_role_whose_start_has_not_begun_is_no_incident_unless_it_fails(console, alice, result, expected):
    """After a restart of a whole Pacemaker cluster, no stop by a user explains that the role is off."""
    off = replace(WEB, state=RoleState.OFFLINE, status="off", persistent_online=False)
    console.see(off, at=30)
    assert console.evaluate(31) == []
    operation = services.request(console.books.cluster, StartRole("web"), alice)
    console.see(replace(off, persistent_online=True), at=40)
    assert console.evaluate(41) == []
    if result is Status.SUCCEEDED:
        console.see(WEB, at=45)
    Operation.objects.filter(pk=operation.pk).update(status=result, ended_at=after(55))
    assert console.evaluate(4000) == expected
    assert Row.objects.count() == len(expected)


def test_changed_settings_do_not_hide_a_failed_operation(console: Console, alice: User) -> None:
    console.see(replace(WEB, drift=(say("changed-setting", setting="cpus"),)), at=30)
    assert console.evaluate(4000) == ["drift web"]
    operation = services.request(console.books.cluster, MoveRole("web"), alice)
    Operation.objects.filter(pk=operation.pk).update(status=Status.FAILED, ended_at=after(4010))
    assert sorted(console.evaluate(4071)) == ["drift web", "operation-failed web"]


def test_a_failed_drain_is_dealt_with_when_its_node_is_healthy_again(console: Console, alice: User) -> None:
    """Also if somebody resumed the node outside the console, so that no later operation succeeded."""
    operation = services.request(console.books.cluster, PauseNode("n3", drain=True), alice)
    Operation.objects.filter(pk=operation.pk).update(status=Status.FAILED, ended_at=after(60))
    console.see(replace(N3, paused=True, drain=DrainState.FAILED), at=60)
    assert console.evaluate(61) == ["drain-stuck N3"]
    console.see(N3, at=90)
    assert console.evaluate(91) == []
    assert console.evaluate(4000) == []
    console.restart()
    assert console.evaluate(4001) == []


def test_a_changed_threshold_is_used_within_a_minute(console: Console) -> None:
    AlertRule.objects.create(rule="quorum", threshold=2)
    assert console.evaluate(61) == ["quorum Lab"]
    AlertRule.objects.create(rule="quorum", cluster=console.books.cluster, threshold=1)
    assert console.evaluate(122) == []


def test_an_error_in_one_cluster_does_not_affect_others(console: Console, monkeypatch: pytest.MonkeyPatch) -> None:
    other = Console(LedgerWriter(services.add_cluster("other", "Other", "pretend")))
    other.see(INFO, N1, DOWN, at=0)
    at_head = snapshots.at_head

    def fail(head: Ledger) -> snapshots.Snapshot:
        if head.cluster_id == console.books.cluster.pk:
            raise RuntimeError
        return at_head(head)

    console.see(DOWN, at=60)
    monkeypatch.setattr(snapshots, "at_head", fail)
    assert console.evaluate(61) == ["node-down N3"]
    monkeypatch.undo()
    assert console.evaluate(122) == ["node-down N3", "node-down N3"]


def test_incidents_follow_without_a_pause_after_a_restart_of_the_database(
    console: Console, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(head: Ledger) -> snapshots.Snapshot:
        raise OperationalError("terminating connection due to administrator command")

    console.see(DOWN, at=60)
    monkeypatch.setattr(snapshots, "at_head", fail)
    assert console.evaluate(61) == []
    monkeypatch.undo()
    assert console.evaluate(62) == ["node-down N3"]


def test_incidents_of_removed_clusters_are_removed(console: Console) -> None:
    console.see(DOWN, at=60)
    console.evaluate(61)
    services.remove_cluster(console.books.cluster)
    assert not Row.objects.exists()
    assert console.evaluate(62) == []


def test_an_acknowledged_incident_that_becomes_critical_needs_attention_again(console: Console, alice: User) -> None:
    console.see(replace(N3, state=NodeState.ISOLATED), at=60)
    console.evaluate(61)
    acknowledge(Row.objects.get(), alice, "Replacing the cable", after(70))
    console.see(replace(N3, state=NodeState.ISOLATED, remarks=(say("node-unreachable-for-nodes", node="N3"),)), at=80)
    console.evaluate(81)
    assert Row.objects.get().acknowledged_at == after(70)
    console.see(DOWN, at=90)
    console.evaluate(91)
    row = Row.objects.get()
    assert (row.rule, row.acknowledged_at, row.note) == ("node-down", None, "Replacing the cable")


@pytest.mark.slow
def test_old_incidents_are_deleted_with_the_history_unless_they_are_open(console: Console) -> None:
    console.see(DOWN, replace(N2, state=NodeState.DOWN), at=60)
    console.evaluate(61)
    console.see(N3, at=70)
    console.evaluate(71)
    for days, left in ((-1, 2), (1, 1)):
        now = after(71) + timedelta(days=retentions.history_days() + days)
        retention.delete_old_records(console.books.cluster.pk, now)
        assert Row.objects.count() == left
    assert console.evaluate(72) == ["node-down N2"]


@pytest.mark.parametrize(
    ("code", "titles"), [("not-safe", []), ("safety-unknown", []), ("no-such-node", ["Restart node failed: N3"])]
)
def test_a_refusal_by_only_if_safe_is_no_incident(console: Console, alice: User, code: str, titles: list[str]) -> None:
    operation = services.request(console.books.cluster, ShutDownNode("n3", restart=True), alice)
    failure = {"status": Status.FAILED, "ended_at": after(60), "message": {"code": code, "params": []}}
    Operation.objects.filter(pk=operation.pk).update(only_if_safe=True, **failure)
    console.evaluate(61)
    assert [incident_title(records.incident_of(row)) for row in Row.objects.all()] == titles
