"""A copy has the state of its original, field by field, apart from the differences that are listed."""

from dataclasses import replace
from functools import cache

import pytest

from clustermgr.backends.simulator.machines import samples
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario.cluster_verbs import CLUSTER
from clustermgr.server.backend_table import run_scenario
from clustermgr.server.backend_table.setups import differences, engine_from_setup
from clusters.domain import codec
from clusters.domain.items import Role, Witness, key_of
from clusters.domain.states import WitnessKind
from clusters.presenters.words.sentences import CATALOGUE
from tests.backends.pacemaker import recordings
from tests.backends.simulator.setups.comparing import AT, copy_of, different, is_calm, text_of, unlisted
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab


@cache
def windows():
    reader = LabReader(Lab.sample())
    reader.read_everything()
    return reader.state


ORIGINALS = {
    "amsterdam": lambda: samples.amsterdam(AT).state(),
    "utrecht": lambda: samples.utrecht(AT).state(),
    "rotterdam": lambda: samples.rotterdam(AT).state(),
    "windows": windows,
}


def failures(state, *lines):
    """Return the expectations that do not hold in the copy."""
    result = run_scenario("\n".join([text_of(state), *lines]))
    return [failure for failure in result.failures if "another transcript" not in failure]


def codes(state):
    return {found.what.code for found in differences(state)}


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ORIGINALS)
def test_a_copy_is_equal_to_its_original_and_to_its_own_copy(name):
    original = ORIGINALS[name]()
    copy = copy_of(original)
    assert not unlisted(original, copy)
    assert not different(copy, copy_of(copy))
    assert text_of(copy) == text_of(copy_of(copy))


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", recordings.NAMES)
def test_every_recording_of_pacemaker_is_copied(name):
    original = recordings.state(name)
    copy = copy_of(original)
    assert {role.id for role in copy.all(Role)} == {role.id for role in original.all(Role)}
    assert all(found.what.code in CATALOGUE for found in differences(original))
    if is_calm(original):
        assert not unlisted(original, copy)
        assert not different(copy, copy_of(copy))


def test_nodes_that_are_down_or_paused_and_roles_that_are_off_or_failed_stay_so():
    original = run_scenario(
        "cluster nodes=5 witness=disk\ncsv vol1\nvm web db on=N1\nvm old on=N2 state=off\nvm kept on=N2 state=saved\n"
        "role files on=N3 disk=data\n----\nok\n\n"
        "shut-down-node N5\npause N1 drain\nsettle\nfail resource-fails files.service\nrun 10m"
    ).state
    assert {role.status for role in original.all(Role)} == {"running", "off", "saved", "failed"}
    assert not different(original, copy_of(original))


@pytest.mark.slow
def test_scenarios_name_the_objects_of_a_windows_cluster_by_their_names():
    assert not failures(
        windows(), "fail power ams-hv01", "fail link AMS-HV02@Heartbeat", "run 10m", "expect AMS-HV01 state down",
        "expect APP-PROD-01 status running", "expect APP-PROD-01 owner not 1", "expect Heartbeat state up",
    )  # fmt: skip


def test_the_machines_of_pacemaker_migrate_and_restart_in_the_copy():
    assert not failures(
        recordings.state("healthy"), "live-migrate vm2 to=node3", "settle", "expect vm2 owner 3", "fail power node1",
        "run 60s", "expect vm1 status running", "expect vm1 owner 2",
    )  # fmt: skip


def two_nodes(**figures):
    state = recordings.state("healthy")
    third = [key for key, item in state.items() if "3" in key.id]
    cluster = replace(state.cluster, **figures)
    return state.with_changes([(key_of(cluster), cluster), *((key, None) for key in third)])


@pytest.mark.parametrize("node", ["node1", "node2"])
def test_two_nodes_of_pacemaker_survive_the_loss_of_either(node):
    state = two_nodes(votes=2, votes_needed=1, votes_present=2)
    assert "copy-has-witness-for-two-nodes" in codes(state)
    assert not failures(
        state, f"fail power {node}", "run 60s", "expect vm1 status running", "expect vm2 status running"
    )


def test_a_quorum_device_becomes_a_file_share():
    device = Witness("witness", "qnetd", WitnessKind.DEVICE, vote=1)
    state = two_nodes(votes=3, votes_needed=2, votes_present=3).with_changes([(key_of(device), device)])
    assert not unlisted(state, copy_of(state))
    assert not failures(
        state, "fail witness", "run 60s", "expect witness state failed", "expect cluster has_quorum yes"
    )


def test_the_differences_are_those_of_this_cluster():
    assert not [found for found in differences(ORIGINALS["amsterdam"]()) if found.matters]
    assert "copy-without-programs" in codes(windows())
    assert not {"copy-follows-windows", "copy-has-routed-network", "copy-without-possible-owners"} & codes(windows())
    assert {"copy-follows-windows", "copy-repeats-changes"} <= codes(recordings.state("migrating"))
    assert all(found.effect for found in differences(windows()) if found.matters)


def test_every_kind_of_object_has_a_line():
    layouts = (*CLUSTER.layouts, *VOCABULARY.layouts)
    written = {
        kind for layout in layouts for part in (layout, *(p.layout for p in layout.parts)) for kind in part.kinds
    }
    stored = {kind.kind for kind in codec._TAGS if isinstance(getattr(kind, "kind", None), str)}
    assert stored - written == {"cluster", "limits", "protection", "unconnected-clone"}


def test_an_edited_copy_has_the_change_and_the_votes_that_follow_from_it():
    text = text_of(ORIGINALS["amsterdam"]())
    text = text.replace("vm APP-PROD-01 on=AMS-HV01 memory=16g", "vm APP-PROD-01 on=ams-hv02 Memory=32G state=off")
    state = engine_from_setup(text.replace("\n----", "\nnode NEW\nvm added on=NEW\n----")).state()
    role = state.find(Role, "APP-PROD-01")
    assert (role.owner, role.memory_mb, role.status) == ("AMS-HV02", 32768, "off")
    assert (state.cluster.votes, state.find(Witness, "witness").vote) == (7, 0)
    assert state.find(Role, "added").status == "running"
