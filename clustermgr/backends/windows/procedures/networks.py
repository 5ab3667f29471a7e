"""Changes networks, and which of them carry live migrations."""

from collections.abc import Mapping

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline, properties
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import confirm, require, set_and_read
from clustermgr.backends.windows.state.networks import USES
from clusters.domain.commands import SetMigrationNetworks, SetNetwork
from clusters.domain.editing import networks
from clusters.domain.items import Network
from clusters.domain.migration_networks import migration_networks

ROLES = {use.value: number for number, use in USES.items()}


@handles(SetNetwork)
async def set_network(run: Run, command: SetNetwork) -> None:
    await require(run, lambda state: networks.refusal(state, command))
    if values := _properties(dict(command.values)):
        await set_and_read(run, Call(properties(WsfcKind.NETWORK, command.network, **values)))


def _properties(values: Mapping[str, str]) -> dict[str, object]:
    """A metric ends the automatic one in Windows, too."""
    found: dict[str, object] = {"Name": values["name"].strip()} if "name" in values else {}
    if "use" in values:
        found["Role"] = ROLES[values["use"]]
    if "metric" in values:
        found |= {"Metric": metric} if (metric := int(values["metric"])) else {"AutoMetric": True}
    return found


@handles(SetMigrationNetworks)
async def set_migration_networks(run: Run, command: SetMigrationNetworks) -> None:
    await require(run, lambda state: networks.refusal(state, command))
    chosen = [*dict.fromkeys(command.networks)]
    others = [network.id for network in run.state.all(Network) if network.id not in chosen]
    lists = {"MigrationExcludeNetworks": ";".join(others), "MigrationNetworkOrder": ";".join(chosen)}
    await run.send(
        "set", Call(pipeline(WsfcKind.RESOURCE_TYPE, "Virtual Machine", "Set-ClusterParameter", Multiple=lists))
    )
    await confirm(run, lambda view: [network.id for network in migration_networks(view.state)] == chosen)
