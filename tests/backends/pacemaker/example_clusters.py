"""Small clusters in situations that administrators have reported, with the output of `crm_mon` 2.1.5."""

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Role
from clusters.domain.state import State
from tests.backends.pacemaker.recordings import Script

FOLDER = Path(__file__).parent / "cases"


def text(name: str) -> str:
    return (FOLDER / name).read_text()


def view(name: str, output: str = "") -> View:
    """Return the view of the first node that is online; `output` is that of another version of `crm_mon`."""
    # crm_mon reports no time for a configuration that it reads from a file.
    monitor = read_monitor(output or text(f"{name}.crm_mon.xml"))
    monitor = replace(monitor, at=datetime(2026, 12, 18, 19, 30, tzinfo=UTC))
    node = next(node.name for node in monitor.nodes if node.online)
    return View(node, monitor, read_cib(text(f"{name}.cib.xml")))


def state(name: str) -> State:
    return state_of(view(name))


def state_of(view: View) -> State:
    """Return the state of the whole cluster."""
    return build_state(ChosenView(view, trusted=True), {view.node: view}, "", State())


def role(name: str, identity: str) -> Role:
    role = state(name).find(Role, identity)
    assert role
    return role


def script(name: str) -> Script:
    """Return a node's answers to the queries of an observation."""
    return {
        MONITOR: Finished(0, text(f"{name}.crm_mon.xml"), ""),
        CIB: Finished(0, text(f"{name}.cib.xml"), ""),
    }
