"""Two clusters of the lab in the browser. The console is killed during each action, before it gets the answer."""

import re
import threading

import pytest
from playwright.sync_api import expect

from clustermgr.backends.windows.remoting.runspace import ABANDONED_SECONDS
from clusters.domain.items import Role
from tests.backends.windows.acting.cases.replication import NAME, TEST
from tests.backends.windows.browser.test_cluster import shows
from tests.support.browser.administrator import Administrator
from tests.support.browser.choosing import choose
from tests.support.console_process import Console
from tests.winlab.ids import group_id
from tests.winlab.lab import Lab
from tests.winlab.server.output import Pause
from vms.domain.items import Power, VirtualMachine

pytestmark = [pytest.mark.browser, pytest.mark.thorough, pytest.mark.timeout(1200)]
SET_UP = """
from clusters.credentials import of_clusters as credentials
from clusters.models import Cluster
from clusters.operations import services
for demo in Cluster.objects.all():
    services.remove_cluster(demo)
for slug, name, options in zip(("main", "spare"), ("Main site", "Spare site"), {options!r}):
    cluster = services.add_cluster(slug, name, "windows", options)
    credentials.save(cluster, credentials.PASSWORD, credentials.Password({password!r}))
"""
WAIT_SECONDS = 150


@pytest.fixture(scope="module")
def labs():
    primary, replica = Lab.pair(nodes=2, machines=1)
    with primary, replica:
        primary.follow_real_time()
        replica.follow_real_time()
        yield {"main": primary, "spare": replica}


@pytest.fixture(scope="module")
def console(tmp_path_factory, labs):
    installed = Console(tmp_path_factory.mktemp("replication")).prepare()
    options = [lab.options(acts=True) for lab in labs.values()]
    installed.manage("shell", "-c", SET_UP.format(options=options, password=labs["main"].password))
    with installed.serve() as serving:
        yield serving
    assert "Traceback" not in installed.errors


def withhold_answers(lab, functions):
    """Return an event for each function, which is set when a node has carried it out. The node never answers."""
    done = {name: threading.Event() for name in functions}

    def withhold(_node, steps, output):
        yield from output
        if event := done.get(steps[0][0]):
            event.set()
            yield Pause(WAIT_SECONDS)

    lab.set(distortions=(withhold,))
    return done.values()


class Day:
    def __init__(self, page, console, labs):
        self.admin, self.page, self.console, self.labs = Administrator(page, None), page, console, labs

    def sees(self, address, text):
        self.admin.begins_at(address)
        self.admin.sees(text, within_seconds=WAIT_SECONDS)

    def cuts_link(self, hours):
        self.labs["main"].run("fail replication-link")
        for lab in self.labs.values():
            lab.advance(hours * 3600)

    def acts(self, slug, action, *functions):
        """Each of these calls is followed by a kill, and is sent only once."""
        lab = self.labs[slug]
        lab.commands.calls.clear()
        arrivals = withhold_answers(lab, functions)
        self.admin.begins_at(f"/clusters/{slug}/roles/{group_id(NAME)}")
        choose(self.page, action)
        expect(self.page.locator("#ask")).to_be_visible()
        if action == "stop-test-failover":
            self.admin.clicks_on("#ask [name=result][value=worked]")
        self.admin.confirms()
        self.page.goto("about:blank")  # an open page would log its lost connection as an error
        abandoned = []
        for arrival in arrivals:
            assert arrival.wait(WAIT_SECONDS)
            self.console.kill()
            nodes = [node for site in self.labs.values() for node in site.nodes.values()]
            abandoned += [session for node in nodes for session in list(node.sessions.values())]
            self.console.serve(self.console.port)
        self.admin.begins_at(f"/clusters/{slug}/operations/")
        expect(self.admin.row(NAME).first).to_contain_text("Done", timeout=1000 * WAIT_SECONDS)
        # So many kills within the idle timeout would use up MaxShellsPerUser, so that time passes here.
        for session in abandoned:
            session.used_at -= ABANDONED_SECONDS
        assert tuple(steps[0][0] for _node, steps in lab.commands.calls) == functions
        return lab.engine.facts.role(NAME).replication


def test_a_cut_link_is_repaired_and_a_failover_is_tested(sign_in, console, labs):
    day = Day(sign_in(), console, labs)
    spare = labs["spare"].engine.facts
    for slug in labs:
        day.sees(f"/clusters/{slug}/roles/", NAME)
    day.sees("/replication/", "Spare site")

    day.cuts_link(hours=2)
    day.sees("/incidents/", NAME)
    shows(day.page, "replication-incident")
    day.sees("/replication/", re.compile(r"2\sh"))
    shows(day.page, "replication-cut")
    labs["main"].run("heal replication-link")
    assert day.acts("main", "resume-replication", "Set-WsfcReplication").state == "replicating"

    assert day.acts("spare", "start-test-failover", "Start-WsfcTestFailover", "Start-WsfcTestMachine").test
    machine = spare.find(VirtualMachine, TEST)
    assert (machine.power, [adapter.switch for adapter in machine.adapters]) == (Power.RUNNING, [""])
    day.sees("/clusters/spare/roles/", TEST)
    assert day.acts("spare", "stop-test-failover", "Stop-WsfcTestFailover").state == "replicating"
    assert spare.find(Role, TEST) is None
    day.sees("/replication/", "It worked")
    shows(day.page, "replication-tested")

    day.cuts_link(hours=7)
    labs["main"].run("heal replication-link")
    day.sees(f"/clusters/main/roles/{group_id(NAME)}", "Resynchronization is required")
    assert day.acts("main", "resynchronize-replication", "Set-WsfcReplication").state in ("resyncing", "replicating")
    labs["main"].advance(60)
    assert day.acts("main", "pause-replication", "Set-WsfcReplication").state == "paused"
