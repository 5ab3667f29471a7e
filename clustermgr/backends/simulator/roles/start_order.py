"""Start order: roles wait until the groups that they depend on are ready (C06, C07)."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import RoleChange
from clustermgr.backends.simulator.roles import role_changes, status
from clusters.domain.items import GroupSet, Role
from clusters.domain.log import ChangeReason
from clusters.domain.placement.start_order import may_start, roles_before
from clusters.domain.states import Priority, RoleState

CHECK_MS = 1_000
MAX_WAIT_MS = 600_000  # GroupDependencyTimeout: after that the role starts anyway


def wait(engine: Engine, change: RoleChange) -> None:
    """Let the role wait for its providers."""
    engine.awaiting_providers[change.role] = change
    engine.memo[f"held:{change.role}"] = engine.now
    # Marked as wanted, so that it starts on another node if its node fails while it waits.
    for resource in engine.facts.resources_of(change.role):
        engine.wanted[resource.id] = True
    with engine.caused_by(change.why):
        status.refresh(engine, change.role)


def check_soon(engine: Engine) -> None:
    """Start the timer that checks the waiting roles."""
    engine.after(CHECK_MS, "sets", "sets-ready")


def is_done_waiting(engine: Engine, role: str) -> bool:
    """Return whether the role can start: its providers are ready, or it has waited for too long."""
    return ready(engine, role) or engine.now - int(engine.memo[f"held:{role}"]) >= MAX_WAIT_MS


def wait_on(engine: Engine, role: str, node: str, why: ChangeReason) -> None:
    """Let the role wait on another node; its task continues."""
    engine.awaiting_providers[role] = replace(engine.awaiting_providers[role], node=node)
    with engine.caused_by(why):
        role_changes.change_owner(engine, role, node)
        status.refresh(engine, role)


def stop_waiting(engine: Engine, role: str) -> RoleChange | None:
    """Stop waiting for providers, and return the change that was waiting, if any."""
    engine.memo.pop(f"held:{role}", None)
    return engine.awaiting_providers.pop(role, None)


def ready(engine: Engine, role: str) -> bool:
    """Return whether everything that the role depends on is ready."""
    groups = engine.facts.all(GroupSet)
    if not groups:
        return True  # without computing the moments of thousands of roles
    began = _moments(engine, engine.began)
    online = _moments(engine, engine.online)
    return may_start(role, groups, began, online, engine.moment())


def idle_providers(engine: Engine, role: str) -> Iterator[Role]:
    """Return offline providers that have to be started for the role, even if a user stopped them (C07)."""
    for identity in roles_before(role, engine.facts.all(GroupSet)):
        provider = engine.facts.role(identity)
        # Checked one by one, because starting one provider may start the next.
        busy = {*engine.role_changes, *engine.awaiting_providers, *engine.waiting}
        idle = provider.state is RoleState.OFFLINE and identity not in busy
        if idle and provider.priority > Priority.NO_AUTO_START:
            yield provider


def _moments(engine: Engine, since: Mapping[str, int]) -> dict[str, datetime]:
    return {role: engine.origin + timedelta(milliseconds=at) for role, at in since.items()}
