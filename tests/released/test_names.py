"""Addresses, commands, settings, scenario words and CSV columns that scripts of users rely on still exist."""

import json
import re

import pytest
from django.core.management import get_commands, load_command_class
from django.urls import get_resolver

from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import expecting
from clustermgr.backends.simulator.scenario.cluster_verbs import CLUSTER
from clustermgr.backends.simulator.scenario.forms import ANYTHING
from clustermgr.backends.simulator.scenario.runner import OF_CLUSTER, WAITING
from clusters.domain.faults import FaultType
from clusters.domain.versions.profiles import PROFILES
from clusters.models import Cluster
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.sheets import sheets
from tests.project.test_docs import environment
from tests.support.source_code import PRODUCT, ROOT

RELEASED = json.loads((ROOT / "tests/released/f341888.json").read_text(encoding="utf-8"))


def addresses(patterns, before="/"):
    """Return names and paths, without those of Django's own administration."""
    for pattern in patterns:
        path = before + str(pattern.pattern)
        if not hasattr(pattern, "url_patterns"):
            yield f"{pattern.name or ''} {path}".strip()
        elif pattern.namespace != "admin":
            yield from addresses(pattern.url_patterns, path)


def commands():
    for name, app in get_commands().items():
        if app.startswith(PRODUCT):
            yield name
            for action in load_command_class(app, name).create_parser("manage.py", name)._actions:
                yield from (f"{name} {option}" for option in action.option_strings or [action.dest])


def make_targets():
    return re.findall(r"^([a-z]+):", (ROOT / "Makefile").read_text(encoding="utf-8"), re.MULTILINE)


def agent_parameters():
    text = (ROOT / "vms/agent/VirtualMachine").read_text(encoding="utf-8")
    return re.findall(r'<parameter name="([^"]+)"', text)


def scenario_words():
    """Return the verbs of scenarios, their values as `name=`, and their flags."""
    forms = CLUSTER.forms | VOCABULARY.forms | {verb: form for verb, (form, _) in WAITING.items()}
    for verb, form in forms.items():
        yield verb
        yield from (f"{verb} {name}=" for name in form.names if form.names != ANYTHING)
        yield from (f"{verb} {flag}" for flag in form.flags)
    properties = {name for profile in PROFILES.values() for name, _ in profile.properties}
    yield from ("cluster", *(f"cluster {name}=" for name in {*OF_CLUSTER, *properties}))
    yield from (f"fail {fault}" for fault in FaultType)
    yield from (f"expect {form}" for form in expecting.FORMS)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("kind", "now"),
    {
        "addresses": lambda: addresses(get_resolver().url_patterns),
        "commands": commands,
        "settings": environment,
        "make": make_targets,
        "agent": agent_parameters,
        "scenario": scenario_words,
    }.items(),
)
def test_every_released_name_exists(kind, now):
    assert RELEASED[kind]
    assert not set(RELEASED[kind]) - set(now())


@pytest.mark.django_db
def test_csv_files_begin_with_the_released_columns():
    """Programs find a column by its position or heading. Therefore, new columns come last."""
    cluster = Cluster.objects.create(slug="empty", name="Empty", backend="simulator")
    now = {kind: next(sheets.list_sheet(cluster, parse_spec(kind, {}))) for kind in KINDS}
    now["moves"] = next(sheets.move_sheet(cluster, "role", "web", ""))
    for line in RELEASED["columns"]:
        kind, columns = line.split(": ")
        released = columns.split(", ")
        assert now[kind][: len(released)] == released
