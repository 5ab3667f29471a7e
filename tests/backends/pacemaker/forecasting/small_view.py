"""A view of three nodes with a shared volume, and plans for it. `web` runs on node1, `db` on node2."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clustermgr.backends.pacemaker.forecasting.scheduler import Plan
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Monitor, ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.acting.test_harm_checks import Hosts, cib
from tests.backends.pacemaker.pacemaker_programs import NODES, SchedulerNode

MACHINE, FILE_SYSTEM, ADDRESS = (f"ocf:heartbeat:{name}" for name in ("VirtualDomain", "Filesystem", "IPaddr2"))


def now():
    """The real scheduler reads the clock, and ignores a move that has expired."""
    return datetime.now(UTC)


def node(identity, **facts):
    name = f"node{identity}" if identity.isdigit() else identity
    usual = dict.fromkeys(("pending", "unclean", "standby", "standby_onfail", "maintenance", "shutdown"), False)
    usual |= {"online": True, "expected_up": True, "is_dc": identity == "1", "resources_running": None}
    return ReportedNode(identity, name, "member", **usual | facts)


def instance(name, *nodes, agent=MACHINE, **facts):
    usual = {"target_role": "", "managed": True, "failed": False, "blocked": False, "orphaned": False, "pending": ""}
    return Instance(name, agent, "Started" if nodes else "Stopped", nodes=nodes, **usual | facts)


def role(name, *nodes, **facts):
    return Unit(name, "resource", False, (instance(name, *nodes, **facts),))


def volume(*nodes, **facts):
    members = tuple(instance("volume", on, agent=FILE_SYSTEM, **facts) for on in nodes)
    return Unit("volume-clone", "clone", False, members)


def _with(kind, present, instead):
    return tuple({one.id: one for one in (*present, *instead) if isinstance(one, kind)}.values())


def view(*instead, text=None):
    """Return the view with these nodes and roles instead of the usual ones. `text` is the configuration."""
    nodes = _with(ReportedNode, map(node, "123"), instead)
    units = _with(Unit, (volume("1", "2", "3"), role("web", "1"), role("db", "2")), instead)
    return View("node1", Monitor("2.1.5", now(), "1", True, (), nodes, units, (), ()), read_cib(text or cib()))


def plan(before, *after, stops=(), migrates=()):
    """Return the plan that leaves these roles behind. `stops` are pairs of resource and node name."""
    operations = tuple((name, "migrate_to") for name in migrates)
    return Plan(before.monitor.nodes, _with(Unit, before.monitor.units, after), operations, (), tuple(stops))


def move(name, to, kind=MoveKind.LIVE, **more):
    return MoveConstraint(name, name, to, kind, **more)


@dataclass
class Hypervisors(Hosts):
    down: frozenset = frozenset()

    def down_nodes(self):
        return self.down


@dataclass
class SlowScheduler(SchedulerNode):
    """A node on which the real scheduler makes this number of plans in time."""

    plans: int = 0

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if argv[0] == "crm_simulate":
            if not self.plans:
                raise TimeoutError
            self.plans -= 1
        return await super().run(argv, deadline_s, stdin)


def connections(text=None, plans=0, nodes=NODES):
    return {name: SlowScheduler(name, {CIB: Finished(0, text or cib(), "")}, plans=plans) for name in nodes}


def checks(hypervisors=None, **cluster):
    """Return the checks of a cluster with these `connections`. Without `plans`, they start no process."""
    made = HarmChecks(connections(**cluster), now)
    made.hypervisor = hypervisors or Hypervisors()
    return made
