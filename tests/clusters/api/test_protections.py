"""Delete protection in the API."""

from clusters.domain.requests.scopes import Scope
from clusters.models import ApprovalRule, Operation
from tests.support.api_client import ApiClient

LIST = "clusters/ams/protections"
MACHINE = {"kind": "vm", "object": " dev-03 "}
DELETION = ("clusters/ams/actions/delete-machine", {"objects": ["dev-03"], "confirm": "DEV-03"})


def test_a_protected_machine_is_deleted_only_after_its_protection_is_off(api):
    first = api.post(f"{LIST}/on", {**MACHINE, "reason": "keep"}).json()
    assert (first["kind"], first["name"], first["set_by"], first["reason"]) == ("role", "DEV-03", "alice", "keep")
    assert api.post(f"{LIST}/on", MACHINE).json() == first
    assert b'"is-protected"' in api.post(*DELETION).content
    assert not Operation.objects.filter(status="queued").exists()
    assert [api.post(f"{LIST}/off", MACHINE).status_code for _ in range(2)] == [204, 204]
    assert api.post(*DELETION).status_code == 202


def test_the_list_has_pages(api, reader):
    for body in (MACHINE, {"kind": "cluster"}, {"kind": "disk", "object": "CSV-01"}):
        api.post(f"{LIST}/on", body)
    first = reader.get(LIST, limit=2).json()
    items = first["items"] + reader.get(LIST, after=first["next"]).json()["items"]
    assert [item["id"] for item in items] == ["ams", "csv-01", "dev-03"]


def test_an_unknown_object_is_named(api):
    answer = api.post(f"{LIST}/on", {"kind": "disk", "object": "dev-03"})
    assert (answer.status_code, answer.json()["field"]) == (422, "object")


def test_switching_off_needs_the_scope_destroy_and_approval(api, cluster):
    acting = ApiClient(api.user, Scope.ACT)
    assert acting.post(f"{LIST}/on", MACHINE).status_code == 200
    assert acting.post(f"{LIST}/off", MACHINE).status_code == 403
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    assert api.post(f"{LIST}/off", MACHINE).json()["code"] == "approval-required"
    assert len(api.get(LIST).json()["items"]) == 1
