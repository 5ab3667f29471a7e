"""The printed steps of a real failover. PowerShell runs them against stubs."""

import json
import subprocess
from itertools import takewhile
from pathlib import Path

import pytest

from clustermgr.replication.presenters.failover_commands import COMMANDS, machine_line, preparation
from clustermgr.replication.presenters.failover_steps import ON_PRIMARY, PLANNED, UNPLANNED
from tests.clients.powershell.programs import needs_powershell

pytestmark = [pytest.mark.powershell, needs_powershell]
MACHINES = [
    machine_line(name, number, node, starts=True)
    for name, number, node in (("db", "1", "DR-N1"), ("app", "2", "DR-N2"), ("web", "3", ""))
]
ONE_FAILED = "This step failed for 1 of 3 machines."
PRIMARY_MAY_RUN = "The primary runs or can still start. Shut it down, and send the last changes."


@pytest.fixture(scope="module")
def powershell():
    """One process, which runs each file whose path it reads. A question of a cmdlet is an error."""
    loop = 'while ($path = [Console]::ReadLine()) { try { & $path } catch { "failed: $_" }; "(end)" }'
    command = ["pwsh", "-NoProfile", "-NonInteractive", "-Command", loop]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        yield process
        process.kill()


@pytest.fixture
def run(powershell, tmp_path):
    def lines_of(*parts):
        script = tmp_path / "steps.ps1"
        stubs = Path(__file__).with_name("failover_stubs.ps1").read_text()
        script.write_text("\n".join((stubs, *parts)), encoding="utf-8-sig")
        print(script, file=powershell.stdin, flush=True)
        return list(takewhile(lambda line: line != "(end)", map(str.rstrip, powershell.stdout)))

    return lines_of


def pasted(*steps, cluster="", then=""):
    """Return the steps as a person pastes them, who continues after each error."""
    parts = []
    for step in steps:
        here = cluster or ("AMS" if step in ON_PRIMARY else "DR")
        first = preparation(None, "DR", MACHINES)
        parts.append(f"$here = '{here}'\n{first}\n{then}\ntry {{ {COMMANDS.get(step, '')} }} catch {{ \"$_\" }}")
    return "\n".join(parts)


def done(verb, lines):
    return [int(line.split()[-1]) for line in lines if line.startswith(f"{verb} ")]


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        (
            PLANNED,
            "ask,stop 3,stop 2,stop 1,ask,ask,prepare 1,prepare 2,prepare 3,ask,"
            "ask,fail over 1,fail over 2,fail over 3,ask,ask,reverse 1,reverse 2,reverse 3,ask,"
            "ask,start 1,move 2 DR-N2,start 2,start 3,ask",
        ),
        (
            UNPLANNED,
            "ask,fail over 1,fail over 2,fail over 3,ask,ask,start 1,move 2 DR-N2,start 2,start 3,ask,"
            "ask,complete 1,complete 2,complete 3,ask",
        ),
    ],
    ids=["planned", "unplanned"],
)
def test_a_step_asks_once_and_changes_nothing_when_it_is_repeated(run, steps, expected):
    assert ",".join(run(*(pasted(step, step) for step in steps))) == expected


def test_nothing_changes_without_the_answer_yes(run):
    steps = [step for step in COMMANDS if step != "check"]
    assert run("$typed = ''", pasted(*steps)) == ["ask", "Nothing was changed."] * len(steps)


def test_a_script_that_turns_questions_off_is_not_asked(run):
    assert run("$ConfirmPreference = 'None'", pasted("fail-over")) == ["fail over 1", "fail over 2", "fail over 3"]


def test_a_step_on_the_wrong_side_changes_nothing(run):
    assert run(pasted("shut-down", cluster="DR"), pasted("fail-over", cluster="AMS")) == [
        "Run this step on the primary cluster.",
        "Run this step on the replica cluster.",
    ]


@pytest.mark.parametrize(
    ("fault", "cause"),
    [
        ("$all['AMS 2'].ReplicationState = 'WaitingForStartResynchronize'", "Primary WaitingForStartResynchronize"),
        ("$all['DR 2'].ReplicationState = 'Suspended'", "Replica Suspended"),
        ("$all['DR 2'].ReplicationState = 'FailedOver'", "Replica FailedOver"),
        ("$all['DR 2'].Test = 'app - Test'", "Stop the test failover"),
        ("$all['AMS 2'].Guest = 'silent'", "The shutdown service does not answer"),
        ("$all['AMS 2'].Guest = 'disabled'", "The shutdown service does not answer"),
        ("$all['AMS 2'].State = 'Saved'", "The shutdown service does not answer"),
    ],
)
def test_nothing_stops_if_one_machine_is_not_ready_on_either_side(run, fault, cause):
    lines = run(fault, pasted("check", "shut-down"))
    assert lines == [lines[0], ONE_FAILED] * 2
    assert lines[0].startswith("app: ")
    assert cause in lines[0]


def test_nothing_stops_until_the_other_side_can_be_read(run):
    with_account = pasted("shut-down", then="$otherSide.Credential = 'admin'")
    lines = run("$unreachable = 'DR'", pasted("shut-down"), with_account)
    assert lines[0] == "db: The machine cannot be read on DR-N1. No access."
    assert lines[3:] == ["This step failed for 3 of 3 machines.", "ask", "stop 3", "stop 2", "stop 1"]


@pytest.mark.parametrize("guest", ["vanishes", "locked", "hangs"])
def test_a_guest_that_does_not_shut_down_keeps_its_power_and_its_replica_stays_off(run, guest):
    repaired = "'repaired'; $all['AMS 2'].State = 'Off'"
    lines = run(f"$all['AMS 2'].Guest = '{guest}'", pasted(*PLANNED), repaired, pasted(*PLANNED))
    first, second = lines[: lines.index("repaired")], lines[lines.index("repaired") :]
    assert [done(verb, first) for verb in ("power cut", "stop", "fail over", "start")] == [[], [3, 1], [1, 3], [1, 3]]
    assert first.count(ONE_FAILED) == 5
    assert [line for line in second[1:] if line != "ask"] == [
        "prepare 2", "fail over 2", "reverse 2", "move 2 DR-N2", "start 2",
    ]  # fmt: skip


@pytest.mark.parametrize("primary", ["Running", "Off"])
def test_no_replica_fails_over_if_the_last_changes_were_not_sent(run, primary):
    lines = run(f"$all['AMS 1'].State = '{primary}'", pasted("planned-fail-over", "reverse", "planned-start"))
    assert (done("fail over", lines), done("start", lines)) == ([], [])
    assert f"db: {PRIMARY_MAY_RUN}" in lines


def test_a_replica_stays_off_if_its_primary_was_taken_back_after_the_failover(run):
    cancelled = "$all['AMS 1'].ReplicationState = 'Replicating'"
    lines = run(pasted(*PLANNED[:4]), cancelled, pasted(*PLANNED[4:]))
    assert (done("reverse", lines), done("start", lines)) == ([2, 3], [2, 3])
    assert lines[-2:] == [f"db: {PRIMARY_MAY_RUN}", ONE_FAILED]


def test_a_primary_that_cannot_be_read_counts_as_running_until_the_replication_is_reversed(run):
    lines = run("$all['AMS 1'].Accepts = $false", pasted(*PLANNED[:5]), "$unreachable = 'AMS'", pasted(PLANNED[5]))
    assert done("start", lines) == [2, 3]


def test_the_machines_start_although_the_replication_cannot_be_reversed(run):
    lines = run("$all['AMS 1'].Accepts = $false", pasted(*PLANNED))
    assert (done("reverse", lines), done("start", lines)) == ([2, 3], [1, 2, 3])


@pytest.mark.parametrize(
    ("fault", "cause"),
    [
        ("$all['DR 1'].Test = 'db - Test'", "Stop the test failover first."),
        ("$all['DR 1'].ReplicationState = 'Error'", "Wrong replication state."),
        ("$all['DR 1'].NeverReplicated = $true", "Wrong replication state."),
        ("$all.Remove('DR 1')", "No such role."),
    ],
)
def test_an_unplanned_failover_continues_past_a_machine_and_lists_it_last(run, fault, cause):
    lines = run("$unreachable = 'AMS'", fault, pasted(*UNPLANNED))
    assert lines[:5] == ["ask", "fail over 2", "fail over 3", f"db: {cause}", ONE_FAILED]
    assert (done("start", lines), done("complete", lines), lines.count(ONE_FAILED)) == ([2, 3], [2, 3], 3)


def test_a_machine_that_did_not_start_keeps_its_recovery_points(run):
    lines = run("$all['DR 1'].LacksMemory = $true", pasted(*UNPLANNED))
    assert (done("start", lines), done("complete", lines)) == ([2, 3], [2, 3])


def test_the_steps_use_nothing_that_windows_powershell_lacks(tmp_path):
    script = tmp_path / "steps.ps1"
    script.write_text("\n".join((preparation("AMS", "DR", MACHINES), *COMMANDS.values())))
    command = ["pwsh", "-NoProfile", "-File", Path(__file__).with_name("check51.ps1"), script]
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)
    assert result.returncode == 0, result.stdout


def test_names_stay_text(run):
    names = ["exit", "it's", "it’s", 'a "b" & <c>', "$(1 + 1)", "two\nlines $x", "[a]*", "007"]
    first = preparation(names[1], names[0], (machine_line(name, name, name, starts=True) for name in names))
    (line,) = run(first, "ConvertTo-Json $machines -Compress -EscapeHandling EscapeNonAscii")
    assert json.loads(line) == [{"Name": name, "Id": name, "Node": name, "Start": True} for name in names]
