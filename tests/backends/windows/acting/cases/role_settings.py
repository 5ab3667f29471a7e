from clusters.domain.commands import BringOnline, SetDependencies, SetResource, SetRole, SimulateFailure, TakeOffline
from clusters.domain.items import Node, Resource, Role
from tests.backends.windows.acting.case import Case
from tests.backends.windows.acting.configured_lab import ADDRESS, NAME, SERVER, case, has, named
from tests.backends.windows.lab.example_calls import example_lab

POLICIES = {
    "restart_action": 1, "restart_threshold": 3, "restart_period_s": 600, "restart_delay_ms": 100,
    "retry_period_s": 60, "pending_timeout_s": 90, "looks_alive_ms": 2000, "is_alive_ms": 30_000,
}  # fmt: skip
FAILOVER = {"failover_threshold": 5, "failover_period_h": 2, "failback_from_h": 1, "failback_to_h": 5}


def set_role(role, **values):
    return lambda console: SetRole(console.id(Role, role), _texts(console, values))


def set_resource(resource, command=SetResource, **values):
    return lambda console: command(console.id(Resource, resource), _texts(console, values))


def _texts(console, values):
    """Lists have the names of nodes or resources."""

    def text(field, value):
        kind = Node if "owners" in field else Resource
        return ",".join(console.id(kind, name) for name in value) if isinstance(value, list) else str(value)

    return tuple((field, text(field, value)) for field, value in values.items())


CASES = [
    case(
        "set role: properties", set_role("web1", priority="high", failback="on", anti_affinity="a, b", **FAILOVER),
        has(Role, "web1", priority=3000, failback=True, anti_affinity=("a", "b"), **FAILOVER),
    ),
    case(
        "set role: defaults", set_role("web1", failover_threshold="", failback_from_h="", anti_affinity=""),
        has(Role, "web1", failover_threshold=None, failback_from_h=None, anti_affinity=()),
        before="set role web1 failover_threshold=4 failback_from_h=2 anti_affinity=a",
    ),
    case("set role: name", set_role("FS", name="it's [a] *"), has(Role, "it's [a] *")),
    case(
        "set role: preferred owners", set_role("FS", preferred_owners=["N3", "N1"], priority=1000),
        has(Role, "FS", preferred_owners=("N3", "N1"), priority=1000),
    ),
    case(
        "set role: no preferred owners", set_role("web1", preferred_owners=[]), has(Role, "web1", preferred_owners=()),
        before="set role web1 preferred_owners=N1",
    ),
    case("set resource: policies", set_resource(SERVER, **POLICIES), has(Resource, SERVER, **POLICIES)),
    case(
        "set resource: name and no retries", set_resource(SERVER, name="server", retry_period_s=""),
        has(Resource, "server", retry_period_s=None),
    ),
    case(
        "set resource: possible owners", set_resource(SERVER, possible_owners=["N1", "N2"]),
        has(Resource, SERVER, possible_owners=("N1", "N2")),
    ),
    case(
        "set resource: all owners", set_resource(SERVER, possible_owners="all"),
        has(Resource, SERVER, possible_owners=None), before="set resource FS.server possible_owners=N1",
    ),
    Case(
        "set resource: possible owners of a machine", set_resource("Virtual Machine web1", possible_owners=["N1"]),
        effect=lambda facts: facts.find(Resource, "web1.vm").possible_owners == ("N1",),
        shown=lambda console: len(console.find(Resource, "Virtual Machine web1").possible_owners or ()) == 1,
        lab=example_lab,
    ),
    case(
        "set dependencies",
        set_resource(SERVER, SetDependencies, depends_on=["Shares"], depends_on_any=[NAME, ADDRESS]),
        has(Resource, SERVER, depends_on=("Shares",), depends_on_any=(NAME, ADDRESS)),
    ),
    case(
        "set dependencies: none", set_resource(SERVER, SetDependencies, depends_on=[]),
        has(Resource, SERVER, depends_on=()),
    ),
    case(
        "take a resource offline", lambda console: TakeOffline(console.id(Resource, NAME)),
        has(Resource, NAME, state="offline"), has(Resource, SERVER, state="offline"),
        has(Resource, ADDRESS, state="online"),
    ),
    case(
        "bring a resource online", lambda console: BringOnline(console.id(Resource, NAME)),
        has(Resource, NAME, state="online"), has(Resource, ADDRESS, state="online"),
        has(Resource, SERVER, state="offline"), before="stop FS\nsettle",
    ),
    Case(
        "simulate a failure", lambda console: SimulateFailure(console.id(Resource, SERVER)),
        effect=lambda facts: named(facts, Resource, SERVER).state == "failed",
        shown=lambda console: console.find(Resource, SERVER).state == "failed", lab=example_lab,
        before="set resource FS.server restart_action=0", is_typical=True, leaves_no_trace=True,
    ),
]  # fmt: skip
