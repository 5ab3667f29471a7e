"""The IP addresses of guests that do not answer, or restart."""

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Role
from tests.backends.windows.recorded_replies import WEB_1, WEB_1_UUID, Observed, Recording, calm

ADDRESSES = ("10.0.0.51",)
AGAIN = Read(Part.MACHINE, "N1", machine=WEB_1_UUID)


@pytest.fixture
def observed():
    return Observed().take_everything()


def read(observed, seconds, **adapter):
    """Return the addresses after a read of the machine, and when it is read again."""
    recording = Recording("machine").change("adapters", None, **adapter)
    planned = observed.take(Part.MACHINE, recording, node="N1", machine=WEB_1_UUID, seconds=seconds)
    return observed.find(Role, WEB_1).ip_addresses, planned.get(AGAIN)


def test_addresses_survive_a_read_without_them_and_the_guest_is_soon_read_again(observed):
    assert read(observed, 900, IPAddresses=[]) == (ADDRESSES, 60)
    assert read(observed, 960, IPAddresses=["10.0.0.52"]) == (("10.0.0.52",), None)
    assert read(observed, 1800, IPAddresses=None) == (("10.0.0.52",), 60)


def test_a_guest_that_stays_silent_loses_its_addresses_and_is_left_alone(observed):
    seen = [read(observed, seconds, IPAddresses=[]) for seconds in (900, 1199, 1200, 2100)]
    assert seen == [(ADDRESSES, 60), (ADDRESSES, 60), ((), None), ((), None)]


@pytest.mark.parametrize(
    "adapter", [{"IPAddresses": ["fe80::1"]}, {"IPAddresses": [], "SwitchName": ""}], ids=["link-local", "no switch"]
)
def test_a_guest_that_has_lost_its_address_is_believed(observed, adapter):
    assert read(observed, 900, **adapter) == ((), None)


def test_addresses_do_not_survive_a_restart_of_their_guest(observed):
    observed.take(Part.MACHINES, calm().change("machines", "web 1", UpTime="5000"), seconds=600)
    assert observed.find(Role, WEB_1).ip_addresses == ()
    for seconds, reported, shown in ((660, [], ()), (720, list(ADDRESSES), ADDRESSES)):
        recording = Recording("machine").change("adapters", None, IPAddresses=reported)
        recording.change("machines", None, UpTime=str(1000 * (seconds - 595)))
        observed.take(Part.MACHINE, recording, node="N1", machine=WEB_1_UUID, seconds=seconds)
        assert observed.find(Role, WEB_1).ip_addresses == shown
