"""Adds, changes and removes the network adapters of a machine."""

from collections.abc import Collection
from dataclasses import replace

from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, machine_check
from clustermgr.backends.windows.hyperv.procedures.setting_calls import Calls, on_device, on_machine, to_switch
from clusters.domain.messages import say
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter
from vms.domain.windows.windows_settings import mac_digits


def adapter_calls(now: Found, command: SetMachine) -> Calls:
    """Yield the calls for the adapters that the machine has."""
    machine = now.machine
    switches = dict(command.switches)
    vlans = dict(command.vlans)
    macs = dict(command.macs)
    static = (row for row in now.tables["adapters"] if not row.is_on("DynamicMacAddressEnabled"))
    fixed = {row.text("Id"): row.lookup("MacAddress") for row in static}
    for adapter in machine.adapters:
        device = adapter.id
        if device in command.removed_adapters:
            yield f"remove {device}", on_device(machine, device, "Remove-VMNetworkAdapter")
            continue
        # The VLAN first, so that the guest is never in the untagged network of its new switch.
        if (vlan := int(vlans.get(device, adapter.vlan))) != adapter.vlan:
            mode = {"Access": True, "VlanId": vlan} if vlan else {"Untagged": True}
            yield f"VLAN {device}", on_device(machine, device, "Set-VMNetworkAdapterVlan", **mode)
        if (switch := switches.get(device, adapter.switch)).casefold() != adapter.switch.casefold():
            cmdlet = "Connect-VMNetworkAdapter" if switch else "Disconnect-VMNetworkAdapter"
            yield f"switch {device}", on_device(machine, device, cmdlet, **to_switch(switch))
        if device in macs and (digits := mac_digits(macs[device])).casefold() != fixed.get(device):
            yield f"MAC {device}", on_device(machine, device, "Set-VMNetworkAdapter", StaticMacAddress=digits)


def protection_calls(now: Found, switch: str) -> Calls:
    """Yield the calls after which exactly the adapters on this switch are protected."""
    for row in now.tables["adapters"]:
        is_wanted = bool(switch) and row.text("SwitchName").casefold() == switch.casefold()
        if is_wanted != bool(row.is_on("ClusterMonitored")):
            call = on_device(now.machine, row.text("Id"), "Set-VMNetworkAdapter", NotMonitoredInCluster=not is_wanted)
            yield f"protect {row.text('Id')}", call


async def add_adapter(run: Run, before: Found, new: NetworkAdapter, removed: Collection[str]) -> str:
    """Add an adapter whose name is `new.id`, and return its id in Hyper-V. Raises Failed if the name is in use.

    One with a VLAN is not connected yet.
    """

    def added(now: Found, view: View | None = None) -> str:
        rows = (row for row in now.tables["adapters"] if new.id in (row.text("Id"), row.raw("Name")))
        return next((row.text("Id") for row in rows if row.text("Id") not in removed), "")

    def has_ended(now: Found, view: View) -> str:
        return view.expect(added(now))

    if added(before):
        raise Failed(say("adapter-name-in-use", adapter=new.id))
    options = {**to_switch("" if new.vlan else new.switch), "StaticMacAddress": mac_digits(new.mac)}
    given = {name: text for name, text in options.items() if text}
    call = on_machine(before.machine, "Add-VMNetworkAdapter", Name=new.id, **given)
    role = before.machine.id
    await run.send(f"adapter {new.id}", replace(call, once=True), machine_check(role, added, "adapters"))
    return await run.wait(f"added adapter {new.id}", machine_check(role, has_ended, "adapters"))
