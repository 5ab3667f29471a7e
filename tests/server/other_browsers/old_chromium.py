"""Old versions of Chromium, as televisions have them."""

import json
import subprocess
import sys
from contextlib import contextmanager

from tests.server.other_browsers.browser import Browser, running
from tests.support.source_code import ROOT

ENVIRONMENT = {
    "QT_QPA_PLATFORM": "offscreen",
    "QT_QUICK_BACKEND": "software",
    "QTWEBENGINE_CHROMIUM_FLAGS": (
        "--no-sandbox --disable-gpu --disable-dev-shm-usage --disable-background-networking --disable-component-update"
    ),
}


class OldChromium(Browser):
    def __init__(self, process):
        self._process = process

    def evaluate(self, expression):
        return self._send("evaluate", expression)

    def save_picture(self, path):
        assert self._send("picture", str(path))

    def _send(self, *command):
        print(json.dumps(command), file=self._process.stdin, flush=True)
        answer = self._process.stdout.readline()
        assert answer, "Chromium has ended"
        return json.loads(answer)


@contextmanager
def old_chromium(version, address, home):
    packages = ROOT / f"var/browsers/chromium-{version}"
    assert packages.is_dir(), f"Chromium {version} is missing; run the tests with .ci/browsers"
    command = [sys.executable, str(ROOT / ".ci/old_chromium.py"), address]
    environment = {**ENVIRONMENT, "PYTHONPATH": str(packages)}
    with running(command, home, environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        browser = OldChromium(process)
        assert f"Chrome/{version}." in browser.evaluate("navigator.userAgent")
        yield browser
