"""`python -m tests.walls.browser.record FOLDER [NAME …]` records the situations of a wall.

This is a process of its own, because Django allows no queries in a thread that controls a browser.
"""

import sys
from importlib import import_module
from pathlib import Path

import django

from clustermgr.server.garbage_collection import collect_seldom

if __name__ == "__main__":
    collect_seldom()
    django.setup()  # before the models are imported
    import_module("tests.walls.browser.situations").record(Path(sys.argv[1]), sys.argv[2:])
