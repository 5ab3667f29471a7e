"""Sets what the cluster does with a virtual machine when it moves the role or takes it offline (F10-F18)."""

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction, VirtualMachine


@handles(SetOfflineAction)
async def set_offline_action(run: Run, command: SetOfflineAction) -> None:
    await change_offline_action(run, command.role, command.action)


async def change_offline_action(run: Run, role: str, action: OfflineAction, name: str = "offline action") -> None:
    """Set the action, and read it again. The names of the steps begin with `name`. Raises Failed."""

    def is_set(view: View) -> bool:
        return view.item(VirtualMachine, role).offline_action == action

    def is_stored(view: View) -> bool:
        return view.expect(is_set(view))

    resource = run.remember(f"{name}: resource", lambda: _resource(run.state, role))
    steps = pipeline(WsfcKind.RESOURCE, resource, "Set-ClusterParameter", Name="OfflineAction", Value=int(action))
    await run.send(name, Call(steps), Check(is_set, [role]))
    await run.wait(f"{name}: stored", Check(is_stored, [role]))


def _resource(state: State, role: str) -> str:
    for resource in state.resources_of(role):
        if resource.type == "virtual-machine":
            return resource.id
    raise Failed(say("no-such-object"))
