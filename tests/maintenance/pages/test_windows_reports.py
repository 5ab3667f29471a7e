"""Operators create and download the validation reports of Windows. No browser shows one as a page of the console."""

import gzip
from dataclasses import replace

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.commands import CreateWindowsReport
from clusters.domain.items import Limits
from clusters.domain.limits import ANY
from clusters.domain.messages import say
from clusters.domain.operations import Status
from clusters.domain.values.traits import Trait
from clusters.ledger import windows_reports
from clusters.models import Blob, Operation
from clusters.operations import services
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from tests.support.responses import text

PAGE = reverse("validation", args=["ams"])
CREATE = reverse("do", args=["ams", "create-windows-report"]) + "?kind=cluster&key=self"
HOSTILE = b"<script>alert(document.cookie)</script>"


def make_windows(cluster, *refuses):
    info = replace(state_of(cluster).cluster, traits=(Trait.WINDOWS,))
    sample_cluster.store(cluster, instead=(info, Limits(ANY, refuses=refuses)))


def stored(cluster, number=1):
    windows_reports.save(cluster.pk, number, ".htm", gzip.compress(HOSTILE[:9]) + gzip.compress(HOSTILE[9:]))
    return reverse("windows-report", args=["ams", windows_reports.newest(cluster.pk)[0].pk])


def test_a_simulated_cluster_has_no_report_of_windows(alice):
    assert "Validation report of Windows" not in text(alice.get(PAGE))


@pytest.mark.slow
def test_the_page_follows_the_operation(alice, cluster):
    make_windows(cluster)
    assert "Create the report of Windows" in text(alice.get(PAGE))
    alice.post(CREATE, {"token": "click"})
    assert codec.decode(Operation.objects.get().command) == CreateWindowsReport()
    Operation.objects.update(status=Status.RUNNING, progress=40, message=codec.encode(say("report-arriving")))
    page = text(alice.get(PAGE))
    assert ("is receiving the report" in page, "Stop the tests" in page) == (True, True)
    assert "Create the report of Windows" not in page
    Operation.objects.update(status=Status.FAILED, message=codec.encode(say("report-not-written")))
    assert "ended its tests without a report" in text(alice.get(PAGE))


def test_the_page_says_what_to_do_without_a_service_account(alice, cluster):
    make_windows(cluster, ("validate", say("report-needs-service-account")))
    page = text(alice.get(PAGE))
    assert "writeendpoint --account" in page
    assert "Create the report of Windows" not in page
    alice.post(CREATE, {"token": "click"})
    assert not Operation.objects.exists()


def test_a_report_is_only_a_download(alice, cluster):
    make_windows(cluster)
    address = stored(cluster)
    page, answer = alice.get(PAGE).content, alice.get(address)
    assert (address.encode() in page, b"document.cookie" in page) == (True, False)
    assert answer.content == HOSTILE
    assert answer["Content-Type"] == "application/octet-stream"
    assert answer["Content-Disposition"].startswith(f'attachment; filename="ams-validation-{timezone.now():%Y}')
    assert answer["Content-Security-Policy"] == "sandbox; default-src 'none'"
    assert (answer["X-Content-Type-Options"], "no-store" in answer["Cache-Control"]) == ("nosniff", True)


def test_a_reader_gets_no_report(bob, cluster):
    make_windows(cluster)
    address = stored(cluster)
    assert address.encode() not in bob.get(PAGE).content
    assert bob.get(address).status_code == 403


@pytest.mark.parametrize(("is_own", "name"), [(True, "journal/1"), (False, "report/1.htm")])
def test_no_other_stored_data_can_be_downloaded(alice, cluster, is_own, name):
    owner = cluster if is_own else services.add_cluster("utr", "hv-utr", "simulator")
    blob = Blob.objects.create(cluster=owner, name=name, at=timezone.now(), body=gzip.compress(b"secret"))
    assert alice.get(reverse("windows-report", args=["ams", blob.pk])).status_code == 404


def test_only_the_newest_reports_are_kept(cluster):
    Blob.objects.create(cluster=cluster, name="journal/1", at=timezone.now(), body=b"{}")
    for number in range(1, 8):
        stored(cluster, number)
    assert {blob.name for blob in Blob.objects.all()} == {"journal/1", *(f"report/{n}.htm" for n in range(3, 8))}
