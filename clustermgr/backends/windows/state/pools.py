"""Storage pools: each is a resource in a group that is no role."""

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import POOL, Group, Member
from clustermgr.backends.windows.state.resources import error_of, state_of
from clusters.domain.storage_pools import StoragePool

POOL_TYPE = "storage pool"


def update_pools(facts: Facts) -> None:
    groups = (group for group in facts.groups.by_id.values() if group.type == POOL)
    pools = [_pool(facts, group, member) for group in groups for member in group.of_type(POOL_TYPE)]
    facts.draft.replace_all(StoragePool, pools)


def _pool(facts: Facts, group: Group, member: Member) -> StoragePool:
    state = state_of(member)
    owner = facts.node_id(group.row.text("OwnerNode"))
    return StoragePool(member.id, member.row.text("Name") or member.id, state, owner, error_of(member.row, state))
