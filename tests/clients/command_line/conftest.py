"""`ccon` in the process of the tests, against prepared answers. Its pauses take no time."""

import io
import os
import shlex
from dataclasses import dataclass

import pytest
from ccon import connection, waiting, watching
from ccon.main import main

from tests.clients.command_line.scripted_api import ScriptedApi


@dataclass
class Result:
    code: int
    out: str
    err: str


class Clock:
    """Replaces the module `time`."""

    def __init__(self):
        self.pauses = []
        self.sleep = self.pauses.append

    def monotonic(self):
        return sum(self.pauses)


@pytest.fixture
def clock(monkeypatch):
    clock = Clock()
    for module in (connection, waiting, watching):
        monkeypatch.setattr(module, "time", clock)
    return clock


@pytest.fixture
def scripted(monkeypatch, tmp_path):
    for name in [name for name in os.environ if name.startswith("CCON_")]:
        monkeypatch.delenv(name)
    with ScriptedApi() as api:
        variables = {"CCON_URL": api.url, "CCON_TOKEN": "ccon_1_secret", "CCON_CLUSTER": "ams"}
        folders = {"XDG_CONFIG_HOME": tmp_path / "settings", "XDG_CACHE_HOME": tmp_path / "cache"}
        for name, value in {**variables, **folders}.items():
            monkeypatch.setenv(name, str(value))
        yield api


@pytest.fixture
def run(scripted, clock, capsys, monkeypatch):
    def run_line(line, stdin=""):
        raw = stdin if isinstance(stdin, bytes) else stdin.encode()
        monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(raw), encoding="utf-8"))
        return Result(main(shlex.split(line)), *capsys.readouterr())

    return run_line
