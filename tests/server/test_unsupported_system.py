"""On Windows, the command says where the console runs instead."""

import subprocess
import sys

from tests.support.source_code import ROOT

AS_ON_WINDOWS = """
import runpy, sys
sys.modules.update(fcntl=None, resource=None)
sys.platform = "win32"
runpy.run_path("manage.py", run_name="__main__")
"""


def test_windows_gets_one_sentence_instead_of_a_traceback():
    command = [sys.executable, "-c", AS_ON_WINDOWS, "--help"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=120)
    assert done.returncode == 1
    assert done.stderr == "The console does not run on Windows itself: start it in WSL, or use its container.\n"
