"""Simulated virtual machines: their commands, migrations and replicas. This file joins their tables."""

from clustermgr.backends.simulator.cluster.faults import no_immediate_effect
from clustermgr.backends.simulator.engine.engine import Tables
from clustermgr.backends.simulator.engine.handlers import handlers
from clustermgr.backends.simulator.machines import (
    answer_media,
    backup_guard,
    backups,
    balancer,
    checkpoints,
    cloning,
    creation,
    demo_events,
    evacuation,
    guests,
    health,
    host_power,
    machine_commands,
    machine_settings,
    membership,
    migration,
    offers,
    power_commands,
    readings,
    storage,
    storage_migration,
)
from clustermgr.backends.simulator.machines.copies import from_state as copies
from clustermgr.backends.simulator.machines.lookup import MACHINE
from clustermgr.backends.simulator.machines.machine import CONFIGURATION, Configuration, MachineResource
from clustermgr.backends.simulator.machines.replicas.tables import REPLICAS
from clustermgr.backends.simulator.tables import CLUSTER
from clusters.domain.faults import FaultType
from clusters.domain.states import RoleType

WITH_COMMANDS = (
    checkpoints, cloning, creation, evacuation, machine_commands, machine_settings, membership, power_commands,
    storage_migration, answer_media,
)  # fmt: skip
MACHINES = Tables(
    resource_types={MACHINE: MachineResource(), CONFIGURATION: Configuration()},
    migrations={RoleType.VIRTUAL_MACHINE: migration.MachineMigration()},
    commands=handlers(*WITH_COMMANDS),
    timers={
        "guest-crashed": health.crashed,
        "guest-silent": health.not_responding,
        "guest-service-fails": health.service_fails,
        "guest-cluster": guests.check_service,
        "guest-service-online": guests.online,
        "storage-given-up": storage.storage_lost,
        "guest-booted": power_commands.booted,
        "restart-continues": power_commands.start_when_off,
        "shutdown-ignored": machine_commands.shutdown_ignored,
        "creation": creation.advance,
        "cloning": cloning.advance,
        "storage-move": storage_migration.advance,
        "evacuation": evacuation.advance,
        "balance": balancer.check_regularly,
        "balance-after-join": balancer.balance,
        "checkpoint-grows": checkpoints.grow,
        "backup-begins": backups.begin,
        "backup-ends": backups.end,
        "backup-ages": backups.check_age,
        "backup-wait": backup_guard.check,
    },
    faults={
        FaultType.GUEST_HANG: health.stop_heartbeats,
        FaultType.GUEST_CRASH: health.crash,
        FaultType.GUEST_SERVICE: health.fail_service,
        FaultType.GUEST_DEAF: no_immediate_effect,
        FaultType.GUEST_SLOW: no_immediate_effect,
        FaultType.BACKUP: backups.set_fault,
        FaultType.BACKUP_LEFTOVER: backups.leave_checkpoint,
    },
    guards=(backup_guard.holds,),
    on_role_change=(backups.role_changed,),
    on_cancel=(backup_guard.cancel, cloning.cancel, creation.cancel, evacuation.cancel, storage_migration.cancel),
    on_role_end=(creation.role_ended, evacuation.role_ended),
    on_storage=(storage.access_changed,),
    on_power=(host_power.node_switched,),
    on_nodes=(offers.update, balancer.start),
    on_join=(balancer.node_joined,),
    on_network=(storage.link_changed,),
    on_life=(demo_events.fail_service,),
    on_copy=(copies.adopt, backups.adopt),
    usage=(readings.uses,),
    copying=(storage_migration.copying, cloning.copying),
)
VIRTUAL_MACHINES = CLUSTER.extended_by(MACHINES).extended_by(REPLICAS)
