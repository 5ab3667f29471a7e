"""Only one process works on a row, and another one takes over when it has ended."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from clusters.ledger import processes
from clusters.models import DrillRun, SelfTestRun
from clusters.workers.claims import Claims, while_claimed
from clusters.workers.run_claims import ABANDONED, RunClaims
from tests.fixtures.ledger import cluster  # noqa: F401

NOW = datetime(2030, 1, 1, tzinfo=UTC)
SECOND = timedelta(seconds=1)


@pytest.fixture(params=[SelfTestRun, DrillRun])
def model(request, cluster):  # noqa: F811
    request.param.objects.create(cluster=cluster, requested_at=NOW)
    return request.param


def test_of_two_processes_that_have_read_a_row_only_one_gets_it(model):
    claims = Claims(model.objects.all(), marks=("seen_at",))
    first, second = model.objects.get(), model.objects.get()
    assert claims.take(first, seen_at=NOW, process="first")
    assert not claims.take(second, seen_at=NOW, process="second")
    assert (model.objects.get().process, first.process, second.process) == ("first", "first", "")


def test_a_claim_that_changes_no_mark_is_a_mistake(model):
    with pytest.raises(ValueError, match="seen_at"):
        Claims(model.objects.all(), marks=("seen_at",)).take(model.objects.get(), process="first")


def test_a_run_that_is_taken_between_reading_and_writing_is_not_taken_twice(model):
    claims = RunClaims(model)
    assert claims.take_next("slow", NOW, is_ready=lambda row: bool(claims.take_next("quick", NOW))) is None
    assert model.objects.values_list("process", "attempts").get() == ("quick", 1)


def test_a_run_is_taken_over_after_its_last_sign_of_life_and_then_lost_to_the_first(model):
    claims = RunClaims(model)
    first = claims.take_next("first", NOW)
    renewed_at = NOW + ABANDONED - SECOND
    assert claims.renew(first, renewed_at, 40)
    assert claims.take_next("second", renewed_at + ABANDONED - SECOND) is None
    assert claims.take_next("second", renewed_at + ABANDONED + SECOND)
    assert not claims.renew(first, NOW, 50)
    assert not claims.store(first, ended_at=NOW)
    assert model.objects.values_list("process", "attempts", "progress", "ended_at").get() == ("second", 2, 0, None)


def test_the_run_of_a_dead_process_is_taken_over_at_once(model):
    claims = RunClaims(model)
    assert claims.take_next(processes.own_name(), NOW)
    assert claims.take_next("second", NOW) is None
    machine, pid, started, rest = processes.own_name().split(".")
    model.objects.update(process=f"{machine}.{pid}.{int(started) - 1}.{rest}")  # an earlier process with this id
    assert claims.take_next("second", NOW).process == "second"


def test_a_run_that_has_ended_is_neither_renewed_nor_taken(model):
    claims = RunClaims(model)
    row = claims.take_next("first", NOW)
    model.objects.update(ended_at=NOW)
    assert not claims.renew(row, NOW, 50)
    assert claims.take_next("first", NOW) is None


@pytest.mark.django_db(transaction=True)
async def test_long_work_is_renewed_until_it_has_a_result():
    loop = asyncio.get_running_loop()
    renewed = asyncio.Event()

    def renew():
        loop.call_soon_threadsafe(renewed.set)
        return True

    assert (await while_claimed(renewed.wait(), renew=renew, seconds=0.001)).result() is True


@pytest.mark.django_db(transaction=True)
async def test_long_work_is_stopped_when_its_claim_is_lost():
    stopped = []

    async def work():
        try:
            await asyncio.Event().wait()
        finally:
            stopped.append(True)

    assert await while_claimed(work(), renew=lambda: False, seconds=0.001) is None
    assert stopped == [True]
