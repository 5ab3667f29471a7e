"""Starts and moves without a chosen node reach one with room, although Pacemaker's scheduler prefers a full one."""

import asyncio
import re

import pytest

from clustermgr.backends.pacemaker.forecasting.drafts import PROGRAM
from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clusters.contract.backend import Question
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import MoveRole, StartRole
from clusters.domain.items import Role
from clusters.domain.verdicts.of_commands import verdict_on
from tests.backends.pacemaker.machines.file_cluster import AGENT, FileCluster
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, meta, needs_pacemaker, pairs
from vms.domain.commands import LiveMigrate

pytestmark = [needs_pacemaker, pytest.mark.slow]


def definition(name):
    return f"<domain><name>{name}</name><memory unit='GiB'>14</memory><devices/></domain>"


def machine(name, **settings):
    config = pairs(f"{name}-value", {"config": f"/srv/first/{name}/{name}.xml"})
    values = f'<instance_attributes id="{name}-values">{config}</instance_attributes>'
    check = f'<operations><op id="{name}-check" name="monitor" interval="10s"/></operations>'
    return dummy(name, values + check + meta(name, allow_migrate="true", **settings), AGENT)


class Hosts(FileCluster):
    """Each machine has 14 GB. `web` runs on node1, `db` and `app` are off. Pacemaker takes node2 next."""

    def __init__(self, folder, **sections):
        off = "".join(machine(name, target_role="Stopped") for name in ("db", "app"))
        super().__init__(
            build_cib(machine("web", resource_stickiness=100) + off, **sections), folder, definition("web")
        )
        self.gb = {"node1": 24, "node2": 8, "node3": 24}
        self.backend = self.connect()

    async def answer(self, node, argv, stdin):
        if argv[0] == "crm_attribute":
            return Finished(0, "", "")
        if argv[0] == "cat" and (found := re.search(r"(\w+)\.xml$", argv[-1])):
            return Finished(0, definition(found[1]), "")
        if "nodeinfo" in argv:
            return Finished(0, f"CPU(s): 8\nMemory size: {self.gb[node] * 1024**2} KiB\n", "")
        finished = await super().answer(node, argv, stdin)
        return Finished(finished.code, re.sub(r"(balloon\.\w+)=\d+", rf"\1={14 * 1024**2}", finished.out), "")

    async def nodes_after(self, *commands):
        """Submit the commands at the same time, and return where Pacemaker then puts their machines."""
        await self.backend.observe("")
        await asyncio.gather(*(self.backend.submit(f"op-{command.role}", command) for command in commands))
        plan = read_plan((await self._run(PROGRAM, self.file.read_text())).out)
        return sorted(node for unit in plan.units for node in unit.nodes if unit.id in {one.role for one in commands})


@pytest.fixture
async def hosts(tmp_path, request):
    hosts = Hosts(tmp_path, **getattr(request, "param", {}))
    yield hosts
    await hosts.backend.close()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("command", [StartRole("db"), LiveMigrate("web"), MoveRole("web"), MoveRole("web", "2", "2")])
async def test_the_machine_goes_to_the_node_with_room_as_its_forecast_says(hosts, command):
    await hosts.backend.observe("")
    forecast = await hosts.backend.ask(Question("forecast", command))
    assert forecast.state.find(Role, command.role).owner == "3"
    assert await hosts.nodes_after(command) == ["3"]
    assert hosts.find(".//rsc_location/rule/date_expression")


async def test_with_room_everywhere_pacemaker_chooses(hosts):
    hosts.gb = dict.fromkeys(hosts.gb, 128)
    assert await hosts.nodes_after(StartRole("db")) == ["2"]
    assert not hosts.find(".//rsc_location")


async def test_the_shown_node_counts_while_it_fits(hosts):
    hosts.gb = {"node1": 128, "node2": 256, "node3": 128}
    assert await hosts.nodes_after(LiveMigrate("web", shown_node="3")) == ["3"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("has_scheduler", [True, False])
async def test_two_starts_do_not_get_the_same_room(hosts, has_scheduler):
    hosts.gb["node2"], hosts.has_scheduler = 24, has_scheduler
    assert await hosts.nodes_after(StartRole("db"), StartRole("app")) == ["2", "3"]


@pytest.mark.thorough
async def test_a_restarted_console_keeps_the_node_and_the_machine_will_stay_there(hosts):
    await hosts.nodes_after(StartRole("db"))
    await hosts.backend.close()
    hosts.gb["node2"], hosts.backend = 30, hosts.connect()
    assert await hosts.nodes_after(StartRole("db")) == ["3"]
    assert [one.get("value") for one in hosts.find(".//nvpair[@name='resource-stickiness']")] == ["100", "1"]


def prefers(node, score):
    return f'<rsc_location id="db-{node}" rsc="db" node="{node}" score="{score}"/>'


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("hosts", "node", "answer"), [
    ({"constraints": "".join(prefers(f"node{number}", 500) for number in (1, 2, 3))}, "3", "yes"),
    ({"constraints": prefers("node2", 500) + prefers("node3", 400)}, "2", "no"),
    ({"constraints": '<rsc_colocation id="near" rsc="db" with-rsc="web" score="50"/>'}, "1", "no"),
], ids=["equal", "stronger", "colocation"], indirect=["hosts"])  # fmt: skip
async def test_a_machine_is_only_steered_to_where_it_will_stay(hosts, node, answer):
    state = (await hosts.backend.observe("")).state
    assert bool(verdict_on(state, [StartRole("db")]).reasons) is (answer == "no")
    assert await hosts.nodes_after(StartRole("db")) == [node]


RULE = '<rule id="r" score="0"><date_expression id="d" operation="gt" start="2020-01-01"/></rule>'


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("rule", "value", "written"), [("", "0", ["1"]), (RULE, "INFINITY", [])])
async def test_a_stickiness_of_zero_is_none_and_one_by_a_rule_stays(hosts, rule, value, written):
    pair = f'<nvpair id="sticky" name="resource-stickiness" value="{value}"/>'
    defaults = f'<rsc_defaults><meta_attributes id="m">{rule}{pair}</meta_attributes></rsc_defaults>'
    hosts.file.write_text(hosts.file.read_text().replace("</configuration>", f"{defaults}</configuration>"))
    assert await hosts.nodes_after(StartRole("db")) == ["3"]
    assert [one.get("value") for one in hosts.find(".//*[@id='db']//*[@name='resource-stickiness']")] == written


async def test_without_a_plan_a_move_to_the_best_node_is_refused(hosts):
    hosts.has_scheduler = False
    assert await hosts.nodes_after(MoveRole("web")) == ["1"]
    assert (await hosts.backend.observe("")).tasks["op-web"].message.code == "best-node-unknown"
