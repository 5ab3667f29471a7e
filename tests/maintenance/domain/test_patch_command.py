"""The patch command: what counts as one, and how a patching run follows it."""

from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import DECISIONS, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.maintenance.domain.patching.updates import Installation, UpdateOutcome, WindowsUpdate, with_installation
from clusters.domain import codec
from clusters.domain.commands import PatchNode, PauseNode, ResumeNode
from clusters.domain.editing.patch_command import MAX_LENGTH, InvalidCommand, arguments
from clusters.domain.incidents.requests import FailedOperation, without_incident
from clusters.domain.items import Limits, Node, key_of
from clusters.domain.limits import ANY, with_limits
from clusters.domain.messages import NOTHING, say
from clusters.domain.requests.out_of_service import command_refusal
from clusters.domain.states import DrainState, NodeState
from tests.maintenance.domain.test_patching import MINUTE, NAMES, Site, run_of, stages

FAILED = RequestResult(is_open=False, message=say("patch-command-failed", node="N1", exit=100, output="E: no space"))


@pytest.mark.parametrize(("text", "words"), [
    ("", ()),
    ("sudo /usr/local/sbin/patch-node", ("sudo", "/usr/local/sbin/patch-node")),
    ("/opt/patch --reason 'monthly updates' $HOME", ("/opt/patch", "--reason", "monthly updates", "$HOME")),
])  # fmt: skip
def test_a_patch_command_is_a_program_with_its_arguments(text, words):
    assert arguments(text) == words


@pytest.mark.parametrize(("text", "code"), [
    ("apt-get update && apt-get upgrade", "for-a-shell"),
    ("apt-get update; reboot", "for-a-shell"),
    ("/opt/patch > /tmp/log", "for-a-shell"),
    ("/opt/patch 'monthly", "open-quote"),
    ("--force", "without-program"),
    ("LC_ALL=C /opt/patch", "without-program"),
    ("'' /opt/patch", "without-program"),
    ("/opt/patch\nreboot", "unreadable"),
    ("/opt/patch\0", "unreadable"),
    ("x" * (MAX_LENGTH + 1), "unreadable"),
    (["/opt/patch"], "unreadable"),
])  # fmt: skip
def test_other_texts_are_refused_with_a_reason(text, code):
    with pytest.raises(InvalidCommand) as refused:
        arguments(text)
    assert refused.value.message.code == f"patch-command-{code}"


def begun(**settings) -> tuple[Site, Run]:
    """Return a run whose first node is drained, so that its patch command is requested now."""
    site = Site()
    run = continue_run(run_of(runs_command=True, **settings), site.state, {}, site.now)
    site.carry_out(run)
    run = continue_run(run, site.state, site.results, site.now)
    assert [request.command for request in requests(run)] == [PatchNode("N1")]
    return site, run


def ended(site: Site, run: Run, result: RequestResult) -> Run:
    """Return the run after its patch command has ended."""
    site.results[next(requests(run)).token] = result
    return continue_run(run, site.state, site.results, site.now)


def test_a_node_that_needs_no_restart_returns_after_three_minutes():
    site, run = begun()
    run = ended(site, run, RequestResult(is_open=False, succeeded=True))
    assert continue_run(run, site.state, site.results, site.now + 2 * MINUTE).nodes[0].stage is PatchingStage.RESTARTING
    run = continue_run(run, site.state, site.results, site.now + 3 * MINUTE)
    assert [type(request.command) for request in requests(run)] == [ResumeNode]


def test_a_long_command_is_followed_until_it_ends():
    site, run = begun()
    site.results[next(requests(run)).token] = RequestResult(is_open=True)
    run = continue_run(run, site.state, site.results, site.now + 59 * MINUTE)
    assert (run.nodes[0].stage, run.nodes[0].needs_person) == (PatchingStage.PATCHING, False)


def test_a_failed_command_stops_the_run_at_this_node():
    site, run = begun()
    run = site.pass_minutes(ended(site, run, FAILED), 60)
    assert stages(run) == ["patching", *["waiting"] * 5]
    assert (run.nodes[0].needs_person, run.nodes[0].message) == (True, FAILED.message)
    assert not list(requests(run))


def test_a_person_can_run_a_failed_command_again():
    site, run = begun()
    first = next(requests(run)).token
    (again,) = requests(DECISIONS["retry"](ended(site, run, FAILED), "N1", site.now))
    assert again.command == PatchNode("N1")
    assert again.token != first


def test_a_person_can_confirm_that_the_updates_are_installed():
    site, run = begun()
    run = DECISIONS["confirm"](ended(site, run, FAILED), "N1", site.now)
    assert site.pass_minutes(run, 5).nodes[0].was_patched


def test_a_node_whose_command_failed_stays_paused_if_the_run_continues_without_it():
    site, run = begun()
    run = site.pass_minutes(DECISIONS["go-on"](ended(site, run, FAILED), "N1", site.now), 100)
    assert stages(run) == ["failed", *["done"] * 5]
    assert site.nodes["N1"].paused


def test_an_unattended_run_continues_with_the_next_node():
    site, run = begun(unattended=True)
    run = ended(site, run, FAILED)
    assert stages(run)[:2] == ["failed", "draining"]
    assert site.pass_minutes(run, 100).nodes[0].message == FAILED.message


@pytest.mark.parametrize("code", ["outcome-unknown", "deadline-passed"])
def test_a_command_without_a_result_is_not_sent_again(code):
    """The console was stopped while the command was running."""
    site, run = begun()
    run = ended(site, run, RequestResult(is_open=False, message=say(code)))
    site.restart("N1")
    run = site.pass_minutes(run, 60)
    assert (run.nodes[0].needs_person, run.nodes[0].message) == (True, say("patch-command-unknown", node="N1"))
    assert not list(requests(run))


def test_a_command_that_was_certainly_never_sent_is_requested_again():
    site, run = begun()
    (first,) = requests(run)
    (again,) = requests(ended(site, run, RequestResult(is_open=False, message=say("windows-never-sent"))))
    assert (again.command, again.token != first.token) == (first.command, True)


def test_a_node_keeps_the_updates_of_all_attempts_and_returns_when_none_is_missing():
    site, run = begun()
    a, b = WindowsUpdate("A", UpdateOutcome.INSTALLED), WindowsUpdate("B", UpdateOutcome.INSTALLED)
    failed = Installation(updates=(a, WindowsUpdate("B", UpdateOutcome.FAILED, "0x800F0922")), restarts=(site.now,))
    run = ended(site, run, replace(FAILED, message=with_installation(FAILED.message, failed)))
    assert run.nodes[0].message == FAILED.message
    run = DECISIONS["retry"](run, "N1", site.now)
    run = ended(site, run, RequestResult(False, True, with_installation(say("done"), Installation(updates=(b,)))))
    work = codec.decode(codec.encode(run)).nodes[0]
    assert (work.stage, work.updates, work.restarted_at) == (PatchingStage.RETURNING, (a, b), failed.restarts[0])


def test_a_node_that_does_not_return_from_its_patch_command_is_an_incident():
    site, _ = begun()
    node = replace(site.state.find(Node, "N1"), state=NodeState.DOWN)
    state = site.state.with_changes([(key_of(node), node)])
    patch, other = (FailedOperation("1", name, key_of(node), "N1", site.now, NOTHING) for name in ("patch-node", "x"))
    assert without_incident([patch, other], state, {}) == (patch,)


def test_the_run_asks_if_the_cluster_refuses_the_command():
    site, run = begun()
    why = say("patch-command-not-set")
    run = run.with_node(replace(run.nodes[0], message=why))
    assert not continue_run(run, site.state, site.results, site.now + 2 * MINUTE).nodes[0].needs_person
    run = continue_run(run, site.state, site.results, site.now + 3 * MINUTE)
    assert (run.nodes[0].needs_person, run.nodes[0].message) == (True, why)
    run = DECISIONS["retry"](run, "N1", site.now + 3 * MINUTE)
    assert list(requests(continue_run(run, site.state, site.results, site.now + 3 * MINUTE)))


def test_a_node_that_a_user_has_resumed_is_drained_again_before_its_command():
    site, run = begun()
    site.set("N1", paused=False, state=NodeState.UP, drain=DrainState.NONE)
    run = continue_run(run, site.state, site.results, site.now)
    assert [type(request.command) for request in requests(run)] == [PauseNode]


def test_a_node_is_not_resumed_while_its_command_is_running():
    site, run = begun()
    assert DECISIONS["skip"](run, "N1", site.now) == run
    assert DECISIONS["confirm"](run, "N1", site.now) == run


def test_the_plan_says_why_no_node_can_run_the_command():
    why = say("patch-command-not-set")
    state = Site().state
    assert command_refusal(state, NAMES) == NOTHING
    assert command_refusal(with_limits(state, [Limits(ANY, refuses=((PatchNode.name, why),))]), NAMES) == why


def test_runs_of_earlier_versions_have_no_patch_command():
    stored = codec.encode(run_of(restarts=True))
    del stored["runs_command"]
    assert codec.decode(stored) == run_of(restarts=True)
