"""Roles and resources, from recorded tables."""

import pytest

from clustermgr.backends.windows.reads import Part
from clusters.domain.items import Resource, Role
from clusters.domain.messages import say
from clusters.domain.values.file_shares import FileShare
from tests.backends.windows.recorded_replies import (
    FILES,
    OLD,
    SQL,
    SQL_NAME,
    TEST,
    WEB_1,
    WEB_2,
    Observed,
    Recording,
    guid,
    small,
)

NAME, DISK, SPOOLER = guid("76"), guid("66"), guid("77")


def test_each_role_has_its_status():
    state = Observed().take_snapshot().state
    roles = [state.find(Role, role) for role in (WEB_1, WEB_2, SQL, OLD, TEST, FILES)]
    assert [(role.status, role.severity, role.progress) for role in roles] == [
        ("live-migrating", 1, 42), ("queued", 1, 0), ("failed", 4, None), ("saved", 0, None),
        ("paused-critical", 4, None), ("partial", 2, None),
    ]  # fmt: skip
    assert state.find(Role, SQL).name == SQL_NAME


@pytest.mark.parametrize(
    ("state", "flags", "status", "code"),
    [(0, 0, "running", ""), (1, 0, "stopped", ""), (4, 0, "starting", ""), (0, 1, "locked", ""),
     (1, 2, "waiting", "windows-role-preempted"), (0, 4, "queued", ""),
     (1, 8, "waiting", "windows-role-lacks-resources"),
     (1, 64, "anti-affinity-conflict", "anti-affinity-conflict-anywhere"), (0, 256, "unmonitored", ""),
     (1, 4096, "waiting", "waits-for-providers"), (4294967295, 0, "unknown", ""), (None, 0, "unknown", "")],
)  # fmt: skip
def test_the_status_follows_state_and_flags(state, flags, status, code):
    recording = small().change("groups", "FILES", State=state, StatusInformation=str(flags))
    role = Observed().take_snapshot(recording).find(Role, FILES)
    assert (role.status, role.information.code) == (status, code)


def test_a_role_has_its_settings():
    observed = Observed().take_everything()
    web, sql = observed.find(Role, WEB_1), observed.find(Role, SQL)
    assert (web.preferred_owners, web.anti_affinity, web.failover_threshold) == (("2", "1"), ("web", "front"), 2)
    assert (web.failback, web.failback_from_h, web.failback_to_h) == (True, 22, 6)
    assert (sql.failback, sql.failback_from_h, sql.failover_threshold, sql.priority) == (False, None, None, 3000)


def test_a_failed_resource_has_its_error():
    observed = Observed().take_snapshot()
    assert observed.find(Resource, guid("73")).information == say("windows-resource-error", error=5038)
    assert observed.find(Role, SQL).information == say("resource-failed", resource="Virtual Machine SQL")


def test_a_resource_without_intervals_has_those_of_its_type():
    observed = Observed().take_snapshot(small().change("resources", guid("62"), IsAlivePollInterval=1234))
    observed.take(Part.ROLES, Recording("roles").change("types", "IP Address", LooksAlivePollInterval=7000))
    resource = observed.find(Resource, guid("62"))
    assert (resource.looks_alive_ms, resource.is_alive_ms, resource.restart_period_s) == (7000, 1234, 900)


def test_possible_owners_are_listed_only_if_a_node_is_missing():
    observed = Observed().take_everything()
    assert [observed.find(Resource, resource).possible_owners for resource in (NAME, SPOOLER)] == [None, ("1", "2")]


@pytest.mark.parametrize(
    ("expression", "all_of", "any_of", "code"),
    [
        ("([FILES]) and ([Disk [3] or x])", (NAME, DISK), (), ""),
        ("([files] OR [Disk [3] or x])", (), (NAME, DISK), ""),
        (f"[{DISK}]", (DISK,), (), ""),
        ("([FILES] or [Disk [3] or x]) and ([Disk [3] or x] or [FILES])", (NAME, DISK), (), "windows-dependencies"),
        ("([gone])", (), (), ""),
        (None, (), (), ""),
    ],
)
def test_dependencies_are_read_from_their_expression(expression, all_of, any_of, code):
    observed = Observed().take_snapshot(small().change("resources", DISK, Name="Disk [3] or x"))
    observed.take(Part.ROLES, Recording("roles").change("dependencies", SPOOLER, Expression=expression))
    resource = observed.find(Resource, SPOOLER)
    assert (resource.depends_on, resource.depends_on_any, resource.information.code) == (all_of, any_of, code)


def test_a_renamed_role_keeps_what_the_other_tables_say_under_its_old_name():
    observed = Observed().take_everything()
    renamed = small().change("groups", WEB_1, Name="shop").change("resources", "web 1", OwnerGroup="shop")
    observed.take(Part.CLUSTER, renamed.change("resources", DISK, Name="Data"))
    assert (observed.find(Role, WEB_1).name, observed.find(Role, WEB_1).preferred_owners) == ("shop", ("2", "1"))
    assert observed.find(Resource, SPOOLER).depends_on == (NAME, DISK)


def test_a_file_server_keeps_its_shares_until_its_new_owner_is_read():
    observed = Observed().take_everything()
    observed.take(Part.HOST, Recording("machines-of-node").on("N2").remove("shares", "plans"), node="N2")
    observed.take_groups(small().change("groups", "FILES", OwnerNode="N2"), "FILES")
    assert observed.find(Role, FILES).shares == (FileShare("plans", DISK, "\\Shares\\plans"),)
    observed.take(Part.HOST, Recording("machines-of-node").on("N2").remove("shares", "plans"), node="N2")
    assert observed.find(Role, FILES).shares == ()
