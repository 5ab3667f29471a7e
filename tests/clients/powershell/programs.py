"""Runs PowerShell with the module, and calls the API of the running console."""

import json
import os
import shutil
import subprocess
import urllib.request
from pathlib import Path

import pytest

from tests.support.source_code import ROOT

FOLDER = Path(__file__).parent
SECONDS = 600
needs_powershell = pytest.mark.skipif(
    not shutil.which("pwsh"), reason="PowerShell 7 (pwsh) is not on PATH; see .ci/powershell"
)


def environment(url, token, **more):
    """Return the variables with which clients find the console, and PowerShell finds the module."""
    own = {"CCON_URL": url, "CCON_TOKEN": token, "PSModulePath": str(ROOT / "clients" / "powershell")}
    return {**os.environ, **own, "NO_COLOR": "1", "NO_PROXY": "127.0.0.1", "no_proxy": "127.0.0.1", **more}


def run(command, variables):
    """Return the output of a program that must succeed."""
    ended = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=SECONDS, check=False)
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return ended.stdout


def powershell(script, variables, *arguments):
    return run(["pwsh", "-NoProfile", "-NonInteractive", "-File", str(script), *arguments], variables)


def call(served, path, body=None):
    """Return the answer of the API. Raises HTTPError."""
    headers = {"Authorization": f"Bearer {served.token}", "Content-Type": "application/json"}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"{served.url}/api/v1/{path}", data, headers)  # noqa: S310 (our own console)
    with urllib.request.urlopen(request, timeout=SECONDS) as answer:  # noqa: S310
        return json.load(answer)


def act(served, cluster, action, **body):
    """Request an action, and wait until it has succeeded."""
    for operation in call(served, f"clusters/{cluster}/actions/{action}", body)["operations"]:
        while not operation["ended"]:
            operation = call(served, f"clusters/{cluster}/operations/{operation['id']}?wait=60")
        assert operation["status"] == "succeeded", operation
