"""The temporary block of failed live migrations, on a configuration that Pacemaker's own programs read and change."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from xml.etree.ElementTree import SubElement, fromstring, tostring

import pytest

from clustermgr.backends.pacemaker.acting import commands, targets
from clustermgr.backends.pacemaker.acting.move_results import move_task
from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING
from clustermgr.backends.pacemaker.parsing.node_bans import NodeBan, Purpose
from clustermgr.backends.pacemaker.state import emptying, overrides
from clustermgr.backends.pacemaker.state.moves import LEASE, MoveKind, read_moves
from clustermgr.backends.pacemaker.supervision import migrations, supervisor
from clusters.domain.commands import AddAffinityRule, RemoveAffinityRule, SetResource, SetRole
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import RUNNING, Phase, Task
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, meta, needs_pacemaker, read_view, run_program

pytestmark = needs_pacemaker
FAILED = Task(Phase.FAILED)


def ago(minutes):
    return datetime.now(UTC).replace(microsecond=0) - timedelta(minutes=minutes)


class Cluster:
    """web and db run on node1. `cleaned` has the roles whose failures were cleaned up."""

    def __init__(self, folder):
        resources = "".join(dummy(name, meta(name, allow_migrate="true")) for name in ("web", "db"))
        self.cib = build_cib(resources, running=[("web", "node1"), ("db", "node1")])
        self._folder, self._seconds, self.cleaned = folder, 0, []
        self.harm_of_undoing = NOTHING
        self.operations = OperationTracker("own-")
        self.supervisor = supervisor.Supervisor("own-", self, self.operations, lambda: self._seconds)

    def view(self):
        return read_view(self.cib, self._folder)

    async def query(self, transport):
        return self.view()

    async def change(self, argv, accepted_codes=()):
        if "--cleanup" in argv:
            self.cleaned.append(argv[-1].partition("=")[2])
        elif "--refresh" not in argv:
            run_program(self.cib, self._folder, *argv)
            self.cib = (self._folder / "cib.xml").read_text()

    change_or_raise = change

    async def protect(self, minutes_ago=0):
        await self.supervisor.protect(self.view(), ago(minutes_ago))

    async def move(self, key, role, target="2", kind=MoveKind.LIVE, minutes_ago=0):
        view = self.view()
        unit = view.monitor.by_id[role]
        move = targets.plan_move(key, unit, target, kind, view, ago(minutes_ago))
        await self.change(commands.create_moves([(move, overrides.of_move(move, unit, view.cib, {}))], view.cib))

    def _parsed(self):
        return fromstring(self.cib)  # noqa: S314 generated here

    def migrate(self, role, code):
        top = self._parsed()
        status = "-1" if code == RC_PENDING else "0"
        record = {
            "id": f"{role}_last_failure_0", "operation": "migrate_to", "operation_key": f"{role}_migrate_to_0",
            "call-id": "9", "rc-code": str(code), "op-status": status, "interval": "0", "transition-key": "4:2:0:x",
            "transition-magic": f"{status}:{code};4:2:0:x", "migrate_source": "node1", "migrate_target": "node2",
            "last-rc-change": f"{ago(0).timestamp():.0f}",
        }  # fmt: skip
        SubElement(top.find(f"status/node_state[@id='1']//lrm_resource[@id='{role}']"), "lrm_rsc_op", record)
        self.cib = tostring(top, encoding="unicode")

    async def observe(self, after_s=10):
        self._seconds += after_s
        self.supervisor.observe(view := self.view())
        self.operations.update(view)
        await self.supervisor.settings.undo_failed(view, self.against_undoing)
        await self.supervisor.step(view, None, ago(0))

    async def against_undoing(self, command):
        return self.harm_of_undoing

    async def write(self, command):
        for program in commands.HANDLERS[type(command)].programs(command, self.view()):
            await self.change(program)

    async def set_what_moves_web(self, command, undo):
        await self.protect()
        await self.write(command)
        self.operations.goals["own-1"] = partial(commands.HANDLERS[type(command)].task, command)
        self.supervisor.settings.follow("own-1", undo, ["web"], self.view())
        await self.observe(after_s=1)
        assert not self.operations.ended

    @property
    def constraints(self):
        return list(self._parsed().find("configuration/constraints"))

    @property
    def has_block(self):
        return 'value="block"' in self.cib


@pytest.fixture
def cluster(tmp_path, monkeypatch):
    cluster = Cluster(tmp_path)
    monkeypatch.setattr(supervisor, "query_node", cluster.query)
    return cluster


@pytest.mark.slow_variants
@pytest.mark.parametrize(("minutes", "blocked"), [(4, ["web"]), (6, [])])
async def test_pacemaker_obeys_the_block_for_five_minutes(cluster, minutes, blocked):
    await cluster.protect(minutes_ago=minutes)
    cluster.migrate("web", 1)
    assert [one.role for one in migrations.blocked(cluster.view())] == blocked


async def test_the_block_is_deleted_when_no_migration_has_followed(cluster):
    await cluster.protect()
    await cluster.observe(after_s=1)
    assert cluster.has_block
    await cluster.observe()
    assert not cluster.has_block


async def test_a_schema_without_rules_for_operations_gets_no_block(cluster):
    cluster.cib = cluster.cib.replace("pacemaker-3.9", "pacemaker-3.3")
    await cluster.protect()
    assert not cluster.has_block


@pytest.mark.slow
async def test_a_failure_is_reported_then_withdrawn_and_cleaned_up_while_the_block_stays(cluster):
    await cluster.protect()
    for key, role in (("own-1", "web"), ("other-1", "db")):
        await cluster.move(key, role)
        cluster.migrate(role, 1)
    await cluster.observe()
    assert cluster.cleaned == []
    cluster.operations.refuse(dict.fromkeys(("own-1", "other-1"), FAILED.message))
    await cluster.observe()
    assert cluster.cleaned == ["web"]
    assert {move.role: move.withdrawn for move in read_moves(cluster.view().cib)} == {"web": True, "db": False}
    assert cluster.has_block


@pytest.mark.slow
async def test_a_failure_in_a_drain_is_cleaned_up_only_when_the_drain_has_let_the_machine_go(cluster):
    ban = NodeBan("own-1", "node1", Purpose.PAUSE, ".*")
    cluster.operations.goals[ban.key] = lambda view: RUNNING
    await cluster.change(emptying.write(ban))
    await cluster.observe()
    cluster.migrate("web", 1)
    await cluster.observe()
    cluster.operations.refuse({ban.key: FAILED.message})
    await cluster.observe()
    assert (cluster.cleaned, cluster.has_block) == ([], True)
    await cluster.change(emptying.write(replace(ban, pattern="!^(web)$")))
    await cluster.observe()
    assert cluster.cleaned == ["web"]


@pytest.mark.slow
async def test_a_machine_that_a_rule_moves_again_and_again_is_left_to_pacemaker(cluster):
    await cluster.protect()
    cluster.migrate("web", 1)
    for _ in range(3):
        await cluster.observe()
    assert (cluster.cleaned, cluster.has_block) == (["web", "web"], False)


def owners(nodes):
    return SetResource("web", (("possible_owners", nodes),))


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("command", "undo"),
    [
        (owners("2"), owners("all")),
        (SetRole("web", (("preferred_owners", "2"),)), SetRole("web", (("preferred_owners", ""),))),
        (
            AddAffinityRule("apart", (("rule_type", "different-nodes"), ("members", "db,web"))),
            RemoveAffinityRule("apart"),
        ),
    ],
)
async def test_a_setting_whose_migration_fails_is_undone(cluster, command, undo):
    await cluster.set_what_moves_web(command, undo)
    assert cluster.constraints
    cluster.migrate("web", 1)
    await cluster.observe()
    assert (cluster.constraints, cluster.cleaned, cluster.has_block) == ([], ["web"], True)
    result = cluster.operations.ended["own-1"]
    assert (result.phase, result.message.code) == (Phase.FAILED, "setting-undone")


@pytest.mark.slow
async def test_neither_the_undo_nor_the_clean_up_happens_during_another_migration(cluster):
    await cluster.set_what_moves_web(owners("2"), owners("all"))
    cluster.migrate("web", 1)
    cluster.migrate("db", RC_PENDING)
    await cluster.observe()
    assert (len(cluster.constraints), cluster.cleaned, cluster.has_block) == (2, [], True)


@pytest.mark.slow
async def test_a_setting_stays_if_its_undo_would_do_harm(cluster):
    await cluster.set_what_moves_web(owners("2"), owners("all"))
    cluster.harm_of_undoing = say("would-stop-machines", machines="db")
    cluster.migrate("web", 1)
    await cluster.observe()
    assert (len(cluster.constraints), cluster.operations.ended["own-1"].message.code) == (2, "setting-not-undone")


@pytest.mark.slow
async def test_a_setting_that_somebody_has_changed_again_is_not_undone(cluster):
    await cluster.set_what_moves_web(owners("2"), owners("all"))
    await cluster.write(owners("3"))
    cluster.migrate("web", 1)
    await cluster.observe()
    assert len(cluster.constraints) == 2


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("is_migrating", [True, False])
async def test_a_setting_waits_only_for_a_migration_that_begins(cluster, is_migrating):
    await cluster.set_what_moves_web(owners("2"), owners("all"))
    if is_migrating:
        cluster.migrate("web", RC_PENDING)
    await cluster.observe()
    assert [task.phase for task in cluster.operations.ended.values()] == ([] if is_migrating else [Phase.SUCCEEDED])


@pytest.mark.slow
async def test_a_renewal_pins_the_migrating_machine_and_leaves_other_consoles_alone(cluster):
    await cluster.protect(minutes_ago=3)
    await cluster.move("own-1", "web", target="", minutes_ago=3)
    await cluster.move("other-1", "db", kind=MoveKind.QUICK, minutes_ago=3)
    cluster.migrate("web", RC_PENDING)
    await cluster.observe()
    cib = cluster.view().cib
    soon = {identity for identity, expiry in cib.expiries.items() if expiry < ago(1) + LEASE}
    assert soon == {"console-quick-to-other-1-lease", "console-quick-to-other-1--meta-0-until"}
    own = [move for move in read_moves(cib) if move.role == "web"]
    assert [(move.away, move.node) for move in own] == [(True, "node1"), (False, "node2")]
    assert own[0].requested_at < ago(3)


async def test_a_move_whose_lease_has_ended_bans_no_node_and_fails(cluster):
    await cluster.move("own-1", "web", target="", minutes_ago=6)
    view = cluster.view()
    assert not targets.forbidden_nodes(view.monitor.by_id["web"], (), view)
    assert move_task(*read_moves(view.cib), view, ago(0)).message.code == "move-not-performed"


@pytest.mark.slow
async def test_the_block_goes_at_once_when_somebody_puts_a_node_with_roles_in_standby(cluster):
    await cluster.protect()
    await cluster.change(("crm_attribute", "--node=node3", "--name=standby", "--update=on"))
    await cluster.observe(after_s=0)
    assert cluster.has_block
    await cluster.change(("crm_attribute", "--node=node1", "--name=standby", "--update=on"))
    await cluster.observe(after_s=0)
    assert not cluster.has_block


@pytest.mark.slow
async def test_a_migration_that_was_typed_on_a_node_is_not_taken_for_ours(cluster):
    await cluster.protect()
    await cluster.change(("crm_resource", "--move", "--resource=db", "--node=node2"))
    for role in ("web", "db"):
        cluster.migrate(role, RC_PENDING)
    assert list(cluster.supervisor.own_migrations(cluster.view())) == ["web"]
