"""Random work and faults. A level above planned that lasts an hour has an incident, and no plan outlasts its limit."""

from contextlib import suppress
from random import Random

import pytest

from clustermgr.backends.simulator.scenario.language import ScenarioError
from clusters.domain.incidents.conditions.plans import FROM_OUTSIDE, PAUSE
from clusters.presenters.lists.summary import summarize
from tests.clusters.incidents.levels.test_failover_clusters import SETUP
from tests.clusters.incidents.levels.watch import HOUR, MINUTE, LabWatch

LINES = """\
pause {node} drain | pause {node} | resume {node} | resume {node} failback | stop-node {node} | start-node {node}
shut-down-node {node} restart | stop-cluster | start-cluster | stop {role} | start {role} | move {role}
take-offline vol1 | bring-online vol1 | take-offline files.service | take-offline files.ip
set disk vol1 maintenance={switch} | set disk vol1 redirected={switch} | set role {role} possible_owners={node}
fail power {node} | fail isolate {node} | fail link {node}@iscsi | fail link {node}@lan | fail witness
fail storage-path {node} | fail volume vol1 | fail guest-hang web | fail guest-crash db | fail start-fails db.vm
heal | heal | heal | heal"""


def line(chance):
    text = chance.choice([part.strip() for row in LINES.splitlines() for part in row.split("|")])
    names = {"node": ("N1", "N2", "N3"), "role": ("web", "db", "files"), "switch": ("on", "off")}
    return text.format(**{name: chance.choice(values) for name, values in names.items()})


def storm(watch, seed):
    chance, story = Random(seed), []
    for _ in range(4):
        for _ in range(chance.randint(1, 3)):
            story.append(line(chance))
            with suppress(ScenarioError):
                watch.run(story[-1], chance.choice((MINUTE / 6, MINUTE)))
        if chance.random() < 0.5:
            watch.restart()
        watch.wait(5 * MINUTE)
        before = summarize(watch.loaded())
        watch.wait(HOUR + MINUTE)
        after = summarize(watch.loaded())
        lasting = {issue.title for issue in before.issues}
        assert [issue.title for issue in after.issues if issue.title in lasting and not issue.cause] == [], story
        assert watch.incidents or watch.level in ("ok", "planned") or before.severity < 2, story
        assert watch.level in ("critical", "unknown") or not (after.down_roles or after.unknown_roles), story
        for work in set(after.work) & set(before.work):  # nothing was requested in the console
            assert work.until - work.since == PAUSE > FROM_OUTSIDE, (work, story)


@pytest.mark.thorough
@pytest.mark.parametrize("backend", ["simulator", "windows"])
@pytest.mark.parametrize("seed", range(40))
def test_nothing_stays_silent(db, monkeypatch, seed, backend):
    storm(LabWatch(monkeypatch, backend, SETUP), seed)
