"""A PostgreSQL database is not replaced under a running console."""

import subprocess
from pathlib import Path

import pytest

from tests.support.console_process import Console

pytestmark = pytest.mark.servers


@pytest.mark.thorough
def test_a_running_console_prevents_a_restore(installation: Console, tmp_path: Path) -> None:
    backup = str(tmp_path / "copy")
    installation.manage("backup", backup)
    with Console(installation.folder) as running:
        running.serve(0, "--no-controllers")
        with pytest.raises(subprocess.CalledProcessError):
            installation.manage("restore", backup)
    assert "The backup is restored." in installation.manage("restore", backup)
