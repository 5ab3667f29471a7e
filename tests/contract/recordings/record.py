"""Records what the programs of one version of Pacemaker answer to the console's own calls; README.md tells how to
build them.

    .venv/bin/python -m tests.contract.recordings.record VERSION FOLDER_OF_ITS_PROGRAMS

They read and change copies of the configurations that the tests have: no cluster is asked, and none is changed.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path

from clustermgr.backends.pacemaker.acting import commands, targets
from clustermgr.backends.pacemaker.acting.executor import with_input
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.forecasting.drafts import PROGRAM, draft_commands
from clustermgr.backends.pacemaker.forecasting.own_commands import MoveLive
from clustermgr.backends.pacemaker.libvirt import definitions
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, STAMP, STATUS
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.anti_affinity import PREFERRED
from clustermgr.backends.pacemaker.state.moves import MoveKind
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.domain.commands import (
    Command,
    ConfirmNodeOff,
    InjectFault,
    MaintainCluster,
    MaintainNode,
    ManageRole,
    PauseNode,
    ResumeNode,
    SetRole,
    StartRole,
    StopNode,
    StopRole,
)
from clusters.domain.faults import Fault, FaultType
from tests.backends.pacemaker import example_clusters, recordings

FOLDER = Path(__file__).parent / "pacemaker"
OLDEST = {"validate-with": "pacemaker-3.7", "crm_feature_set": "3.11.0"}
"""Schema and features of a configuration that every version accepts."""
FURTHER = ("bundles-and-remotes", "clones-in-part", "rules-and-tickets")
NAMES = "names-in-any-language"
AT = datetime(2030, 1, 1, tzinfo=UTC)
LOSE = {node: InjectFault(Fault(FaultType.POWER, node)) for node in ("1", "2")}
QUESTIONS: dict[str, tuple[Command, ...]] = {
    "drain-node1": (PauseNode("1"),),
    "lose-node1": (LOSE["1"],),
    "lose-two": tuple(LOSE.values()),
    "confirm-node1-off": (ConfirmNodeOff("1"),),
    "stop-node1": (StopNode("1"),),
    "stop-vm1": (StopRole("vm1"),),
    "move-vm1": (MoveLive("vm1", "2"),),
}
"""The forecasts that are requested for the healthy cluster."""


def _begin(command: Command) -> Callable[[View], Iterator[Argv]]:
    return lambda view: iter(commands.HANDLERS[type(command)].programs(command, view))


def _moved(view: View) -> Iterator[Argv]:
    """Create a move twice, as after a restart, then withdraw and delete it."""
    unit = find_unit(view, "vm1")
    assert unit
    move = targets.plan_move("key", unit, "2", MoveKind.LIVE, view, AT)
    yield commands.create_moves([(move, ())], view.cib)
    yield commands.create_moves([(move, ())], view.cib)
    yield commands.withdraw_move(move)
    yield commands.overrides.delete(move.id)
    yield commands.overrides.delete(move.id)


ACTS: dict[str, Callable[[View], Iterator[Argv]]] = {
    "move": _moved,
    "stop": _begin(StopRole("vm1")),
    "start": _begin(StartRole("vm1")),
    "leave alone": _begin(ManageRole("vm1", False)),
    "manage": _begin(ManageRole("vm1", True)),
    "manage again": _begin(ManageRole("vm1", True)),
    "manage nothing": _begin(ManageRole("ghost", True)),
    "is it there": lambda view: iter([("crm_resource", "--resource=vm1", "--query-xml-raw")]),
    "is nothing there": lambda view: iter([("crm_resource", "--resource=ghost", "--query-xml-raw")]),
    "maintain a node": _begin(MaintainNode("1", True)),
    "end the node's maintenance": _begin(MaintainNode("1", False)),
    "end it again": _begin(MaintainNode("1", False)),
    "maintain the cluster": _begin(MaintainCluster(True)),
    "end the cluster's maintenance": _begin(MaintainCluster(False)),
    "pause": _begin(PauseNode("1")),
    "resume": _begin(ResumeNode("1")),
    "set owners": _begin(SetRole("vm1", (("preferred_owners", "3,1"),))),
    "keep apart": lambda view: PREFERRED.write("vm1", "Büro, 東京", view.cib),
    "join": lambda view: iter(
        [definitions.add_command("new", definitions.parameters("/srv/new.xml", view), True, True, 4096)]
    ),
    "leave": lambda view: iter(
        definitions.remove_commands("new", "key", "1")[:-1]
    ),  # the third deletes the operation history, which needs a running cluster
}
"""The changes to the healthy cluster, in this order."""


def _run(argv: Sequence[str], programs: Path, cib: Path, text: str = "") -> subprocess.CompletedProcess[str]:
    places = {"CIB_file": str(cib), "CIB_shadow_dir": str(cib.parent)}
    environment = {"PATH": f"{programs}:{os.environ['PATH']}", "TZ": "UTC0", "LC_ALL": "C", **places}
    return subprocess.run(argv, env=environment, input=text, capture_output=True, text=True, check=False, timeout=60)


def _copy(text: str, folder: Path) -> Path:
    """Write the configuration with a schema that every version accepts."""
    file = folder / "cib.xml"
    for name, value in OLDEST.items():
        text = re.sub(f'{name}="[^"]*"', f'{name}="{value}"', text, count=1)
    file.write_text(text)
    return file


def record(name: str, done: subprocess.CompletedProcess[str], into: Path) -> None:
    if done.returncode:
        sys.exit(f"{name}: {done.returncode} {done.stderr}")
    (into / name).write_text(done.stdout)


def acts(programs: Path, cib: Path, view: View) -> Iterator[str]:
    """Return the exit code of each program, and the lines of the configuration that it changed."""
    for name, begin in ACTS.items():
        for argv in begin(view):
            yield json.dumps({"act": name, **_act(argv, programs, cib)}, ensure_ascii=False)


def _act(argv: Argv, programs: Path, cib: Path) -> dict[str, object]:
    program, text = with_input(argv)
    before = _run(CIB, programs, cib).stdout.splitlines()[1:]
    done = _run(program, programs, cib, text)
    after = _run(CIB, programs, cib).stdout.splitlines()[1:]
    return {
        "argv": program,
        "code": done.returncode,
        "err": done.stderr,
        "added": [line.strip() for line in after if line not in before],
        "gone": [line.strip() for line in before if line not in after],
    }


def main(version: str, programs: Path) -> None:
    into = FOLDER / version
    into.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as place:
        folder = Path(place)
        for file in (*example_clusters.FOLDER.glob("*.cib.xml"), *(FOLDER / f"{name}.cib.xml" for name in FURTHER)):
            cib = _copy(file.read_text(), folder)
            record(file.name.replace(".cib.", ".crm_mon."), _run(MONITOR, programs, cib), into)
        cib = _copy(example_clusters.text(f"{NAMES}.cib.xml"), folder)
        for kind, argv in {"cib": CIB, "stamp": STAMP, "status": STATUS}.items():
            record(f"{NAMES}.{kind}.xml", _run(argv, programs, cib), into)
        view, cib = recordings.recorded_view("healthy"), _copy(recordings.text("healthy.cib.xml"), folder)
        for name, asked in QUESTIONS.items():
            work = draft_commands(cib.read_text(), asked, view, AT)
            record(f"healthy.{name}.crm_simulate.xml", _run(PROGRAM, programs, cib, work.text), into)
        (into / "acts.jsonl").write_text("\n".join((*acts(programs, cib, view), "")))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
