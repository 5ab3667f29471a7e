"""Scenario files as users save them are read, or refused with the line and the reason."""

import os
import re
from contextlib import suppress
from io import BytesIO, StringIO, TextIOWrapper
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from hypothesis import given, settings
from hypothesis import strategies as st

from clustermgr.server.backend_table import ScenarioError, decoded, run_scenario
from clusters.domain.items import Node, Resource, VolumeAccess
from clusters.domain.states import AccessState, NodeState
from tests.support.source_code import ROOT

STORY = """# A story — with a dash.
cluster profile=2025 nodes=2 witness=disk
csv vol1 on=N1
vm "web shop" on=N1 memory=4g csv=vol1
----
ok

live-migrate "web shop" to=N2
settle
expect "web shop" owner N2
----
     0.0  role/web shop    running on N1 -> live-migrating on N1  (user)
     4.9  role/web shop    live-migrating on N1 -> running on N2  (user)
"""


def with_transcript(text: str) -> str:
    """Return the scenario with its real output."""
    return run_scenario(text).text


def refusal(*lines: str) -> str:
    """Return the reason why these lines are refused, without the line number."""
    text = "\n".join(("cluster nodes=2", "csv vol1", "vm web on=N1", "----", "ok", "", *lines))
    with pytest.raises(ScenarioError) as refused:
        run_scenario(text + "\n")
    number, _, reason = str(refused.value).partition(": ")
    assert number == "line 7"
    return reason


def run(*files: Path, rewrite: bool = False) -> str:
    out = StringIO()
    call_command("scenario", *map(str, files), rewrite=rewrite, stdout=out, stderr=out)
    return out.getvalue()


@pytest.mark.parametrize(
    "saved",
    [
        STORY.encode(),
        STORY.encode("utf-8-sig"),
        STORY.encode("utf-16"),
        STORY.encode("utf-16-le"),
        STORY.replace("\n", "\r\n").encode("utf-16"),
        STORY.replace("\n", "\r\n").encode(),
        STORY.replace("memory=4g", "Memory=4GB").replace("csv vol1 on=N1", "Csv vol1 ON=n1").encode(),
        STORY.replace("----", "——").replace("  ", "\t").encode(),
        STORY.replace("live-migrate ", "live-migrate\xa0").encode(),
    ],
    ids=["utf-8", "mark", "utf-16", "no-mark", "utf-16-crlf", "crlf", "case", "typography", "unbreakable"],
)
def test_a_file_saved_by_windows_is_read(saved, tmp_path):
    file = tmp_path / "story.txt"
    file.write_bytes(saved)
    assert "running on N2" in run(file)


@pytest.mark.parametrize(
    ("raw", "line"),
    [(b"PK\3\4\0\0", 1), ("cluster\n# ü\n".encode("cp1252"), 2), ("# ë\n\n".encode() + "# ë".encode("cp1252"), 3)],
)
def test_a_file_in_another_encoding_is_refused_with_the_line(raw, line):
    with pytest.raises(ScenarioError, match=f"line {line}: .* UTF-8"):
        decoded(raw)


def test_the_next_file_runs_after_a_refused_one(tmp_path, capsys):
    bad, good = tmp_path / "bad.txt", tmp_path / "good.txt"
    bad.write_bytes(b"PK\3\4\0\0")
    good.write_text(STORY, encoding="utf-8")
    out = StringIO()
    with pytest.raises(CommandError, match=": 1\\."):
        call_command("scenario", str(bad), str(good), stdout=out, stderr=out)
    assert f"{bad}: line 1" in out.getvalue()
    assert "running on N2" in out.getvalue()


def test_an_accent_is_escaped_if_the_output_is_ascii(tmp_path):
    file = tmp_path / "story.txt"
    file.write_text(f"# Büro\n{STORY}", encoding="utf-8")
    with TextIOWrapper(BytesIO(), "ascii") as out:
        call_command("scenario", str(file), stdout=out)
        out.seek(0)
        assert out.readline() == "# B\\xfcro\n"


def test_a_file_that_is_too_large_is_refused():
    with pytest.raises(ScenarioError, match="32 MB at most"):
        decoded(b"#" * 40_000_000)


def test_rewriting_keeps_the_file_if_the_disk_is_full(tmp_path, monkeypatch):
    file = tmp_path / "story.txt"
    file.write_text(STORY.replace("4.9", "9.9"), encoding="utf-8")

    def full(descriptor: int) -> None:
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patched:
        patched.setattr(os, "fsync", full)
        with pytest.raises(CommandError):
            run(file, rewrite=True)
    assert file.read_text(encoding="utf-8") == STORY.replace("4.9", "9.9")
    assert [file.name for file in tmp_path.iterdir()] == ["story.txt"]


def test_rewriting_keeps_the_permissions_of_the_file(tmp_path):
    file = tmp_path / "story.txt"
    file.write_text(STORY.replace("4.9", "9.9"), encoding="utf-8")
    file.chmod(0o640)
    run(file, rewrite=True)
    assert file.read_text(encoding="utf-8") == with_transcript(STORY)
    assert file.stat().st_mode & 0o777 == 0o640


@pytest.mark.parametrize(
    ("line", "reason"),
    [
        ("live-migrate web too=N2", "live-migrate has no too=; it has to"),
        ("set role web priorty=high", "set has no priorty=; it has "),
        ("set role web priority =high", "there are no spaces around ="),
        ("set role web priority= high", "there are no spaces around ="),
        ("run 5 m", "run does not know the word 'm'"),
        ("run ²s", "'²s' is not a duration"),
        ("settle 5m", "settle does not know the word '5m'"),
        ("start “web shop”", "curly quotation marks"),
        ("start 'web", "no closing quotation"),
        ("strat web", "unknown verb 'strat'"),
        ("fail flap N1 seconds=0", "seconds=0 is not a valid value"),
        ("fail flap N1 second=9", "the fault flap has no second="),
        ("fail pwer N1", "there is no fault pwer"),
        ("patch N1 N9", "there is no node N9"),
        ("patch N1 minutes=0", "minutes=0 is not a number from 1"),
        ("expect patching ended", "no nodes were patched"),
        ("expect web owner N1 N2", "expect does not know the word 'N2'"),
        (
            r"set witness share share=\\files\witness",
            r"share=\fileswitness is not a path; write 'share=\\server\share'",
        ),
        ("set witness tape", "there is no witness type tape"),
        ("cluster nodes=3", "the cluster exists already"),
    ],
)
def test_an_unknown_line_is_refused(line, reason):
    assert refusal(line).lower().startswith(reason.lower())


@pytest.mark.parametrize(
    ("line", "reason"),
    [
        ("vm app on=N1 memory = 4g", "line 3: there are no spaces around ="),
        ("vm app on=N1 cvs=vol1", "line 3: vm has no cvs="),
        ("vm app on=N1 csv=vol2", "line 3: there is no disk vol2"),
        ("vm app on=N3", "line 3: there is no node N3"),
        ("vm app", "line 3: vm needs on="),
        ("vm app on=N1 preferred=N7", "line 3: there is no node N7"),
        ("vm app on=N1 priority=hgh", "line 3: priority=hgh is not a valid value"),
        ("role app on=N1 failover_period_h=99999999", "line 3: failover_period_h=99999999 is not a valid value"),
        ("vm app on=N1 state=of", "line 3: state=of is not one of"),
        ("node N1 vote=2", "line 3: vote=2 is not a number from 0 to 1"),
        ("expect no incident", "line 3: incidents cannot be expected in the first block"),
        ("set-of app members=wbe", "line 3: there is no role wbe"),
    ],
)
def test_an_unknown_setup_line_is_refused(line, reason):
    with pytest.raises(ScenarioError, match=re.escape(reason)):
        run_scenario(f"cluster nodes=2\ncsv vol1\n{line}\n----\nok\n")


@pytest.mark.parametrize(
    ("settings_line", "reason"),
    [
        ("at=05-01-2026", "write at=2026-01-05T08:00"),
        ("at=0001-01-01", "not between 1970 and 2200"),
        ("nodes=²", "nodes=² is not a number"),
        ("profile=2024", "there is no version 2024"),
        ("profile=2008R2 witness=cloud", "Windows Server 2008 R2 has no cloud witness"),
        ("jitter=2", "jitter=2 is not a number"),
    ],
)
def test_an_impossible_cluster_is_refused(settings_line, reason):
    with pytest.raises(ScenarioError, match=re.escape(reason)):
        run_scenario(f"cluster {settings_line}\n----\nok\n")


def test_a_time_in_another_time_zone_is_converted_to_utc():
    state = run_scenario("cluster at=2026-01-05T10:00+02:00 witness=disk\n----\nok\n").state
    assert next(item.checked_at.hour for key, item in state.items() if key.kind == "witness") == 8


WORDS = ("²", "-1", "=", "N9", "set", "role", "run", "9" * 30, "expect", "\n", *re.findall(r"\S+", STORY))
TEXTS = st.lists(st.sampled_from(WORDS) | st.text(max_size=4), max_size=12).map(" ".join)


@pytest.mark.thorough
@settings(max_examples=300)
@given(TEXTS)
def test_any_line_is_read_or_refused(line):
    # No other exception may occur, and it names the line.
    with suppress(ScenarioError):
        assert run_scenario(f"cluster nodes=2\ncsv vol1\nvm web on=N1\n----\nok\n\n{line}\n").state


@pytest.mark.slow
@settings(max_examples=200)
@given(st.binary(max_size=60) | st.text(max_size=30).map(lambda text: text.encode("utf-16", "surrogatepass")))
def test_any_file_is_read_or_refused(raw):
    with suppress(ScenarioError):
        assert "\0" not in decoded(raw)


def test_a_message_may_have_more_parameters_than_in_an_older_file():
    text = (ROOT / "tests/scenarios/Q11-the-last-vote-is-not-taken-away.txt").read_text(encoding="utf-8")
    parameters = " needed=1 present=0 votes=0"
    assert parameters in text
    assert not run_scenario(text.replace(parameters, "")).failures
    assert run_scenario(text.replace(parameters, " needed=2")).failures
    assert run_scenario(text.replace("quorum-would-be-lost", "no-quorum")).failures


@pytest.mark.parametrize("first_line", ["cluster nodes=2", "cluster observed\nnode N1 N2"])
@pytest.mark.parametrize("value", ["possible_owners=all", "possible=all", "Possible=ALL"])
def test_a_setup_may_name_all_nodes_as_possible_owners(first_line, value):
    text = f"{first_line}\ncsv vol1\nvm web on=N1 {value}\nrole files on=N1 {value}\n----\nok\n"
    assert {resource.possible_owners for resource in run_scenario(text).state.all(Resource)} == {None}


def test_all_is_no_preferred_owner():
    with pytest.raises(ScenarioError, match="there is no node all"):
        run_scenario("cluster nodes=2\ncsv vol1\nvm web on=N1 preferred=all\n----\nok\n")


@pytest.mark.parametrize(
    "lines",
    [
        "fail power N2 N3\nrun 60s",
        "fail isolate N1\nrun 10m",
        "fail isolate N1\nrun 30s\nstop-node N1\nrun 1s",
        "stop-cluster\nrun 60s",
    ],
    ids=["no quorum", "isolated for too long", "stopped while isolated", "cluster stopped"],
)
def test_a_node_that_is_down_has_no_access_to_volumes(lines):
    state = run_scenario(f"cluster nodes=3 witness=none\ncsv vol1 on=N2\nvm web on=N1\n----\nok\n\n{lines}\n").state
    access = state.find(VolumeAccess, "vol1@N1")
    assert state.find(Node, "N1").state is NodeState.DOWN
    assert (access.state, access.reason) == (AccessState.UNAVAILABLE, "NodeDown")
