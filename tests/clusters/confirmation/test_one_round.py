"""A dialog asks for all that its answers need before it is sent, and says whether a second person must approve."""

import re
from random import Random

import pytest
from asgiref.sync import async_to_sync
from django.db import transaction

from clustermgr.backends.simulator.engine import checkpoint
from clusters.domain.actions import registry
from clusters.models import Approval, ApprovalRule, Inquiry, Operation
from clusters.operations.planner import Planner
from tests.clusters.live.simulated_browser import read
from tests.history.observed_cluster import ObservedCluster
from tests.impacts.conftest import console  # noqa: F401
from tests.impacts.drawing import HISTORIES, drawn_cluster, drawn_request
from tests.support.form_fields import Fields

SECOND_ROUND = ("Read the effects below", "Type the name exactly", "than was confirmed")
NEEDS_APPROVAL = "A second person must approve this."
CASES = [
    pytest.param(0, "interrupts", marks=pytest.mark.slow),
    *(
        pytest.param(seed, ("interrupts", "destroys")[seed % 2], marks=pytest.mark.thorough)
        for seed in range(1, len(HISTORIES))
    ),
]


class OpenDialog:
    """Does what the browser does with the dialog."""

    def __init__(self, client, address):
        self.client, self.text = client, client.get(address).text
        self.page = read(self.text)
        self.href = self.page.find("ask").attrs["hx-post"]
        self.fields = Fields(self.text).values
        self._read_consent(self.page)

    def _read_consent(self, page):
        if consent := page.find("dialog-consent"):
            self.announces_approval = NEEDS_APPROVAL in consent.text()
            self.name_to_type = page.find("dialog-button").attrs.get("data-typed")

    def enter(self, **answers):
        self.fields |= answers
        if any("assessment" in (one.attrs.get("hx-vals") or "") for one in self.page.walk()):
            update = self.client.post(self.href, self.fields | {"only-show": "assessment"}).text
            self._read_consent(read(update))
            self.fields |= Fields(update).values

    def load_forecast(self, lab):
        """Add the limits of the verdict that the forecast shows."""
        urls = (one.attrs.get("hx-post") or "" for one in self.page.walk())
        url = next(url for url in urls if "/forecast/" in url) + "&place=dialog"
        self.client.post(url, self.fields)
        backend = lab.controller._backend
        backend._thread_work = None  # it belongs to an earlier event loop
        async_to_sync(Planner(lab.cluster.pk, backend, lambda: lab.wall).step)()
        shown = self.client.post(url, self.fields | {"inquiry": Inquiry.objects.latest("pk").key})
        self.fields["accept"] = re.findall(r'name="accept" value="([\w-]+)"', shown.text)

    def send(self):
        fields = {name: values for name, values in self.fields.items() if name != "typed"}
        if self.name_to_type:
            fields["typed"] = self.name_to_type
        return self.client.post(self.href, fields)


@pytest.fixture
def observed(transactional_db, monkeypatch):
    return lambda seed=0: ObservedCluster(checkpoint.fork(drawn_cluster(seed)), monkeypatch)


def dialog_of(lab, action, *ids, kind="role"):
    return OpenDialog(lab.client, f"{lab.path}do/{action}?kind={kind}" + "".join(f"&key={one}" for one in ids))


def fault_of(dialog, *, must_pass):
    """The preselected answers may be incomplete or refused. The request is rolled back."""
    with transaction.atomic():
        answer = dialog.send()
        awaits_approval = Approval.objects.exists()
        transaction.set_rollback(True)
    if answer.status_code == 422:
        error = next(one.text() for one in read(answer.text).walk() if one.attrs.get("role") == "alert")
        return error if must_pass or any(text in error for text in SECOND_ROUND) else ""
    if awaits_approval != dialog.announces_approval:
        return f"announces approval: {dialog.announces_approval}"
    if not awaits_approval and answer.status_code not in (200, 204):
        return f"status {answer.status_code}"
    return next((text for text in SECOND_ROUND if text in answer.text), "")  # the cluster may refuse some objects


def fault_with_forecast(lab, dialog, *, must_pass):
    """A browser always loads the forecast. To save time, this does so only for a request that is not safe."""
    fault = fault_of(dialog, must_pass=must_pass)
    if "confirm again" not in fault:
        return fault
    if "/do/bring-online?" in dialog.href:  # it has no forecast, so only its refusal names the limits
        dialog.fields["accept"] = Fields(dialog.send().text).values["accept"]
    else:
        dialog.load_forecast(lab)
    return fault_of(dialog, must_pass=must_pass)


@pytest.mark.thorough
@pytest.mark.parametrize(("seed", "level"), CASES)
def test_the_dialog_of_every_action_is_confirmed_in_one_round(observed, seed, level):
    lab = observed(seed)
    ApprovalRule.objects.create(cluster=lab.cluster, level=level)
    faults, tried = [], 0
    for name, action in registry.ACTIONS.items():
        drawn = drawn_request(action, lab.engine.state(), Random(f"{name} {seed}"))
        if drawn is None:
            continue
        tried += 1
        keys, answers = drawn
        dialog = dialog_of(lab, name, *(key.id for key in keys), kind=keys[0].kind)
        if fault := fault_with_forecast(lab, dialog, must_pass=not answers):
            faults.append(f"{name} {keys} as opened: {fault}")
        if answers:
            dialog.enter(
                **{name: answer.split(",") if _is_list(action, name) else answer for name, answer in answers.items()}
            )
            if fault := fault_with_forecast(lab, dialog, must_pass=True):
                faults.append(f"{name} {keys} {answers}: {fault}")
    assert tried
    assert not faults, "\n".join(faults)


def _is_list(action, name):
    return any(question.name == name and question.answer in ("nodes", "resources") for question in action.questions)


@pytest.mark.slow
def test_the_dialog_of_one_checkpoint_asks_for_the_name_once_the_current_state_would_be_lost(observed):
    lab = observed()
    ApprovalRule.objects.create(cluster=lab.cluster, level="destroys")
    chosen = dialog_of(lab, "apply-checkpoint", "m3").fields["checkpoint"][0]
    dialog = OpenDialog(lab.client, f"{lab.path}checkpoint/apply/m3?checkpoint={chosen}")
    assert (dialog.name_to_type, dialog.announces_approval) == (None, False)
    assert not fault_of(dialog, must_pass=True)
    dialog.enter(keep_as="")
    assert (dialog.name_to_type, dialog.announces_approval) == ("m3", True)
    assert not fault_of(dialog, must_pass=True)


def test_the_dialog_from_the_menu_keeps_the_current_state_unless_its_name_is_removed(observed):
    dialog = dialog_of(observed(), "apply-checkpoint", "m3")
    assert dialog.fields["keep_as"] == ["Before applying a checkpoint (1)"]
    assert dialog.name_to_type is None
    dialog.enter(keep_as="")
    assert dialog.name_to_type == "m3"


@pytest.mark.slow
def test_a_dialog_that_is_sent_before_the_effects_of_its_answers_have_arrived_asks_again(observed):
    dialog = dialog_of(observed(), "apply-checkpoint", "m3")
    dialog.enter(keep_as="before")
    dialog.fields["keep_as"] = ""
    assert "Read the effects below" in dialog.send().text
    assert not Operation.objects.filter(action="apply-checkpoint").exists()


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("ids", "name"), [(("m1", "m4"), "m4"), (("m1", "m4", "m5"), "2")])
def test_a_machine_that_is_left_out_is_not_counted_in_what_is_typed(observed, ids, name):
    lab = observed()
    dialog = dialog_of(lab, "turn-off", *ids)
    assert dialog.name_to_type == name
    requested = Operation.objects.filter(action="turn-off-vm", ended_at=None)
    assert "Type the name exactly" in lab.client.post(dialog.href, dialog.fields | {"typed": "m1"}).text
    assert not requested.exists()
    dialog.send()
    assert sorted(requested.values_list("subject", flat=True)) == list(ids[1:])
    lab.advance(30)
    assert "Type the name exactly" not in dialog.send().text  # a second click


@pytest.mark.slow
def test_the_settings_of_a_machine_say_that_a_change_needs_approval(console):  # noqa: F811
    console.require_approval()
    assert NEEDS_APPROVAL not in console.client.get(f"{console.path}properties/?kind=role&key=web").text
    assert NEEDS_APPROVAL in console.settings("web", memory="6").text


@pytest.mark.slow
def test_the_title_says_whose_disks_are_deleted(observed):
    lab = observed(7)
    assert "Delete m1 and its disks" in dialog_of(lab, "delete-machine", "m1").text
    assert "Delete 2 virtual machines and their disks" in dialog_of(lab, "delete-machine", "m1", "m2").text
