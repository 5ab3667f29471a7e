"""The last source for the state of a machine: its cluster resource. That is for display, and never a proof."""

from clustermgr.backends.windows.hyperv.notes import with_notes
from clustermgr.backends.windows.hyperv.power import STARTED
from clusters.domain.messages import say
from clusters.domain.values.item_copies import updated
from vms.domain.items import Heartbeat, Power, VirtualMachine

INFERRED = say("hyperv-state-inferred")


def with_inference(machine: VirtualMachine, *, is_inferred: bool) -> VirtualMachine:
    """Return the machine with or without the warning that only its online resource shows its state.

    No machine is inferred to be off: it can run although its resource is offline or has failed.
    """
    if is_inferred:
        power = machine.power if machine.power in STARTED else Power.RUNNING
        return with_notes(updated(machine, power=power, heartbeat=Heartbeat.NONE), INFERRED.code, (), (INFERRED,))
    return with_notes(machine, INFERRED.code, (), ()) if INFERRED in machine.warnings else machine
