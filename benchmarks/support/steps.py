"""Runs the steps of a benchmark in the checkout that is measured, with an empty database."""

import json
import os
import subprocess
import tempfile
from pathlib import Path

from benchmarks.support.report import Figures

MAX_SECONDS = 1800


def run_steps(name: str, checkout: Path) -> Figures:
    with tempfile.TemporaryDirectory(prefix="benchmark-") as folder:
        own = {
            "CLUSTERMGR_VAR_DIR": folder,
            "PYTHONPATH": str(checkout),
            "DJANGO_SETTINGS_MODULE": "clustermgr.settings",
        }
        command = [str(checkout / ".venv/bin/python"), "-P", str(Path(__file__).with_name(name))]
        output = subprocess.run(
            command, cwd=checkout, env=os.environ | own, check=True, stdout=subprocess.PIPE, timeout=MAX_SECONDS
        ).stdout
    figures: Figures = json.loads(output.splitlines()[-1])
    return figures
