"""The page and the command of the self-test, and the worker that runs it."""

import asyncio
import json
import re
from datetime import timedelta
from io import StringIO

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.connections.models import SelfTestRun
from clustermgr.connections.services import self_tests
from clustermgr.connections.worker import SelfTestWorker
from clustermgr.server.backend_table.real import SELF_TESTS
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.self_tests import SelfTestReport, SelfTestSection
from clusters.credentials import of_clusters as credentials
from clusters.domain.messages import say
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster, Credential
from clusters.operations import services
from clusters.workers.run_claims import ABANDONED, MAX_ATTEMPTS
from tests.support.source_code import ROOT
from tests.winlab.lab import Lab

pytestmark = pytest.mark.django_db(transaction=True)
HOSTILE = "<img src=x onerror=alert(1)>"
FINDING = AccessFinding("session", AccessVerdict.FAILED, say("windows-call-refused", node=HOSTILE, reason=HOSTILE))


@pytest.fixture
def root():
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


@pytest.fixture
def cluster():
    return services.add_cluster("hv", "Hyper-V cluster", "windows")


@pytest.fixture
def lab(cluster):
    with Lab.sized(nodes=2, machines=2) as lab:
        Cluster.objects.update(options=lab.options())
        credentials.save(cluster, credentials.PASSWORD, credentials.Password(lab.password))
        yield lab


@pytest.fixture
def script(monkeypatch):
    """Return a function that says what the test of the backend does."""

    def use(body):
        async def run(options, secrets, mark_refused, progress, listen_s):
            await body(progress)
            return SelfTestReport((SelfTestSection(HOSTILE, (FINDING,)),), "{}")

        monkeypatch.setitem(SELF_TESTS, "windows", run)

    use(lambda _progress: asyncio.sleep(0))
    return use


def address(part=""):
    return reverse(f"connection-self-test{part}", args=["hv"])


def page(client) -> str:
    return client.get(address()).content.decode()


def step(process="one"):
    async_to_sync(SelfTestWorker(process, listen_s=0, pause_s=0.01).step)()


@pytest.mark.thorough
def test_button_runs_the_test_and_the_page_offers_its_recording(root, lab):
    assert "Not tested yet" in page(root)
    assert root.get(address("-recording")).status_code == 404
    for _click in range(2):
        root.post(address("-switch"))
    assert "Waiting to start." in root.get(address("-progress"), headers={"HX-Request": "true"}).content.decode()
    step()
    assert root.get(address("-progress"), headers={"HX-Request": "true"}).headers["HX-Refresh"] == "true"
    assert "NTLM over HTTPS works with the JEA endpoint WsfcConsole." in page(root)
    assert "it is not known whether notifications arrive" in page(root)
    download = root.get(address("-recording"))
    assert download.headers["Content-Disposition"].startswith('attachment; filename="self-test-')
    assert len(json.loads(download.content)["sessions"]) == 2


@pytest.mark.slow
def test_refused_password_is_marked_and_not_sent_again(root, lab):
    lab.password = "changed"
    for expected in ("Windows refused the account", "The stored password was refused."):
        root.post(address("-switch"))
        step()
        assert expected in page(root)
    assert Credential.objects.get().refused_at
    assert lab.total("refused_logons") == 1


def test_names_stay_text(root, cluster, script):
    root.post(address("-switch"))
    step()
    assert "<img" not in page(root).partition("<main")[2]
    assert page(root).count("&lt;img") == 3


def test_test_of_a_stopped_console_starts_again(root, cluster, script):
    root.post(address("-switch"))
    SelfTestRun.objects.update(process="other", attempts=1, seen_at=timezone.now(), progress=40)
    step()
    assert 'value="40"' in page(root)
    SelfTestRun.objects.update(seen_at=timezone.now() - ABANDONED - timedelta(seconds=1))
    assert "The console stopped during the test." in page(root)
    step()
    assert "Failed: 1" in page(root)


def test_test_that_stops_the_console_each_time_is_given_up(root, cluster, script):
    root.post(address("-switch"))
    SelfTestRun.objects.update(attempts=MAX_ATTEMPTS)
    step()
    assert "The console stopped several times" in page(root)
    assert root.get(address("-recording")).status_code == 404


def test_progress_is_stored_and_a_cancelled_test_stops(root, cluster, script):
    async def endless(progress):
        progress(35)
        while not await in_database_thread(SelfTestRun.objects.filter(progress=35).exists):
            pass
        await in_database_thread(root.post, address("-switch"), {"cancel": "yes"})
        await asyncio.Event().wait()

    script(endless)
    root.post(address("-switch"))
    step()
    assert "Not tested yet" in page(root)


def test_internal_error_ends_the_test(root, cluster, script, caplog):
    script(lambda _progress: 1 / 0)
    root.post(address("-switch"))
    step()
    assert "internal error" in page(root)
    assert "ZeroDivisionError" in caplog.text


def test_invalid_options_are_named(root, cluster):
    root.post(address("-switch"))
    step()
    assert self_tests.results(SelfTestRun.objects.get()) == ((), say("no-nodes-configured"))


def test_results_of_another_version_do_not_break_the_page(root, cluster):
    root.post(address("-switch"))
    SelfTestRun.objects.update(ended_at=timezone.now(), sections=[{"other": 1}])
    assert "Another version of the console" in page(root)


def test_other_clusters_have_no_self_test(root):
    services.add_cluster("hv", "Simulated", "simulator")
    assert root.get(address()).status_code == root.post(address("-switch")).status_code == 404
    with pytest.raises(CommandError, match="Only Windows clusters"):
        call_command("selftest", "hv")


@pytest.mark.slow
def test_command_prints_the_results_and_writes_the_recording(lab, tmp_path):
    output, notes = StringIO(), StringIO()
    options = "--listen", "0", "--output", str(tmp_path)
    call_command("selftest", " hyper-v CLUSTER", *options, stdout=output, stderr=notes)
    template = (ROOT / ".github/ISSUE_TEMPLATE/windows-report.md").read_text(encoding="utf-8")
    assert f"“{re.search('name: (.+)', template)[1]}”" in notes.getvalue()
    (file,) = tmp_path.glob("self-test-*.json")
    assert "  Passed       Versions: Windows Server 2025 (build 26100)" in output.getvalue()
    assert output.getvalue().endswith(f"The anonymised recording is in {file}.\n")
    assert json.loads(file.read_text())["calls"]


def test_command_ends_with_1_after_a_failed_test(cluster, script, tmp_path):
    with pytest.raises(SystemExit, match="1"):
        call_command("selftest", "hv", "--output", str(tmp_path / "file.json"), stdout=StringIO())
    assert (tmp_path / "file.json").read_text() == "{}"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        (["other"], "no cluster named other"),
        (["hv", "--output", "missing/file.json"], "cannot be written"),
        (["hv", "--listen", "-1"], "between 0 and 3600"),
    ],
)
def test_command_checks_its_arguments_before_the_test(cluster, arguments, error):
    with pytest.raises(CommandError, match=error) as raised:
        call_command("selftest", *arguments)
    assert raised.value.returncode == 2
