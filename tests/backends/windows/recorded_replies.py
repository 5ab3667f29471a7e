"""Recorded tables as replies, with changes that a test chooses."""

import json
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path

from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.tables import Table
from clusters.domain.state import State

ROWS = Path(__file__).parent / "rows"
NOW = datetime(2026, 12, 21, 12, tzinfo=UTC)
SQL_NAME = "SQL [prod] \"x\" 'y' 100% \\ * ü 🚀"


def guid(number):
    """Return an id of the recordings: "11" is the role web 1."""
    return f"{number:0>8}-0000-4000-8000-000000000000"


WEB_1, WEB_2, SQL, OLD, TEST, FILES = map(guid, ("11", "12", "13", "14", "15", "16"))
WEB_1_UUID, VOLUME = guid("a1"), guid("64")


class Recording:
    """The tables of a file, with rows as dictionaries."""

    def __init__(self, name):
        parts = json.loads((ROWS / f"{name}.json").read_text(encoding="utf-8"))
        self.columns = {part["table"]: tuple(part["columns"]) for part in parts}
        self.rows = {
            part["table"]: part["rows"] and [dict(zip(part["columns"], row, strict=True)) for row in part["rows"]]
            for part in parts
        }

    def change(self, table, value, /, **values):
        """Change the rows that have this value in any column; all rows for None."""
        rows = [row for row in self.rows[table] if value is None or value in row.values()]
        assert rows
        assert values.keys() <= set(self.columns[table])
        for row in rows:
            row.update(values)
        return self

    def remove(self, table, value):
        self.rows[table] = [row for row in self.rows[table] if value not in row.values()]
        return self

    def add(self, table, /, **values):
        self.rows[table].append(dict.fromkeys(self.columns[table]) | values)
        return self

    def incomplete(self, table):
        self.rows[table] = []
        return self.add("problems", Table=table, ErrorId="HRESULT 0x80041001", Message="Generic failure")

    def on(self, node):
        return self.change("begin", None, Node=node)

    def later(self, seconds):
        """Change the time of the node."""
        time = (NOW + timedelta(seconds=seconds)).isoformat()
        return self.change("begin", None, Time=time).change("end", None, Time=time)

    def only(self, *names):
        """Return what a read of these roles returns."""
        self.rows["groups"] = [row for row in self.rows["groups"] if row["Name"] in names]
        self.rows["resources"] = [row for row in self.rows["resources"] if row["OwnerGroup"] in names]
        return self

    def tables(self, names=None):
        return {
            name: Table(name, self.columns[name], rows and [list(row.values()) for row in rows])
            for name, rows in self.rows.items()
            if names is None or name in (*names, "begin", "problems", "end")
        }


def small():
    return Recording("snapshot-small")


def calm():
    """Return the small cluster while nothing moves."""
    recording = small().change("resources", None, ResourceSpecificData1="0").change("resources", guid("72"), State=2)
    return recording.change("groups", WEB_2, State=0, StatusInformation="0")


TABLES = {
    Part.CLUSTER: [
        "cluster", "nodes", "networks", "interfaces", "groups", "resources", "parameters", "quorum", "migration",
        "sites", "sets", "rules",
    ],
    Part.STORAGE: ["disks", "volumes", "access", "available"],
    Part.MACHINES: ["machines"],
    Part.LOCAL_MACHINES: ["machines"],
    Part.GROUPS: ["groups", "resources", "parameters", "machines"],
}  # fmt: skip


class Observed:
    """A mirror that is given recordings. Its methods return the planned reads, each with its delay."""

    def __init__(self, last_seen=None):
        self.mirror = HyperVMirror(last_seen or State())
        self.orders = count(1)

    @property
    def state(self):
        return self.mirror.snapshot().state

    def find(self, kind, identity):
        return self.state.find(kind, identity)

    def take(self, part, recording, *, order=None, seconds=0, **read):
        tables, order = recording.tables(TABLES.get(part)), order or next(self.orders)
        reply = Reply(Read(part, **read), tables, order, NOW + timedelta(seconds=seconds))
        return {planned.read: planned.after_s for planned in self.mirror.take(reply)}

    def take_groups(self, recording, *names, **more):
        return self.take(Part.GROUPS, recording.only(*names), groups=names, **more)

    def miss(self, part, **read):
        return {planned.read: planned.after_s for planned in self.mirror.miss(Read(part, **read))}

    def take_snapshot(self, recording=None):
        for part in (Part.CLUSTER, Part.STORAGE, Part.MACHINES):
            self.take(part, recording or small())
        return self

    def take_everything(self):
        self.take_snapshot()
        self.take(Part.ROLES, Recording("roles"))
        self.take(Part.HOST, Recording("machines-of-node"), node="N1")
        self.take(Part.MACHINE, Recording("machine"), node="N1", machine=WEB_1_UUID)
        self.take(Part.MACHINE_FILES, Recording("machine-files"), node="N1", machine=WEB_1_UUID)
        return self
