"""With a controller, on the simulator and the Windows lab: harm needs consent, and ordinary work needs none."""

from contextlib import ExitStack
from random import Random

import pytest

from clusters.domain import codec
from clusters.domain.operations import OPEN
from clusters.domain.requests.scopes import Scope
from clusters.domain.verdicts.verdict import REFUSALS
from clusters.ledger import snapshots
from clusters.models import Operation
from tests.connections.windows.acting_console import acting_console
from tests.history.observed_cluster import ObservedCluster
from tests.impacts.drawing import cluster_of
from tests.support.api_client import ApiClient
from tests.support.ordinary_requests import ordinary_request
from tests.winlab.lab import Lab

SEED = 1
NODES = ["N1", "N2", "N3"]
MACHINES = ["web", "app", "db", "test"]
SETUP = """cluster profile=2022 nodes=3 memory=64g witness=disk AutoBalancerMode=0
csv vol1 on=N1
csv vol2 on=N2
vm web on=N1 csv=vol1 memory=8g offline=shut-down
vm app on=N1 csv=vol1 memory=4g
vm db on=N2 csv=vol2 memory=8g
vm test on=N3 csv=vol1 memory=1g priority=low"""


class Program:
    """A script with the scope `act`. `wait` lets some time pass in the cluster."""

    def __init__(self, console, wait):
        self._cluster, self.wait = console.cluster, wait
        self._user = console.user
        self.use_scope(Scope.ACT)

    def use_scope(self, scope):
        self._api = ApiClient(self._user, scope)

    @property
    def state(self):
        return snapshots.current(self._cluster.pk).state

    def request(self, action, objects, **fields):
        return self._api.post(f"clusters/{self._cluster.slug}/actions/{action}", {"objects": objects, **fields}).json()

    def finish(self):
        for _step in range(200):
            if not Operation.objects.filter(status__in=OPEN).exists():
                return
            self.wait()
        raise AssertionError(list(Operation.objects.filter(status__in=OPEN).values("action", "message")))


@pytest.fixture(params=["simulator", "windows"])
def program(request, monkeypatch, transactional_db):
    with ExitStack() as stack:
        if request.param == "simulator":
            simulated = ObservedCluster(cluster_of(*SETUP.splitlines()), monkeypatch)
            yield Program(simulated, lambda: simulated.advance(10))
        else:
            lab = stack.enter_context(acting_console(Lab.scenario(f"{SETUP}\n----\nok\n")))
            yield Program(lab, lambda: lab.until(iter((False, True)).__next__))


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("action", "kind", "objects", "limit"),
    [
        ("take-disk-offline", "disk", ["vol2"], "storage"),
        ("maintenance-on", "disk", ["vol2"], "storage"),
        ("unshare-disk", "disk", ["vol2"], "storage"),
        ("stop-node", "node", NODES, "quorum"),
        ("shut-down-node", "node", NODES, "quorum"),
    ],
)
def test_harm_is_refused_until_its_limit_is_accepted(program, action, kind, objects, limit):
    refused = program.request(action, objects, kind=kind)
    assert refused["code"] == "not-safe"
    assert refused["detail"].endswith(f"add accept: {limit}.")
    assert not Operation.objects.filter(status__in=OPEN).exists()
    if action not in ("take-disk-offline", "maintenance-on"):  # with those, the cluster saves the machine first
        assert program.request(action, objects, kind=kind, accept=[limit])["code"] == "destroy-scope-missing"
        assert not Operation.objects.filter(status__in=OPEN).exists()
        program.use_scope(Scope.DESTROY)
    accepted = program.request(action, objects, kind=kind, accept=[limit])
    assert len(accepted["operations"]) == len(objects)
    program.finish()
    assert {row.status for row in Operation.objects.exclude(status="refused")} == {"succeeded"}


def next_request(random, state):
    states = {node.name: "paused" if node.paused and node.state == "up" else node.state for node in state.nodes()}
    is_node_busy = Operation.objects.filter(status__in=OPEN, subject_kind="node").exists()
    return ordinary_request(random, MACHINES, states, is_node_busy=is_node_busy)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "count", [pytest.param(12, marks=pytest.mark.slow), pytest.param(200, marks=pytest.mark.thorough)]
)
def test_ordinary_requests_on_a_healthy_cluster_get_no_refusal(program, count):
    """Requests overlap, so that roles are starting and moving while others are judged."""
    random, needless, accepted = Random(SEED), [], 0
    while accepted + len(needless) < count:
        action, objects = next_request(random, program.state)
        answer = program.request(action, objects)
        accepted += bool(answer.get("operations"))
        needless += [(action, one["detail"]) for one in answer["refused"] if one["code"] in REFUSALS][:1]
        for _step in range(random.randint(0, 3)):
            program.wait()
    program.finish()
    failures = ((row.action, codec.decode(row.message)) for row in Operation.objects.filter(status="failed"))
    needless += [failure for failure in failures if failure[1].code in REFUSALS]
    assert needless == [], f"seed {SEED}"
    assert Operation.objects.filter(action="pause-node", status="succeeded").exists()
