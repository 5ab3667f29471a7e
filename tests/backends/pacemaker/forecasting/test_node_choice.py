"""The nodes that starts and moves get, and how long their room stays booked. A node has room for one machine."""

from contextlib import suppress
from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.forecasting.node_choice import NodeChoice
from clustermgr.backends.pacemaker.forecasting.own_commands import MoveLive, Prefer
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clusters.contract.backend import Refused
from clusters.domain.commands import MoveRole, StartRole
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.verdicts.steering import Arrival
from tests.backends.pacemaker.acting.test_harm_checks import cib
from tests.backends.pacemaker.forecasting.small_view import Hypervisors, checks, connections, instance, now, role, view
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, PACEMAKER, WEB, node
from vms.domain.hardware import NeedKind, UnmetNeed

RUNNING = replace(WEB, owner="1", memory_mb=14 * GB)
OFF = [replace(RUNNING, id=name, name=name, state=RoleState.OFFLINE, owner="") for name in ("db", "app", "mail")]
VIEW = view(*(role(one.id) for one in OFF))


def node_choice(*instead, down="", **cluster):
    """node3 has the most room, and node1 has none left."""
    nodes = (node(name, memory_mb=gb * GB) for name, gb in (("1", 20), ("2", 20), ("3", 24)))
    made = checks(Hypervisors(down=frozenset(down)))
    made.confirmations.state = State.of([PACEMAKER, *nodes, RUNNING, *OFF, *instead])
    return NodeChoice(connections(**cluster), made)


async def start(choice, name):
    return (await choice.book({name: Arrival(name)}, VIEW, now())).get(name)


async def test_a_start_keeps_its_room_until_its_operation_has_ended():
    choice = node_choice()
    assert [await start(choice, name) for name in ("db", "app", "mail")] == ["3", "2", None]
    choice.release({"app"})
    assert await start(choice, "mail") == "2"


@pytest.mark.parametrize(("is_refused", "next_node"), [(True, "3"), (False, "2")])
async def test_a_refused_start_leaves_its_room_to_the_next_one(is_refused, next_node):
    choice = node_choice()
    assert await start(choice, "db") == "3"
    with suppress(Refused), choice.released_on_error({"db"}):
        if is_refused:
            raise Refused(say("no-quorum"))
    assert await start(choice, "app") == next_node


NO_LIVE_TO_NODE3 = replace(
    MACHINE, owner="1", disk="", adapters=(), are_nodes_asked=True,
    unmet_needs=(UnmetNeed("br1", NeedKind.LINK, nodes=("3",), is_live_only=True),),
)  # fmt: skip
# The request and further facts; the command that the scheduler gets, and the preference of a start.
FORECASTS = {
    "a start": (StartRole("db"), (), StartRole("db"), [Prefer("db", "3")]),
    "a start without room": (StartRole("db"), (replace(OFF[0], memory_mb=64 * GB),), StartRole("db"), []),
    "the start of a role that runs": (StartRole("web"), (), StartRole("web"), []),
    "a move to the best node": (MoveLive("web"), (), MoveLive("web", "3"), []),
    "a move to the shown node": (MoveLive("web", shown_node="2"), (), MoveLive("web", "2", shown_node="2"), []),
    "a move to the chosen node, although that is full": (
        MoveLive("web", "2"), (node("2", memory_mb=GB),), MoveLive("web", "2"), [],
    ),
    "a live migration that node3 cannot receive": (MoveLive("web"), (NO_LIVE_TO_NODE3,), MoveLive("web", "2"), []),
    "a move that needs no live migration": (MoveRole("web"), (NO_LIVE_TO_NODE3,), MoveRole("web", "3"), []),
}  # fmt: skip


@pytest.mark.parametrize(("command", "facts", "steered", "preferences"), FORECASTS.values(), ids=FORECASTS)
async def test_the_node_in_a_forecast(command, facts, steered, preferences):
    assert await node_choice(*facts).for_forecast([command], VIEW, now()) == ([steered], preferences)


@pytest.mark.parametrize("before", [
    view(Unit("app", "clone", False, (instance("app"),))),
    view(Unit("app", "group", False, (instance("disk", "1"), instance("guest")))),
    view(),
], ids=["a clone", "a part runs", "not reported"])  # fmt: skip
async def test_only_a_role_that_starts_as_a_whole_on_one_node_gets_a_preference(before):
    assert await node_choice().for_forecast([StartRole("app")], before, now()) == ([StartRole("app")], [])


def preferring_node2(name):
    preference = f'<rsc_location id="prefers" rsc="{name}" node="node2" score="50"/>'
    return cib(preference, running=[("web", "node1")])


@needs_pacemaker
@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["db", "web"], ids=["start", "move"])
async def test_the_choice_of_the_scheduler_counts_if_it_fits(name):
    choice = node_choice(text=preferring_node2(name), plans=1)
    assert await choice.book({"k": Arrival(name)}, VIEW, now()) == {name: "2"}


@needs_pacemaker
@pytest.mark.slow
async def test_a_hypervisor_that_is_down_is_avoided_although_every_node_has_room():
    roomy = (node(name, memory_mb=256 * GB) for name in "123")
    choice = node_choice(*roomy, down="2", text=preferring_node2("web"), plans=1)
    assert await choice.book({"k": Arrival("web")}, view(role("db")), now()) == {"web": "3"}
