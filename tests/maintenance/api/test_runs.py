"""Programs patch and validate a cluster, and download its files."""

import gzip
import json
from datetime import UTC, datetime

import pytest

from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.maintenance.services import patching, validation
from clusters.ledger import windows_reports
from clusters.models import Cluster

PATCHING, VALIDATIONS = "clusters/ams/patching", "clusters/ams/validations"


def test_a_reader_sees_the_plan_and_starts_nothing(reader):
    plan = reader.post(PATCHING, check="yes").json()
    assert len(plan["nodes"]) == 6
    assert [node["roles"] for node in plan["nodes"]] == sorted(node["roles"] for node in plan["nodes"])
    assert reader.post(PATCHING).status_code == 403
    assert not PatchingRun.objects.exists()


def test_a_run_has_the_entered_settings_and_is_the_only_one(api):
    body = {"nodes": ["AMS-HV02", "ams-hv01", "ams-hv02"], "at": "2090-01-12T22:00+01:00", "at_once": 2}
    run = api.post(PATCHING, body).json()
    assert (run["status"], run["begins_at"], run["at_once"]) == ("scheduled", "2090-01-12T21:00:00Z", 2)
    assert [node["id"] for node in run["nodes"]] == ["ams-hv02", "ams-hv01"]
    assert api.get(PATCHING).json()["items"] == [run]
    assert {api.post(PATCHING, check=check).json()["code"] for check in ("yes", "no")} == {"patching-is-open"}


def test_a_request_may_send_the_impact_of_its_check_back(api):
    body = {"method": "command", "live_migrate_all": True}
    impact = api.post(PATCHING, body, check="yes").json()["impact"]
    window = {"week": "every", "weekday": "sunday", "opens": "22:00", "closes": "06:00"}
    for address, fields in ((PATCHING, body), (f"{PATCHING}-schedule", body | window)):
        refused = api.post(address, fields | {"impact": '{"version": 1, "objects": {}}'})
        assert refused.json()["code"] == "more-than-confirmed"
        assert api.post(address, fields | {"impact": impact}).json()["live_migrate_all"]
    assert json.loads(patching.run_of(PatchingRun.objects.get()).confirmed) == json.loads(impact)


def test_a_request_without_the_new_fields_has_no_limit_and_an_ordinary_drain(api):
    assert not api.post(PATCHING).json()["live_migrate_all"]
    assert not patching.run_of(PatchingRun.objects.get()).confirmed


def test_wrong_settings_of_a_run_name_their_field(api):
    for field, value in (("at", "25:00"), ("at", "2001-01-01T10:00"), ("nodes", ["gone"]), ("nodes", [])):
        assert api.post(PATCHING, {field: value}).json()["field"] == field


@pytest.mark.parametrize(("text", "day", "hour"), [("22:00", 27, 21), (" 9:00", 28, 7), ("13:00", 27, 12)])
def test_a_time_of_day_is_the_next_one_in_the_time_zone_of_the_cluster(text, day, hour):
    before_summer_time = datetime(2027, 3, 27, 12, 0, 30, tzinfo=UTC)
    begins_at = patching.beginning(Cluster(time_zone="Europe/Amsterdam"), text, before_summer_time)
    assert begins_at == datetime(2027, 3, day, hour, tzinfo=UTC)


@pytest.mark.slow
def test_decisions_are_taken_once_and_only_if_they_are_possible(api):
    path = f"{PATCHING}/{api.post(PATCHING, {'nodes': ['ams-hv01', 'ams-hv02']}).json()['id']}"
    node = {"node": "AMS-HV01"}
    assert api.post(f"{path}/confirm", node).json()["code"] == "patching-decision-not-possible"
    assert api.post(f"{path}/skip").status_code == api.post(f"{path}/stop", node).status_code == 422
    patching.RUNS.change(
        PatchingRun.objects.get(), lambda run: run.with_node(run.nodes[0].at(PatchingStage.DRAINED, run.begins_at))
    )
    shown = api.get(path).json()
    assert (shown["status"], shown["nodes"][0]["decisions"]) == ("waiting", ["confirm", "skip"])
    decisions = (("confirm", node), ("confirm", node), ("pause", {}), ("pause", {}), ("end", {}), ("end", {}))
    answers = [api.post(f"{path}/{decision}", body).json() for decision, body in decisions]
    assert [answer["changed"] for answer in answers] == [True, False] * 3
    assert [answer["status"] for answer in answers[::2]] == ["running", "paused", "incomplete"]
    assert api.get(path, wait=60).json()["ended"]
    assert api.post(f"{path}/pause").json()["code"] == "patching-has-ended"


def test_a_validation_becomes_a_report(api, reader):
    offered = reader.get("clusters/ams/validation-tests").json()["items"]
    assert api.post(VALIDATIONS, {"tests": ["nothing"]}).json()["field"] == "tests"
    started = api.post(VALIDATIONS, {"tests": ["Nodes"]}).json()
    assert (started["status"], started["result"]) == ("running", None)
    validation.step(ValidationRun.objects.get())
    report = reader.get(f"{VALIDATIONS}/{started['id']}", wait=60).json()
    assert [test["name"] for test in report["tests"]] == [
        test["name"] for test in offered if test["category"] == "nodes"
    ]
    assert "AMS-HV03" in next(found for test in report["tests"] for found in test["findings"])["detail"]
    assert (report["status"], report["result"], reader.get(VALIDATIONS).json()["items"]) == (
        "ended",
        "warning",
        [report],
    )


def test_a_cancelled_validation_has_not_passed(api):
    path = f"{VALIDATIONS}/{api.post(VALIDATIONS).json()['id']}/cancel"
    first, second = api.post(path).json(), api.post(path).json()
    assert (first["status"], first["result"], first["changed"], second["changed"]) == (
        "cancelled",
        "not-run",
        True,
        False,
    )


def test_only_operators_download_the_report_of_windows(api, reader, cluster):
    windows_reports.save(cluster.pk, 1, ".htm", gzip.compress(b"<script>"))
    path = "clusters/ams/windows-reports/" + reader.get("clusters/ams/windows-reports").json()["items"][0]["id"]
    assert reader.get(path).status_code == 403
    file = api.get(path)
    assert (file.content, file["Content-Type"]) == (b"<script>", "application/octet-stream")


def test_logs_are_downloaded_one_at_a_time(api, reader):
    logs = "clusters/ams/logs"
    assert (reader.get(logs).status_code, api.get(f"{logs}/latest").status_code) == (403, 404)
    assert api.get(logs, minutes=5)["Content-Type"] == "application/zip"
    assert api.get(logs).json()["code"] == "logs-in-progress"
    assert api.get(f"{logs}/latest").json()["minutes"] == 5
    assert api.post(f"{logs}/latest/cancel").json()["failure"]["code"] == "logs-cancelled"


@pytest.mark.parametrize(("kind", "address"), [("patching", PATCHING), ("validation", VALIDATIONS)])
def test_a_new_run_is_among_the_changes_of_its_cluster(api, kind, address):
    position = api.get("clusters/ams/changes").json()["position"]
    run = api.post(address).json()
    answer = api.get("clusters/ams/changes", since=position, kind=address.rpartition("/")[2], objects="yes").json()
    assert answer["changes"] == {kind: {str(run["id"]): False}}
    assert answer["objects"] == {kind: {str(run["id"]): run}}
