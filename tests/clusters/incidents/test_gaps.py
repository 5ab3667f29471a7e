"""What happened while the console could not see a cluster is told afterwards, and nothing is invented."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import composing
from clustermgr.alerts.services.report import report
from clusters.api.tasks.incident_values import describe_incident
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.incidents.gaps import RESTORED
from clusters.domain.items import key_of
from clusters.domain.keys import Key
from clusters.domain.log import Level, LogEntry
from clusters.domain.messages import say
from clusters.incidents import records
from clusters.incidents.evaluator import Evaluator
from clusters.ledger import ledger, snapshots
from clusters.models import Grant, Ledger
from clusters.presenters.incidents.listing import present_incident_line
from tests.alerts.delivery.conftest import add_address
from tests.clusters.incidents.test_node_logs import text_for
from tests.support.watched_cluster import WatchedSimulation
from vms.domain.items import VirtualMachine

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

SETUP = """cluster profile=2025 nodes=3
csv vol1 on=N1
vm web on=N1 csv=vol1
vm db on=N2 csv=vol1"""


class Blindable(WatchedSimulation):
    """A cluster that passes for a real one. Its events are not reported, so only its state and its nodes tell."""

    mode = "seen"  # or "silent", or "off" for the console

    def _observe(self):
        at = self.engine.moment()
        if self.mode == "silent":
            last = snapshots.current(self.cluster.pk)
            unknown = replace(last.state.cluster, has_quorum=None)
            state = last.state.with_changes([(key_of(unknown), unknown)])
            silence = Observation(last.at, state, sources=(Source(MAIN_SOURCE, None, say("backend-failed")),))
            self.now = at
            ledger.commit(self.cluster.pk, self._term, silence, (), at, self._pace)
            self._evaluator.evaluate(Ledger.objects.get(cluster=self.cluster), {}, at)
        elif self.mode == "seen":
            state = self.engine.state()
            state = state.with_changes([(key_of(state.cluster), replace(state.cluster, traits=()))])
            self.store(Observation(at, state, sources=(Source(MAIN_SOURCE, at),), has_own_log=True))
            self.read_logs(self)

    def blind(self, mode, *steps):
        """Let these lines happen unseen, each with the seconds that follow it. Then observe until all is reviewed."""
        self.wait(60)
        self.mode = mode
        self.wait(60)
        for line, seconds in steps:
            self.run(line, seconds)
        self.mode = "seen"
        if mode == "off":
            self.restart()
        self.wait(90)

    def wait(self, seconds):
        for _ in range(seconds // 15):
            self.run("run 0s", 15)

    def told(self, rule="no-response"):
        """Return the sentences of the list, and its count of roles."""
        line = present_incident_line(self.cluster, self.incidents().get(rule=rule))
        return "".join("TIME" if part.at else part.text for part in line.meanwhile), line.roles

    def messages(self):
        self.wait(240)
        composing.compose("a-test", self.now)
        return list(AlertMessage.objects.values_list("incident__rule", "stage"))


@pytest.fixture
def watched(monkeypatch):
    found = Blindable(SETUP)
    monkeypatch.setattr(timezone, "now", found.engine.moment)
    add_address("All", "email", "all@corp.example")
    AlertAddress.objects.update(created_at=found.now)
    return found


POWER_CUT = (("fail power N1 N2 N3", 60), ("heal", 180))
RESTARTED = "All 3 nodes booted at TIME. db, web were restarted, and were down for up to 4 min."


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("mode", "rule"), [("silent", "no-response"), ("off", "unobserved-failure")])
def test_a_power_cut_is_told_everywhere(watched, mode, rule):
    watched.blind(mode, *POWER_CUT)
    text, count = watched.told(rule)
    assert text == RESTARTED
    assert count == "2"
    assert watched.messages() == [(rule, AlertStage.OVER)]
    row = watched.incidents().get()
    message = report(row, AlertStage.OVER)
    assert message.subject.endswith("2 roles restarted")
    pages = (text_for(Grant.Tier.OPERATOR, watched, url) for url in (watched.url(), "/incidents/", "/handover/"))
    for shown in (message.lead, *pages):
        assert "All 3 nodes booted at" in shown
        assert "db, web were restarted" in shown
    assert re.search(r"web Restarted on N\d ≤ 4 min", text_for(Grant.Tier.OPERATOR, watched, watched.url()))
    described = describe_incident(watched.cluster, row, {})
    assert (described["roles_known"], len(described["booted_nodes"])) == (True, 3)
    assert all(180 < role["max_downtime_s"] < 240 for role in described["roles"])


def test_machines_that_start_after_the_response_count_also_for_another_process(watched):
    watched.wait(60)
    watched.mode = "silent"
    watched.run("fail power N1 N2 N3", 60)
    watched.wait(60)
    watched.restart()
    watched.run("heal")
    while not watched.engine.state().cluster.has_quorum:
        watched.run("run 0s", 1)
    watched.mode = "seen"
    watched.run("run 0s")
    assert "2 roles were not running when the console saw the cluster again." in watched.told()[0]
    assert watched.told()[1] == "unknown"
    watched.restart()
    watched.wait(120)
    assert watched.told()[0] == RESTARTED


def test_a_second_gap_leaves_the_boots_and_the_roles_of_the_first(watched):
    watched.blind("silent", *POWER_CUT)
    first = describe_incident(watched.cluster, watched.incidents().get(), {})
    watched.blind("silent")
    (earlier,) = describe_incident(watched.cluster, watched.incidents().get(), {})["earlier_failures"]
    assert (earlier, len(earlier["booted_nodes"])) == ({name: first[name] for name in earlier}, 3)
    page = text_for(Grant.Tier.OPERATOR, watched, watched.url())
    assert sorted(re.findall(r"(N\d) booted\.", page)) == ["N1", "N2", "N3"]
    assert "web down for ≤ 4 min" in page


def test_a_connection_problem_with_a_live_migration_interrupts_nothing(watched):
    watched.blind("silent", ("live-migrate web to=N3", 30))
    assert watched.told() == ("No node booted. No role was interrupted.", "none")
    changed_at = watched.incidents().get().changed_at
    watched.wait(600)
    row = watched.incidents().get()
    assert records.incident_of(row).gap.is_final
    assert row.changed_at == changed_at
    assert watched.messages() == []


def test_a_machine_that_somebody_has_reset_is_no_failure(watched):
    watched.blind("silent", ("reset web", 60))
    expected = "No node booted. The uptime of 1 virtual machine began again, without a known failure."
    assert watched.told() == (expected, "unknown")


def test_patching_without_a_console_is_no_incident(watched):
    steps = (("pause N1", 120), ("shut-down-node N1 restart", 180), ("resume N1", 10), ("reset web", 60))
    watched.blind("off", *steps)
    watched.wait(600)
    assert not watched.incidents().exists()


def test_an_empty_node_that_crashed_without_a_console_is_told_once(watched):
    watched.blind("off", ("fail power N3", 60), ("heal", 400))
    watched.restart()
    watched.wait(60)
    assert watched.told("unobserved-failure") == ("N3 booted at TIME. No role was interrupted.", "none")


def test_nodes_that_cannot_be_read_are_not_said_to_have_kept_running(watched):
    watched.is_readable = False
    watched.blind("silent", *POWER_CUT)
    assert watched.told()[0].startswith("The console is reading the logs of the nodes.")
    watched.wait(600)
    text, count = watched.told()
    assert text.startswith("It is not known whether nodes booted. The uptime of 2 virtual machines began again")
    assert count == "unknown"


def test_machines_that_were_saved_with_their_nodes_are_resumed(watched):
    watched.blind("silent", ("stop-cluster", 60), ("fail power N1 N2 N3", 10), ("heal", 120), ("start-cluster", 90))
    assert "db, web were resumed" in watched.told()[0]
    assert "All 2 roles were resumed" in text_for(Grant.Tier.OPERATOR, watched, watched.url(rule="no-response"))


def test_a_start_time_that_only_a_clock_has_shifted_is_no_restart(watched):
    watched.wait(600)
    watched.mode = "silent"
    machine = watched.engine.state().find(VirtualMachine, "web")
    watched.engine.change(machine, started_at=machine.started_at + timedelta(minutes=5))
    watched.blind("silent")
    assert watched.told()[1] == "none"


def test_an_incident_of_an_older_version_does_not_claim_that_no_role_was_affected(watched):
    watched.blind("silent", *POWER_CUT)
    row = watched.incidents().get()
    del row.summary[records.GAP]
    row.roles = []
    row.save()
    assert watched.told() == ("It is not known whether roles were interrupted.", "unknown")
    assert "It is not known whether roles were interrupted" in text_for(Grant.Tier.OPERATOR, watched, watched.url())


@pytest.mark.thorough
def test_a_lost_quorum_after_a_silence_counts_from_the_last_response(watched):
    watched.wait(60)
    watched.mode = "silent"
    watched.run("fail power N1 N2 N3", 60)
    watched.wait(600)
    watched.run("heal power N1", 90)
    watched.mode = "seen"
    watched.wait(60)
    watched.run("heal", 240)
    assert "db, web were restarted, and were down for up to 1" in watched.told()[0]
    page = text_for(Grant.Tier.OPERATOR, watched, watched.url(rule="quorum", highest_level=3))
    assert "All 3 nodes booted between" in page
    assert re.search(r"They were down for up to 1\d min", page)


def test_a_machine_with_the_event_of_its_restore_is_resumed(watched):
    watched.blind("silent", *POWER_CUT)
    at = watched.now - timedelta(seconds=100)
    restored = LogEntry(at, Level.INFORMATION, RESTORED, Key("role", "web"), (("vm", "web"),))
    watched.store(Observation(watched.now, snapshots.current(watched.cluster.pk).state, log=(restored,)))
    watched.wait(30)
    assert re.search(r"db was restarted, .* web was resumed, ", watched.told()[0])


def test_a_later_restart_changes_nothing_that_was_told(watched):
    watched.blind("silent", *POWER_CUT)
    told = watched.told()
    watched.run("reset web")
    watched.wait(60)
    assert watched.told() == told


def test_a_gap_is_not_ended_by_a_snapshot_from_before_it(watched, monkeypatch):
    """After a start, the first observation can be stored while the incidents of the old state are evaluated."""
    watched.wait(60)
    head = Ledger.objects.get(cluster=watched.cluster)
    old = snapshots.at_head(head)
    evaluate, at_head = Evaluator.evaluate, snapshots.at_head

    def late(evaluator, *values):
        monkeypatch.setattr(Evaluator, "evaluate", evaluate)
        monkeypatch.setattr(snapshots, "at_head", lambda head: old)
        evaluate(evaluator, *values)
        monkeypatch.setattr(snapshots, "at_head", at_head)

    watched.mode = "off"
    watched.run("fail power N1", 60)
    watched.run("heal", 180)
    watched.mode = "seen"
    watched.restart()
    monkeypatch.setattr(Evaluator, "evaluate", late)
    watched.wait(90)
    assert watched.told("unobserved-failure")[0].startswith("N1 booted at TIME. web was restarted")
