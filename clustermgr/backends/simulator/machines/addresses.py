"""The IP addresses of simulated guests.

They are added to observations only, so that they change neither checkpoints nor the course of a simulation. They are
from the range for benchmarks (RFC 2544), which is not routed: a script that uses them reaches no real computer.
"""

from collections.abc import Iterator
from itertools import count
from zlib import crc32

from clusters.domain.items import Item, Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from clusters.domain.values.item_copies import updated
from vms.domain.items import Power, VirtualMachine

SUBNETS = 512
FIRST_HOST = 10
HOSTS = 240
REPORTING = frozenset({Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL})


class GuestAddresses:
    """Adds the addresses to consecutive states of one cluster. Only what has changed is looked at."""

    def __init__(self) -> None:
        self._plain = self._completed = State()
        self._addresses: dict[str, str] = {}  # by machine
        self._taken: set[str] = set()

    def __call__(self, state: State) -> State:
        changes: dict[Key, Item | None] = {change.key: change.after for change in diff(self._plain, state)}
        for role in sorted({key.id for key in changes if key.kind in (Role.kind, VirtualMachine.kind)}):
            changes.update(self._with_addresses(state, role))
        if changes:
            self._completed = self._completed.with_changes(changes.items())
        self._plain = state
        return self._completed

    def _with_addresses(self, state: State, identity: str) -> Iterator[tuple[Key, Item]]:
        machine = state.find(VirtualMachine, identity)
        role = state.find(Role, identity)
        if machine is None:
            self._taken.discard(self._addresses.pop(identity, ""))
            return
        address = self._address_of(machine)
        addresses = (address,) if _reports_address(machine) else ()
        yield Key(machine.kind, identity), updated(machine, ip_addresses=addresses)
        if role is not None:
            yield Key(role.kind, identity), updated(role, ip_addresses=addresses)

    def _address_of(self, machine: VirtualMachine) -> str:
        """Return the address that follows from the machine's identity, or the next free one."""
        if machine.id not in self._addresses:
            candidates = map(_address, count(crc32((machine.uuid or machine.id).encode())))
            self._addresses[machine.id] = next(address for address in candidates if address not in self._taken)
            self._taken.add(self._addresses[machine.id])
        return self._addresses[machine.id]


def _reports_address(machine: VirtualMachine) -> bool:
    """A guest that cannot be asked to shut down has no integration services."""
    is_connected = any(adapter.switch for adapter in machine.adapters)
    return machine.power in REPORTING and is_connected and bool(machine.guest_shutdown)


def _address(number: int) -> str:
    """Return an address in 198.18.0.0/15."""
    subnet, host = divmod(number % (SUBNETS * HOSTS), HOSTS)
    return f"198.{18 + subnet // 256}.{subnet % 256}.{FIRST_HOST + host}"
