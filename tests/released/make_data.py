"""Writes the database that test_data.py opens. Run it in a checkout of the released version:

    git worktree add /tmp/f341888 f341888 && cd /tmp/f341888
    …/.venv/bin/python …/tests/released/make_data.py …/tests/released/f341888.sqlite3.xz

The console of that version loads its demo, pauses a node and cuts the power of another. What a few minutes of use do
not store is added through its models, and one request is left for the next start. The database contains no secret: its
passwords and its key are samples.
"""

import lzma
import sqlite3
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from urllib.error import HTTPError

sys.path.insert(0, str(Path.cwd()))  # the released version, before the checkout that this file is in

from tests.support.console_process import Console, Visitor

SAMPLE_KEY = "A" * 43 + "="  # 32 zero bytes
ROWS = """
from types import SimpleNamespace
from django.contrib.auth.models import Group, Permission, User
from django.contrib.sessions.models import Session
from django.utils import timezone
from clusters import credentials, services
from clusters.domain.commands import PauseNode
from clusters.models import Cluster, Grant, HiddenColumns, Inquiry, RefusedSignIn, WrongTries

now, cluster, admin = timezone.now(), Cluster.objects.get(slug="amsterdam"), User.objects.get(username="admin")
admin.set_password("only-a-sample")
admin.save()
reader = User.objects.create_user("reader", password="only-a-sample", first_name="René")
group = Group.objects.create(name="Operators")
group.permissions.add(Permission.objects.first())
reader.groups.add(group)
reader.user_permissions.add(Permission.objects.last())
Grant.objects.create(user=reader, cluster=cluster, tier=Grant.Tier.READER)
HiddenColumns.objects.create(user=reader, kind="role", names=["priority"])
Inquiry.objects.create(key="sample", cluster=cluster, commands=[], asked_by=admin, asked_at=now)
RefusedSignIn.objects.create(hour=now, name="admin", address="192.0.2.7", tries=3, last_at=now)
WrongTries.objects.create(kind="pair", who="sample", tries=3, last_at=now)
key = SimpleNamespace(text="a sample, no key", public="ssh-ed25519 sample", fingerprint="SHA256:sample")
credentials.keep(cluster, credentials.KEY, key)
services.request(cluster, PauseNode("AMS-HV03", drain=False), admin, reason="ticket 4711")
Session.objects.all().delete()
"""


def main() -> None:
    """Make the database, and write it compressed to the file that the argument names."""
    with tempfile.TemporaryDirectory() as folder:
        with Console(Path(folder), CLUSTERMGR_CREDENTIAL_KEYS=SAMPLE_KEY) as console:
            admin = Visitor(console.prepare().serve(), "admin", console.password)
            _act(admin, "pause", "AMS-HV04", "Paused")
            _act(admin, "break-power", "AMS-HV05", "Down")
            console.stop()
            console.manage("shell", "-c", ROWS)
        database = Path(folder, "console.sqlite3")
        with sqlite3.connect(database) as connection:
            connection.execute("PRAGMA journal_mode=DELETE")
        connection.execute("VACUUM")
        connection.close()
        Path(sys.argv[1]).write_bytes(lzma.compress(database.read_bytes(), preset=9))


def _act(admin: Visitor, action: str, node: str, state: str) -> None:
    """Request the action until the page of the node shows the state."""
    shown = ""
    while state not in shown:
        with suppress(HTTPError):  # the console refuses until it has observed the cluster
            admin.post(f"/clusters/amsterdam/do/{action}?kind=node&key={node}", token=f"{action}-{node}")
            shown = admin.get(f"/clusters/amsterdam/nodes/{node}")
        time.sleep(1)


if __name__ == "__main__":
    main()
