"""Stopping or moving a machine interrupts the roles that depend on it. The dialog names them."""

from dataclasses import replace

import pytest

from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from tests.support.small_cluster import FILES, WEB, cluster


def dependent_role(needed: str, code: str = "why-after-must") -> Role:
    return replace(FILES, placement_reasons=(say(code, roles=needed, constraint="o"),))


SHOP = replace(FILES, id="shop", name="SHOP", placement_reasons=(say("why-after-must", roles="fs", constraint="p"),))


@pytest.mark.parametrize(
    ("others", "roles"),
    [
        ((dependent_role("web"),), "FILES"),
        ((dependent_role("other, web"),), "FILES"),
        ((dependent_role("web", "why-together-must"),), "FILES"),
        ((dependent_role("web"), SHOP), "FILES, SHOP"),
        ((dependent_role("web-disk"), Resource("web-disk", "web-disk", "web")), "FILES"),
        ((dependent_role("web", "why-after"),), ""),
        ((dependent_role("other"),), ""),
        ((replace(dependent_role("web"), state=RoleState.OFFLINE),), ""),
    ],
)
@pytest.mark.parametrize("action", ["live-migrate", "live-migrate-best"])
def test_roles_that_depend_on_a_machine_are_named(action: str, others: tuple[Role, ...], roles: str) -> None:
    messages = consequences(ACTIONS[action], cluster(*others), [Key("vm", WEB.id)])
    assert [dict(message.params)["roles"] for message in messages if message.code == "dependent-roles-move"] == [
        roles
    ] * bool(roles)
