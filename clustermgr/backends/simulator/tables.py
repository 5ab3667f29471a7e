"""The tables of a simulated cluster: what each timer and command does. Virtual machines extend them."""

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.cluster import (
    building,
    cluster_commands,
    core_resources,
    demo_events,
    disk_membership,
    faults,
    node_addition,
    role_additions,
    role_removal,
    rules,
    settings,
    start_sets,
)
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.engine.handlers import handlers
from clustermgr.backends.simulator.nodes import (
    drains,
    failback,
    forming,
    lost_roles,
    membership,
    network_commands,
    node_commands,
    patching,
    power,
    starting,
)
from clustermgr.backends.simulator.pools import health as pools
from clustermgr.backends.simulator.quorum import witness
from clustermgr.backends.simulator.roles import (
    dependent_facts,
    failures,
    placing,
    role_changes,
    role_commands,
    transfers,
)
from clustermgr.backends.simulator.roles.resources import FixedTimeResource
from clustermgr.backends.simulator.storage import (
    disk_commands,
    disk_repair,
    disk_states,
    maintenance_mode,
    pool_events,
    volumes,
)
from clustermgr.backends.simulator.storage.physical_disk import PhysicalDiskType
from clustermgr.backends.simulator.storage.pool_building import claim_drives
from clustermgr.backends.simulator.storage.volumes import DISK_TYPE


def cancel(engine: Engine, key: str) -> None:
    """Cancel what the task is doing; what cannot be cancelled continues to its end."""
    if drain := next((drain for drain in engine.drains.values() if drain.task == key), None):
        drains.cancel(engine, drain)
    elif transfer := next((transfer for transfer in engine.transfers.values() if transfer.task == key), None):
        transfers.cancel(engine, transfer.role)
    else:
        failback.cancel(engine, key)


WITH_COMMANDS = (
    cluster_commands, core_resources, demo_events, disk_commands, disk_membership, disk_repair, disk_states,
    faults, maintenance_mode, network_commands, node_addition, node_commands, patching, role_additions, role_commands,
    role_removal, rules, settings, start_sets, witness,
)  # fmt: skip
CLUSTER = Tables(
    timers={
        "booted": power.booted,
        "disk-goes-offline": disk_states.continue_taking_offline,
        "drain-goes-on": drains.continue_drain,
        "drained": node_commands.drained,
        "drive-retired": pool_events.retire_drive,
        "failback": failback.fail_back,
        "flap": faults.flap,
        "form": forming.form,
        "grace-over": lost_roles.grace_over,
        "isolation-over": membership.isolation_over,
        "join": forming.join,
        "life": demo_events.cause_event,
        "node-returns": starting.check_restart,
        "outsider-lost": membership.quarantined_lost,
        "patched": patching.patched,
        "paths-given-up": volumes.volume_lost,
        "pools-checked": volumes.refresh,
        "preempted-retry": placing.preempted_retry,
        "quarantine-over": forming.clear_quarantine,
        "turn": gate.try_again,
        "reconsider": placing.reconsider,
        "regroup": membership.regroup,
        "removal": role_removal.continue_removal,
        "repairs-advance": pool_events.advance_repairs,
        "resource-failed": failures.resource_failed,
        "resource-offline": role_changes.resource_offline,
        "resource-online": role_changes.resource_online,
        "resource-restart": failures.resource_restart,
        "resource-retry": failures.resource_retry,
        "resource-timeout": failures.resource_timeout,
        "roles-follow": rules.follow,
        "roles-return": failback.check_returned,
        "sense": membership.check_heartbeats,
        "sets-ready": placing.start_ready_roles,
        "settle": role_changes.settle,
        "start-cluster": starting.check_cluster_start,
        "start-node": starting.check_node_start,
        "stop-cluster": cluster_commands.finish_stop,
        "transfer": transfers.advance,
        "volume-resumes": volumes.refresh_disk,
        "witness-noticed": witness.health_checked,
    },
    commands=handlers(*WITH_COMMANDS),
    faults=faults.FAULTS,
    resource_types={
        DISK_TYPE: PhysicalDiskType(),
        "network-name": FixedTimeResource(2000, 500),
        "ip-address": FixedTimeResource(1000, 200),
        "file-server": FixedTimeResource(3000, 1000),
        "generic-service": FixedTimeResource(3000, 2000),
        "generic-application": FixedTimeResource(3000, 2000),
        "generic-script": FixedTimeResource(3000, 2000),
        "virtual-machine-replication-broker": FixedTimeResource(3000, 2000),
    },
    on_cancel=(cancel, gate.cancel),
    on_role_change=(dependent_facts.update,),
    on_network=(transfers.link_changed,),
    on_nodes=(network_commands.update_metrics, building.update_hint, volumes.refresh_all_unclustered, pools.refresh),
    on_join=(claim_drives,),
    copying=(transfers.copying,),
    on_role_end=(drains.role_ended, rules.role_ended, role_removal.role_ended),
)
