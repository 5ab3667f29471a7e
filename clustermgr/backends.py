"""The table of backends, and how each is created. No other module creates a backend.

A backend gets a function that returns stored keys, and calls it when it connects, so that it keeps none in memory.
"""

import time
from collections.abc import Callable, Mapping
from dataclasses import astuple
from datetime import datetime
from functools import partial
from weakref import WeakValueDictionary
from zoneinfo import ZoneInfo

from clustermgr import simulated_clusters
from clustermgr.copied_clusters import CopyStorage
from clusters.backends.access_checks import ConnectionTests, Finding, HostKey, Options, Secrets
from clusters.backends.base import Backend, Refused
from clusters.backends.log_sources import LogSource
from clusters.backends.pacemaker.backend import Pacemaker
from clusters.backends.pacemaker.checks import FurtherTest, check_nodes
from clusters.backends.pacemaker.hostkeys import host_keys
from clusters.backends.pacemaker.node_logs import PacemakerLogs
from clusters.backends.pacemaker.options import migration_transport, patch_command, transports
from clusters.backends.readonly import ReadOnly
from clusters.backends.self_tests import SelfTest
from clusters.backends.simulator.backend import CHECKPOINT_S, Input, Saved, Simulator
from clusters.backends.simulator.copies.forecaster import Forecaster
from clusters.backends.simulator.engine import checkpoint
from clusters.backends.simulator.engine.engine import Engine
from clusters.backends.simulator.scenario.encoding import MAX_BYTES, decoded
from clusters.backends.simulator.scenario.language import ScenarioError, parse
from clusters.backends.simulator.scenario.runner import Result, run
from clusters.backends.unusable import Unusable
from clusters.backends.windows import procedures
from clusters.backends.windows.acting.executor import Acting
from clusters.backends.windows.backend import Windows
from clusters.backends.windows.checks.access import WindowsAccess
from clusters.backends.windows.cluster_logs import WindowsLogs
from clusters.backends.windows.endpoint.files import Endpoint, write_endpoint
from clusters.backends.windows.options import parse_options
from clusters.backends.windows.remoting.account import Account, SharedLogons
from clusters.backends.windows.selftest.run import run_self_test
from clusters.connecting import credentials
from clusters.domain import codec, commands
from clusters.domain.messages import Message, say
from clusters.domain.migration_transport import MigrationTransport
from clusters.domain.state import State
from clusters.ledger import snapshots
from clusters.ledger.database_threads import in_database_thread
from clusters.ledger.journal_store import JournalStore
from clusters.ledger.simulator_store import SimulatorStore
from clusters.models import Cluster
from vms.backends.hyperv import procedures as machine_procedures
from vms.backends.hyperv.mirror import HyperVMirror
from vms.backends.hyperv.screens.opening import HyperVScreens
from vms.backends.libvirt.access_check import CHECK, libvirt_answers
from vms.backends.libvirt.backend import Libvirt
from vms.backends.libvirt.disk_check import DISK_CHECK, disks_are_usable
from vms.backends.libvirt.migration_check import MIGRATION_CHECK, migrations_reach
from vms.backends.simulated import VIRTUAL_MACHINES, copies, samples
from vms.backends.simulated.addresses import GuestAddresses
from vms.backends.simulated.scenario import VOCABULARY
from vms.domain import commands as machine_commands

__all__ = [
    "BACKENDS", "CONNECTION_TESTS", "MAX_BYTES", "Endpoint", "Result", "ScenarioError", "connect", "decoded",
    "run_scenario", "write_endpoint",
]  # fmt: skip

WINDOWS_LOGONS: SharedLogons = WeakValueDictionary()
WINDOWS_HANDLERS = {**procedures.HANDLERS, **machine_procedures.HANDLERS}
COMMANDS = (*commands.COMMANDS, *machine_commands.COMMANDS)


def connect(cluster: Cluster, secrets: Secrets | None = None) -> Backend:
    """Return a new backend for the cluster, without connecting yet. `secrets` are given for a new cluster.

    Raises KeyError for a name that is not in the table.
    """
    try:
        return BACKENDS[cluster.backend](cluster, secrets or credentials.secrets_of(cluster))
    except Refused as refused:
        return Unusable(refused.message)


def pacemaker(cluster: Cluster, secrets: Secrets) -> Backend:
    """Return the backend for Pacemaker with libvirt. `transports` describes the options. Raises Refused."""
    nodes = transports(cluster.options, secrets)
    command, transport = patch_command(cluster.options), migration_transport(cluster.options)
    backend = Libvirt(
        Pacemaker(nodes, cluster.name, cluster.key_prefix, patch_command=command, migration_transport=transport)
    )
    # Without this option, actions are allowed. The wizard and `addcluster` always store it, and begin with read-only.
    return backend if cluster.options.get("acts", True) else ReadOnly(backend)


def windows(cluster: Cluster, secrets: Secrets) -> Backend:
    """Return the backend for Windows Server with Hyper-V. `parse_options` describes the options. Raises Refused."""

    async def last_seen() -> State:
        return (await in_database_thread(snapshots.current, cluster.pk)).state if cluster.pk else State()

    account = _windows_account(cluster, secrets)
    acts = cluster.options.get("acts") is True
    acting = Acting(WINDOWS_HANDLERS, COMMANDS, JournalStore(cluster.pk), acts) if cluster.pk else None
    forecast = Forecaster(VIRTUAL_MACHINES, copies.assumptions, ZoneInfo(cluster.time_zone))
    mirror, screens = partial(HyperVMirror, lists_files=acts), HyperVScreens(account, last_seen)
    backend = Windows(account, mirror, last_seen, acting=acting, forecast=forecast, screens=screens)
    return backend if acts else ReadOnly(backend)


def _windows_account(cluster: Cluster, secrets: Secrets) -> Account:
    mark_refused = partial(credentials.amark_refused, cluster) if cluster.pk else None
    return Account(parse_options(cluster.options), secrets, mark_refused, WINDOWS_LOGONS if cluster.pk else None)


def create_simulator(
    cluster: Cluster, clock: Callable[[], float] = time.monotonic, checkpoint_s: float = CHECKPOINT_S
) -> Simulator:
    """Return a simulated cluster that uses the given clock, in seconds.

    Its options name a sample and its start time: {"sample": "amsterdam", "began": …}. The sample "sized" also needs a
    size: {"profile": "2022", "nodes": 4, "machines": 20}. "AutoBalancerMode" is optional. Raises ValueError,
    and KeyError for an unknown time zone. A copy has no further options: its set-up is stored with it.
    """
    if cluster.is_copy:
        stored, zone = CopyStorage(cluster, SimulatorStorage(SimulatorStore(cluster.pk))), ZoneInfo(cluster.time_zone)
        return Simulator(stored.build, VIRTUAL_MACHINES, stored, clock, zone, checkpoint_s, GuestAddresses())
    start, name = simulated_clusters.start_time(cluster.options), simulated_clusters.sample(cluster.options, SAMPLES)
    if name == simulated_clusters.SIZED:
        build = partial(samples.sized, start, *astuple(simulated_clusters.size(cluster.options, cluster.slug)))
    else:
        build = partial(SAMPLES[name], start)
    zone, mode = ZoneInfo(cluster.time_zone), simulated_clusters.balancer_mode(cluster.options)
    build = build if mode is None else partial(samples.with_balancer_mode, build, mode)
    storage = SimulatorStorage(SimulatorStore(cluster.pk))
    return Simulator(build, VIRTUAL_MACHINES, storage, clock, zone, checkpoint_s, GuestAddresses())


class SimulatorStorage:
    """Stores simulated clusters in the console's database, in the form that the simulator expects."""

    def __init__(self, store: SimulatorStore) -> None:
        self._store = store
        self.save = store.save
        self.record_arrivals = store.record_arrivals

    async def load(self) -> Saved:
        """Return the stored checkpoint and the later commands. Raises checkpoint.Unreadable."""
        try:
            stored = await self._store.load()
        except codec.Unreadable as error:
            raise checkpoint.Unreadable(say("checkpoint-damaged", reason=error)) from error
        inputs = [Input(request.at, request.key, request.command) for request in stored.requests]
        return Saved(stored.checkpoint, stored.at, inputs)


class PacemakerAccess:
    """Reads the host keys of Pacemaker nodes, and tests the connection to Pacemaker and libvirt."""

    async def host_keys(self, options: Options, secrets: Secrets) -> Mapping[str, HostKey | Message]:
        return await host_keys(options, secrets)

    async def tests(self, options: Options, secrets: Secrets) -> Mapping[str, tuple[Finding, ...]]:
        transport = migration_transport(options) or MigrationTransport.SSH
        migrations = partial(migrations_reach, nodes=list(options.get("nodes") or ()), transport=transport)
        further: list[FurtherTest] = [
            (CHECK, libvirt_answers),
            (MIGRATION_CHECK, migrations),
            (DISK_CHECK, disks_are_usable),
        ]
        return await check_nodes(options, secrets, further)


CONNECTION_TESTS: dict[str, ConnectionTests] = {"pacemaker": PacemakerAccess(), "windows": WindowsAccess()}
"""By backend. Simulated clusters need no connection."""

SELF_TESTS: dict[str, SelfTest] = {"windows": run_self_test}

LOG_SOURCES: dict[str, Callable[[Cluster], LogSource]] = {
    "pacemaker": lambda cluster: PacemakerLogs(transports(cluster.options, credentials.secrets_of(cluster))),
    "windows": lambda cluster: WindowsLogs(_windows_account(cluster, credentials.secrets_of(cluster))),
}
"""By backend. For other clusters, the stored events are the logs."""

SAMPLES: dict[str, Callable[[datetime], Engine]] = {
    "amsterdam": samples.amsterdam,
    "utrecht": samples.utrecht,
    "large": samples.large,
}

BACKENDS: dict[str, Callable[[Cluster, Secrets], Backend]] = {
    "simulator": lambda cluster, secrets: create_simulator(cluster),
    "pacemaker": pacemaker,
    "windows": windows,
}


def run_scenario(text: str) -> Result:
    """Run a scenario in the simulator, with virtual machines. Raises ScenarioError for a text that is no scenario."""
    return run(parse(text), VIRTUAL_MACHINES, VOCABULARY)
