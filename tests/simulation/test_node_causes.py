"""In storms of repeated and overlapping failures, a stated cause is the injected one, and downtimes are those of the
history. `pytest -s` prints how many causes are not known."""

from collections import Counter
from dataclasses import dataclass
from datetime import datetime, timedelta
from random import Random

import pytest

from clusters.domain.incidents.downtimes import down_periods
from clusters.domain.incidents.node_causes import NodeCause
from clusters.incidents.records import incident_of
from clusters.models import Transition
from clusters.presenters.incidents.failed_nodes import failed_nodes_of
from tests.support.watched_cluster import WatchedSimulation

STEPS = 14
NOTICED = timedelta(seconds=21)  # a second fault within the heartbeat timeout is as much the cause as the first
NOTICED_BY_ROLES = timedelta(seconds=61)


@dataclass
class Injected:
    nodes: tuple[str, ...]
    cause: NodeCause
    began_at: datetime
    cure: str
    stop_code: int = 0
    healed_at: datetime | None = None


def inject(chance, watched, nodes):
    node, now = chance.choice(nodes), watched.engine.moment()
    code = chance.randrange(1, 0x200)
    side = ",".join(chance.sample(nodes, max(len(nodes) // 2 - 1, 1)))
    line, fault = chance.choice(
        (
            (f"fail power {node}", Injected((node,), NodeCause.NO_SHUTDOWN, now, f"heal power {node}")),
            (
                f"fail power {node} stop_code={code:#x}",
                Injected((node,), NodeCause.CRASHED, now, f"heal power {node}", code),
            ),
            (f"fail isolate {node}", Injected((node,), NodeCause.LOST_CONTACT, now, f"heal isolate {node}")),
            (f"fail flap {node} seconds=40", Injected((node,), NodeCause.LOST_CONTACT, now, f"heal flap {node}")),
            # Which side continues depends on the votes that are left.
            (f"fail partition side={side}", Injected(tuple(nodes), NodeCause.LOST_CONTACT, now, "heal partition")),
            (f"shut-down-node {node} restart", Injected((node,), NodeCause.SHUT_DOWN, now, "")),
        )
    )
    watched.run(line)
    return fault


def storm(seed):
    chance = Random(seed)
    nodes = [f"N{number}" for number in range(1, chance.randint(2, 6) + 1)]
    profile, witness = chance.choice(("2008R2", "2012R2", "2019", "2025")), chance.choice(("share", "none"))
    machines = "".join(f"\nvm vm-{node} on={node} memory=2g csv=vol1" for node in nodes)
    watched = WatchedSimulation(f"cluster profile={profile} nodes={len(nodes)} witness={witness}\ncsv vol1{machines}")
    faults = []
    for _ in range(STEPS):
        active = [fault for fault in faults if fault.cure and not fault.healed_at]
        if active and chance.random() < 0.3 * len(active):
            cure = chance.choice(active).cure
            for fault in (fault for fault in active if fault.cure == cure):
                fault.healed_at = watched.engine.moment()
            watched.run(cure)
        else:
            faults.append(inject(chance, watched, nodes))
        if chance.random() < 0.15:
            watched.restart()
        watched.run("", chance.choice((1, 10, 30, 90, 200, 400)))
    watched.run("heal", 600)
    return watched, faults


def explains(fault, failure):
    absence = failure.absence
    # If the only other member is cut off, it can be the one that continues.
    is_of_peer = fault.cause is NodeCause.LOST_CONTACT and tuple(peer.name for peer in absence.peers) == fault.nodes
    if not (absence.node in fault.nodes or is_of_peer) or fault.began_at > absence.began_at + NOTICED:
        return False
    is_in_effect = fault.healed_at is None or fault.healed_at > absence.began_at - NOTICED
    is_new = fault.cause is NodeCause.LOST_CONTACT or fault.cure == "" or fault.began_at >= absence.evidence_since
    stop_code = failure.diagnosis.event.stop_code if failure.diagnosis.event else 0
    return is_in_effect and is_new and (fault.cause, fault.stop_code) == (failure.diagnosis.cause, stop_code)


def check_downtimes(watched, incident):
    for role in incident.roles:
        changes = Transition.objects.filter(cluster=watched.cluster, kind="role", key=role.id, what="status")
        starts = list(changes.filter(after="running").values_list("at", flat=True))
        for period in (period for period in down_periods(incident, role) if period.ended_at):
            assert period.ended_at in starts, (incident.number, role.id, period, starts)
            within = [at for at in starts if period.began_at + NOTICED_BY_ROLES < at < period.ended_at]
            assert not within, (incident.number, role.id, period, within)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(1, 201))
def test_the_stated_cause_is_the_injected_one_or_not_known(db, seed):
    watched, faults = storm(seed)
    causes = {}
    for incident in map(incident_of, watched.incidents()):
        check_downtimes(watched, incident)
        for failure in failed_nodes_of(watched.cluster, incident):
            cause = failure.diagnosis.cause
            is_right = cause is NodeCause.NOT_KNOWN or any(explains(fault, failure) for fault in faults)
            assert is_right, "\n".join(map(str, (failure, *faults)))
            if failure.absence.returned_at:
                causes[failure.absence.node, failure.absence.began_at] = cause.value
    print("causes:", dict(Counter(causes.values())))
