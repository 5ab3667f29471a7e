"""How benchmarks calculate and print their figures. The figures themselves are not judged here."""

import os
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from benchmarks.bench_processes import place_of
from benchmarks.bench_walls import SCREENS, TARGETS, VIEWERS, compared
from benchmarks.support.browser import delays
from benchmarks.support.report import flatten, table
from benchmarks.support.sizes import changed, cluster_of
from clusters.domain.items import Role

BENCHMARKS = sorted(Path(__file__).parents[2].glob("benchmarks/bench_*.py"))


@pytest.mark.thorough
@pytest.mark.parametrize("benchmark", BENCHMARKS, ids=lambda path: path.stem)
def test_a_benchmark_starts_in_a_process_without_django(benchmark, tmp_path):
    environment = {"PATH": os.environ["PATH"], "TMPDIR": str(tmp_path), "CLUSTERMGR_VAR_DIR": str(tmp_path)}
    command = [sys.executable, benchmark, "--help"]
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False, timeout=120)
    assert "--json" in result.stdout, result.stderr


def test_a_delay_lasts_until_the_page_shows_the_commit_or_a_later_one():
    commits = [(10.0, 5), (10.25, 6), (11.0, 7)]
    shown = [(9.0, 4), (10.5, 6), (11.125, 7)]
    assert delays(commits, shown) == [500, 250, 125]


def test_figures_of_groups_get_the_name_of_their_group():
    assert flatten({"load_s": 2, "big": {"first_page_ms": 28}}) == {"load s": 2, "big, first page ms": 28}


def test_the_table_shows_both_versions_and_the_target():
    rows = table("pages", {"this version": {"start, ms": 90}, "other": {"start, ms": 1554}}, {"start, ms": 100})
    assert [row.split() for row in rows.splitlines()] == [
        ["pages", "this", "version", "other", "target"],
        ["start,", "ms", "90", "1,554", "100"],
    ]


def test_walls_are_compared_with_a_single_screen():
    figures = {f"{name}, processor ms": 20.0 * place for place, name in enumerate(VIEWERS, start=1)}
    found = compared(figures)
    assert found[f"{SCREENS} screens, compared with one"] == 2
    assert found.keys() >= TARGETS.keys()


def test_each_commit_ends_migrations_of_the_last_one_and_begins_others():
    state = cluster_of(nodes=2, roles=8)
    for first in (0, 2, 4):
        state = changed(state, 4, first)
    names = [role.id for role in state.all(Role)]
    assert [names.index(role.id) for role in state.all(Role) if role.severity] == [0, 1, 6, 7]


def test_browsers_are_spread_over_pages_and_processes():
    def places(layout):
        return [place_of(browser, layout, clusters=50, processes=3) for browser in range(1000)]

    assert sorted(Counter(process for _, process in places("in-turn")).values()) == [333, 333, 334]
    assert len({page for page, _ in places("in-turn")}) == len(set(places("by-cluster"))) == 101
    assert set(places("one-page")) == {("/clusters/bench001/roles/", process) for process in range(3)}
