"""How often a password reaches a domain that counts wrong ones as Active Directory does."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from datetime import UTC, datetime

import pytest

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting import logons as module
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.logons import LogonAnswer, Logons
from tests.backends.windows.connecting import StoredPassword

HOUR = 3600
NODES = {"N1": {}, "N2": {}, "N3": {}, "N4": {}}


class Site:
    """Each round is a new process, which wants to log on to all nodes."""

    def __init__(self):
        self.now, self.store, self.refusing, self.refused_at, self.accepting = 1e9, StoredPassword("p"), (), [], set()
        self.settings = parse_options({"user": "CORP\\console", "nodes": NODES})

    def process(self):
        return Logons(self.settings.user, "p", self.store)

    def log_on(self, address, settings, logons):
        with suppress(RemotingError), logons.attempt(address, settings) as logon:
            if address.name in self.refusing:
                logon.answer = LogonAnswer.REFUSED_BY_NODE
                self.refused_at.append(self.now)
            else:
                logon.answer = LogonAnswer.ACCEPTED
                self.accepting.add(address.name)

    def run(self, hours, logons=None):
        for _ in range(hours * 30):
            for address in self.settings.nodes:
                self.log_on(address, self.settings, logons or self.process())
            self.now += 120

    def highest_count(self, reset_s):
        counts, last = [0], 0
        for at in self.refused_at:
            counts.append(counts[-1] + 1 if at - last <= reset_s else 1)
            last = at
        return max(counts)


@pytest.fixture
def site(monkeypatch):
    site = Site()
    monkeypatch.setattr(clock, "now", lambda: datetime.fromtimestamp(site.now, UTC))
    return site


def test_a_wrong_password_stays_below_a_threshold_of_three_across_restarts(site):
    site.refusing = NODES
    site.run(72)
    assert (site.highest_count(HOUR), site.highest_count(24 * HOUR)) == (2, 7)
    site.refusing = ()
    site.run(26)
    assert site.accepting == set(NODES)


def test_the_limit_holds_in_a_process_without_its_database(site):
    def is_away(*_):
        raise OSError

    site.refusing, site.store.change, site.store.refusals = NODES, is_away, is_away
    site.run(2, site.process())
    assert (len(site.refused_at), site.highest_count(HOUR)) == (3, 2)


def test_a_try_counts_if_its_process_ends_before_the_answer(site):
    site.refusing = NODES
    site.log_on(site.settings.nodes[0], site.settings, site.process())
    with pytest.raises(SystemExit), site.process().attempt(site.settings.nodes[1], site.settings):  # noqa: PT012
        site.now += 60
        site.run(1)
        raise SystemExit
    assert len(site.refused_at) == 1


@pytest.mark.parametrize("user", [".\\admin", "admin", "N2\\admin"])
def test_other_nodes_do_not_prove_the_password_of_a_local_account(site, user):
    site.settings, site.refusing = parse_options({"user": user, "nodes": NODES}), {"N2"}
    site.run(4)
    assert (site.highest_count(HOUR), site.accepting) == (2, {"N1", "N3", "N4"})


def test_a_responding_node_is_asked_before_the_next_one_that_starts(site):
    site.refusing, logons = {"N1", "N2", "N3"}, site.process()
    logons.note_response(site.settings.nodes[3], site.settings, site.log_on)
    site.run(1, logons)
    assert not logons.is_refused
    assert [logons.is_refused_by(address) for address in site.settings.nodes] == [True, True, True, False]
    assert 3 * 6 <= len(site.refused_at) <= 3 * 12


@pytest.mark.parametrize("users", [("svc@ad.one.test", "svc@ad.two.test"), ("AD\\svc", "AD\\svc")])
def test_another_domain_with_the_same_short_name_does_not_prove_the_password(site, users):
    site.settings = parse_options({"user": users[0], "nodes": NODES})
    other = parse_options({"user": users[1], "nodes": {"M1": {}}})
    site.refusing, logons = NODES, site.process()
    logons.note_response(other.nodes[0], other, site.log_on)
    site.run(4, logons)
    assert (site.highest_count(HOUR), len(site.refused_at), site.accepting) == (2, 4, {"M1"})


@pytest.mark.parametrize("overlapping", [3, 4])
def test_overlapping_refusals_stay_below_a_threshold_of_five(site, monkeypatch, overlapping):
    monkeypatch.setattr(module, "TRUSTED_OVERDUE_SECONDS", -1)
    logons = site.process()
    site.log_on(site.settings.nodes[0], site.settings, logons)
    site.refusing = NODES
    with suppress(RemotingError), ExitStack() as begun:
        for address in site.settings.nodes[:overlapping]:
            begun.enter_context(logons.attempt(address, site.settings)).answer = LogonAnswer.REFUSED_BY_NODE
    site.run(1, logons)
    assert overlapping + len(site.refused_at) == 4


def test_any_refusal_of_a_local_account_ends_a_test(site):
    site.settings, site.refusing = parse_options({"user": "admin", "nodes": NODES}), {"N2"}
    site.run(1, logons := Logons("admin", "p"))
    assert (logons.is_refused, len(site.refused_at)) == (True, 1)


def test_many_clusters_that_log_on_together_send_a_changed_password_at_most_four_times(site, monkeypatch):
    monkeypatch.setattr(clock, "monotonic", lambda: site.now)
    logons, sent = site.process(), []
    site.log_on(site.settings.nodes[0], site.settings, logons)

    def log_on(number):
        settings = parse_options({"user": "CORP\\console", "nodes": {f"C{number}": {}}})
        with suppress(RemotingError), logons.attempt(settings.nodes[0], settings) as logon:
            sent.append(number)
            with logons._changed:  # lets the other clusters begin
                logons._changed.wait(0.1)
            logon.answer = LogonAnswer.REFUSED_BY_NODE

    with ThreadPoolExecutor(20) as threads:
        list(threads.map(log_on, range(20)))
    assert 2 <= len(sent) <= 4
