"""The texts of "Show as command", really run, request the same commands as their dialog."""

import json
import shlex
import shutil
import sqlite3
import sys
from contextlib import closing

import pytest
from django.urls import reverse

from clusters.presenters.as_command.quoting import powershell_word
from tests.clients.powershell.conftest import ODD_ROLE
from tests.clients.powershell.programs import call, environment, needs_powershell, powershell, run
from tests.clusters.pages.actions.test_as_command import HOSTILE, texts_in
from tests.support.console_process import Visitor
from tests.support.source_code import ROOT

pytestmark = pytest.mark.clients

REASON = '-CHG 1: it\'s "late", $(echo x) `y` ‘z’ \\ ü\u202e!'
DIALOGS = (
    ("configure-machine", "role", {"key": "VM-0001", "notes": REASON, "tags": "-a,007,b c"}),
    ("configure-machine", "role", {"key": "VM-0002", "notes": "2026-12-21T12:00:00Z", "tags": ""}),
    ("set-failover", "role", {"key": "VM-0001", "failover_threshold": "", "failover_period_h": "2 h"}),
    ("set-preferred-owners", "role", {"key": [ODD_ROLE, "VM-0002"], "preferred_owners": ["HV03", "HV01"]}),
    ("live-migrate", "role", {"key": "VM-0003", "target": "HV01"}),
    ("turn-off", "role", {"key": ["VM-0004", "VM-0005"], "typed": "2"}),
    ("create-checkpoint", "role", {"key": "VM-0006", "label": "1kb", "memory": "on"}),
    ("break-start-fails", "resource", {"key": "VM-0006", "node": "HV02"}),
    ("break-storage-path", "node", {"key": "HV03"}),
    ("set-cluster", "cluster", {"key": "self", "property": "SameSubnetThreshold", "value": "30"}),
    ("", "role", {"key": "VM-0003", "failover_threshold": "4", "seen-failover_threshold": ""}),  # Properties
    ("", "role", {
        "key": "VM-0003", "own-fields": "on", "notes": REASON, "seen-notes": "", "new_disk": "L", "seen-new_disk": "",
        "new_size": "1,5", "seen-new_size": "", "new_adapter": "", "seen-new_adapter": "-",
    }),
)  # fmt: skip
MACHINE = {
    "name": "-WEB 'x'", "memory": "2", "dynamic": "on", "minimum": "1", "maximum": "3", "cpus": "3", "source": "empty",
    "size": "10", "node": "HV02", "priority": "0", "offline_action": "2", "switch": "",
}  # fmt: skip


@pytest.fixture(scope="module")
def visitor(served, equal_clusters):
    return Visitor(served.console, "admin", "admin")


def forms(served, slug):
    """Yield where each dialog posts its request, where it gets its texts, and what is entered."""
    roles = {role["name"]: role["id"] for role in call(served, f"clusters/{slug}/roles")["items"]}
    resources = {one["role"]: one["id"] for one in call(served, f"clusters/{slug}/resources")["items"]}
    for action, kind, entered in DIALOGS:
        ids = resources if kind == "resource" else roles
        keys = entered["key"] if isinstance(entered["key"], list) else [entered["key"]]
        pages = (f"do/{action}", f"command/{action}") if action else ("properties/", "properties/command/")
        fields = entered | {"key": [ids.get(key, key) for key in keys], "reason": REASON}
        yield *(f"/clusters/{slug}/{page}?kind={kind}" for page in pages), fields
    yield f"/clusters/{slug}/machines/new/", reverse("new-machine-summary", args=[slug]), MACHINE


def requested(served, slug):
    """Return the stored commands of these forms, in their order."""
    query = """SELECT o.command FROM clusters_operation o JOIN clusters_cluster c ON c.id = o.cluster_id
        WHERE c.slug = ? AND (o.reason = ? OR o.command LIKE '%-WEB%') ORDER BY o.id"""
    with closing(sqlite3.connect(served.console.folder / "console.sqlite3")) as database:
        return [json.loads(command) for (command,) in database.execute(query, (slug, REASON))]


def wait_for_operations(served, slug):
    """Wait like ccon and PowerShell, because an object that is busy refuses the next request."""
    while ids := [one["id"] for one in call(served, f"clusters/{slug}/operations")["items"] if not one["ended"]]:
        call(served, f"clusters/{slug}/operations/wait", {"ids": ids})


@pytest.fixture(scope="module")
def of_dialogs(served, visitor):
    for address, _texts, fields in forms(served, "ps-page"):
        send = visitor.confirm if "/do/" in address else visitor.post
        send(address, **fields)
        wait_for_operations(served, "ps-page")
    commands = requested(served, "ps-page")
    assert len(commands) == len(DIALOGS) + 3  # two dialogs are for two objects, and there is the new machine
    return commands


def texts(served, visitor, client):
    shown = (visitor.send(address, **fields)[1] for _request, address, fields in forms(served, f"ps-{client}"))
    return [texts_in(page)[client] for page in shown]


def script(served, visitor, client):
    return "\n".join(texts(served, visitor, client))


@pytest.mark.skipif(not shutil.which("curl"), reason="curl is not on PATH")
def test_curl_requests_the_same(served, visitor, of_dialogs):
    output = ""
    for text in texts(served, visitor, "curl"):
        output += run(["bash", "-ec", text], environment(served.url, served.token))
        wait_for_operations(served, "ps-curl")
    assert requested(served, "ps-curl") == of_dialogs, output


def test_ccon_requests_the_same(served, visitor, of_dialogs, tmp_path):
    folders = {"PYTHONPATH": ROOT / "clients" / "ccon", "XDG_CONFIG_HOME": tmp_path, "XDG_CACHE_HOME": tmp_path}
    variables = environment(served.url, served.token, **{name: str(path) for name, path in folders.items()})
    define = f'ccon() {{ {shlex.quote(sys.executable)} -m ccon "$@"; }}\n'
    run(["bash", "-ec", define + script(served, visitor, "ccon")], variables)
    assert requested(served, "ps-ccon") == of_dialogs


@needs_powershell
@pytest.mark.thorough
def test_powershell_requests_the_same_and_reads_each_text_as_it_was(served, visitor, of_dialogs, tmp_path):
    lines = (
        "$ErrorActionPreference = 'Stop'",
        "$null = & {\n" + script(served, visitor, "powershell") + "\n}",
        "& { ConvertTo-Json $args } " + " ".join(map(powershell_word, HOSTILE)),
    )
    (tmp_path / "shown.ps1").write_text("\n".join(lines), encoding="utf-8")
    assert json.loads(powershell(tmp_path / "shown.ps1", environment(served.url, served.token))) == list(HOSTILE)
    assert requested(served, "ps-powershell") == of_dialogs
