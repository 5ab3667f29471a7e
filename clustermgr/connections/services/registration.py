"""Adds, changes and removes clusters together with their connection: options and keys in one transaction.

The wizard and the command `addcluster` both use these functions, also to read the host keys of the nodes and to test
the connection before anything is stored.
"""

import asyncio
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from django.contrib.admin.models import ADDITION, CHANGE, DELETION, LogEntry
from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Q

from clusters.audit.changes import record_change
from clusters.contract.access_checks import AccessFinding, AccessVerdict, ConnectionTests, HostKey, Secrets
from clusters.contract.backend import Refused
from clusters.contract.delegation import delegation_of
from clusters.credentials import of_clusters as credentials
from clusters.credentials.of_clusters import Secret
from clusters.domain.commands import RenameCluster
from clusters.domain.editing.cluster_changes import name_refusal
from clusters.domain.messages import Message, say
from clusters.domain.operations import OPEN
from clusters.domain.times import pauses
from clusters.forms.time_zones import own_zone
from clusters.ledger import cluster_names, lease, notify
from clusters.models import Cluster, Operation
from clusters.operations import approvals, connections, services

MAX_SECONDS = 60  # a user is waiting for the page
CLEAN_UP_TIME = timedelta(seconds=10)  # the constraint of a move is removed some observations after its end
RESERVED = frozenset({"add"})
"""Slugs that are addresses of other pages."""


@dataclass(frozen=True, slots=True)
class Registration:
    """The data of a cluster to add. `keys` are the new keys and passwords, by the names that the options use."""

    slug: str
    name: str
    backend: str
    options: Mapping[str, Any]
    keys: Mapping[str, Secret] = field(default_factory=dict)
    fields: Mapping[str, str] = field(default_factory=dict)


def add(plan: Registration, by: User | None = None) -> Cluster:
    """Add the cluster, by default in the time zone of the console. A controller starts within a second. Raises
    IntegrityError (slug in use), services.Refused (name in use), keyring.UnreadableSecret."""
    fields = {"time_zone": own_zone(), **plan.fields}
    with transaction.atomic():
        cluster = services.add_cluster(plan.slug, plan.name, plan.backend, dict(plan.options), **fields)
        if reason := name_in_use(plan.name, cluster):
            raise services.Refused(reason)
        for name, key in plan.keys.items():
            credentials.save(cluster, name, key)
        _log_change(by, cluster, ADDITION, plan.options)
    return cluster


def change(cluster: Cluster, options: Mapping[str, Any], keys: Mapping[str, Secret], by: User | None = None) -> None:
    """Change the connection, and delete keys that the options no longer name. Raises keyring.UnreadableSecret."""
    names = {name for name in {*cluster.options, *options} if cluster.options.get(name) != options.get(name)}
    before, after = (f"delegation: {delegation_of(version) or 'off'}" for version in (cluster.options, options))
    with transaction.atomic():
        if before != after:  # of other options, the audit log has only the names
            record_change(cluster, "changed", {"before": [before], "after": [after]})
        cluster.options = dict(options)
        cluster.save(update_fields=["options"])
        for name, key in keys.items():
            credentials.save(cluster, name, key)
        for name in {credentials.KEY, credentials.JUMP_KEY} - credential_names(options):
            credentials.delete(cluster, name)
        _log_change(by, cluster, CHANGE, {*names, *(f"new {name}" for name in keys)})
        _restart_controller(cluster)


def allows_actions(cluster: Cluster) -> bool:
    """Return whether the console may change a real cluster. Only for Windows does a missing option mean read-only."""
    if cluster.backend == "windows":
        return cluster.options.get("acts") is True
    return bool(cluster.options.get("acts", True))


def name_in_use(name: str, of: Cluster | None = None) -> Message:
    """Return that another cluster in the console has this name, in whatever letter case, or NOTHING."""
    return cluster_names.name_in_use(name, of.pk if of else None)


def rename(cluster: Cluster, name: str, by: User) -> None:
    """Change the name in the console, and that of a simulated cluster itself. Its address stays. Raises Refused."""
    if reason := name_refusal(name):
        raise services.Refused(reason)
    if name == cluster.name:
        return
    if reason := name_in_use(name, cluster):
        raise services.Refused(reason)
    with transaction.atomic():
        if connections.is_simulated(cluster.backend):
            services.request(cluster, RenameCluster(name), by)
        elif reason := name_in_use(name, cluster):  # again, under its lock
            raise services.Refused(reason)
        Cluster.objects.filter(pk=cluster.pk).update(name=name)
        record_change(cluster, "changed", {"before": [f"name: {cluster.name}"], "after": [f"name: {name}"]})
        _log_change(by, cluster, CHANGE, {"name"})
        # The connection to a real cluster contains the name.
        if not connections.is_simulated(cluster.backend):
            _restart_controller(cluster)


def set_time_zone(cluster: Cluster, time_zone: str, by: User) -> None:
    """Change the time zone of patching runs, failback windows and alerts."""
    if time_zone == cluster.time_zone:
        return
    with transaction.atomic():
        cluster.time_zone = time_zone
        cluster.save(update_fields=["time_zone"])
        _log_change(by, cluster, CHANGE, {"time_zone"})
        _restart_controller(cluster)


def set_enabled(cluster: Cluster, enabled: bool, by: User | None = None) -> None:
    """Enable or disable the cluster. Its data stays. The time of a simulated cluster stops while it is disabled."""
    with transaction.atomic():
        cluster.enabled = enabled
        cluster.save(update_fields=["enabled"])
        _log_change(by, cluster, CHANGE, {"switched on" if enabled else "switched off"})
        _restart_controller(cluster)


def count_unfinished(cluster: Cluster, now: datetime) -> int:
    """Return the number of operations after which the console still has to remove its constraints from the cluster.

    If the cluster does not respond, the number is 0, because waiting would not help.
    """
    if connections.is_simulated(cluster.backend) or services.connection_error(cluster):
        return 0
    operations = Operation.objects.filter(cluster=cluster)
    return operations.filter(Q(status__in=list(OPEN)) | Q(ended_at__range=pauses.begun(CLEAN_UP_TIME, now))).count()


def remove(cluster: Cluster, by: User | None = None, *, is_approved: bool = False) -> None:
    """Delete the cluster with its history and keys. A real cluster is not changed, a simulated one is gone.

    Raises Refused, AwaitsApproval.
    """
    if by and not is_approved:
        with transaction.atomic():
            services.require_unprotected(cluster)
        approvals.require(cluster, by, approvals.removal(cluster))
    with transaction.atomic():
        # Before the deletion, while the cluster still has its id.
        _log_change(by, cluster, DELETION, ())
        services.remove_cluster(cluster, is_approved=is_approved)


def node_options(options: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the connection options of each node by name; none for a simulated cluster, where "nodes" is a number."""
    nodes = options.get("nodes")
    return dict(nodes) if isinstance(nodes, Mapping) else {}


def credential_names(options: Mapping[str, Any]) -> frozenset[str]:
    """Return the names of the stored keys that the options use."""
    parts = [options, options.get("jump"), *node_options(options).values()]
    return frozenset(str(part["credential"]) for part in parts if isinstance(part, Mapping) and part.get("credential"))


def secrets(keys: Mapping[str, Secret], cluster: Cluster | None = None) -> Secrets:
    """Return a function that finds the new and the stored keys by name. It raises Refused for a key it cannot read."""
    by_name: dict[str, str | Message] = credentials.decrypt_all(cluster) if cluster else {}
    by_name |= {name: key.text for name, key in keys.items()}

    async def secret(name: str) -> str:
        key = by_name.get(name, credentials.missing(name))
        if isinstance(key, Message):
            raise Refused(key)
        return key

    return secret


async def host_keys(backend: str, options: Mapping[str, Any], find_key: Secrets) -> Mapping[str, HostKey | Message]:
    """Return the host keys that the machines have now, see `ConnectionTests`. Raises Refused."""
    try:
        async with asyncio.timeout(MAX_SECONDS):
            return await (await _connection_tests(backend)).host_keys(options, find_key)
    except TimeoutError as error:
        raise Refused(say("tests-too-slow", seconds=MAX_SECONDS)) from error


async def tests(backend: str, options: Mapping[str, Any], find_key: Secrets) -> Mapping[str, tuple[AccessFinding, ...]]:
    """Test the connection, see `ConnectionTests`. Raises Refused."""
    try:
        async with asyncio.timeout(MAX_SECONDS):
            return await (await _connection_tests(backend)).tests(options, find_key)
    except TimeoutError as error:
        raise Refused(say("tests-too-slow", seconds=MAX_SECONDS)) from error


def passed(found: Mapping[str, tuple[AccessFinding, ...]]) -> bool:
    """Whether there was at least one test and none failed."""
    verdicts = [finding.verdict for findings in found.values() for finding in findings]
    return bool(verdicts) and AccessVerdict.FAILED not in verdicts


async def _connection_tests(backend: str) -> ConnectionTests:
    tests = await asyncio.to_thread(connections.connection_tests, backend)  # the first call loads the backends
    if tests is None:
        raise Refused(say("needs-no-connection"))
    return tests


def _log_change(by: User | None, cluster: Cluster, action: int, names: Iterable[str]) -> None:
    """Record the change in the history of the administration pages: the names of options, never their values."""
    if by:
        LogEntry.objects.log_actions(by.pk, [cluster], action, ", ".join(sorted(names)), single_object=True)


def _restart_controller(cluster: Cluster) -> None:
    # The controller has the old options. Without its lease it stops at its next write, and a new one starts.
    lease.revoke(cluster.pk)
    transaction.on_commit(partial(notify.operation_requested, cluster.pk, 0))
