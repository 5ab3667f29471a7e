"""The console understands every recording in tests/backends/windows/recordings."""

import json
from pathlib import Path

import pytest

from clustermgr.backends.windows.history.records import parse_records
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.recorder.replay import replies_in, state_after
from clustermgr.backends.windows.selftest.recording import FORMAT
from clustermgr.backends.windows.tables import rows_of
from clusters.domain import codec
from clusters.domain.items import Disk, Network, Node, Role
from clusters.domain.states import RoleState
from vms.domain.items import VirtualMachine

FOLDER = Path(__file__).parent.parent / "recordings"
NO_ROLES = (3, 4, 5)  # GroupType: temporary, shared volume, storage pool


@pytest.fixture(scope="module", params=sorted(FOLDER.glob("*.json")), ids=lambda path: path.stem)
def replies(request):
    recording = json.loads(request.param.read_text(encoding="utf-8-sig"))
    assert recording["format"] == FORMAT
    return replies_in(recording)


@pytest.fixture(scope="module")
def state(replies):
    return state_after(replies)


def test_there_are_recordings():
    assert list(FOLDER.glob("*.json"))


def test_state_has_every_object_of_the_last_complete_read(replies, state):
    tables = next(reply.tables for reply in reversed(replies) if reply.read.part is Part.CLUSTER)
    types = [row["Type"] for row in rows_of(tables, "resources")]
    roles = {row["Name"] for row in rows_of(tables, "groups") if row["GroupType"] not in NO_ROLES}
    assert {node.name for node in state.all(Node)} == {row["Name"] for row in rows_of(tables, "nodes")}
    assert {role.name for role in state.all(Role)} == roles
    assert len(state.all(Network)) == len(rows_of(tables, "networks"))
    assert len(state.all(Disk)) == types.count("Physical Disk")
    assert len(state.all(VirtualMachine)) == types.count("Virtual Machine")


def test_every_role_has_a_known_state_and_an_owner(state):
    assert [role.name for role in state.all(Role) if role.state is RoleState.UNKNOWN] == []
    assert {role.owner for role in state.all(Role)} <= {node.id for node in state.all(Node)}


def test_every_object_can_be_stored(state):
    assert [codec.decode(codec.encode(item)) for item in state.values()] == list(state.values())


def test_every_event_can_be_read(replies):
    for reply in (reply for reply in replies if reply.read.part is Part.LOG):
        assert len(parse_records(reply.tables)) == len(rows_of(reply.tables, "log"))
