"""Starting, reading and cancelling the ready-made rehearsals."""

from django.utils import timezone

from clustermgr.rehearsals.api import runs as rehearsals
from clusters.api.tasks.stored_rows import row_of
from tests.rehearsals import test_rehearsal_series as states
from tests.rehearsals.pages.test_rehearsals import in_this_process, observe, step  # noqa: F401 (fixture)

RUNS = "clusters/ams/rehearsals"


def test_run_is_started_and_read(cluster, api, reader):
    observe(cluster, states.pinned(states.cluster()))
    started = api.post(RUNS).json()
    assert (started["status"], api.post(RUNS).json()["id"]) == ("waiting", started["id"])
    step()
    [run] = reader.get(RUNS).json()["items"]
    assert run == reader.get(f"{RUNS}/{started['id']}").json()
    assert [result["lost_roles"] for result in run["results"] if result["kind"] == "node"] == [1, 0, 0]
    assert run["findings"][0]["change"] == "Allow all nodes as possible owners of these roles."


def test_run_is_cancelled_once(api):
    address = f"{RUNS}/{api.post(RUNS).json()['id']}/cancel"
    answers = [api.post(address).json() for _ in range(2)]
    assert [(answer["status"], answer["changed"]) for answer in answers] == [("cancelled", True), ("cancelled", False)]


def test_a_request_waits_for_the_end_of_a_run(cluster, api, monkeypatch):
    started, states_read = api.post(RUNS).json(), []

    def end_after_first_look(rows, key):
        if states_read:
            rows.update(ended_at=timezone.now())
        states_read.append(key)
        return row_of(rows, key)

    monkeypatch.setattr(rehearsals, "row_of", end_after_first_look)
    assert api.get(f"{RUNS}/{started['id']}?wait=20").json()["ended_at"]
