"""`--wait` waits for every kind of work that a request can begin."""

import json
from pathlib import Path

import pytest

SCHEMA = json.loads((Path(__file__).parents[3] / "clients/openapi.json").read_text())
DONE_AT_ONCE = {"AcknowledgedIncidents", "AcknowledgedIncident", "LogDownloadState", "Protection", "Silence"}
DONE_AT_ONCE |= {"HousekeepingFinding", "PatchingSchedule"}
DONE_AT_ONCE |= {"AccessRight", "AlertAddress", "AlertRule", "QuietHours", "Wall"}
CHECKS = {"FollowUpCheck", "PatchingPlan"}


@pytest.fixture(autouse=True)
def real_schema(scripted):
    scripted.schema = SCHEMA


@pytest.mark.slow_variants
@pytest.mark.parametrize(("state", "code"), [("done", 0), ("failed", 1), ("cancelled", 1)])
def test_rehearsals_are_awaited(run, scripted, state, code):
    scripted.will_answer(*({"id": "4", "status": one} for one in ("waiting", "running", state)))
    result = run("rehearsals create --wait --json")
    assert (result.code, json.loads(result.out)["status"]) == (code, state)
    assert (scripted.received[-1].path, scripted.received[-1].query) == (
        "/api/v1/clusters/ams/rehearsals/4",
        {"wait": ["30"]},
    )


def test_a_copy_is_awaited_until_it_has_started(run, scripted):
    copy = {"id": "trial", "copy_of": {"original": "ams"}, "state": "unknown", "observed_at": None}
    scripted.will_answer(copy, copy, {**copy, "state": "ok", "observed_at": "2026-01-05T08:00:00Z"})
    result = run("copies create --wait --json")
    assert (result.code, json.loads(result.out)["state"]) == (0, "ok")
    assert scripted.received[-1].path == "/api/v1/clusters/trial"


def test_changes_are_awaited(run, scripted):
    nothing = {"position": "e:7", "reset": False, "changes": {}}
    scripted.will_answer(nothing, {**nothing, "changes": {"role": {"a": False}}})
    result = run("changes --wait --json")
    assert (result.code, json.loads(result.out)["changes"]) == (0, {"role": {"a": False}})
    assert scripted.received[-1].query == {"since": ["e:7"], "wait": ["30"]}


def test_every_answer_to_a_change_is_awaited_or_final():
    shapes, unknown = SCHEMA["components"]["schemas"], set()
    for path, methods in SCHEMA["paths"].items():
        noun = path.removeprefix("/api/v1/clusters/{cluster}/").partition("/")[0]
        answers = (one for method in methods.keys() - {"get"} for one in methods[method]["responses"].items())
        for status, answer in answers:
            name = (
                answer.get("content", {}).get("application/json", {}).get("schema", {}).get("$ref", "").split("/")[-1]
            )
            fields = shapes.get(name, {}).get("properties", {}).keys()
            is_awaited = {"id", "status"} <= fields or fields & {"operations", "items"} or noun == "copies"
            if status < "300" and name and not is_awaited:
                unknown.add(name)
    assert unknown == DONE_AT_ONCE | CHECKS


def test_the_list_of_clusters_marks_copies(run, scripted):
    real = {"id": "ams", "name": "A", "state": "ok", "has_quorum": True, "stale": False, "copy_of": None}
    scripted.will_answer({"items": [real, {**real, "id": "b", "name": "B", "copy_of": {"original": "ams"}}]})
    assert [line.split()[-1] for line in run("clusters list").out.splitlines()] == ["COPY", "no", "yes"]
