"""Makes a virtual machine known to the Hyper-V of its owner node, which forgets it while its role is stopped."""

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.machine_reads import CONFIGURATION, resources_of
from clusters.domain.items import Resource
from clusters.domain.messages import say
from clusters.domain.states import ResourceState


async def register(run: Run, role: str) -> None:
    """Bring the configuration of the machine online. That does not start the machine."""

    async def offline() -> list[str]:
        resources = resources_of((await run.read(roles=(role,))).state, role, CONFIGURATION)
        return [resource.id for resource in resources if resource.state is ResourceState.OFFLINE]

    for resource in await run.step(f"{role}: offline configuration", offline):
        await run.send(
            f"online {resource}", Call(pipeline(WsfcKind.RESOURCE, resource, "Start-ClusterResource", Wait=0))
        )
        await run.wait(f"is online {resource}", _is_online(role, resource))


def _is_online(role: str, resource: str) -> Check[bool | None]:
    def is_online(view: View) -> bool:
        state = view.item(Resource, resource).state
        if view.is_late and state is ResourceState.FAILED:
            raise Failed(say("configuration-is-offline", resource=resource))
        return view.expect(state is not ResourceState.OFFLINE) and state is ResourceState.ONLINE

    return Check(is_online, [role])
