"""Each condition that refuses or extends a line. The machines `web` and `db` run on N1."""

from dataclasses import replace

import pytest

from clustermgr.bulk.domain import harms, planning
from clustermgr.bulk.domain.impacts import impact_of_line
from clustermgr.bulk.domain.lines import Change, Line
from clustermgr.bulk.domain.planning import Selected
from clustermgr.bulk.domain.wishes import How, Wish
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.messages import say
from clusters.domain.requests.confirmed import beyond
from clusters.domain.states import RoleState
from clusters.domain.values.impact import NO_HARM
from clusters.domain.verdicts.margin import margin
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, PACEMAKER, WEB, cluster, node
from vms.domain.commands import SetMachine
from vms.domain.items import Power
from vms.domain.shared_settings import PresentValues

DB = replace(WEB, id="db", name="db"), replace(MACHINE, id="db", name="db", role="db")
UNREAD = replace(MACHINE, cpus=None)
DYNAMIC = replace(MACHINE, memory_min_mb=GB, memory_max_mb=16 * GB)


def values(*instead):
    return PresentValues(cluster(*DB, *instead))


def line(role, *change, **fields):
    return Line(role, role, changes=(Change(*change),), **fields)


def planned(present, *wishes):
    found = planning.line_of_settings(present, Selected("web", "web", wishes))
    return found.refusal.code or {change.setting: change.after for change in found.changes}


@pytest.mark.parametrize(("item", "wish", "expected"), [
    (UNREAD, Wish("cpus", How.SET, "2"), {"cpus": "2"}),
    (UNREAD, Wish("cpus", How.SET, "2", expected="4"), "wrong-setting"),
    (UNREAD, Wish("cpus", How.SET, "2", exported="4"), "wrong-setting"),
    (replace(MACHINE, is_hardware_known=False), Wish("tags", How.ADD, "shop"), "wrong-setting"),
    (PACEMAKER, Wish("start_action", How.SET, "always"), "wrong-setting"),
    (MACHINE, Wish("cpus", How.INCREASE, "2047"), "wrong-setting"),
])  # fmt: skip
def test_only_a_plain_wish_overwrites_an_unread_value_and_none_passes_a_limit(item, wish, expected):
    assert planned(values(item), wish) == expected


@pytest.mark.parametrize(("machine", "wishes", "expected"), [
    (MACHINE, {"memory_max_mb": "9000"}, {"memory_min_mb": "8192"}),
    (MACHINE, {"memory_max_mb": "9000", "memory_mb": "4096"}, {"memory_min_mb": "4096"}),
    (MACHINE, {"memory_max_mb": "9000", "memory_min_mb": "512"}, {}),
    (DYNAMIC, {"memory_max_mb": "9000"}, {}),
    (DYNAMIC, {"memory_max_mb": "0"}, {"memory_min_mb": "0"}),
    (DYNAMIC, {"memory_max_mb": "0", "memory_min_mb": "0"}, {}),
    (replace(MACHINE, memory_mb=None), {"memory_max_mb": "9000"}, {}),
    (replace(MACHINE, is_hardware_known=False), {"memory_max_mb": "0"}, {}),
])  # fmt: skip
def test_the_minimum_follows_when_dynamic_memory_is_switched(machine, wishes, expected):
    assert planned(values(machine), *(Wish(name, How.SET, text) for name, text in wishes.items())) == wishes | expected


def test_a_minimum_needs_dynamic_memory():
    assert planned(values(), Wish("memory_min_mb", How.SET, "512")) == "minimum-needs-dynamic-memory"


def test_an_undo_leaves_a_later_role_with_the_same_id_alone():
    selected = Selected("web", "web", [Wish("cpus", How.SET, "2")], Line("web", "web", "a former identity"))
    found = planning.line_of_settings(values(), planning.read_selected(planning.selected_json(selected)))
    assert (found.refusal.code, found.changes) == ("role-was-replaced", ())


@pytest.mark.parametrize(("items", "fields", "expected"), [
    ((), {}, "bulk-no-room"),
    ((), {"refusal": say("no-quorum")}, ""),
    ((replace(WEB, owner="N2"),), {}, ""),
    ((replace(WEB, owner=""),), {}, ""),
    ((replace(WEB, state=RoleState.OFFLINE), replace(MACHINE, power=Power.OFF)), {}, ""),
    ((node("N1", memory_mb=None),), {}, ""),
    ((PACEMAKER,), {}, ""),  # the memory changes at the next start
])  # fmt: skip
def test_only_memory_that_is_taken_now_leaves_less_room_for_the_next_line(items, fields, expected):
    lines = [line("web", "memory_mb", "8192", "40960", **fields), line("db", "memory_mb", "8192", "40960")]
    assert list(planning.within_room(values(*items), lines))[1].refusal.code == expected


@pytest.mark.parametrize(("before", "after", "expected"), [
    ("4", "8", False), ("2", "4", False), (None, "8", False), ("2", "8", True),
])  # fmt: skip
def test_only_a_third_value_makes_a_line_outdated(before, after, expected):
    assert planning.is_outdated(values(), line("web", "cpus", before, after)) is expected


@pytest.mark.parametrize(("item", "sent", "expected"), [
    (MACHINE, line("gone", "cpus", "4", "2"), planning.GONE.code),
    (UNREAD, line("web", "cpus", "4", "2"), "wrong-setting"),
    (UNREAD, line("web", "cpus", None, "2"), ""),
    (PACEMAKER, line("web", "start_action", None, "always"), "wrong-setting"),
])  # fmt: skip
def test_a_line_is_refused_if_its_role_or_value_is_gone(item, sent, expected):
    assert planning.line_refusal(values(item), sent).code == expected


@pytest.mark.parametrize(("item", "setting", "fitting", "larger", "expected"), [
    (node("N3", memory_mb=None), "memory_mb", "1024", "70000", ["db"]),
    (node("N3", cpus=None), "cpus", "16", "17", ["db"]),
    (PACEMAKER, "cpus", "16", "17", []),
])  # fmt: skip
def test_a_machine_that_no_node_can_start_is_named(item, setting, fitting, larger, expected):
    lines = [line("web", setting, "1", fitting), line("db", setting, "1", larger)]
    assert harms.oversized_machines(lines, cluster(item), setting) == expected


@pytest.mark.parametrize(("before", "after", "expected"), [
    ((2, 2), (1, 1), False), ((0, 0), (0, 0), False), ((1, 0), (0, 0), True), ((1, 1), (1, 0), True),
])  # fmt: skip
def test_only_the_loss_of_the_last_spare_node_needs_consent(before, after, expected):
    margins = (replace(margin(cluster()), nodes=nodes, certain=certain) for nodes, certain in (before, after))
    assert harms.loses_spare_node(*margins) is expected


def test_a_line_confirms_the_value_that_its_preview_has_shown():
    assessed = Assessment([SetMachine("web", (("cpus", "8"),))], cluster())
    differences = [beyond(impact_of_line(NO_HARM, line("web", "cpus", seen, "8"), assessed), assessed) for seen in "42"]
    assert [one.code for one in differences] == ["", "more-than-confirmed"]
