"""Shows an address in the Chromium of Qt WebEngine, which .ci/browsers installs.

Each line of the input is a command in JSON: ["evaluate", expression] or ["picture", path]. Each gets a line of output.
"""

import json
import sys

from PyQt6.QtCore import QSocketNotifier, QUrl
from PyQt6.QtWebEngineWidgets import QWebEngineView
from PyQt6.QtWidgets import QApplication


def reply(value: object) -> None:
    print(json.dumps(value), flush=True)


def run_command(view: QWebEngineView) -> None:
    line = sys.stdin.readline()
    if not line:
        QApplication.quit()
        return
    command, argument = json.loads(line)
    if command == "picture":
        reply(view.grab().save(argument))
    else:
        view.page().runJavaScript(argument, reply)


def main(address: str) -> int:
    application = QApplication(["old-chromium"])
    view = QWebEngineView()
    view.resize(1920, 1080)
    view.load(QUrl(address))
    view.show()
    commands = QSocketNotifier(sys.stdin.fileno(), QSocketNotifier.Type.Read)
    commands.activated.connect(lambda: run_command(view))
    # A script gets no answer while its page is being replaced.
    commands.setEnabled(False)
    view.loadStarted.connect(lambda: commands.setEnabled(False))
    view.loadFinished.connect(lambda: commands.setEnabled(True))
    return application.exec()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
