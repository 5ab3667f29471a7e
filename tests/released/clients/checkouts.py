"""The files of the released commits that have clients.

They come from the history of the repository, because the id of a commit proves that nobody has edited them.
"""

import shutil
import subprocess
from pathlib import Path

from tests.support.source_code import ROOT

COMMITS = ("a0be2a18", "80b4ba48", "6792e27e", "a9e6d7ab", "b2d0dc9e")  # versions 1.2.0 to 1.6.0
RELEASED, TODAY = "released-clients", "todays-clients"
GIT_SECONDS = 600


def git(*arguments: str) -> bytes:
    done = subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, timeout=GIT_SECONDS, check=False)
    assert done.returncode == 0, f"{done.stderr.decode()}This test needs the whole history: git fetch --unshallow"
    return done.stdout


def check_out(commit: str, clients: str, folder: Path, *paths: str) -> Path:
    """Write the files of a commit into a new folder, with its own clients or with today's. Return the folder."""
    folder.mkdir()
    archive = git("archive", commit, *paths)
    subprocess.run(["tar", "--extract"], cwd=folder, input=archive, timeout=GIT_SECONDS, check=True)
    if clients == TODAY:
        shutil.rmtree(folder / "clients")
        shutil.copytree(ROOT / "clients", folder / "clients", ignore=shutil.ignore_patterns("__pycache__"))
    return folder
