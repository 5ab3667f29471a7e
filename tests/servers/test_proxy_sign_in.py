"""Debian's nginx signs people in to a real console, with the settings and the site from docs/run/sign-in.md."""

import re
import shutil
import socket
import ssl
from contextlib import closing
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.parse import urlencode

import pytest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect

from tests.servers.proxy import HOST, MANUAL, SITE, nginx, printed
from tests.support.console_process import REQUEST_SECONDS, Console, first_message, websocket_tls

pytestmark = [pytest.mark.servers, pytest.mark.skipif(not shutil.which("nginx"), reason="nginx is not installed")]

NODES = "/clusters/amsterdam/nodes/?view=list"
SCREEN = "127.0.0.3"
METRICS_TOKEN = "0123456789abcdef"
PREPARATION = """
from django.contrib.auth.models import Group
from clusters.models import DirectoryGroup, GroupGrant
group = Group.objects.create(name="operators")
GroupGrant.objects.create(group=group, tier=2)
DirectoryGroup.objects.create(source="proxy", identifier="ops", group=group)
"""


class SignInService(BaseHTTPRequestHandler):
    """Believes the cookie `person`, which has the name in hexadecimal. An empty name imitates a faulty service."""

    def do_GET(self):
        found = re.search(r"person=(\w*)", self.headers.get("Cookie", ""))
        self.send_response(200 if found else 401)
        if found and found[1]:
            self.send_header("Remote-User", bytes.fromhex(found[1]).decode("latin1"))
            self.send_header("Remote-Groups", "staff,ops")
        self.end_headers()

    def log_message(self, *args):
        pass


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    settings = dict(re.findall(r"^(CLUSTERMGR_SIGN_IN_\w+)=(\S+)$", MANUAL, re.MULTILINE))
    settings |= {"CLUSTERMGR_HTTPS": "yes", "CLUSTERMGR_ALLOWED_HOSTS": HOST, "CLUSTERMGR_METRICS_TOKEN": METRICS_TOKEN}
    with Console(tmp_path_factory.mktemp("console"), DATABASE_URL="", REDIS_URL="", **settings) as console:
        console.prepare().manage("shell", "-c", PREPARATION)
        yield console.serve()


@pytest.fixture(scope="module")
def proxy(console, tmp_path_factory):
    with ThreadingHTTPServer(("127.0.0.1", 0), SignInService) as service:
        Thread(target=service.serve_forever, daemon=True).start()
        lines = printed("proxy_bind 127.0.0.2;   # tells nginx from other connections on this computer")
        site = re.sub(r"location / \{.*?\n    \}", lambda found: lines, SITE, count=1, flags=re.DOTALL)
        site = site.replace(":8000", f":{console.port}").replace(":9091", f":{service.server_port}")
        with nginx(tmp_path_factory.mktemp("nginx"), site.replace("192.0.2.16/28", SCREEN)) as proxy:
            yield proxy
        service.shutdown()


class Browser:
    """Keeps cookies. It connects from `source` to nginx, or without a certificate directly to the console."""

    def __init__(self, port, certificate=None, source="127.0.0.1"):
        self.port, self.source, self.cookies = port, source, {}
        self.tls = certificate and ssl.create_default_context(cafile=certificate)
        self.live_tls = certificate and websocket_tls(certificate)
        self.host = f"{HOST if self.tls else 'localhost'}:{port}"
        self.origin = f"{'https' if self.tls else 'http'}://{self.host}"

    def become(self, name):
        self.cookies["person"] = name.encode().hex()
        return self

    def _cookie(self):
        return {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}

    def _socket(self):
        return socket.create_connection(("127.0.0.1", self.port), REQUEST_SECONDS, (self.source, 0))

    def get(self, path, headers=None, form=None):
        """Return the status and the text, after redirects."""
        sent = {"Host": self.host, "Origin": self.origin, **self._cookie(), **(headers or {})}
        if form:
            sent |= {"Content-Type": "application/x-www-form-urlencoded", "X-CSRFToken": self.cookies["csrftoken"]}
        with closing(HTTPConnection("127.0.0.1")) as connection:
            connection.sock = self.tls.wrap_socket(self._socket(), server_hostname=HOST) if self.tls else self._socket()
            connection.request("POST" if form else "GET", path, form and urlencode(form), sent)
            answer = connection.getresponse()
            text = answer.read().decode()
        for line in answer.headers.get_all("Set-Cookie", ()):
            self.cookies |= {name: morsel.value for name, morsel in SimpleCookie(line).items()}
        return self.get(answer.headers["Location"], headers) if answer.status == 302 else (answer.status, text)

    def is_live(self, page, headers=None):
        """Return whether the websocket of the page sends something that is no request to sign in."""
        address = f"{self.origin.replace('http', 'ws')}/live/?{urlencode({'page': NODES})}"
        options = {"origin": self.origin, "additional_headers": self._cookie() | (headers or {}), "ssl": self.live_tls}
        try:
            with connect(address, sock=self._socket(), open_timeout=REQUEST_SECONDS, **options) as live:
                live.send(first_message(page))
                return bool(live.recv(REQUEST_SECONDS))
        except InvalidStatus, ConnectionClosed:
            return False


@pytest.fixture
def browser(proxy):
    return Browser(proxy.https, proxy.certificate)


def test_a_person_gets_pages_and_websockets_until_the_name_changes(browser):
    assert browser.get(NODES)[0] == 401
    status, page = browser.become("jörg").get(NODES)
    assert (status, "jörg" in page, browser.is_live(page)) == (200, True, True)
    assert not browser.become("ben").is_live(page)
    assert "jörg" not in browser.get(NODES)[1]
    assert browser.is_live(page)


def test_headers_of_the_browser_count_for_nothing(browser):
    forged = {"Remote-User": "forged", "Remote_User": "forged", "Remote-Email": "forged@example.org"}
    status, page = browser.become("anna").get(NODES, forged)
    assert (status, "anna" in page, "forged" in page) == (200, True, False)


def test_without_a_name_a_session_opens_neither_pages_nor_websockets(browser):
    page = browser.become("anna").get(NODES)[1]
    assert browser.become("").get(NODES, {"Remote-User": "anna"})[0] == 403
    assert not browser.is_live(page, {"Remote-User": "anna"})


def test_a_direct_connection_cannot_pose_as_the_proxy(console, browser):
    page = browser.become("anna").get(NODES)[1]
    forged = {"Remote-User": "anna", "Remote-Groups": "ops", "X-Forwarded-For": "127.0.0.2"}
    assert Browser(console.port, source="127.0.0.2").get(NODES, forged)[0] == 403  # without the secret
    direct = Browser(console.port)
    direct.cookies = dict(browser.cookies)
    forged["Console-Proxy-Secret"] = re.search(r"CLUSTERMGR_SIGN_IN_SECRET=(\S+)", MANUAL)[1]
    assert not direct.is_live(page, forged)
    assert "<title>Sign in" in direct.get(NODES, forged)[1]


def test_the_local_administrator_signs_in_directly(console):
    direct = Browser(console.port)
    direct.get("/accounts/login/?local=1")
    direct.get("/accounts/login/", form={"username": "admin", "password": console.password})
    assert direct.is_live(direct.get(NODES)[1])


def test_programs_and_screens_need_no_sign_in(console, proxy, browser):
    token = console.manage("createtoken", "script", "--user", "admin").strip()
    assert browser.get("/api/v1/clusters", {"Authorization": f"Bearer {token}"})[0] == 200
    assert browser.get("/metrics", {"Authorization": f"Bearer {METRICS_TOKEN}"})[0] == 200
    assert browser.get("/health/") == (200, "ok\n")
    screen = Browser(proxy.https, proxy.certificate, SCREEN)
    status, page = screen.get("/wall/")
    assert (status, screen.get(re.search(r'/static/[^"]+', page)[0])[0]) == (200, 200)
    assert screen.get(NODES, {"Remote-User": "anna", "Remote-Groups": "ops"})[0] == 403
