"""Firefox and WebKit, controlled with the WebDriver protocol."""

import base64
import shutil
import socket
from contextlib import contextmanager
from pathlib import Path

import requests

from tests.server.other_browsers.browser import PATIENCE_SECONDS, Browser, running, wait_until
from tests.support.free_ports import free_port

ENTER, ESCAPE = "\ue007", "\ue00c"
ELEMENT = "element-6066-11e4-a52e-4f735466cecf"  # the protocol's name for a reference to an element
OFFLINE_FIREFOX = {
    "app.normandy.enabled": False,
    "app.update.disabledForTesting": True,
    "browser.region.network.url": "",
    "browser.safebrowsing.update.enabled": False,
    "datareporting.healthreport.uploadEnabled": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "datareporting.usage.uploadEnabled": False,
    "dom.push.connection.enabled": False,
    "extensions.systemAddon.update.enabled": False,
    "extensions.update.enabled": False,
    "media.gmp-manager.updateEnabled": False,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "network.dns.disabled": True,  # for all other services; the console has a numeric address
    "network.trr.mode": 5,
    "toolkit.telemetry.enabled": False,
    "toolkit.telemetry.unified": False,
}


class WebDriver(Browser):
    def __init__(self, port, capabilities):
        self._address = f"http://127.0.0.1:{port}/session"
        session = self._send("", capabilities={"alwaysMatch": capabilities})
        self._address += f"/{session['sessionId']}"
        self._send("/window/rect", width=1600, height=1000)

    def evaluate(self, expression):
        return self._send("/execute/sync", script=f"return {expression}", args=[])

    def save_picture(self, path):
        path.write_bytes(base64.b64decode(self._send("/screenshot", "GET")))

    def open(self, address):
        self._send("/url", url=address)

    def delete_cookies(self):
        self._send("/cookie", "DELETE")

    def click(self, selector):
        self._send(f"/element/{self._find(selector)[ELEMENT]}/click")

    def type(self, selector, text):
        self._send(f"/element/{self._find(selector)[ELEMENT]}/value", text=text)

    def drag(self, source, target):
        """WebKit needs all steps in one request."""
        steps = [
            {"type": "pointerMove", "origin": self._find(source), "x": 0, "y": 0},
            {"type": "pointerDown", "button": 0},
            {"type": "pointerMove", "origin": "pointer", "x": 30, "y": 30, "duration": 100},
            {"type": "pointerMove", "origin": self._find(target), "x": 0, "y": 0, "duration": 100},
            {"type": "pointerUp", "button": 0},
        ]
        mouse = {"type": "pointer", "id": "mouse", "parameters": {"pointerType": "mouse"}, "actions": steps}
        self._send("/actions", actions=[mouse])

    def _find(self, selector):
        self.wait_for(selector)
        return self._send("/element", using="css selector", value=selector)

    def _send(self, path, method="POST", **fields):
        body = fields if method == "POST" else None
        with requests.Session() as session:
            session.trust_env = False  # no proxy
            answer = session.request(method, self._address + path, json=body, timeout=PATIENCE_SECONDS)
        assert answer.ok, answer.text
        return answer.json()["value"]


def firefox(home):
    options = {"binary": shutil.which("firefox-esr"), "args": ["-headless"], "prefs": OFFLINE_FIREFOX}
    command = ["geckodriver", f"--profile-root={home}", f"--websocket-port={free_port()}"]
    return _started(command, home, {"moz:firefoxOptions": options})


def webkit(home):
    """MiniBrowser has no updates, telemetry or connectivity checks."""
    program = next(Path("/usr/lib").glob("*/webkit2gtk-*/MiniBrowser"), "")
    options = {"binary": str(program), "args": ["--automation"]}
    return _started(["WebKitWebDriver"], home, {"webkitgtk:browserOptions": options})


@contextmanager
def _started(command, home, capabilities):
    assert shutil.which(command[0]), f"{command[0]} is missing; run the tests with .ci/browsers"
    port = free_port()
    without_graphics_card = {"WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
    with running([*command, "--host=127.0.0.1", f"--port={port}"], home, without_graphics_card):
        wait_until(lambda: _listens(port), command[0])
        yield WebDriver(port, capabilities)


def _listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
