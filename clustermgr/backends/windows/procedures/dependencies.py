"""Changes what resources depend on."""

from collections.abc import Collection, Sequence

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import ROLES, confirm, refuse, rows
from clusters.domain.commands import SetDependencies
from clusters.domain.editing import dependencies
from clusters.domain.items import Resource
from clusters.domain.messages import say


@handles(SetDependencies)
async def set_dependencies(run: Run, command: SetDependencies) -> None:
    shown = run.original(Resource, command.resource)

    async def plan() -> Resource:
        view = await read_dependencies(run, shown.role)
        refuse(dependencies.refusal(view.state, command))
        present = view.item(Resource, shown.id)
        wanted = dependencies.with_dependencies(present, command)
        # Dependencies are read rarely: the form may have shown older ones, or none yet.
        if _terms(present) not in (_terms(shown), _terms(wanted)):
            raise Failed(say("windows-setting-was-different"))
        return wanted

    await store_dependencies(run, [await run.step("plan", plan)])


async def read_dependencies(run: Run, *roles: str) -> View:
    """Read these roles, and the dependencies of their resources. Raises Failed."""
    view = await run.read(ROLES, roles=roles)
    rows(view, "dependencies")
    return view


async def store_dependencies(run: Run, resources: Sequence[Resource]) -> None:
    """Give resources the dependencies that these items have. A command can do that once for each resource."""

    def are_stored(view: View) -> bool:
        return all(_terms(view.item(Resource, wanted.id)) == _terms(wanted) for wanted in resources)

    for resource in resources:
        steps = pipeline(
            WsfcKind.RESOURCE, resource.id, "Set-ClusterResourceDependency", Dependency=expression(resource)
        )
        await run.send(f"dependencies of {resource.id}", Call(steps))
    if resources:
        await confirm(run, f"dependencies of {resources[-1].id}", Check(are_stored, [resources[0].role], [ROLES]))


def expression(resource: Resource) -> str:
    """Return the dependencies as `([a]) and ([b] or [c])`, with ids: names may contain brackets."""
    terms = (" or ".join(f"[{identity}]" for identity in term) for term in _alternatives(resource))
    return " and ".join(f"({term})" for term in terms)


def _alternatives(resource: Resource) -> list[Collection[str]]:
    return [*((identity,) for identity in resource.depends_on), *filter(None, [resource.depends_on_any])]


def _terms(resource: Resource) -> set[frozenset[str]]:
    """Return the dependencies in a form to compare. A single alternative is a plain dependency."""
    return set(map(frozenset, _alternatives(resource)))
