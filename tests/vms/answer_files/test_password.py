"""From the request to the removed medium: the password reaches the guest, is readable nowhere, and is forgotten."""

import asyncio
import gzip
import logging
import zlib
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from io import BytesIO, TextIOWrapper

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.db import connection
from django.utils import timezone

from clusters.domain.operations import OPEN
from clusters.models import ApprovalRule, Operation, Secret
from clusters.operations import services
from tests.backends.windows.acting.lab_with_files import FOLDER, TEMPLATE, all_files, lab_with, sent
from tests.connections.windows.acting_console import acting_console
from tests.rehearsals.recordings.conftest import Rig
from tests.support.api_client import ApiClient
from tests.vms.answer_files.media import HIDDEN, PASSWORD, SETUP, has_password, text_on
from vms.domain.items import StoredFile, VirtualMachine
from vms.forms.new_machine import defaults
from vms.models import AnswerFile
from vms.worker import check_answer_files

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
MEDIUM = f"{FOLDER}\\console-answers.iso"
BODY = {"name": "shop", "system": "windows", "password": PASSWORD, "memory_mb": 1024, "size_mb": 16384}
WINDOWS = "windows-server-2025.vhdx"


def whole_database():
    """Return each value of each table as text, also the compressed ones."""
    texts = []
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")  # noqa: S608
            texts += [str(unpacked(value)) for row in cursor.fetchall() for value in row]
    return "\n".join(texts)


def unpacked(value):
    if not isinstance(value, bytes | memoryview):
        return value
    for unpack in (zlib.decompress, gzip.decompress):
        with suppress(zlib.error, OSError):
            return unpack(value)
    return bytes(value)


def check_after(*minutes):
    for count in minutes:
        check_answer_files(timezone.now() + timedelta(minutes=count))


def removals():
    return list(Operation.objects.filter(action="remove-answer-file").order_by("pk").values_list("status", flat=True))


def finish(console):
    console.until(lambda: not Operation.objects.filter(status__in=list(OPEN)).exists())


@pytest.fixture(autouse=True)
def logs_have_no_password(caplog):
    caplog.set_level(logging.DEBUG)
    yield
    assert not has_password("\n".join(map(logging.Formatter().format, caplog.get_records("call"))))


@pytest.fixture
def hyperv():
    """A Windows cluster with the request for a machine."""
    with acting_console(lab_with()) as console:
        console.until(lambda: console.state.find(StoredFile, TEMPLATE))
        body = {**BODY, "template": TEMPLATE, "volume": "CSV1", "ip_address": "192.0.2.10/24"}
        answer = ApiClient(console.user).post("clusters/hv/machines", body, {"Idempotency-Key": "one"})
        assert (answer.status_code, has_password(answer.text)) == (202, False), answer.text
        yield console


@pytest.fixture
def simulated():
    options = {"sample": "amsterdam", "began": timezone.now().isoformat()}
    with asyncio.Runner() as loop:
        yield Rig(services.add_cluster("lab", "Lab", "simulator", options), User.objects.create_superuser("root"), loop)


def template_of(rig):
    return next(file.id for file in rig.state.all(StoredFile) if file.name == WINDOWS)


@pytest.mark.thorough
def test_on_hyper_v_with_restarts_of_the_console(hyperv):
    check_after(600)
    assert not has_password(whole_database())
    hyperv.restart()
    finish(hyperv)
    stored = whole_database()
    assert ('"answer file"' in stored, has_password(stored)) == (True, False)  # the journal is still there
    facts = hyperv.lab.engine.facts
    machine = facts.find(VirtualMachine, "shop")
    text = text_on(next(call["Content"] for call in sent(hyperv, "New-WsfcFile") if call["Path"] == MEDIUM))
    assert (HIDDEN in text, has_password(text), machine.dvd) == (True, True, MEDIUM)
    assert machine.adapters[0].mac.upper().replace(":", "") in text.replace("-", "")
    assert hyperv.state.find(StoredFile, MEDIUM) is None
    check_after(0, 30)
    assert (Secret.objects.count(), removals()) == (0, [])
    hyperv.lab.engine.put(replace(machine, computer_name="SHOP"))
    hyperv.lab.publish()
    hyperv.restart()
    check_after(31, 31)
    hyperv.restart()
    finish(hyperv)
    check_after(32)
    assert (removals(), AnswerFile.objects.count()) == (["succeeded"], 0)
    assert (facts.find(VirtualMachine, "shop").dvd, MEDIUM in all_files(facts)) == ("", False)
    assert not has_password(whole_database())


@pytest.mark.thorough
def test_the_file_stays_until_no_checkpoint_may_need_it(hyperv):
    finish(hyperv)
    hyperv.lab.run("checkpoint shop name=early\nsettle")
    check_after(-61, 0)
    finish(hyperv)
    check_after(1)
    assert (removals(), MEDIUM in all_files(hyperv.lab.engine.facts)) == (["failed"], True)
    hyperv.lab.run("delete-checkpoint shop name=early\nsettle")
    check_after(6)
    finish(hyperv)
    assert (removals(), MEDIUM in all_files(hyperv.lab.engine.facts)) == (["failed", "succeeded"], False)


@pytest.mark.thorough
def test_a_failed_creation_can_be_repeated_for_an_hour(hyperv):
    hyperv.lab.commands.refused = {"New-VM": 5}
    finish(hyperv)
    for minutes, code in ((59, "hyperv-creation-left-machine"), (61, "guest-password-forgotten")):
        check_after(minutes)
        services.repeat(Operation.objects.first(), hyperv.user)
        finish(hyperv)
        assert Operation.objects.first().message["code"] == code
    assert not has_password(whole_database())


@pytest.mark.thorough
def test_with_the_page_in_a_recorded_rehearsal(simulated):
    ApprovalRule.objects.create(cluster=simulated.cluster, level="interrupts")
    simulated.switch("on")
    entered = {**defaults(simulated.state), **SETUP.texts(), "name": "R&D <1>", "template": template_of(simulated)}
    entered |= {"answer_file": "on", "admin_password": PASSWORD, "token": "click"}
    summary = simulated.browser.post(simulated.address("new-machine-summary"), entered).text
    wrong = simulated.browser.post(simulated.address("new-machine"), entered | {"computer_name": ""}).text
    assert ("--computer-name SHOP-1" in summary, "the name R&amp;D &lt;1&gt;." in wrong) == (True, True)
    assert (has_password(summary + wrong), Secret.objects.count()) == (False, 0)
    for _ in range(2):
        assert simulated.browser.post(simulated.address("new-machine"), entered).status_code == 302
    simulated.do(seconds=120)
    assert simulated.state.find(VirtualMachine, "R&D <1>").dvd.endswith("console-answers.iso")
    check_after(0, 3)
    simulated.do(seconds=1)
    check_after(4)
    simulated.switch("off")
    machine = simulated.state.find(VirtualMachine, "R&D <1>")
    assert (machine.computer_name, machine.dvd, removals()) == ("SHOP-1", "", ["succeeded"])
    assert (Secret.objects.count(), AnswerFile.objects.count(), has_password(whole_database())) == (0, 0, False)


def test_checks_and_refusals_keep_no_password(simulated):
    api, body = ApiClient(simulated.user), {**BODY, "template": template_of(simulated)}
    assert api.post("clusters/lab/machines", body, check="yes").status_code == 200
    for wrong in (
        {"password": PASSWORD * 20},
        {"password": "", "locale": "en-US"},
        {"template": "", "locale": "en-US"},
    ):
        answer = api.post("clusters/lab/machines", body | wrong)
        assert (answer.status_code, has_password(answer.text)) == (422, False)
    assert (Secret.objects.count(), has_password(whole_database())) == (0, False)


def test_createvm_reads_the_password_and_a_machine_that_never_ran_keeps_its_medium(simulated, monkeypatch):
    words = ("createvm", "lab", "shop", "--template", template_of(simulated), "--computer-name", "SHOP", "--no-start")
    with pytest.raises(CommandError, match="Leave out --password"):
        call_command(*words, "--password", "visible")
    monkeypatch.setattr("sys.stdin", TextIOWrapper(BytesIO(f"{PASSWORD}\r\n".encode("utf-16"))))
    call_command(*words)
    simulated.do(seconds=120)
    check_after(0, 100_000)
    assert (Secret.objects.count(), AnswerFile.objects.get().role, removals()) == (0, "shop", [])


def test_the_password_is_forgotten_with_its_cluster(simulated):
    assert (
        ApiClient(simulated.user)
        .post("clusters/lab/machines", {**BODY, "template": template_of(simulated)})
        .status_code
        == 202
    )
    services.remove_cluster(simulated.cluster)
    check_after(2)
    assert (Secret.objects.count(), AnswerFile.objects.count()) == (0, 0)
