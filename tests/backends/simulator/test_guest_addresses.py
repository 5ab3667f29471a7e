"""The IP addresses of simulated guests."""

from dataclasses import replace
from ipaddress import ip_address, ip_network

from clustermgr.backends.simulator.machines import samples
from clustermgr.backends.simulator.machines.addresses import GuestAddresses
from clusters.domain.commands import StartRole
from clusters.domain.items import Role
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from tests.backends.simulator.random_commands import ORIGIN
from vms.domain.commands import LiveMigrate, TurnOffMachine
from vms.domain.items import VirtualMachine

NAME = "VM-0001"


def test_a_guest_has_the_same_address_whenever_it_runs():
    engine, complete = samples.sized(ORIGIN, "HV", "2022", 2, 2), GuestAddresses()
    seen = []
    for number, command in enumerate((LiveMigrate(NAME), TurnOffMachine(NAME), StartRole(NAME))):
        engine.submit(str(number), command)
        engine.run_until(engine.now + 120_000)
        state = complete(engine.state())
        assert state.find(Role, NAME).ip_addresses == state.find(VirtualMachine, NAME).ip_addresses
        assert state == GuestAddresses()(engine.state())  # as after a restart of the console
        seen.append(state.find(Role, NAME).ip_addresses)
    assert seen == [seen[0], (), seen[0]]
    assert ip_address(seen[0][0]) in ip_network("198.18.0.0/15")


def test_only_the_addresses_are_added_and_an_unchanged_state_stays_the_same_object():
    engine, complete = samples.sized(ORIGIN, "HV", "2022", 2, 2), GuestAddresses()
    state = complete(engine.state())
    changes = diff(engine.state(), state)
    assert len(changes) == 4
    assert all(replace(change.after, ip_addresses=()) == change.before for change in changes)
    assert complete(engine.state()) is state


def test_no_two_guests_have_the_same_address():
    machine = samples.sized(ORIGIN, "HV", "2022", 1, 1).facts.find(VirtualMachine, NAME)
    state = GuestAddresses()(State.of(replace(machine, id=name, uuid="same") for name in "abc"))
    assert len({machine.ip_addresses for machine in state.all(VirtualMachine)}) == 3
