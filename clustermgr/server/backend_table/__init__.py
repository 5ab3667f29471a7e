"""The table of backends, and how each is created. No other package creates a backend.

A backend gets a function that returns stored keys, and calls it when it connects, so that it keeps none in memory.
The code for real clusters takes half a second to load. It is loaded when it is needed, never on the event loop.
"""

import time
from collections.abc import Callable
from dataclasses import astuple
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from clustermgr.backends.simulator.backend import CHECKPOINT_SECONDS, MAX_STEP_SECONDS, Input, Saved, Simulator
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, demo_past, samples
from clustermgr.backends.simulator.machines.addresses import GuestAddresses
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario.encoding import MAX_BYTES, decoded
from clustermgr.backends.simulator.scenario.language import ScenarioError, parse
from clustermgr.backends.simulator.scenario.runner import ScenarioResult, run
from clustermgr.connections.services.pairs import PAIR
from clustermgr.server.backend_table import paired_clusters, simulated_clusters
from clustermgr.server.backend_table.copied_clusters import CopyStorage
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Backend, Refused
from clusters.contract.unusable import Unusable
from clusters.credentials import of_clusters as credentials
from clusters.domain import codec
from clusters.domain.messages import say
from clusters.ledger.simulator_store import SimulatorStore
from clusters.models import Cluster
lazy from clustermgr.server.backend_table.real import create_pacemaker, create_windows

__all__ = ["BACKENDS", "MAX_BYTES", "ScenarioError", "ScenarioResult", "connect", "decoded", "run_scenario"]


def connect(cluster: Cluster, secrets: Secrets | None = None) -> Backend:
    """Return a new backend for the cluster, without connecting yet. `secrets` are given for a new cluster.

    Raises KeyError for a name that is not in the table.
    """
    try:
        return BACKENDS[cluster.backend](cluster, secrets or credentials.secrets_of(cluster))
    except Refused as refused:
        return Unusable(refused.message)


def _pacemaker(cluster: Cluster, secrets: Secrets) -> Backend:
    return create_pacemaker(cluster, secrets)


def _windows(cluster: Cluster, secrets: Secrets) -> Backend:
    return create_windows(cluster, secrets)


def create_simulator(
    cluster: Cluster,
    clock: Callable[[], float] = time.monotonic,
    checkpoint_s: float = CHECKPOINT_SECONDS,
    max_step_s: float = MAX_STEP_SECONDS,
) -> Simulator:
    """Return a simulated cluster that uses the given clock, in seconds.

    Its options name a sample and its start time: {"sample": "amsterdam", "began": …}. The sample "sized" also needs a
    size: {"profile": "2022", "nodes": 4, "machines": 20}. "AutoBalancerMode" is optional. Raises ValueError,
    and KeyError for an unknown time zone. A copy has no further options: its set-up is stored with it.
    """
    if cluster.is_copy:
        stored = CopyStorage(cluster, SimulatorStorage(SimulatorStore(cluster.pk)))
        zone = ZoneInfo(cluster.time_zone)
        return Simulator(
            stored.build, VIRTUAL_MACHINES, stored, clock, zone, checkpoint_s, GuestAddresses(), max_step_s=max_step_s
        )
    start = simulated_clusters.start_time(cluster.options)
    name = simulated_clusters.sample(cluster.options, SAMPLES)
    partner = None
    if name == simulated_clusters.SIZED and PAIR in cluster.options:
        build = paired_clusters.builder(cluster, start)
        partner = paired_clusters.StoredPartner(cluster)
    elif name == simulated_clusters.SIZED:
        build = partial(samples.sized, start, *astuple(simulated_clusters.size(cluster.options, cluster.slug)))
    else:
        build = partial(SAMPLES[name], start)
    zone = ZoneInfo(cluster.time_zone)
    mode = simulated_clusters.balancer_mode(cluster.options)
    build = build if mode is None else partial(samples.with_balancer_mode, build, mode)
    if idle := cluster.options.get("idle_machine"):  # only `loaddemo` sets it
        build = partial(samples.with_idle_machine, build, idle)
    if cluster.demo_loaded_at:
        build = partial(samples.with_demo_volumes, build)
    if cluster.options.get("has_past"):  # only `loaddemo` sets it; the demos of earlier versions lack it
        build = partial(demo_past.with_past, build)
    storage = SimulatorStorage(SimulatorStore(cluster.pk))
    catches_up = cluster.demo_loaded_at is not None and clock is time.monotonic
    return Simulator(
        build, VIRTUAL_MACHINES, storage, clock, zone, checkpoint_s, GuestAddresses(), partner, max_step_s, catches_up
    )


class SimulatorStorage:
    """Stores simulated clusters in the console's database, in the form that the simulator expects."""

    def __init__(self, store: SimulatorStore) -> None:
        self._store = store
        self.save = store.save
        self.record_arrivals = store.record_arrivals

    async def load(self) -> Saved:
        """Return the stored checkpoint and the later commands. Raises checkpoint.UnreadableCheckpoint."""
        try:
            stored = await self._store.load()
        except codec.Unreadable as error:
            raise checkpoint.UnreadableCheckpoint(say("checkpoint-damaged", reason=error)) from error
        inputs = [Input(request.at, request.key, request.command, request.confirmed) for request in stored.requests]
        return Saved(stored.checkpoint, stored.at, inputs)


SAMPLES: dict[str, Callable[[datetime], Engine]] = {
    "amsterdam": samples.amsterdam,
    "utrecht": samples.utrecht,
    "rotterdam": samples.rotterdam,
    "large": samples.large,
}

BACKENDS: dict[str, Callable[[Cluster, Secrets], Backend]] = {
    "simulator": lambda cluster, secrets: create_simulator(cluster),
    "pacemaker": _pacemaker,
    "windows": _windows,
}


def run_scenario(text: str) -> ScenarioResult:
    """Run a scenario in the simulator, with virtual machines. Raises ScenarioError for a text that is no scenario."""
    return run(parse(text), VIRTUAL_MACHINES, VOCABULARY)
