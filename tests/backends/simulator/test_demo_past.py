"""The uptimes and the unused files of a new demo."""

from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
from asgiref.sync import async_to_sync

from clustermgr.backends.simulator.machines import demo_past, files, samples
from clustermgr.backends.simulator.nodes import system_log
from clustermgr.housekeeping.domain.files import suggested_files
from clustermgr.server.backend_table import create_simulator
from clusters.domain.items import Disk
from clusters.operations import services
from vms.domain.items import Power, StoredFile, VirtualMachine

ORIGIN = datetime(2026, 1, 5, 8, 0, tzinfo=UTC)


@pytest.fixture(scope="module")
def engine():
    return demo_past.with_past(partial(samples.with_demo_volumes, partial(samples.amsterdam, ORIGIN)))


def test_each_running_machine_has_its_own_uptime(engine):
    machines = engine.facts.all(VirtualMachine)
    running = [machine for machine in machines if machine.power is Power.RUNNING]
    assert [machine for machine in machines if machine.started_at] == running
    assert all(machine.created_at < machine.started_at < ORIGIN for machine in running)
    assert len({machine.started_at for machine in running}) == len(running)
    assert len({(ORIGIN - machine.started_at).days for machine in running}) > len(running) / 2


def test_the_nodes_have_booted_in_turn_and_not_when_the_demo_began(engine):
    logs = [system_log.read(engine, node.id, ORIGIN + timedelta(hours=1)) for node in engine.state().nodes()]
    boots = {event.at for log in logs for event in log.events}
    assert len(boots) == len(logs)
    assert max(boots) < ORIGIN - timedelta(weeks=3)


def test_unused_files_differ_and_fit_on_their_volumes(engine):
    unused = suggested_files(engine.state()).values()
    assert len({file.name for file in unused}) == len({file.size_mb for file in unused}) == len(unused) == 3
    for volume in {file.volume for file in unused}:
        of_files = sum(file.size_mb for file in engine.facts.all(StoredFile) if file.volume == volume)
        of_machines = sum(files.space_of(machine).get(volume, 0) for machine in engine.facts.all(VirtualMachine))
        assert of_files + of_machines < engine.facts.find(Disk, volume).used_mb


@pytest.mark.django_db(transaction=True)
def test_the_demo_of_an_earlier_version_gets_no_past():
    began = ORIGIN.isoformat()
    options = {"sample": "amsterdam", "began": began, "loaded": began}
    backend = create_simulator(services.add_cluster("amsterdam", "AMS", "simulator", options), lambda: 0.0)
    state = async_to_sync(backend.observe)("").state
    assert {machine.started_at for machine in state.all(VirtualMachine)} == {ORIGIN, None}
    assert [file.name for file in suggested_files(state).values()] == ["web-old.vhdx"] * 2
