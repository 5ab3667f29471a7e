"""What virtual machines add to the rules of the cluster, and to the classes that can be stored."""

from operator import attrgetter

from clusters.domain import codec
from clusters.domain.actions import definition
from clusters.domain.editing import disk_changes, weakening
from clusters.domain.incidents import gaps, interruptions
from clusters.domain.incidents.conditions import degraded_roles, modes
from clusters.domain.placement import apart, data_losses, other_machines, role_needs
from clusters.domain.requests import announced_stops
from clusters.domain.verdicts import loses, margin, of_commands, relevance, votes
from clusters.domain.versions import features
from vms.domain import hosted_machines, versions
from vms.domain.actions import changed_needs, machine_losses, writes
from vms.domain.actions.interruptions import is_saved, stopped_by_drain
from vms.domain.commands import COMMANDS, SetMachine
from vms.domain.items import ITEMS, GuestService, StoredFile, UnconnectedClone, VirtualMachine, has_lost_heartbeat
from vms.domain.needs import current_data, live, machines
from vms.domain.replicas import guards
from vms.domain.volume_users import offline_warnings
from vms.domain.volumes import holds_machines, needed_volumes, unread_running_machines, users_of, volumes_of_role

WITHOUT_EFFECT = (
    "heartbeat migration migration_progress migration_round migration_left_mb blackout_ms migration_failure started_at "
    "dirty_mb_s checkpoint integration_services remarks warnings ip_addresses condition"
)
"""Fields of a machine that do not decide where it can start."""

RULES = (
    features.COMMAND_RULES.register(versions.RULES),
    definition.GUARDS.register(guards.refusal),
    interruptions.VOLUMES.register(volumes_of_role),
    modes.HOLDS_MACHINES.register(holds_machines),
    degraded_roles.HAS_LOST_HEARTBEAT.register({VirtualMachine.kind: has_lost_heartbeat}),
    gaps.START_TIMES.register({VirtualMachine.kind: attrgetter("started_at")}),
    role_needs.NEEDED_VOLUMES.register(needed_volumes),
    role_needs.UNREAD_VOLUMES.register(unread_running_machines),
    role_needs.MOVES_LIVE.register(machine_losses.moves_live),
    role_needs.START_NEEDS.register(machines.of_starts),
    role_needs.LIVE_NEEDS.register(
        machines.of_migrations,
        live.refreshed_configuration,
        live.reported,
        live.parts_that_migrate,
    ),
    role_needs.MEMORY_NEEDS.register(live.same_processor),
    role_needs.IS_SAVED.register(is_saved),
    loses.DRAIN_REMARKS.register(stopped_by_drain),
    role_needs.STARTUP_MEMORY.register(machines.startup_memory),
    other_machines.OTHER_MACHINES.register(hosted_machines.other_machines),
    other_machines.UNREAD_HOSTS.register(hosted_machines.unread_hosts),
    margin.FAILED_READS.register(
        "host-unread",
        "nodes-without-address",
        "machine-hardware-unread",
        "processors-unread",
        "tpm-certificates-unread",
    ),
    relevance.IGNORED_KINDS.register(GuestService.kind, StoredFile.kind, UnconnectedClone.kind),
    relevance.IGNORED_FIELDS.register({VirtualMachine.kind: WITHOUT_EFFECT}),
    of_commands.FURTHER_VERDICTS.register(
        writes.verdict_on_space,
        hosted_machines.verdict_on_additions,
        hosted_machines.verdict_on_drift,
        current_data.verdict_on_data,
    ),
    data_losses.DATA_LOSSES.register(current_data.losses),
    apart.GUEST_CLUSTERS.register(hosted_machines.guest_clusters),
    votes.SERVER_NODES.register(hosted_machines.nodes_of_server),
    weakening.CHANGED_ITEMS.register_unique({SetMachine: changed_needs.changed_items}),
    disk_changes.USERS.register(users_of),
    disk_changes.OFFLINE_WARNINGS.register(offline_warnings),
    announced_stops.MACHINES.register(hosted_machines.hosted_machines),
)
"""A program that runs the simulator without Django installs these itself, and `STORED_CLASSES`."""

STORED_CLASSES = codec.register_classes(*ITEMS, *COMMANDS)
