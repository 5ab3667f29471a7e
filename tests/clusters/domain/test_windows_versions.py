"""A real Windows cluster follows the rules of its version, like a simulated one."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.state.nodes import TRAITS
from clusters.domain import commands
from clusters.domain.items import ClusterInfo
from clusters.domain.placement import migration_slots
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions import features as versions
from clusters.domain.versions import properties
from clusters.domain.versions.profiles import PROFILES, simulated_version
from clusters.domain.versions.windows_versions import is_windows, version_of_build, windows_version


def real(build, **values):
    profile, _remark = version_of_build(build)
    return ClusterInfo("self", "C", profile, traits=(Trait.WINDOWS,), properties=tuple(values.items()))


@pytest.mark.parametrize(
    ("build", "text", "rules", "label", "remark"),
    [
        (9600, "2012R2", "2012R2", "Windows Server 2012 R2", ""),
        (14393, "2016", "2016", "Windows Server 2016", ""),
        (17763, "2019", "2019", "Windows Server 2019", ""),
        (20348, "2022", "2022", "Windows Server 2022", ""),
        (25398, "23H2", "2022", "Windows Server 23H2", ""),
        (26100, "2025", "2025", "Windows Server 2025", ""),
        (9200, "9200", "2012R2", "Windows Server build 9200", "windows-version-unknown"),
        (17784, "17784", "2019", "Windows Server build 17784", "windows-version-unknown"),
        (30000, "30000", "2025", "Windows Server build 30000", "windows-version-unknown"),
        (None, "", "2025", "Windows Server", "windows-version-missing"),
    ],
)
def test_the_build_decides_the_version(build, text, rules, label, remark):
    profile, message = version_of_build(build)
    assert (profile, message.code) == (text, remark)
    assert windows_version(real(build)) == replace(PROFILES[rules], label=label)
    assert not message or dict(message.params)["version"] == PROFILES[rules].label


def test_only_a_simulated_cluster_has_a_simulated_version():
    simulated = ClusterInfo("self", "C", "2016", traits=(Trait.SIMULATED,))
    assert windows_version(simulated) is simulated_version(simulated) is PROFILES["2016"]
    assert simulated_version(real(14393)) is None


def test_pacemaker_is_not_windows():
    pacemaker = ClusterInfo("self", "C", "2025", traits=TRAITS)
    assert not is_windows(pacemaker)
    assert windows_version(pacemaker) is None


@pytest.mark.parametrize(("build", "code"), [(17763, "affinity-rules-not-in-version"), (20348, ""), (30000, "")])
def test_a_real_cluster_lacks_the_features_of_later_versions(build, code):
    assert versions.missing_feature(State.of([real(build)]), commands.AddAffinityRule).code == code


def test_the_limit_of_the_hosts_holds_if_the_cluster_lacks_its_own():
    hosts = {"MaximumVirtualMachineMigrations": "4"}
    assert migration_slots.max_per_node(real(20348, **hosts)) == 4
    assert migration_slots.max_per_node(real(20348, MaximumParallelMigrations="2", **hosts)) == 2


@pytest.mark.parametrize(
    ("name", "value", "code"),
    [("S2DEnabled", "1", ""), ("SameSubnetDelay", "1 s", ""), ("SameSubnetDelay", "1", "property-out-of-range")],
)
def test_only_known_properties_of_a_real_cluster_are_checked(name, value, code):
    state = State.of([real(26100, S2DEnabled="0", SameSubnetDelay="1000")])
    assert properties.refusal(state, commands.SetCluster(((name, value),))).code == code


def test_all_properties_have_an_effect_in_a_real_cluster():
    assert all(properties.has_effect(real(26100), name) for name in properties.PROPERTIES)
