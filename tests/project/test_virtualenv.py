"""`make` creates .venv with a Python that is new enough, also in a checkout that an older one has used."""

import runpy
import subprocess
from pathlib import Path

import pytest

from tests.support.source_code import ROOT

OLD = '#!/bin/sh\n[ "$1" != --version ] || echo Python 3.11.2\ncase "$2" in *version_info*) exit 1;; esac\n'
NEW = '#!/bin/sh\n[ "$2" != venv ] || echo "created by ${0##*/}"\n'


def make(folder: Path, programs: dict[str, str]):
    for name, script in programs.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(script)
        (folder / name).chmod(0o755)
    return subprocess.run(
        [ROOT / ".ci/virtualenv"], cwd=folder, env={"PATH": str(folder)}, capture_output=True, text=True, timeout=60
    )


@pytest.mark.parametrize(
    ("programs", "creator"),
    [
        ({"python3": NEW, "python3.15": NEW}, "python3"),
        ({"python3": OLD, "python3.15": NEW}, "python3.15"),
        ({"python3": NEW, ".venv/bin/python": OLD}, "python3"),
        ({"python3": OLD, ".venv/bin/python": NEW}, ""),
    ],
)
def test_the_environment_gets_a_python_that_is_new_enough(tmp_path, programs, creator):
    finished = make(tmp_path, programs)
    assert finished.returncode == 0
    assert finished.stdout.partition("created by ")[2].strip() == creator


def test_an_old_environment_stays_until_a_new_python_is_installed(tmp_path):
    finished = make(tmp_path, {"python3": OLD, ".venv/bin/python": OLD})
    assert (finished.returncode, finished.stdout) == (1, "")
    assert "needs Python 3.15 or later, but 'python3' is Python 3.11.2" in finished.stderr


def test_a_command_in_an_old_environment_names_the_python_that_it_needs(monkeypatch):
    monkeypatch.setattr("clustermgr.command.main", lambda: None)
    with monkeypatch.context() as old:
        old.setattr("sys.version_info", (3, 14, 8))
        with pytest.raises(SystemExit, match=r"needs Python 3\.15"):
            runpy.run_path(str(ROOT / "manage.py"), run_name="__main__")
