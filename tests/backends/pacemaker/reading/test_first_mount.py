"""A volume that Pacemaker is about to mount is no failure. One that it does not mount, or cannot, is."""

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.observing.reuse import inputs_of_state
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.incidents.conditions.problems import is_failed
from clusters.domain.items import Role
from clusters.domain.state import State
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    dummy,
    meta,
    needs_pacemaker,
    read_view,
    run_program,
)

pytestmark = needs_pacemaker

PROBED_AT = datetime(2027, 1, 4, 12, tzinfo=UTC)
FILE_SYSTEM = dummy("vol", kind='class="ocf" provider="heartbeat" type="Filesystem"')
NOWHERE = "".join(f'<rsc_location id="no-{node}" rsc="vol-clone" node="{node}" score="-INFINITY"/>' for node in NODES)


def probed(constraints="", inside=""):
    cib = build_cib(f'<clone id="vol-clone">{inside}{FILE_SYSTEM}</clone>', constraints)
    return cib.replace("<lrm_rsc_op ", f'<lrm_rsc_op last-rc-change="{PROBED_AT.timestamp():.0f}" ')


def just_added():
    return re.sub("<lrm_resource .*?</lrm_resource>", "", probed())


def being_probed():
    return probed().replace('rc-code="7" call-id="2"', 'rc-code="193" call-id="-1"').replace('s="0" i', 's="-1" i')


def chosen(cib, folder, seconds):
    view = read_view(cib, folder)
    monitor = replace(view.monitor, at=PROBED_AT + timedelta(seconds=seconds))
    return ChosenView(replace(view, monitor=monitor), trusted=True)


def shown(cib, folder, seconds):
    role = build_state(chosen(cib, folder, seconds), {}, "", State()).find(Role, "vol-clone")
    return role.status, is_failed(role)


@pytest.mark.slow_variants
@pytest.mark.parametrize("cib", [just_added, being_probed, probed])
def test_a_volume_is_starting_while_pacemaker_prepares_its_mount(cib, tmp_path):
    assert re.search(r"Start +vol:0", run_program(cib(), tmp_path, "crm_simulate", "--live-check", "--run"))
    assert shown(cib(), tmp_path, seconds=5) == ("starting", False)


def test_a_volume_that_is_not_mounted_in_time_has_failed_although_nothing_has_changed(tmp_path):
    cib = probed(NOWHERE)
    assert not re.search(r"Start +vol", run_program(cib, tmp_path, "crm_simulate", "--live-check", "--run"))
    assert shown(cib, tmp_path, seconds=121) == ("offline", True)
    early, later, late = (inputs_of_state(chosen(cib, tmp_path, seconds), {}) for seconds in (5, 100, 121))
    assert early == later != late


def test_a_failed_mount_does_not_wait(tmp_path):
    failed = probed().replace('"monitor"', '"start"').replace("_monitor_", "_start_").replace('e="7"', 'e="1"')
    assert shown(failed.replace(":7:x", ":0:x").replace("0:7;", "0:1;"), tmp_path, seconds=5) == ("failed", True)


def test_a_volume_that_was_added_as_stopped_is_not_starting(tmp_path):
    assert shown(probed(inside=meta("vol-clone", target_role="Stopped")), tmp_path, seconds=5) == ("offline", False)


@pytest.mark.parametrize(("seconds", "status"), [(5, "starting"), (121, "offline")])
def test_the_time_is_estimated_if_pacemaker_does_not_report_it(tmp_path, seconds, status):
    view = read_view(probed(), tmp_path)
    view = replace(view, monitor=replace(view.monitor, at=None))
    seen = ChosenView(view, trusted=True, estimated_time=PROBED_AT + timedelta(seconds=seconds))
    assert build_state(seen, {}, "", State()).find(Role, "vol-clone").status == status
