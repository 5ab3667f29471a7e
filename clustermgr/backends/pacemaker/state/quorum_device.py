"""The quorum device, a machine outside the cluster that has a vote. Pure.

Its state comes from corosync's configuration, the votes, and the device's own program. Each source is optional. Without
any, the state is unknown.
"""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clusters.domain.items import Witness
from clusters.domain.messages import Message, say
from clusters.domain.states import WitnessKind, WitnessState

CONNECTED = "Connected"


def witness(chosen: ChosenView) -> Iterator[Witness]:
    """Return the quorum device as a witness, if there is one."""
    view = chosen.view
    if not is_configured(view):
        return
    state = device_state(view) if chosen.trusted else WitnessState.UNKNOWN
    votes = view.votes.device.votes if view.votes and view.votes.device else 0
    yield Witness("witness", _host(view), WitnessKind.DEVICE, state, votes)


def is_configured(view: View) -> bool:
    """Corosync lists a device without a vote until its restart, after it was removed from the configuration."""
    if view.device is not None:
        return True
    listed = view.votes.device if view.votes else None
    return listed is not None and (bool(listed.votes) or not view.addresses)


def device_state(view: View) -> WitnessState:
    """Return the state of the device from the trusted view. Without votes or with unknown marks it is unknown."""
    if view.votes is None:
        return WitnessState.UNKNOWN
    votes = view.votes.device
    if votes is None or "NR" in votes.flags:
        return WitnessState.OFFLINE  # configured, but its service is not running
    if votes.flags & {"NA", "NV"} or view.device_state not in ("", CONNECTED):
        return WitnessState.FAILED
    return WitnessState.ONLINE if votes.flags >= {"A", "V"} and votes.votes else WitnessState.UNKNOWN


def remarks(view: View) -> Iterator[Message]:
    """Return the messages for the page of the cluster."""
    if view.votes is None and not view.addresses:
        yield say("quorum-not-reported")
    if not is_configured(view):
        return
    host = _host(view)
    state = device_state(view)
    votes = view.votes.device if view.votes else None
    if state is WitnessState.UNKNOWN:
        yield say("quorum-device-unknown", host=host)
    elif state is WitnessState.OFFLINE:
        yield say("quorum-device-off", host=host)
    elif votes and state is WitnessState.FAILED:
        yield say("quorum-device-without-vote", host=host, assigned=votes.assigned, state=view.device_state or "–")
    elif votes:
        yield say("quorum-device-votes", host=host, votes=votes.votes)


def _host(view: View) -> str:
    return (view.device.host or view.device.model) if view.device else "Qdevice"
