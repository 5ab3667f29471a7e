"""Accounts with fewer permissions than root on the real cluster."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.observing import large_clusters
from clustermgr.backends.pacemaker.observing.queries import STAMP, query_node
from clustermgr.backends.pacemaker.options import transports
from clustermgr.backends.pacemaker.parsing.cib import read_stamp
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.commands import StopRole
from clusters.domain.items import Interface, Network
from clusters.domain.states import NetworkState
from tests.lab.conftest import Closing
from tests.lab.lab_cluster import Lab
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.lab

RULES = (
    '<acls><acl_role id="read"><acl_permission id="read-cib" kind="read" xpath="/cib"/></acl_role>'
    '<acl_target id="reader"><role id="read"/></acl_target></acls>'
)
ACCOUNTS = {"outsider": "users", "reader": "haclient", "roleless": "haclient"}
DEADLINE_SECONDS = 10.0
MAX_OBSERVATIONS = 60
SWITCH = ("crm_attribute", "--name", "enable-acl")


@pytest.fixture(scope="module")
def accounts(lab: Lab, machines: dict[str, str]) -> Iterator[Callable[[str], dict[str, Any]]]:
    """Create accounts and access rules. Return a function with the connection options of an account. It needs
    `machines`, which compares the configuration, to be created before and removed after it."""
    for host in ("node1", "node2", "node3"):
        for name, group in ACCOUNTS.items():
            lab.add_account(host, name, "--gid", group)
    lab.run("exec", "node1", "cibadmin", "--modify", "--allow-create", "-o", "acls", "--xml-text", RULES)
    lab.run("exec", "node1", *SWITCH, "--update", "true")
    yield lambda name: {**lab.options(), "user": name}
    lab.run("exec", "node1", *SWITCH, "--delete")
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", "//acls/*")


@pytest.mark.parametrize(("name", "code"), [("outsider", "program-forbidden"), ("roleless", "acl-hides-configuration")])
@pytest.mark.essential
async def test_an_account_without_permissions_gets_the_missing_ones(
    accounts: Callable[[str], dict[str, Any]], closing: Closing, name: str, code: str
) -> None:
    backend = Pacemaker(transports(accounts(name)))
    closing(backend)
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    assert caught.value.message.code == code


@pytest.mark.essential
async def test_a_read_only_account_sees_the_cluster_and_its_actions_are_refused(
    accounts: Callable[[str], dict[str, Any]], closing: Closing, reset_machines: dict[str, str]
) -> None:
    backend = Pacemaker(transports(accounts("reader")))
    closing(backend)
    state = (await backend.observe("")).state
    assert {ring.state for ring in state.all(Network)} == {NetworkState.UP}
    assert state.cluster.votes_present == 3
    with pytest.raises(Refused) as caught:
        await backend.submit("lab-reader", StopRole("vm1"))
    assert caught.value.message.code == "acl-forbids-changes"


@pytest.mark.parametrize("name", ["root", "reader"])
async def test_an_account_reads_the_same_by_changes_as_completely(
    accounts: Callable[[str], dict[str, Any]], lab: Lab, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.setattr(large_clusters, "MIN_RECORDS", 0)
    large, node = large_clusters.LargeCluster(large_clusters.MIN_NODES), transports(accounts(name))[0]
    try:
        for resource in ("vm1", "vm2"):
            lab.run("exec", "node1", "crm_resource", "--refresh", "--resource", resource)
            lab.settle()
            view = await large.read(node, read_stamp((await node.run(STAMP, DEADLINE_SECONDS)).out))
            assert view
            whole = await query_node(node)
            assert (replace(view[0], at=whole.monitor.at), view[1]) == (whole.monitor, whole.cib)
    finally:
        await node.close()


async def test_a_read_only_account_sees_machines_and_cannot_change_them(
    lab: Lab, accounts: Callable[[str], dict[str, Any]], closing: Closing, reset_machines: dict[str, str]
) -> None:
    lines = transports(accounts("reader"))
    backend = Libvirt(Pacemaker(lines))
    closing(backend)
    machine = (await backend.observe("")).state.find(VirtualMachine, "vm1")
    assert machine
    assert (machine.power, machine.memory_mb > 0) == (Power.RUNNING, True)
    node1 = next(line for line in lines if line.node == "node1")
    for manner in (("--readonly",), ()):
        tried = await node1.run(("virsh", *manner, "--connect", "qemu:///system", "destroy", "vm1"), DEADLINE_SECONDS)
        assert tried.code != 0
    assert lab.runs("vm1", "node1")


@pytest.mark.django_db
def test_addcluster_reports_missing_permissions(accounts: Callable[[str], dict[str, Any]]) -> None:
    options = accounts("outsider")
    nodes = [word for name, option in options["nodes"].items() for word in ("--node", f"{name}={option['host']}")]
    files = ("--key-file", options["key_file"], "--known-hosts-file", options["known_hosts_file"])
    with pytest.raises(CommandError, match="Add the account to the group haclient"):
        call_command("addcluster", "rightless", "--user", "outsider", *files, *nodes)


async def test_an_unplugged_cable_is_an_unreachable_adapter(lab: Lab, closing: Closing) -> None:
    backend = Pacemaker(transports(lab.options()))
    closing(backend)
    expected = (["node3 - Ring 0"], {"ring0": "partitioned", "ring1": "up"})
    lab.run("unplug-cluster", "node3")
    try:
        for _ in range(MAX_OBSERVATIONS):  # the nodes notice it one after the other
            state = (await backend.observe("")).state
            cut = [interface.name for interface in state.all(Interface) if interface.state is NetworkState.UNREACHABLE]
            seen = (cut, {ring.id: ring.state for ring in state.all(Network)})
            if seen == expected:
                break
    finally:
        lab.run("plug", "node3")
    assert seen == expected
