"""Creates the backends of real clusters, and has the tables of their connection tests, self-tests and log files.

They are in one module, so that one thread loads them all. Threads that load the same library can block each other.
"""

from collections.abc import Callable, Mapping
from functools import partial
from weakref import WeakValueDictionary
from zoneinfo import ZoneInfo

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.checks import FurtherTest, check_nodes
from clustermgr.backends.pacemaker.hostkeys import host_keys
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.checks.access_check import CHECK, libvirt_answers
from clustermgr.backends.pacemaker.libvirt.checks.disk_check import DISK_CHECK, disks_are_usable
from clustermgr.backends.pacemaker.libvirt.checks.migration_check import MIGRATION_CHECK, migrations_reach
from clustermgr.backends.pacemaker.node_logs import PacemakerLogs
from clustermgr.backends.pacemaker.options import migration_transport, patch_command, transports
from clustermgr.backends.pacemaker.service_check import SERVICE_CHECK, service_is_manageable
from clustermgr.backends.simulator.copies.forecaster import Forecaster
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.copies import from_state as copies
from clustermgr.backends.windows import procedures
from clustermgr.backends.windows.acting.executor import Acting
from clustermgr.backends.windows.backend import Windows
from clustermgr.backends.windows.checks.access import WindowsAccess
from clustermgr.backends.windows.cluster_logs import WindowsLogs
from clustermgr.backends.windows.endpoint.files import Endpoint, endpoint_archive, write_endpoint
from clustermgr.backends.windows.hyperv import procedures as machine_procedures
from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.hyperv.procedures.unused_files import unused_files
from clustermgr.backends.windows.hyperv.screens.opening import HyperVScreens
from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.recorder.replay import recorded_state
from clustermgr.backends.windows.recorder.script import script_text
from clustermgr.backends.windows.remoting.account import Account, SharedLogons
from clustermgr.backends.windows.remoting.transport import COPY_DIFFERENCE, GUARD_DIFFERENCE
from clustermgr.backends.windows.selftest.run import run_self_test
from clusters.contract.access_checks import AccessFinding, ConnectionTests, HostKey, Options, Secrets
from clusters.contract.backend import Backend
from clusters.contract.log_sources import LogSource
from clusters.contract.readonly import ReadOnly
from clusters.contract.self_tests import SelfTest
from clusters.credentials import of_clusters as credentials
from clusters.credentials.stored_refusals import StoredRefusals
from clusters.domain import commands
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.values.migration_transport import MigrationTransport
from clusters.ledger import snapshots
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.journal_store import JournalStore
from clusters.models import Cluster
from vms.domain import commands as machine_commands
from vms.services import guest_passwords
from vms.services.tags.backend import WithKeptTags

__all__ = [
    "Endpoint",
    "create_pacemaker",
    "create_windows",
    "endpoint_archive",
    "recorded_state",
    "script_text",
    "write_endpoint",
]

WINDOWS_LOGONS: SharedLogons = WeakValueDictionary()
WINDOWS_HANDLERS = {**procedures.HANDLERS, **machine_procedures.HANDLERS}
COMMANDS: tuple[type, ...] = tuple(
    kind for kind in (*commands.COMMANDS, *machine_commands.COMMANDS) if not issubclass(kind, commands.RestartOfRole)
)
"""Those that a backend gets. The controller sends a restart as two others."""


def create_pacemaker(cluster: Cluster, secrets: Secrets) -> Backend:
    """Return the backend for Pacemaker with libvirt. `transports` describes the options. Raises Refused."""
    nodes = transports(cluster.options, secrets)
    command = patch_command(cluster.options)
    transport = migration_transport(cluster.options)
    last_seen = partial(_last_seen, cluster)
    pacemaker = Pacemaker(
        nodes,
        cluster.name,
        cluster.key_prefix,
        patch_command=command,
        migration_transport=transport,
        last_seen=last_seen,
    )
    backend = Libvirt(pacemaker, guest_password=guest_passwords.read, last_seen=last_seen)
    # Without this option, actions are allowed. The wizard and `addcluster` always store it, and begin with read-only.
    return with_access(backend, cluster, has_tags=True, acts=bool(cluster.options.get("acts", True)))


def create_windows(cluster: Cluster, secrets: Secrets) -> Backend:
    """Return the backend for Windows Server with Hyper-V. `parse_options` describes the options. Raises Refused."""
    last_seen = partial(_last_seen, cluster)
    account = _windows_account(cluster, secrets)
    acts = cluster.options.get("acts") is True
    acting = (
        Acting(WINDOWS_HANDLERS, COMMANDS, JournalStore(cluster.pk), acts, guest_passwords.read) if cluster.pk else None
    )
    forecast = Forecaster(VIRTUAL_MACHINES, copies.assumptions, ZoneInfo(cluster.time_zone))
    mirror = partial(HyperVMirror, lists_files=acts)
    screens = HyperVScreens(account, last_seen)
    backend = Windows(
        account, mirror, last_seen, acting=acting, forecast=forecast, screens=screens, find_unused=unused_files
    )
    return with_access(backend, cluster, has_tags=False, acts=acts)


def with_access(backend: Backend, cluster: Cluster, *, has_tags: bool, acts: bool) -> Backend:
    """Return the backend as the console uses it: read-only unless it `acts`, and always with tags."""
    limited = backend if acts else ReadOnly(backend)
    return WithKeptTags(limited, cluster.pk, cluster_has_tags=has_tags, acts=acts) if cluster.pk else limited


async def _last_seen(cluster: Cluster) -> State:
    return (await in_database_thread(snapshots.current, cluster.pk)).state if cluster.pk else State()


def _windows_account(cluster: Cluster, secrets: Secrets) -> Account:
    settings = parse_options(cluster.options)
    if not cluster.pk:
        return Account(settings, secrets)
    return Account(settings, secrets, shared=WINDOWS_LOGONS, store=StoredRefusals(cluster, settings.credential))


class PacemakerAccess:
    """Reads the host keys of Pacemaker nodes, and tests the connection to Pacemaker and libvirt."""

    async def host_keys(self, options: Options, secrets: Secrets) -> Mapping[str, HostKey | Message]:
        return await host_keys(options, secrets)

    async def tests(self, options: Options, secrets: Secrets) -> Mapping[str, tuple[AccessFinding, ...]]:
        transport = migration_transport(options) or MigrationTransport.SSH
        migrations = partial(migrations_reach, nodes=list(options.get("nodes") or ()), transport=transport)
        further: list[FurtherTest] = [
            (CHECK, libvirt_answers),
            (MIGRATION_CHECK, migrations),
            (DISK_CHECK, disks_are_usable),
            (SERVICE_CHECK, service_is_manageable),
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


def pypsrp_differences() -> tuple[str, str]:
    """Return why no Windows cluster can be reached, and why sessions are opened in the plain way. Each may be ""."""
    return GUARD_DIFFERENCE, COPY_DIFFERENCE
