"""The planner answers requests for forecasts in time, two at a time, or gives a reason."""

import asyncio
from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from channels.db import database_sync_to_async as in_thread
from django.contrib.auth.models import User

from clusters.contract.backend import Answer, Question, Unreachable
from clusters.domain.commands import Command, PauseNode, StopRole
from clusters.domain.forecast import RoleEffect
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.next_loss import PENDING, UNKNOWN
from clusters.domain.state import State
from clusters.models import Cluster, Inquiry
from clusters.operations import inquiries
from clusters.operations.planner import MAX_CALCULATIONS, MAX_CONCURRENT, Planner
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter
from tests.support.fake_cluster import FakeBackend, FakeCluster

pytestmark = pytest.mark.django_db(transaction=True)

MOVED = State.of([N1, N2, replace(WEB, owner="n2")])


class FakeForecaster(FakeBackend):
    """Forecasts that web01 moves, unless `answer` or `error` is set. Counts parallel requests."""

    def __init__(self) -> None:
        super().__init__(FakeCluster())
        self.questions: list[Question] = []
        self.parallel, self.max_parallel = 0, 0
        self.error: Exception | None = None
        self.answer = Answer((say("forecast-takes", seconds=3),), MOVED)
        self.may_continue, self.is_busy = asyncio.Event(), asyncio.Event()
        self.may_continue.set()

    async def ask(self, question: Question) -> Answer:
        self.questions.append(question)
        self.parallel += 1
        self.max_parallel = max(self.max_parallel, self.parallel)
        if self.parallel == MAX_CONCURRENT:
            self.is_busy.set()
        try:
            await self.may_continue.wait()
        finally:
            self.parallel -= 1
        if self.error:
            raise self.error
        return self.answer


class ForecastRequester:
    """A user who requests forecasts, and the planner that answers."""

    def __init__(self, cluster: Cluster, user: User) -> None:
        self.cluster, self.user, self.now = cluster, user, NOON
        self.forecaster = FakeForecaster()
        self.planner = self.new_planner()

    def new_planner(self) -> Planner:
        return Planner(self.cluster.pk, self.forecaster, self.clock)

    def clock(self) -> datetime:
        return self.now

    async def request(self, *commands: Command) -> Inquiry:
        return await in_thread(inquiries.request_forecast)(self.cluster, commands, self.user, self.now)

    async def findings(self, inquiry: Inquiry) -> list[Message]:
        """Return the findings that a page shows now about the loss of one more node."""
        forecast = inquiries.shown_forecast(await Inquiry.objects.aget(pk=inquiry.pk), self.now)
        return [finding for finding in forecast.findings if "next-failure" in finding.code] if forecast else []

    async def failure_reason(self, inquiry: Inquiry) -> Message:
        return inquiries.failure_reason(await Inquiry.objects.aget(pk=inquiry.pk), self.now)


@pytest.fixture
def requester(cluster: Cluster, alice: User, books: LedgerWriter) -> ForecastRequester:
    books.see(N1, N2, WEB)
    return ForecastRequester(cluster, alice)


async def test_a_request_is_answered(requester: ForecastRequester) -> None:
    inquiry = await requester.request(PauseNode("n1"))
    await requester.planner.step()
    found = inquiries.forecast_of(await Inquiry.objects.aget(pk=inquiry.pk))
    assert found is not None
    assert [(outcome.role, outcome.effect, outcome.target) for outcome in found.outcomes] == [
        ("web01", RoleEffect.MOVES, "n2")
    ]


async def test_the_commands_of_one_action_are_one_request(requester: ForecastRequester) -> None:
    await requester.request(StopRole("a"), StopRole("b"))
    await requester.planner.step()
    (question,) = requester.forecaster.questions
    assert (question.command, question.also) == (StopRole("a"), (StopRole("b"),))


@pytest.mark.slow
async def test_a_missing_forecast_gives_a_reason(requester: ForecastRequester) -> None:
    requester.forecaster.answer = Answer((say("request-not-supported", kind="forecast"),))
    inquiry = await requester.request(PauseNode("n1"))
    await requester.planner.step()
    assert (await requester.failure_reason(inquiry)).code == "request-not-supported"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("error", "code"),
    [(Unreachable(say("timeout")), "timeout"), (RuntimeError("a bug"), "backend-failed")],
)
async def test_an_error_does_not_prevent_other_answers(
    requester: ForecastRequester, error: Exception, code: str
) -> None:
    requester.forecaster.error = error
    inquiry = await requester.request(PauseNode("n1"))
    await requester.planner.step()
    assert (await requester.failure_reason(inquiry)).code == code
    requester.forecaster.error = None
    second = await requester.request(PauseNode("n2"))
    await requester.planner.step()
    assert not await requester.failure_reason(second)


@pytest.mark.slow
async def test_at_most_two_requests_run_in_parallel(requester: ForecastRequester) -> None:
    requester.forecaster.may_continue.clear()
    for number in range(5):
        await requester.request(StopRole(f"r{number}"))
    steps = asyncio.create_task(requester.planner.step())
    await requester.forecaster.is_busy.wait()
    requester.forecaster.may_continue.set()
    await steps
    assert (requester.forecaster.max_parallel, len(requester.forecaster.questions)) == (MAX_CONCURRENT, 5)


async def test_another_process_answers_open_requests(requester: ForecastRequester) -> None:
    inquiry = await requester.request(PauseNode("n1"))
    await requester.new_planner().step()
    assert (await Inquiry.objects.aget(pk=inquiry.pk)).answer


async def test_a_request_that_is_open_for_too_long_fails_with_a_reason(requester: ForecastRequester) -> None:
    inquiry = await requester.request(PauseNode("n1"))
    requester.now += timedelta(seconds=inquiries.FORECAST_SECONDS)
    await requester.new_planner().step()
    assert await requester.failure_reason(inquiry) == say("no-answer-in-time", seconds=inquiries.FORECAST_SECONDS)


async def test_two_planners_answer_a_request_once(requester: ForecastRequester) -> None:
    inquiry = await requester.request(PauseNode("n1"))
    await asyncio.gather(requester.planner.step(), requester.new_planner().step())
    assert (await Inquiry.objects.aget(pk=inquiry.pk)).answer


async def test_an_unknown_command_gives_a_reason(requester: ForecastRequester) -> None:
    inquiry = await requester.request(PauseNode("n1"))
    await Inquiry.objects.aupdate(commands=[{"$": "clusters.dance"}])
    await requester.planner.step()
    assert (await requester.failure_reason(inquiry)).code == "request-not-supported"


FITS = say("forecast-next-failure-fits")


class NextLoss:
    """A calculation that ends with this result as soon as `may_continue` is set."""

    def __init__(self, result: Message | Exception = FITS) -> None:
        self.result = result
        self.started, self.may_continue = asyncio.Event(), asyncio.Event()

    async def __call__(self) -> Message:
        self.started.set()
        await self.may_continue.wait()
        if isinstance(self.result, Exception):
            raise self.result
        return self.result


async def test_the_forecast_is_stored_before_the_loss_of_one_more_node_is_known(requester: ForecastRequester) -> None:
    calculation = NextLoss()
    requester.forecaster.answer = replace(requester.forecaster.answer, next_loss=calculation)
    inquiry = await requester.request(PauseNode("n1"))
    step = asyncio.create_task(requester.planner.step())
    await calculation.started.wait()
    assert await requester.findings(inquiry) == [PENDING]
    calculation.may_continue.set()
    await step
    assert await requester.findings(inquiry) == [FITS]


@pytest.mark.slow_variants
@pytest.mark.parametrize("result", [NOTHING, Unreachable(say("timeout")), RuntimeError("a bug")], ids=repr)
async def test_the_forecast_stays_if_the_loss_of_one_more_node_is_unknown(
    requester: ForecastRequester, result: Message | Exception
) -> None:
    calculation = NextLoss(result)
    calculation.may_continue.set()
    requester.forecaster.answer = replace(requester.forecaster.answer, next_loss=calculation)
    inquiry = await requester.request(PauseNode("n1"))
    await requester.planner.step()
    assert await requester.findings(inquiry) == [UNKNOWN]
    assert not await requester.failure_reason(inquiry)


async def test_the_loss_of_one_more_node_has_a_time_limit(requester: ForecastRequester) -> None:
    calculation = NextLoss()

    async def ask(question: Question) -> Answer:
        requester.now += timedelta(seconds=inquiries.FORECAST_SECONDS)
        return Answer((), MOVED, next_loss=calculation)

    requester.forecaster.ask = ask  # type: ignore[method-assign]
    inquiry = await requester.request(PauseNode("n1"))
    await requester.planner.step()
    assert await requester.findings(inquiry) == [UNKNOWN]


async def test_the_forecast_stays_if_the_process_stops_during_the_next_calculation(
    requester: ForecastRequester,
) -> None:
    calculation = NextLoss()
    requester.forecaster.answer = replace(requester.forecaster.answer, next_loss=calculation)
    inquiry = await requester.request(PauseNode("n1"))
    step = asyncio.create_task(requester.planner.step())
    await calculation.started.wait()
    step.cancel()
    await asyncio.gather(step, return_exceptions=True)
    await requester.new_planner().step()
    assert await requester.findings(inquiry) == [PENDING]
    requester.now += inquiries.ANSWER_TIMEOUT + timedelta(seconds=1)
    assert await requester.findings(inquiry) == [UNKNOWN]
    assert not await requester.failure_reason(inquiry)


async def test_a_calculation_does_not_delay_other_forecasts(requester: ForecastRequester) -> None:
    calculations = [NextLoss() for _ in range(MAX_CONCURRENT + 1)]
    steps = []
    for number, calculation in enumerate(calculations):
        requester.forecaster.answer = replace(requester.forecaster.answer, next_loss=calculation)
        inquiry = await requester.request(StopRole(f"r{number}"))
        steps.append(asyncio.create_task(requester.new_planner().step()))
        await calculation.started.wait()
        assert await requester.findings(inquiry) == [PENDING]
    for calculation in calculations:
        calculation.may_continue.set()
    await asyncio.gather(*steps)


async def test_the_number_of_waiting_calculations_is_limited(
    requester: ForecastRequester, monkeypatch: pytest.MonkeyPatch
) -> None:
    calculation = NextLoss()
    requester.forecaster.answer = replace(requester.forecaster.answer, next_loss=calculation)
    requested = [await requester.request(StopRole(f"r{number}")) for number in range(MAX_CALCULATIONS + 1)]
    record, loop = inquiries.record_next_loss, asyncio.get_running_loop()

    def record_and_continue(inquiry: Inquiry, finding: Message) -> None:
        record(inquiry, finding)
        loop.call_soon_threadsafe(calculation.may_continue.set)

    monkeypatch.setattr(inquiries, "record_next_loss", record_and_continue)
    await requester.planner.step()
    found = [finding for inquiry in requested for finding in await requester.findings(inquiry)]
    assert (found.count(UNKNOWN), found.count(FITS)) == (1, MAX_CALCULATIONS)
