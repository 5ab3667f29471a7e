"""Commands for networks: name, use and metric, and the networks for live migrations."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.nodes import power
from clustermgr.backends.simulator.roles import transfers
from clusters.domain.commands import SetMigrationNetworks, SetNetwork
from clusters.domain.editing import networks
from clusters.domain.items import Interface, Network
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING
from clusters.domain.states import NetworkUse


@handles(SetNetwork)
def set_network(engine: Engine, key: str, command: SetNetwork) -> None:
    """Change a network. Without a use, it carries no heartbeats."""
    if refused := networks.refusal(engine.facts, command):
        engine.finish(key, refused)
        return
    network = engine.facts.find(Network, command.network)
    assert network is not None
    with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
        changed = _with_values(network, dict(command.values))
        engine.put(changed)
        for adapter in [interface for interface in engine.facts.all(Interface) if interface.network == network.id]:
            engine.change(adapter, name=f"{engine.facts.node(adapter.node).name} - {changed.name}")
        update_metrics(engine)
    if changed.use is NetworkUse.NONE:
        engine.world.heartbeats.discard(network.id)
    else:
        engine.world.heartbeats.add(network.id)
    engine.finish(key)
    power.refresh_all(engine)


@handles(SetMigrationNetworks)
def set_migration_networks(engine: Engine, key: str, command: SetMigrationNetworks) -> None:
    """Choose the networks for live migrations. Running migrations continue on the first one."""
    if refused := networks.refusal(engine.facts, command):
        engine.finish(key, refused)
        return
    ranks = {network: rank for rank, network in enumerate(command.networks, start=1)}
    with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
        for network in list(engine.facts.all(Network)):
            engine.change(network, migration_rank=ranks.get(network.id, 0))
    engine.finish(key)
    transfers.adjust_speed(engine)


def update_metrics(engine: Engine) -> None:
    """Set the metrics that the cluster sets itself."""
    metrics = networks.automatic_metrics(engine.facts.all(Network))
    for network in engine.facts.all(Network):
        if network.automatic_metric:
            engine.change(network, metric=metrics[network.id])


def _with_values(network: Network, values: dict[str, str]) -> Network:
    if "name" in values:
        network = replace(network, name=values["name"].strip())
    if "use" in values:
        network = replace(network, use=NetworkUse(values["use"]))
    if "metric" in values:
        metric = int(values["metric"])
        network = replace(network, metric=metric, automatic_metric=not metric)
    return network
