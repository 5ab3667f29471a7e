"""Accounts that lack permissions: the error names what is missing. The outputs are those of a real cluster."""

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import CIB, LINKS, MONITOR, QUORUM
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StopRole
from clusters.domain.items import Network
from clusters.domain.states import NetworkState
from tests.backends.pacemaker.recordings import RecordedNode, Script, script, text

OUTSIDE: Script = {
    MONITOR: Finished(4, text("no-rights.crm_mon.xml"), ""),
    CIB: Finished(102, "", "Could not connect to the CIB: Transport endpoint is not connected\n"),
}
WITHOUT_ROLE: Script = {
    MONITOR: Finished(0, '<pacemaker-result><status code="0" message="OK"/></pacemaker-result>', ""),
    CIB: Finished(4, "", "Call cib_query failed: Permission denied\n"),
}
WITHOUT_COROSYNC: Script = {
    QUORUM: Finished(1, "", "Cannot initialize CMAP service\n"),
    LINKS: Finished(1, "", "Could not initialize corosync configuration API error 11\n"),
}
READS_ONLY = Finished(4, "", "crm_resource: Error performing operation: Insufficient privileges\n")


async def observation_error(answers: Script) -> str:
    backend = Pacemaker([RecordedNode("node1", {**script("healthy"), **answers})])
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    return caught.value.message.code


async def test_an_account_outside_the_haclient_group_gets_a_permission_error() -> None:
    assert await observation_error(OUTSIDE) == "program-forbidden"


async def test_an_account_without_an_acl_role_gets_an_error_about_access_rules() -> None:
    assert await observation_error(WITHOUT_ROLE) == "acl-hides-configuration"


async def test_a_read_only_account_sees_the_cluster_and_its_actions_are_refused() -> None:
    backend = Pacemaker([RecordedNode("node1", script("healthy"), default=READS_ONLY)])
    assert len((await backend.observe("")).state.nodes()) == 3
    with pytest.raises(Refused) as caught:
        await backend.submit("k", StopRole("vm1"))
    assert caught.value.message.code == "acl-forbids-changes"


async def test_networks_are_unknown_for_an_account_without_access_to_corosync() -> None:
    backend = Pacemaker([RecordedNode("node1", {**script("healthy"), **WITHOUT_COROSYNC})])
    state = (await backend.observe("")).state
    assert state.cluster.votes == 3
    assert {ring.state for ring in state.all(Network)} == {NetworkState.UNKNOWN}
