"""The faults of a simulated cluster continue in its copy, also those that the cluster has not noticed yet."""

from clustermgr.backends.simulator.cluster.faults import FLAP_SECONDS, no_such_target
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import power
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import ActiveFault, Interface
from clusters.domain.keys import Key
from clusters.domain.states import NetworkState

OF_CONTACT = (FaultType.ISOLATE, FaultType.FLAP, FaultType.LINK, FaultType.PARTITION)


def adopt(engine: Engine) -> None:
    """Apply each fault again, in place of what was derived from its effects. Repairing the fault then ends these."""
    active = sorted(engine.facts.all(ActiveFault), key=lambda fault: fault.id)
    known = (Fault(FaultType(fault.type), fault.target, fault.params) for fault in active)
    faults = [fault for fault in known if not no_such_target(engine, fault)]  # its node may have been evicted
    if not faults:
        return
    # Before the first fault is applied, because that changes the adapters.
    adapters = engine.facts.all(Interface)
    powered = {adapter.node for adapter in adapters if adapter.state is not NetworkState.UNAVAILABLE}
    heard = {one.node for one in adapters if one.state is NetworkState.UP and one.network in engine.world.heartbeats}
    affected = {node for fault in faults for node in _cut_off(engine, fault)}
    _forget_effects(engine, faults)
    waiting = engine.world.isolated & affected  # stay isolated until all faults apply, so that they do not join
    engine.world.isolated -= {fault.target for fault in faults if fault.type is FaultType.FLAP}
    for node in affected & powered:
        engine.world.powered.add(node)
        if engine.services[node] is Service.OFF:
            engine.services[node] = Service.STOPPED
    for fault in faults:
        _apply(engine, fault, powered, heard)
    isolating = {fault.target for fault in faults if fault.type in (FaultType.ISOLATE, FaultType.FLAP)}
    engine.world.isolated -= waiting - (isolating - heard)
    for node in affected & engine.world.powered if engine.facts.cluster.has_quorum else ():
        _keep_trying(engine, node)
    power.refresh_all(engine)


def _cut_off(engine: Engine, fault: Fault) -> set[str]:
    """Return the nodes that may have lost contact because of the fault."""
    if fault.type is FaultType.PARTITION:
        return set(engine.services)
    node = fault.target.rpartition("@")[0] if fault.type is FaultType.LINK else fault.target
    return {node} & engine.services.keys() if fault.type in (*OF_CONTACT, FaultType.POWER) else set()


def _forget_effects(engine: Engine, faults: list[Fault]) -> None:
    """Repair the links and paths that were cut only because faults made them look broken."""
    world = engine.world
    if any(fault.type in OF_CONTACT for fault in faults):
        failed = (adapter for adapter in engine.facts.all(Interface) if adapter.state is NetworkState.FAILED)
        world.cut_links &= {f"{adapter.node}@{adapter.network}" for adapter in failed}
    for fault in faults:
        if fault.type is FaultType.STORAGE_PATH:
            world.cut_paths = {path for path in world.cut_paths if path.rpartition("@")[2] != fault.target}


def _apply(engine: Engine, fault: Fault, powered: set[str], heard: set[str]) -> None:
    """Apply a fault unless the adapters show that it has no effect now: a node can be started despite its fault."""
    if getattr(engine.facts.get(Key("guest-service", fault.target)), "state", "") in ("online", "offline"):
        return  # the service has left the machine in which it fails
    if fault.type is FaultType.FLAP and fault.target in heard:
        seconds = int(fault.param("seconds", str(FLAP_SECONDS)))
        engine.after(seconds * 1000, f"flap:{fault.target}", "flap", fault.target, seconds)
    elif fault.target not in {FaultType.POWER: powered, FaultType.ISOLATE: heard}.get(fault.type, ()):
        engine.tables.faults[fault.type](engine, fault, True)


def _keep_trying(engine: Engine, node: str) -> None:
    """A node that is down and cannot reach the members tries to join. One that could was stopped."""
    members = (other for other, service in engine.services.items() if service is Service.MEMBER)
    if engine.services[node] is Service.STOPPED and not all(engine.world.connected(node, other) for other in members):
        engine.services[node] = Service.TRYING
