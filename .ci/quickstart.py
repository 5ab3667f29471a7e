#!/usr/bin/env python3
"""Installs and starts the console as a new user would, signs in with the printed login and opens the demo clusters.

    .ci/quickstart.py            `make run` in a clean clone
    .ci/quickstart.py wheel      the wheel in an empty environment, then `clustermgr run`
    .ci/quickstart.py git        the same, installed from the repository's address
    .ci/quickstart.py clients    as `wheel`; then installs each client from the console, and drains a node with it

Uses only the standard library, so that it works without the packages of the project.
"""

import http.cookiejar
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path
from queue import Empty, Queue

import installed_clients

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from tests.support.free_ports import free_port  # noqa: E402 (needs the path)

# Only a fault takes so long, or a very busy computer.
INSTALL_SECONDS = 1200
START_SECONDS = 1200  # `make run` installs first
STOP_SECONDS = 120
REQUEST_SECONDS = 120


def main() -> int:
    """Install, start, sign in, look, stop. Return 0 if all of it went well."""
    kind = sys.argv[1] if len(sys.argv) > 1 else "clone"
    with tempfile.TemporaryDirectory(prefix="console-quickstart-") as name:
        folder = Path(name)
        command = _clone(folder) if kind == "clone" else _install(kind, folder)
        port = free_port()
        server = subprocess.Popen(
            command,
            cwd=folder,
            env=_environment(folder) | {"PORT": str(port)},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )
        try:
            address = f"http://127.0.0.1:{port}"
            user, password = _printed_login(server)
            tokens_page = _check_downloads(_visit(address, user, password), address)
            if kind == "clients":
                installed_clients.check(command[0], _environment(folder), address, user, tokens_page)
            return 0
        finally:
            _stop(server)


def _clone(folder: Path) -> list[str]:
    """Clone the repository. Return the command that starts the console."""
    clone = folder / "clone"
    subprocess.run(["git", "clone", "--quiet", str(ROOT), str(clone)], check=True, timeout=INSTALL_SECONDS)
    return ["make", "-C", str(clone), "run"]


def _install(kind: str, folder: Path) -> list[str]:
    """Install the package into an empty environment. Return the command that starts the console."""
    venv, pip = (
        folder / "venv",
        [str(folder / "venv/bin/python"), "-m", "pip", "--quiet", "--disable-pip-version-check"],
    )
    subprocess.run([sys.executable, "-m", "venv", str(venv)], check=True, timeout=INSTALL_SECONDS)
    source = f"git+file://{ROOT}"
    if kind in ("wheel", "clients"):
        build = [*pip, "wheel", "--no-deps", "--wheel-dir", str(folder), str(ROOT)]
        subprocess.run(build, check=True, timeout=INSTALL_SECONDS)
        source = str(next(folder.glob("*.whl")))
    subprocess.run([*pip, "install", source], check=True, timeout=INSTALL_SECONDS, cwd=folder)
    _check_folder_names(venv)
    return [str(venv / "bin/clustermgr"), "run"]


def _check_folder_names(venv: Path) -> None:
    """Check that the package installs no folders with common names, which other packages might use, too."""
    taken = {path.name for path in venv.glob("lib/python*/site-packages/*")} & {
        "templates",
        "static",
        "tests",
        "locale",
    }
    assert not taken, f"installed beside other packages: {taken}"


def _environment(folder: Path) -> dict[str, str]:
    """Return the environment of a user who has set nothing. The data goes to the user's own folder."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("CLUSTERMGR", "DJANGO", "XDG"))}
    return {name: value for name, value in kept.items() if name not in {"DATABASE_URL", "REDIS_URL", "HOST"}} | {
        "HOME": str(folder)
    }


def _visit(address: str, name: str, password: str) -> urllib.request.OpenerDirector:
    """Sign in and look at the start page. Return the browser."""
    print(f"quick start: the login was printed; signing in as {name}")
    browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))
    form = _first_response(browser, f"{address}/accounts/login/")
    token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', form)
    assert token, "the login page has no form"
    fields = {"username": name, "password": password, "csrfmiddlewaretoken": token[1], "next": "/"}
    with browser.open(f"{address}/accounts/login/", urllib.parse.urlencode(fields).encode(), REQUEST_SECONDS) as answer:
        page, path = answer.read().decode(), urllib.parse.urlparse(answer.url).path
    assert path == "/", f"signing in led to {path}"
    clusters = sorted(set(re.findall(r'href="(/clusters/[\w-]+/)', page)))
    assert clusters, "the start page shows no cluster"
    for path in (*clusters, "/static/novnc/core/rfb.js", "/help/tour/", "/help/pictures/start.png"):
        with browser.open(f"{address}{path}", timeout=REQUEST_SECONDS) as answer:
            print(f"quick start: {path} answers {answer.status}, {len(answer.read())} bytes")
    return browser


def _check_downloads(browser: urllib.request.OpenerDirector, address: str) -> str:
    """Download all that the page Tokens offers. Return the page."""
    page = _first_response(browser, f"{address}/tokens/")
    paths = re.findall(r'href="(/downloads/[^"]+)"', page)
    assert paths, "the page Tokens offers no download"
    for path in paths:
        with browser.open(f"{address}{path}", timeout=REQUEST_SECONDS) as answer:
            print(f"quick start: {path} answers {answer.status}, {len(answer.read())} bytes")
    return page


def _printed_login(server: subprocess.Popen[str]) -> tuple[str, str]:
    """Return the printed user name and password. Raises SystemExit if they are not printed in time."""
    lines: Queue[str] = Queue()
    threading.Thread(target=_print_lines, args=(server, lines), daemon=True).start()
    deadline = time.monotonic() + START_SECONDS
    while time.monotonic() < deadline and server.poll() is None:
        try:
            login = re.search(r"(\S+), password (\S+)", lines.get(timeout=1))
        except Empty:
            continue
        if login:
            return login[1], login[2]
    raise SystemExit("quick start: no login was printed")


def _print_lines(server: subprocess.Popen[str], lines: Queue[str]) -> None:
    assert server.stdout is not None
    for line in server.stdout:
        print("  |", line, end="", flush=True)
        lines.put(line)


def _first_response(browser: urllib.request.OpenerDirector, address: str) -> str:
    """Return the page as soon as the server responds."""
    deadline = time.monotonic() + START_SECONDS
    while True:
        try:
            with browser.open(address, timeout=REQUEST_SECONDS) as answer:
                return str(answer.read().decode())
        except urllib.error.HTTPError:
            raise
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)


def _stop(server: subprocess.Popen[str]) -> None:
    """Stop the server with SIGTERM. It may ignore SIGINT, because a script may have started it in the background."""
    if server.poll() is not None:
        return
    os.killpg(server.pid, signal.SIGTERM)
    try:
        server.wait(STOP_SECONDS)
    except subprocess.TimeoutExpired:
        os.killpg(server.pid, signal.SIGKILL)
        raise SystemExit("quick start: the server did not stop") from None


if __name__ == "__main__":
    sys.exit(main())
