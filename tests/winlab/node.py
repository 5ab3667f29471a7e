"""One node of the lab: its server, its logs, and its faults."""

from collections import defaultdict, deque
from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from clustermgr.backends.simulator.engine.records import Service
from clusters.domain.items import Node
from tests.winlab import module
from tests.winlab.calls import respond
from tests.winlab.disagreeing.distortions import Distortion
from tests.winlab.logs.event_log import EventLog
from tests.winlab.server.certificates import Certificate, certificate
from tests.winlab.server.output import Step
from tests.winlab.server.server import ACCESS_DENIED, Server
from tests.winlab.server.session import ORDINARY, Fault, Session
from tests.winlab.tables.columns import Row
from tests.winlab.tables.load import Counters
from tests.winlab.tables.view import DOMAIN
from tests.winlab.updates import UpdateTask
from tests.winlab.versions import powershell_of

if TYPE_CHECKING:
    from tests.winlab.lab import Lab


class LabNode(Server):
    """Tests change the attributes below, and those of Server, at any time. tests/winlab/README.md describes them."""

    denied: Collection[str] = ()  # of "winrm", "cluster", "hyperv" and "logs"
    failing: Collection[str] = ()  # names of tables and functions
    hanging: Collection[str] = ()  # likewise
    empty: Collection[str] = ()  # tables that have no rows, without an error
    denied_namespaces: Collection[str] = ()  # of WMI, such as "root/cimv2"
    has_summaries = True  # Msvm_SummaryInformation can be queried
    raises_events = True
    loses_events = False  # and the watch finds no differences either
    garbles_replies = False
    warns = True
    is_azure_local = is_in_workgroup = False
    is_constrained = trusts_endpoint = False  # App Control, and whether it allows the signer of the endpoint
    needs_second_hop: Collection[str] = ()  # cmdlets
    has_service_account = True  # the endpoint was written with --account
    shows_shutdowns = True  # the endpoint was written with --shutdowns
    refuses_extra_code = False  # that for screens and reports, in a session without the endpoint
    hides_file_system = False  # in the endpoint, from cmdlets that no function calls
    missing_functions: Collection[str] = ()  # the endpoint does not offer them
    validation_files: dict[str, bytes] | None = None  # instead of the usual report of Test-WsfcCluster
    log_bytes = 0  # the least size of its cluster log
    parts_before_end: int | None = None  # a file that comes in parts ends too early, without an error
    refuses_after_boot_s = 0.0  # real time without logons, after it has got power and again after it has joined
    quota_fault = 0  # the code with which WinRM refuses new sessions
    distortions: Collection[Distortion] = ()
    slow_read_s = 12.0  # with the switch "fast-reads"
    clock_offset_s = 0.0
    script_characters = 0  # that it has received, with their parameters
    module_version = module.VERSION

    def __init__(self, lab: Lab, item: Node) -> None:
        super().__init__(list, lab.users, listens=False)
        self.lab, self.item, self.id, self.name = lab, item, item.id, item.name
        self.full_name = f"{item.name}.{DOMAIN}"
        self.powershell = powershell_of(lab.view.build)
        self.logs: defaultdict[str, EventLog] = defaultdict(EventLog)
        self.counters = Counters()
        self.updates = UpdateTask(item.id)
        self.subscriptions: dict[object, deque[Row]] = {}  # the notifications that each watch has not written yet
        self.calls: deque[list[Step]] = deque(maxlen=10_000)  # the latest pipelines that it received
        self.temporary_folders: set[object] = set()  # of files that come in parts
        self.service, self.service_starts = Service.MEMBER, 0
        self.is_powered = self.is_reachable = True

    @property
    def is_member(self) -> bool:
        return self.service is Service.MEMBER

    @property
    def has_old_powershell(self) -> bool:
        return int(self.powershell.partition(".")[0]) < 5

    def now(self) -> datetime:
        return self.lab.engine.moment() + timedelta(seconds=self.clock_offset_s)

    def follow(self) -> None:
        """Take its power, network and Cluster service from the simulator."""
        engine = self.lab.engine
        self.item = engine.facts.find(Node, self.id) or self.item
        is_evicted = engine.facts.find(Node, self.id) is None
        service = Service.STOPPED if is_evicted else engine.services[self.id]
        if service is Service.MEMBER and not engine.facts.cluster.has_quorum:
            service = Service.TRYING
        self.service_starts += self.is_member and service is not Service.MEMBER
        is_powered = is_evicted or self.id in engine.world.powered
        self.is_reachable &= is_powered
        if is_powered and not self.is_powered:  # only now do clients learn that their connections are gone
            self.drop_connections()
        if (is_powered and not self.is_powered) or (service is Service.MEMBER and not self.is_member):
            self.refuses_next_s = self.refuses_after_boot_s
        if is_powered != self.is_powered:
            self.lose_sessions()
            self.updates.lose_power(engine)
        self.service, self.is_powered = service, is_powered
        self.is_reachable = is_powered and self.id not in engine.world.isolated

    def notify(self, events: Collection[Row]) -> None:
        if events and self.subscriptions and self.is_member and self.raises_events and not self.loses_events:
            for waiting in list(self.subscriptions.values()):
                waiting.extend(events)
            self.wake()

    def write_event(self, log: str, row: Row) -> None:
        at = row.Time + timedelta(seconds=self.clock_offset_s)
        self.logs[log].write(row._replace(Time=at, Computer=self.full_name))

    def renew_certificate(
        self, signer: Certificate | None = None, valid_days: int = 365, names: Iterable[str] = ()
    ) -> None:
        """Without `names` it has the right ones. New connections see it."""
        self.certificate = certificate([*names] or [self.full_name, self.address], signer, valid_days)

    def is_answering(self) -> bool:
        return self.is_reachable and not self.is_silent

    def open_session(self, key: str, endpoint: str, user: str) -> Session:
        if "winrm" in self.denied:
            raise Fault(*ACCESS_DENIED)
        if self.quota_fault:
            raise Fault(self.quota_fault, "The quota of the plugin is exceeded.")
        return super().open_session(key, endpoint, user)

    def installed_endpoints(self) -> tuple[str, ...]:
        """Constrained endpoints need PowerShell 5."""
        return (ORDINARY,) if self.has_old_powershell else self.endpoints

    def respond(self, session: Session, steps: list[Step]) -> Iterable[Any]:
        self.calls.append(steps)
        return self.distorted(steps, respond(self, session, steps))

    def distorted(self, steps: list[Step], output: Iterable[Any]) -> Iterable[Any]:
        for distort in self.distortions:
            output = distort(self, steps, output)
        return output
