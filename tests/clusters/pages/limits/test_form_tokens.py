"""The token of a form cannot make its operation count as a step of a run, as an undo or as a repetition."""

import pytest

from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clusters.models import Operation


def test_an_operation_of_a_form_is_no_step_of_a_patching_run(alice):
    alice.post("/clusters/ams/patching/", {"node": ["ams-hv01"], "how": "restart"})
    run = PatchingRun.objects.get()
    fields = {"priority": "1000", "token": f"patching-{run.pk}-step"}
    for _ in range(2):
        assert alice.post("/clusters/ams/do/set-priority?kind=role&key=dev-03", fields).status_code == 204
    assert Operation.objects.count() == 1
    assert not patching.RUNS.operations(run)


@pytest.mark.parametrize("token", ["undo-op", "again-op", "validation-1", "Patching"])
def test_a_form_cannot_use_the_tokens_of_the_console(alice, token):
    alice.post("/clusters/ams/do/set-priority?kind=role&key=dev-03", {"priority": "1000", "token": token})
    assert not Operation.objects.get().token.startswith(token)
