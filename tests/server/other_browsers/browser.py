"""What the tests can do in each of these browsers, none of which Playwright can control."""

import json
import os
import signal
import subprocess
import time
from abc import ABC, abstractmethod
from contextlib import contextmanager

PATIENCE_SECONDS = 300  # a browser starts slowly on a busy computer
CHECK_SECONDS = 0.5


class Browser(ABC):
    @abstractmethod
    def evaluate(self, expression):
        """Return the value of an expression in JavaScript."""

    @abstractmethod
    def save_picture(self, path):
        """Write a PNG file of the window."""

    def text(self, selector):
        """Return the text of the matching elements that are displayed."""
        texts = self.evaluate(
            f"[...document.querySelectorAll({json.dumps(selector)})]"
            ".filter((one) => one.getClientRects().length).map((one) => one.innerText ?? one.textContent)"
        )
        return " ".join(" ".join(texts or ()).split())

    def has(self, selector):
        """Return whether the page is loaded and has such an element."""
        return self.evaluate(f"document.readyState === 'complete' && !!document.querySelector({json.dumps(selector)})")

    def wait_for(self, selector, text=""):
        wait_until(lambda: self.has(selector) and text in self.text(selector), f"{selector} {text}")


def wait_until(read, subject):
    """Return the first result that is true."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (result := read()):
        assert time.monotonic() < deadline, f"waited in vain for {subject}"
        time.sleep(CHECK_SECONDS)
    return result


@contextmanager
def running(command, home, environment, **options):
    """Start a program with its own home folder. In the end, kill it and all that it has started."""
    environment = {**os.environ, "HOME": str(home), **environment}
    with subprocess.Popen(command, env=environment, process_group=0, text=True, **options) as process:
        try:
            yield process
        finally:
            os.killpg(process.pid, signal.SIGKILL)
