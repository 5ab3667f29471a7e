"""What "Show as command" shows. `tests/clients/powershell/test_shown_commands.py` runs the texts."""

import html
import json
import re
import shlex
import subprocess

import pytest
from django.urls import reverse

from clusters.domain.items import Node
from clusters.domain.state import State
from clusters.models import Operation
from clusters.presenters.as_command.calls import readable_names
from clusters.presenters.as_command.quoting import json_text, powershell_word, shell_word
from clusters.presenters.as_command.texts import command_texts
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.items import FileType, StoredFile
from vms.presenters.new_machine_call import new_machine_call

HOSTILE = (
    *("", "-x", "--", "007", "1kb", "a.b", "=ls", "~", "*", "@x", "a,b", "#", "two  words", "it's", "it’s", '"“”'),
    *("$(echo x)", "`echo x`", "$HOME!1", "a;b|c&d", "back\\", "Größe 🚀", "a\nb'$x`“\"", "\r\t\x1b[2J"),
    *("a\u202eb\xa0c", "\U000e0041"),
)


def texts_in(page):
    """Return the shown texts by the name of their client."""
    found = re.findall(r'<code id="\w+-text-(\w+)"[^>]*>(.*?)</code>', page, re.DOTALL)
    return {name: html.unescape(text) for name, text in found}


def show(client, action, kind, **entered):
    return client.post(f"{reverse('command', args=['ams', action])}?kind={kind}", entered)


def bodies(answer):
    words = shlex.split(texts_in(answer.text)["curl"])
    return [json.loads(words[place + 1]) for place, word in enumerate(words) if word == "-d"]


def test_bash_reads_each_text_as_it_was():
    line = "printf '%s\\0' " + " ".join(map(shell_word, HOSTILE))
    printed = subprocess.run(["bash", "-c", line], capture_output=True, timeout=60, check=True).stdout
    assert tuple(printed.decode().split("\0")[:-1]) == HOSTILE


def test_no_text_has_invisible_characters():
    assert all(write(text).isprintable() for text in HOSTILE for write in (shell_word, powershell_word, json_text))
    assert json.loads(json_text(HOSTILE)) == list(HOSTILE)


def test_a_name_that_could_mean_another_object_gives_way_to_the_id():
    names = {"1": "hv01", "2": "HV01", "3": "4", "4": "HV04", "5": "HV\xa005", "6": "HV06 "}
    state = State.of(Node(id=identity, name=name) for identity, name in names.items())
    assert readable_names(state, "node", [*names, "gone"]) == ("1", "2", "3", "HV04", "5", "6", "gone")


def test_the_texts_contain_what_is_entered_and_nothing_is_requested(alice):
    answer = show(alice, "quick-migrate", "role", key="dc-02", target="ams-hv03", reason="-it's late")
    assert texts_in(answer.text) == {
        "ccon": r"ccon -c ams quick-migrate DC-02 --target AMS-HV03 --reason='-it'\''s late' --wait",
        "powershell": "Invoke-ConClusterAction quick-migrate DC-02 -Cluster ams -Target AMS-HV03 -Reason '-it''s late'",
        "curl": "curl http://testserver/api/v1/clusters/ams/actions/quick-migrate \\\n"
        '  -H "Authorization: Bearer $CCON_TOKEN" -H "Content-Type: application/json" \\\n'
        r"""  -d '{"objects": ["DC-02"], "target": "AMS-HV03", "reason": "-it'\''s late"}'""",
    }
    assert not Operation.objects.exists()


def test_a_command_accepts_the_limits_that_its_dialog_shows(alice):
    texts = texts_in(show(alice, "stop-node", "node", key="ams-hv02", accept=["storage", "quorum", "other"]).text)
    assert texts["ccon"] == "ccon -c ams stop-node AMS-HV02 --accept quorum --accept storage --wait"
    assert texts["powershell"].endswith(" -Accept quorum, storage")
    assert '"accept": ["quorum", "storage"]' in texts["curl"]


def test_several_roles_without_a_node_move_to_the_best_one(alice):
    answer = show(alice, "live-migrate", "role", key=["dc-01", "dc-02"])
    assert texts_in(answer.text)["ccon"] == "ccon -c ams live-migrate-best DC-01 DC-02 --wait"


def test_an_invalid_answer_is_named_instead_of_a_command(alice):
    answer = show(alice, "set-machine", "role", key="dc-02", cpus="many")
    assert not texts_in(answer.text)
    assert "enter a whole number" in answer.text


@pytest.mark.parametrize(("typed", "confirmed"), [("", ["", ""]), ("2", ["DC-01", "DC-02"])])
def test_a_command_that_destroys_is_confirmed_only_like_its_dialog(alice, typed, confirmed):
    answer = show(alice, "turn-off", "role", key=["dc-01", "dc-02"], typed=typed, password="s3cret")
    assert [(body["objects"], body["confirm"]) for body in bodies(answer)] == [
        (["DC-01"], confirmed[0]),
        (["DC-02"], confirmed[1]),
    ]
    assert ("--confirm DC-02" in answer.text) == ("-Force" in answer.text) == bool(typed)
    assert "s3cret" not in answer.text


def test_properties_show_only_what_is_changed(alice):
    shown = {"priority": "2000", "failover_threshold": "1", "failover_period_h": "6", "failback_from_h": ""}
    entered = {"key": "dc-02", **shown, **{f"seen-{name}": value for name, value in shown.items()}}
    address = f"{reverse('properties-command', args=['ams'])}?kind=role"
    assert "Change a setting" in alice.post(address, entered).text
    assert bodies(alice.post(address, entered | {"priority": "3000", "failover_threshold": ""})) == [
        {"objects": ["DC-02"], "priority": "3000"},
        {"objects": ["DC-02"], "failover_threshold": None},
    ]


def test_a_reader_is_told_why_there_is_no_command(bob):
    answer = show(bob, "start-role", "role", key="dc-02")
    assert (answer.status_code, texts_in(answer.text)) == (403, {})
    assert 'role="status"' in answer.text


@pytest.mark.parametrize("user", ["", "root"])
def test_a_new_machine_names_its_account_but_not_the_password(user):
    state = State.of([StoredFile(id="cloud.img", name="cloud.img", type=FileType.TEMPLATE, cloud_init=True)])
    command = CreateMachine("WEB", source=DiskSource.TEMPLATE, image="cloud.img", user=user, password_hash="s3cret")
    fields = new_machine_call(state, command).fields
    assert fields["user"] == user
    assert "s3cret" not in fields.values()


@pytest.mark.parametrize("password", ["", "s3cret"])
def test_ccon_asks_for_the_password_of_a_new_machine(password):
    call = new_machine_call(State.of([]), CreateMachine("WEB", password_hash=password))
    assert ("--ask-password" in command_texts("/", "ams", [call])[0].text) == bool(password)
