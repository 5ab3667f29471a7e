"""Runs a real nginx on this computer, with the site from docs/run/install.md."""

import re
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.support.console_process import Visitor
from tests.support.free_ports import free_port
from tests.support.source_code import ROOT

MANUAL = "\n".join(page.read_text(encoding="utf-8") for page in sorted((ROOT / "docs/run").glob("*.md")))
HOST = "console.example.org"
SECONDS = 300  # only a fault takes so long, or a very busy computer
NGINX = """
daemon off; master_process off; pid nginx.pid; error_log stderr;
events {}
http {
    access_log off;
    client_body_temp_path body; proxy_temp_path proxy;
    fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
    include site.conf;
}
"""


def printed(first_line: str) -> str:
    """Return the only block of code in docs/run that begins with this line."""
    (block,) = re.findall(rf"^```\w*\n({re.escape(first_line)}\n.*?)^```$", MANUAL, re.MULTILINE | re.DOTALL)
    return block


SITE = printed('map $http_upgrade $connection_upgrade { default upgrade; "" close; }')


@dataclass(frozen=True)
class Proxy:
    """The ports and the certificate of nginx."""

    https: int
    http: int
    certificate: Path

    def visitor(self, name: str, password: str) -> Visitor:
        """Sign in through the proxy."""
        return Visitor(SimpleNamespace(address=f"https://{HOST}:{self.https}"), name, password)


@contextmanager
def nginx(folder: Path, site: str = SITE) -> Iterator[Proxy]:
    """Check the site, and serve it with a new certificate. Only the ports and the place of the certificate differ."""
    key = ["-keyout", "console.key", "-out", "console.pem", "-subj", "/", "-addext", f"subjectAltName=DNS:{HOST}"]
    new = "openssl req -x509 -noenc -newkey ec -pkeyopt ec_paramgen_curve:prime256v1".split()
    subprocess.run([*new, *key], cwd=folder, check=True, timeout=SECONDS, capture_output=True)
    https, http = free_port(), free_port()
    site = site.replace("/etc/ssl", str(folder))
    site = site.replace("listen 443", f"listen 127.0.0.1:{https}").replace("listen 80", f"listen 127.0.0.1:{http}")
    (folder / "site.conf").write_text(site)
    (folder / "nginx.conf").write_text(NGINX)
    command = ["nginx", "-p", str(folder), "-c", "nginx.conf", "-e", "stderr"]
    checked = subprocess.run([*command, "-t"], timeout=SECONDS, capture_output=True, text=True)
    assert checked.returncode == 0, checked.stderr
    assert "[warn]" not in checked.stderr
    with subprocess.Popen(command) as server:
        try:
            wait_for(https)
            yield Proxy(https, http, folder / "console.pem")
        finally:
            server.terminate()


@pytest.fixture
def only_this_computer(monkeypatch: pytest.MonkeyPatch) -> None:
    """Resolve every host name to this computer, so that no request leaves it."""
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda host, *rest, **more: resolve("127.0.0.1", *rest, **more))
    monkeypatch.setenv("no_proxy", "*")


def wait_for(port: int) -> None:
    for _ in range(SECONDS * 10):
        try:
            socket.create_connection(("127.0.0.1", port), 1).close()
            return
        except OSError:
            time.sleep(0.1)
    pytest.fail("the server does not listen")
