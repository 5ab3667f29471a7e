"""What a commit of an observation writes. An unchanged cluster writes nothing."""

from contextlib import nullcontext
from dataclasses import replace
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import transaction

from clusters.contract.backend import Observation, Source
from clusters.domain.commands import MoveRole, StopRole
from clusters.domain.items import Limits, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Level, LogEntry, Transition
from clusters.domain.messages import say
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.ledger import changes_since, lease, ledger, snapshots
from clusters.ledger.ages import Age, read_ages
from clusters.ledger.lease import LeaseLost
from clusters.models import Change, Cluster, Ledger, Node, Operation
from clusters.models import LogEntry as StoredEntry
from clusters.models import Source as StoredSource
from clusters.models import Transition as StoredTransition
from clusters.operations import services
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter, after
from vms.domain.items import VirtualMachine

N1_KEY = Key("node", "n1")


def test_a_committed_state_can_be_read(books: LedgerWriter) -> None:
    books.see(N1, N2, WEB)
    snapshots._snapshots.clear()
    assert snapshots.current(books.cluster.pk).state == State.of([N1, N2, WEB])


def test_a_reader_gets_the_objects_of_a_commit_that_has_not_returned_yet(
    books: LedgerWriter, monkeypatch: pytest.MonkeyPatch
) -> None:
    read: list[State] = []
    monkeypatch.setattr(snapshots, "remember", lambda cluster, _: read.append(snapshots.current(cluster).state))
    books.see(N1, WEB)
    assert read[0][N1_KEY] is N1


def test_a_reader_does_not_get_a_failed_commit_whose_number_a_request_has(books: LedgerWriter) -> None:
    books.see(N1)
    stored = snapshots.current(books.cluster.pk)
    failed = replace(stored, seq=stored.seq + 1, state=State.of([N2]), read_at=after(1))
    with snapshots.committing(books.cluster.pk, failed):
        ledger.next_seq(books.cluster.pk)
        assert snapshots.current(books.cluster.pk).state == State.of([N1])


def test_every_commit_increases_the_sequence_number_by_one(books: LedgerWriter) -> None:
    assert books.see(N1) == 1
    assert books.see(N1, N2) == 2


def test_an_unchanged_observation_commits_nothing(books: LedgerWriter) -> None:
    books.see(N1, N2)
    assert books.see(N1, N2, at=after(60)) is None


def test_only_changed_objects_get_the_new_sequence_number(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(N1, replace(N2, paused=True))
    assert dict(Node.objects.values_list("key", "seq")) == {"n1": 1, "n2": 2}


def test_removed_objects_are_kept_as_removed(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(N1)
    assert Node.objects.get(key="n2").gone
    assert changes_since.changes_since(books.cluster.pk, 1) == {"node": {"n2": True}}


def test_an_object_that_returns_is_no_longer_removed(books: LedgerWriter) -> None:
    for items in ((N1, N2), (N1,), (N1, N2)):
        books.see(*items)
    assert not Node.objects.get(key="n2").gone


def test_every_change_is_recorded(books: LedgerWriter) -> None:
    books.see(N1)
    books.see(replace(N1, paused=True))
    books.see()
    after_values = Change.objects.filter(key="n1").order_by("seq").values_list("after", flat=True)
    assert [value and value["paused"] for value in after_values] == [False, True, None]


def test_progress_is_shown_and_not_recorded(books: LedgerWriter) -> None:
    books.see(WEB)
    books.see(replace(WEB, progress=10), at=after(5))
    assert books.cluster.roles.get().progress == 10
    assert Change.objects.filter(kind="role").count() == 1


def test_only_a_commit_with_nothing_but_progress_counts_as_progress(books: LedgerWriter) -> None:
    books.see(N1, N2, WEB)
    assert books.see(N1, N2, replace(WEB, progress=10), at=after(2)) == books.pace.progress_commit == 2
    assert books.see(N1, replace(N2, paused=True), replace(WEB, progress=20), at=after(4)) == 3
    state = State.of([N1, replace(N2, paused=True), replace(WEB, progress=30)])
    event = LogEntry(after(6), Level.ERROR, 1135, N1_KEY)
    assert books.commit(Observation(after(6), state, log=(event,)), now=after(6)) == 4
    assert books.pace.progress_commit == 2


def test_progress_is_written_at_most_once_a_second(books: LedgerWriter) -> None:
    books.see(WEB)
    numbers = [books.see(replace(WEB, progress=int(10 * second)), at=after(second)) for second in (1, 1.4, 1.9, 2)]
    assert [number is not None for number in numbers] == [True, False, False, True]


def test_limits_are_written_with_the_end_of_an_operation(books: LedgerWriter, alice) -> None:
    def limits(reason: str) -> Limits:
        return Limits("role/web01", refuses=(("delete-vm", say(reason)),))

    books.see(WEB, limits("turn-off-first"))
    services.request(books.cluster, StopRole("web01"), alice)
    (operation,) = ledger.open_operations(books.cluster.pk)
    books.see(WEB, limits("role-is-moving"), at=after(1))
    books.see(WEB, limits("not-running"), at=after(1.1), decided=(replace(operation, status=Status.SUCCEEDED),))
    assert list(snapshots.current(books.cluster.pk).state.all(Limits)) == [limits("not-running")]


def test_details_of_progress_are_written_only_with_a_new_percentage(books: LedgerWriter) -> None:
    vm = VirtualMachine("web01", "web01", "web01", migration_progress=10, migration_left_mb=900)
    books.see(vm)
    assert books.see(replace(vm, migration_left_mb=880), at=after(5)) is None
    assert books.see(replace(vm, migration_progress=11, migration_left_mb=880), at=after(6)) == 2


def test_other_changes_are_written_immediately(books: LedgerWriter) -> None:
    books.see(WEB)
    books.see(replace(WEB, progress=10), at=after(1))
    assert books.see(replace(WEB, progress=11, owner="n2"), at=after(1.1)) == 3


def test_delayed_progress_is_written_later(books: LedgerWriter) -> None:
    books.see(WEB)
    books.see(replace(WEB, progress=10), at=after(1))
    books.see(replace(WEB, progress=99), at=after(1.5))
    books.see(replace(WEB, progress=99), at=after(2.5))
    role = snapshots.current(books.cluster.pk).state.find(Role, "web01")
    assert role is not None
    assert role.progress == 99


def test_a_controller_without_the_lease_writes_nothing(books: LedgerWriter) -> None:
    books.see(N1)
    lease.acquire(books.cluster.pk, "another", after(60))
    with pytest.raises(LeaseLost):
        books.see(N1, N2)
    assert Node.objects.count() == 1
    assert Ledger.objects.get().seq == 1


def test_repeated_events_and_changes_are_stored_once(books: LedgerWriter) -> None:
    seen = Observation(
        NOON,
        State.of([N1]),
        log=(LogEntry(NOON, Level.CRITICAL, 1135, Key("node", "n2"), native_id="7"),),
        transitions=(Transition(NOON, Key("role", "web01"), "owner", "n2", "n1", Cause.FAILOVER),),
    )
    assert books.commit(seen) == 1
    assert books.commit(seen) is None
    assert StoredEntry.objects.get().code == 1135
    assert StoredTransition.objects.get().cause == "failover"


def test_a_failover_is_recognized_although_the_role_had_no_owner_for_a_moment(books: LedgerWriter) -> None:
    books.see(N1, N2, WEB)
    down = replace(N1, state=NodeState.DOWN)
    books.see(down, N2, replace(WEB, owner="", state=RoleState.PENDING), at=after(1))
    books.see(down, N2, replace(WEB, owner="n2"), at=after(2))
    moves = StoredTransition.objects.filter(what="owner").order_by("at")
    assert list(moves.values_list("before", "after", "cause")) == [("n1", "", "failover"), ("", "n2", "failover")]
    assert len({str(move.evidence) for move in moves}) == 1


def test_an_event_of_the_cluster_is_not_added_again(books: LedgerWriter) -> None:
    books.see(N1, WEB)
    offline = replace(WEB, state=RoleState.OFFLINE)
    books.commit(
        Observation(
            after(2),
            State.of([N1, offline]),
            log=(LogEntry(after(1), Level.INFORMATION, 1204, Key("role", WEB.id), native_id="7"),),
        )
    )
    assert [entry.native_id for entry in StoredEntry.objects.filter(code=1204)] == ["7"]


def test_an_unreachable_source_is_one_commit_and_its_age_none(books: LedgerWriter) -> None:
    books.see(N1)
    state = State.of([N1])
    unreachable = Observation(NOON, state, sources=(Source("engine", NOON, say("timeout")),))
    assert books.commit(unreachable, now=after(7)) == 2
    assert books.commit(unreachable, now=after(14)) is None
    assert StoredSource.objects.get().failing_since == after(7)


def test_a_removed_source_is_deleted(books: LedgerWriter) -> None:
    engine, removed = Source("engine", NOON), Source("n3", after(-600), say("timeout"))
    books.commit(Observation(NOON, State.of([N1]), sources=(engine, removed)))
    engine_only = Observation(NOON, State.of([N1]), sources=(engine,))
    assert books.commit(engine_only) == 2
    assert not StoredSource.objects.filter(failing_since__isnull=False).exists()
    assert list(read_ages(Cluster.objects.values_list("pk", flat=True), NOON).values()) == [Age(NOON)]
    assert books.commit(engine_only) is None
    assert StoredSource.objects.get().name == "engine"


def test_the_age_of_a_source_is_written_every_few_seconds(books: LedgerWriter) -> None:
    for second in (0, 3, 6, 9):
        books.see(N1, at=after(second))
    assert StoredSource.objects.get().seen_at == after(6)
    assert Ledger.objects.get().seq == 1


def test_an_observation_without_news_needs_no_commit(books: LedgerWriter) -> None:
    observed = Observation(NOON, State.of([N1, WEB]))
    assert not ledger.is_stored(books.cluster.pk, observed, NOON)
    books.commit(observed)
    assert ledger.is_stored(books.cluster.pk, replace(observed, at=after(8)), after(8))
    news = {
        "state": State.of([N1]),
        "log": (LogEntry(NOON, Level.WARNING, 1135, N1_KEY),),
        "transitions": (Transition(NOON, N1_KEY, "state", "up", "down", Cause.CLUSTER),),
        "at": after(60),  # the cluster's clock was set
    }
    for field, value in news.items():
        assert not ledger.is_stored(books.cluster.pk, replace(observed, **{field: value}), NOON), field


def test_a_reset_starts_a_new_history(books: LedgerWriter) -> None:
    books.see(N1, N2)
    before = snapshots.current(books.cluster.pk)
    ledger.reset(books.cluster.pk)
    now = snapshots.current(books.cluster.pk)
    assert (now.epoch != before.epoch, now.seq, len(now.state)) == (True, 2, 0)


def test_the_state_includes_changes_of_other_processes(books: LedgerWriter, cluster: Cluster) -> None:
    books.see(N1)
    earlier = snapshots.current(cluster.pk)
    books.see(replace(N1, paused=True), N2)
    snapshots._snapshots[cluster.pk] = earlier
    assert snapshots.current(cluster.pk).state == State.of([replace(N1, paused=True), N2])


def test_a_change_of_another_process_is_read_once(books: LedgerWriter, cluster: Cluster, django_assert_num_queries):
    books.see(N1, N2)
    earlier = snapshots.current(cluster.pk)
    books.see(replace(N1, paused=True))
    changes_since.changes_since(cluster.pk, 0)  # PostgreSQL prepares the query
    snapshots._snapshots[cluster.pk], head = earlier, Ledger.objects.get()
    with django_assert_num_queries(3):  # which objects have changed, the nodes, and whether the head is still the same
        now = snapshots.at_head(head)
        assert snapshots.changed_after(cluster.pk, now, earlier.seq) == {"node": {"n1": False, "n2": True}}
    assert now.state == State.of([replace(N1, paused=True)])
    assert snapshots.changed_after(cluster.pk, now, now.seq) == {}


def test_a_request_that_reads_the_cluster_before_it_writes_is_found_as_a_change(books: LedgerWriter, alice) -> None:
    books.see(N1)
    earlier = snapshots.current(books.cluster.pk)
    services.record(books.cluster, N1_KEY, "start-recording", alice)
    now = snapshots.current(books.cluster.pk)
    assert set(snapshots.changed_after(books.cluster.pk, now, earlier.seq)) == {"operation"}


@pytest.mark.parametrize("is_nested", [False, True])
def test_what_a_failed_transaction_has_read_is_not_kept(books: LedgerWriter, is_nested: bool) -> None:
    books.see(N1)
    with transaction.atomic():
        with transaction.atomic() if is_nested else nullcontext():
            number = ledger.next_seq(books.cluster.pk)
        assert snapshots.current(books.cluster.pk).seq == snapshots.at_head(Ledger.objects.get()).seq == number
        transaction.set_rollback(True)
    # Another process gets the same number.
    Node.objects.update(paused=True, seq=number)
    Ledger.objects.update(seq=number)
    assert snapshots.current(books.cluster.pk).state == State.of([replace(N1, paused=True)])


@pytest.mark.parametrize("known", [0, 2])
def test_an_outdated_head_gives_the_present_state(books: LedgerWriter, cluster: Cluster, known: int) -> None:
    seen, heads = [], []
    for items in ((N1,), (N1, N2), (N2, WEB)):
        books.see(*items)
        seen.append(snapshots.current(cluster.pk))
        heads.append(Ledger.objects.get())
    snapshots._snapshots[cluster.pk] = seen[known]
    assert snapshots.at_head(heads[1]) == seen[2]


def test_positions_from_before_a_restore_are_invalid(books: LedgerWriter) -> None:
    books.see(N1, N2)
    before = snapshots.current(books.cluster.pk)
    call_command("resetcluster", "--all", stdout=StringIO())
    now = snapshots.current(books.cluster.pk)
    assert (now.epoch != before.epoch, now.state) == (True, before.state)
    assert Ledger.objects.get().horizon > before.seq
    with pytest.raises(LeaseLost):
        books.see(N1)


def test_an_operation_of_another_version_fails(books: LedgerWriter) -> None:
    """No process can carry it out, and it must not block the others."""
    operation = Operation.objects.create(
        key="op-1", cluster=books.cluster, subject_kind="role", subject="web01", action="teleport-role",
        command={"$": "clusters.teleport-role"}, requested_at=NOON, token="token", seq=1,
    )  # fmt: skip
    assert ledger.open_operations(books.cluster.pk) == ()
    operation.refresh_from_db()
    assert (operation.status, operation.message["code"]) == ("failed", "unknown-command")


def test_limits_of_a_cluster_are_not_recorded(books: LedgerWriter) -> None:
    limits = Limits(str(Key("role", "r" * 250)), refuses=((MoveRole.name, say("no-quorum")),))
    books.see(N1, limits)
    snapshots._snapshots.clear()
    assert snapshots.current(books.cluster.pk).state.find(Limits, limits.id) == limits
    assert set(Change.objects.values_list("kind", flat=True)) == {N1.kind}
