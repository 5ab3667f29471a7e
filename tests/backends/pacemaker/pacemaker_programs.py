"""Small configurations that Pacemaker's own programs read, so that tests compare the console with Pacemaker."""

import asyncio
import os
import re
import shutil
import subprocess
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.parsing.votes import Votes
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.contract.ssh.transport import Finished
from clusters.domain.state import State
from tests.backends.pacemaker.recordings import RecordedNode

PROGRAMS = ("crm_mon", "crm_resource", "crm_simulate", "iso8601")
needs_pacemaker = pytest.mark.skipif(
    not all(map(shutil.which, PROGRAMS)), reason="the programs of Pacemaker are not installed"
)
NODES = ("node1", "node2", "node3")
JOINED = 'in_ccm="true" crmd="online" join="member" expected="member"'


def pairs(prefix: str, values: Mapping[str, object]) -> str:
    """Return name-value pairs of an attribute set."""
    return "".join(
        f'<nvpair id="{prefix}-{place}" name="{name}" value="{value}"/>'
        for place, (name, value) in enumerate(values.items())
    )


def meta(owner: str, **values: object) -> str:
    """Return meta attributes, with "_" for the hyphens in their names."""
    found = {name.replace("_", "-"): value for name, value in values.items()}
    return f'<meta_attributes id="{owner}-meta">{pairs(f"{owner}-meta", found)}</meta_attributes>'


def dummy(name: str, inside: str = "", kind: str = 'class="ocf" provider="pacemaker" type="Dummy"') -> str:
    return f'<primitive id="{name}" {kind}>{inside}</primitive>'


def build_cib(
    resources: str,
    constraints: str = "",
    options: Mapping[str, object] | None = None,
    defaults: str = "",
    nodes: Mapping[str, str] | None = None,
    running: Iterable[tuple[str, str]] = (),
    states: Mapping[str, str] | None = None,
    transient: Mapping[str, str] | None = None,
) -> str:
    """Return a CIB. `running` has pairs of resource and node. `nodes` has the XML inside each node, `states` the
    attributes of its state and `transient` its transient attributes. By default every node is a member."""
    where = list(running)
    named = "".join(
        f'<node id="{place}" uname="{node}">{(nodes or {}).get(node, "")}</node>' for place, node in enumerate(NODES, 1)
    )
    history = "".join(
        f'<node_state id="{place}" uname="{node}" {(states or {}).get(node, JOINED)}>'
        f'<transient_attributes id="{place}"><instance_attributes id="status-{place}">{(transient or {}).get(node, "")}'
        f'</instance_attributes></transient_attributes><lrm id="{place}"><lrm_resources>'
        f"{_history(resources, {resource for resource, on in where if on == node})}</lrm_resources></lrm></node_state>"
        for place, node in enumerate(NODES, 1)
    )
    settings = pairs("options", {"stonith-enabled": "false", "dc-version": "2.1.5", **(options or {})})
    return (
        '<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" '
        'have-quorum="1" dc-uuid="1"><configuration><crm_config><cluster_property_set id="cib-bootstrap-options">'
        f"{settings}</cluster_property_set></crm_config><nodes>{named}</nodes><resources>{resources}</resources>"
        f"<constraints>{constraints}</constraints>{defaults}</configuration><status>{history}</status></cib>"
    )


def _history(resources: str, running: set[str]) -> str:
    """Return the operation history of one node: every resource was probed there."""
    found = re.findall(r'<primitive id="([^"]+)" ([^>]*class=[^>/]*)', resources)
    return "".join(operation_record(name, agent, name in running) for name, agent in found)


def operation_record(resource: str, agent: str, runs: bool) -> str:
    """Return a node's record of a resource: started there, or probed and not found."""
    task, code = ("start", 0) if runs else ("monitor", 7)
    facts = f'crm_feature_set="3.16.1" op-status="0" interval="0" transition-magic="0:{code};2:1:{code}:x"'
    return (
        f'<lrm_resource id="{resource}" {agent}><lrm_rsc_op id="{resource}_last_0" rc-code="{code}" call-id="2" '
        f'operation_key="{resource}_{task}_0" operation="{task}" transition-key="2:1:{code}:x" {facts}/></lrm_resource>'
    )


def run_program(cib: str, folder: Path, *argv: str, zone: str = "UTC0") -> str:
    """Return the output of a Pacemaker program for that CIB, on a host in that time zone."""
    file = folder / "cib.xml"
    file.write_text(cib)
    environment = {**os.environ, "CIB_file": str(file), "TZ": zone}
    return subprocess.run(argv, env=environment, capture_output=True, text=True, check=True, timeout=30).stdout


def effective_value(cib: str, folder: Path, resource: str, name: str) -> str:
    """Return the effective value of a meta attribute; "" if it is not set."""
    file = folder / "cib.xml"
    file.write_text(cib)
    argv = ("crm_resource", f"--resource={resource}", "--meta", f"--get-parameter={name}")
    environment = {**os.environ, "CIB_file": str(file)}
    found = subprocess.run(argv, env=environment, capture_output=True, text=True, check=False, timeout=30)
    return found.stdout.strip() if found.returncode == 0 else ""


def read_view(cib: str, folder: Path, votes: Votes | None = None) -> View:
    """Return the view of the first node."""
    # crm_mon reports no time for a configuration that it reads from a file.
    monitor = replace(read_monitor(run_program(cib, folder, *MONITOR)), at=datetime.now(UTC))
    return View("node1", monitor, read_cib(cib), votes)


def cluster_state(cib: str, folder: Path, votes: Votes | None = None) -> State:
    """Return the state of the whole cluster."""
    view = read_view(cib, folder, votes)
    return build_state(ChosenView(view, trusted=True), {"node1": view}, "", State())


class SchedulerNode(RecordedNode):
    """A node that runs the real scheduler."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if argv[0] != "crm_simulate":
            return await super().run(argv, deadline_s, stdin)
        done = await asyncio.to_thread(
            subprocess.run, argv, input=stdin, capture_output=True, text=True, check=False, timeout=deadline_s
        )
        return Finished(done.returncode, done.stdout, done.stderr)


def scheduler_nodes(cib: str, folder: Path) -> list[SchedulerNode]:
    """Return all nodes of that cluster, which have the same view."""
    answers = {MONITOR: Finished(0, run_program(cib, folder, *MONITOR), ""), CIB: Finished(0, cib, "")}
    return [SchedulerNode(node, answers) for node in NODES]
