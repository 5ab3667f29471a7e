"""Installs the clients with the lines of the page Tokens, and drains a node with each (`quickstart.py clients`)."""

import html
import json
import os
import pty
import re
import shutil
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
MAX_SECONDS = 1200  # only a fault takes so long, or a very busy computer
CLUSTER = "trial"
OPTIONS = ("sample=sized", "profile=2022", "nodes=6", "machines=6", "node_names=HV01,HV02,HV03,HV04,HV05,HV06")
SHELLS = {"bash": ("bash", "-e", "-c"), "powershell": ("pwsh", "-NoProfile", "-Command")}
ANSIBLE = f"ansible localhost --diff -m clustermgr.console.node_drained -a 'cluster={CLUSTER} name=HV03'"
DRAINS = {
    "HV01": ("ccon", "bash", f"ccon -c {CLUSTER} pause-drain HV01 --wait"),
    "HV02": ("module", "powershell", f"Suspend-ConClusterNode HV02 -Cluster {CLUSTER} -Drain -Wait -Confirm:$false"),
    "HV03": ("collection", "bash", ANSIBLE),
}


class Administrator:
    """Somebody with a token, the page Tokens, and an empty home folder."""

    def __init__(self, home: Path, page: str, token: str) -> None:
        self.home = home
        self.token = token
        found = re.findall(r'<code id="install-(\w+)-(\w+)"[^>]*>([^<]+)</code>', page)
        self.lines = {(step, shell): html.unescape(text) for step, shell, text in found}
        self.unused = set(self.lines)
        self.environment = {
            **{name: value for name, value in os.environ.items() if name.startswith(("PIP_", "SSL_", "POWERSHELL_"))},
            "HOME": str(home),
            "TMPDIR": str(home),
            "LC_ALL": "C.UTF-8",
            "TERM": "dumb",
            "PATH": f"{home}/.local/bin:{home}/tools/bin:{os.environ['PATH']}",
        }

    def paste(self, step: str, shell: str, then: str = "", token: str = "") -> int:
        """Run the line that asks for the token, the line of the step, and a command. Return the exit code."""
        self.unused -= {("token", shell), (step, shell)}
        print(f"clients: {self.lines[step, shell]}", flush=True)
        script = "\n".join((self.lines["token", shell], self.lines[step, shell], then))
        keyboard, terminal = pty.openpty()  # PowerShell reads a secret only from a terminal
        try:
            os.write(keyboard, f"{token or self.token}\n".encode())
            return subprocess.run(
                [*SHELLS[shell], script], stdin=terminal, cwd=self.home, env=self.environment, timeout=MAX_SECONDS
            ).returncode
        finally:
            os.close(keyboard)
            os.close(terminal)


def check(program: str, environment: dict[str, str], address: str, user: str, page: str) -> None:
    """Check the console that `program` has started with this environment. `page` is its page Tokens."""
    assert shutil.which("pwsh"), "PowerShell is missing: run this with .ci/powershell"
    home = Path(environment["HOME"]) / "administrator"
    _run(sys.executable, "-m", "venv", f"{home}/tools")
    _run(f"{home}/tools/bin/pip", "install", "--quiet", "--no-compile", "pipx", "ansible-core")
    options = (f"--option={option}" for option in OPTIONS)
    _run(program, "addcluster", CLUSTER, "--backend=simulator", *options, env=environment)
    token = _run(program, "createtoken", "clients", f"--user={user}", "--scope=act", env=environment).strip()
    person = Administrator(home, page, token)
    _drain_with_each(person, f"{address}/api/v1/clusters/{CLUSTER}")
    _replace_module(person)
    assert person.paste("ccon", "powershell") == 0
    for step, name in (("rules", "alerts.yml"), ("dashboard", "dashboard.json")):
        assert person.paste(step, "bash") == 0
        assert (home / f"clustermgr-{name}").read_bytes() == (ROOT / "docs/monitoring" / name).read_bytes()
    assert not person.unused, f"lines that were not run: {person.unused}"


def _drain_with_each(person: Administrator, cluster: str) -> None:
    deadline = time.monotonic() + MAX_SECONDS
    while _read(cluster, person.token)["stale"]:
        assert time.monotonic() < deadline, "the cluster is not observed"
        time.sleep(0.5)
    for node, (step, shell, drain) in DRAINS.items():
        assert _read(f"{cluster}/roles?node={node}", person.token)["items"], f"{node} has nothing to drain"
        assert person.paste(step, shell, drain) == 0, f"{step} has failed"
        assert _read(f"{cluster}/nodes/{node}", person.token)["drain"] == "drained"
        assert not _read(f"{cluster}/roles?node={node}", person.token)["items"]
        print(f"clients: {step} has drained {node}", flush=True)


def _replace_module(person: Administrator) -> None:
    """Check that a failed download keeps the module, and that a new version replaces all its files."""
    installed = person.home / ".local/share/powershell/Modules/ClusterConsole"
    (installed / "Older.ps1").touch()
    assert person.paste("module", "powershell", token=person.token[:-1]) != 0
    assert (installed / "Older.ps1").exists()
    assert person.paste("module", "powershell") == 0
    present, manifest = sorted(installed.iterdir())
    assert _paths(present) == _paths(ROOT / "clients/powershell/ClusterConsole")
    assert manifest.name == "ClusterConsole.psd1"


def _paths(folder: Path) -> set[Path]:
    return {path.relative_to(folder) for path in folder.rglob("*") if path.is_file()}


def _read(address: str, token: str) -> Any:
    program = urllib.request.build_opener()
    program.addheaders = [("Authorization", f"Bearer {token}")]
    with program.open(address, timeout=MAX_SECONDS) as answer:
        return json.load(answer)


def _run(*command: str, env: dict[str, str] | None = None) -> str:
    return subprocess.run(command, env=env, check=True, stdout=subprocess.PIPE, text=True, timeout=MAX_SECONDS).stdout
