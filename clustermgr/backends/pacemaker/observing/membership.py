"""Decides which servers of the connection belong to the cluster. A server keeps its address when it leaves. Pure."""

from collections.abc import Collection, Mapping

from clustermgr.backends.pacemaker.parsing.corosync_identity import CorosyncIdentity
from clusters.contract.ssh.errors import TransportError
from clusters.domain import addresses
from clusters.domain.state import State


class InOtherCluster(TransportError):
    """The server at the address of a member names another cluster."""

    code = "node-in-other-cluster"


class NotConfigured(TransportError):
    """The server at the address of a member has no corosync.conf, or one without itself."""

    code = "node-not-configured"


class Membership:
    """The name and the members of the cluster, as they were last known. `addressed` are the names with an address."""

    def __init__(self, addressed: Collection[str]) -> None:
        self.addressed = tuple(addressed)
        self.former = frozenset[str]()  # have an address, and are no member
        self._name = ""
        self._members = frozenset[str]()  # without remote nodes

    def learn(self, state: State, name: str = "") -> None:
        """Take the members from a state that is trusted or stored. `name` is that in corosync.conf, if it is known."""
        nodes = state.nodes()
        self.former = frozenset(addresses.former_nodes((node.name for node in nodes), self.addressed))
        self._members = frozenset(node.name for node in nodes if not addresses.is_remote(node))
        if not self._members.isdisjoint(self.addressed):
            self._name = name or self._name or dict(state.cluster.properties).get("cluster-name", "")

    def follow_renaming(self, identities: Mapping[str, CorosyncIdentity]) -> None:
        """Take the name that most members with an address give to a cluster that has most of the members."""
        voters = self._members.intersection(self.addressed)
        names = [one.cluster for node, one in identities.items() if node in voters and self._has_most_members(one)]
        for name in set(names) - {""}:
            if 2 * names.count(name) > len(voters):
                self._name = name

    def _has_most_members(self, identity: CorosyncIdentity) -> bool:
        return not identity.nodes or 2 * len(identity.nodes & self._members) > len(self._members)

    def error(self, node: str, identity: CorosyncIdentity, *, is_running: bool) -> TransportError | None:
        """Return why the server at the address of this member must be neither believed nor started."""
        if self._name and identity.cluster not in ("", self._name):
            return InOtherCluster(node, cluster=identity.cluster)
        if node in self._members and not is_running and identity.excludes(node):
            return NotConfigured(node)
        return None
