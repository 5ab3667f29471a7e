"""What people type becomes the request that they mean, or nothing is sent."""

import ast
import os
import sys
from datetime import datetime

import pytest
from ccon import amounts
from ccon.files import cache_folder
from ccon.times import moment
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.text import amounts as of_pages
from tests.clients.command_line.scripted_api import CLUSTER, SCHEMA
from tests.support.source_code import imports, modules


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("line", "body"),
    [
        ("configure A --memory-mb '1,5 GB'", {"memory_mb": 1536}),
        ("Configure --Memory_MB=8g A", {"memory_mb": 8192}),
        ("configure A --memory-mb= --owners= --notes=", {"memory_mb": None, "owners": [], "notes": ""}),
        ("configure A --owners 'x,y' --owners z", {"owners": ["x,y", "z"]}),
        ("configure A --mode ' FAST' --notes=-x", {"mode": "Fast", "notes": "-x"}),
        ("configure --on A", {"on": True}),
        ("configure --on Off A", {"on": False}),
        ("configure A --field-timeout long", {"timeout": "long"}),
        ("configure --json on -- --wait", {"objects": ["on", "--wait"]}),
        ("""configure A --data '{"notes": "a", "on": true}' --notes b""", {"notes": "b", "on": True}),
        ("evict A --confirm A", {"confirm": "A"}),
    ],
)
def test_options_become_fields(run, scripted, line, body):
    assert run(line).code == 0
    assert scripted.received[0].body == {"objects": ["A"], **body}


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("configure", "at least one object"),
        ("configure --stdin", "at least one object"),
        ("configure ''", "empty"),
        ("-c '' configure A", "--cluster needs a value"),
        ("list machines --tag '' --ids", "--tag is empty"),
        ("incidents acknowledge", "takes ID"),
        ("incidents acknowledge 1 --check", "no option --check"),
        ("configur A", "Did you mean configure?"),
        ("configure A --note x", "Did you mean --notes?"),
        ("configure A --notes --wait", "--notes needs a value"),
        ("configure A --notes a --notes b", "more than once"),
        ("configure A --memory-mb 8.192", "whole number"),
        ("configure A --timeout soon", "--timeout cannot be"),
        ("configure A --data '{'", "not JSON"),
        ("evict A", "--confirm"),
        ("api GET http://127.0.0.1/api/v1/me", "only the part"),
    ],
)
def test_wrong_use_names_its_cause_and_sends_nothing(run, scripted, line, cause):
    result = run(line)
    assert (result.code, scripted.received) == (2, [])
    assert cause in result.err


def test_objects_from_standard_input_keep_their_spaces(run, scripted):
    run("configure --stdin", stdin="\ufeffCluster Group\r\n\nB\n")
    assert scripted.received[0].body["objects"] == ["Cluster Group", "B"]


def test_an_id_is_one_part_of_the_address(run, scripted):
    run("-c münchen show machine 'a/b?c #'")
    assert scripted.received[0].path == "/api/v1/clusters/m%C3%BCnchen/machines/a%2Fb%3Fc%20%23"


def test_the_schema_is_kept_for_a_day_and_fetched_for_an_unknown_command(run, scripted):
    assert (run("configure A").code, run("configure A").code, scripted.schema_requests) == (0, 0, 1)
    scripted.schema = {"paths": {**SCHEMA["paths"], f"{CLUSTER}/actions/polish": {"post": {}}}}
    assert (run("polish A").code, scripted.schema_requests) == (0, 2)
    (file,) = cache_folder().iterdir()
    os.utime(file, (0, file.stat().st_mtime - 25 * 3600))
    assert (run("polish A").code, scripted.schema_requests) == (0, 3)
    file.write_text("{")
    assert (run("polish A").code, scripted.schema_requests) == (0, 4)


@pytest.mark.slow
@settings(max_examples=100, database=None, derandomize=True, deadline=None)
@given(
    st.text("0128., ", min_size=1, max_size=7),
    st.sampled_from(["", "x", *of_pages.MEGABYTES, *of_pages.SECONDS]),
    st.sampled_from(["mb", "s", "ms", ""]),
)
def test_amounts_are_read_like_on_the_pages(number, typed_unit, unit):
    def whole(read):
        try:
            value = read(number + typed_unit.upper(), unit)
        except ValueError:
            return None
        return value if value == int(value) else None

    assert whole(amounts.amount) == whole(of_pages.amount)


@pytest.mark.parametrize(
    ("text", "meant"),
    [("22:00", "2030-01-31T22:00"), (" 9.30", "2030-02-01T09:30"), ("2030-03-01 10:00z", "2030-03-01T10:00Z")],
)
def test_a_time_of_day_is_the_next_one(text, meant):
    assert moment(text, datetime.fromisoformat("2030-01-31T12:00")) == datetime.fromisoformat(meant).astimezone()


def test_the_package_needs_only_the_standard_library_of_python_3_9():
    for module in modules("clients/ccon/ccon"):
        ast.parse(module.text, feature_version=(3, 9))
        assert {name.partition(".")[0] for name, _ in imports(module)} <= {"ccon", *sys.stdlib_module_names}
