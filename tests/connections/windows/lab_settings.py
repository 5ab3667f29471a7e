"""The settings of a console in its own process, which knows only the names in the file `hosts.json` of its folder."""

import json
import os
import socket
from pathlib import Path

from clustermgr.settings import *  # noqa: F403
from tests.connections.windows.resolver import resolver

HOSTS = Path(os.environ["CLUSTERMGR_VAR_DIR"]) / "hosts.json"
socket.getaddrinfo = resolver(lambda name: json.loads(HOSTS.read_text()).get(name) if HOSTS.exists() else None)
