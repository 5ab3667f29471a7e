"""Finds the nodes that an administrator can shut down and expect that all their machines continue elsewhere."""

from xml.etree.ElementTree import Element, fromstring

from tests.lab.cluster.plan import HOSTS
from tests.lab.lab_cluster import Lab
from tests.lab.storm import world
from tests.lab.storm.truth import Truth


def nodes_that_can_leave(lab: Lab, truth: Truth) -> list[str]:
    """Return the nodes whose machines are healthy roles with another possible owner. Only Pacemaker is asked."""
    if len(truth.members) < len(HOSTS):
        return []
    report = fromstring(lab.run("exec", truth.members[0], "crm_mon", "-1", "--output-as=xml"))  # noqa: S314 the lab's
    volumes = report.findall("resources/clone")
    if any(clone.get("managed") != "true" or clone.get("disabled") == "true" for clone in volumes):
        return []
    if report.find("nodes/node[@maintenance='true']") is not None or "console-pause-" in lab.constraints():
        return []
    free = {node.get("name", "") for node in report.iterfind("nodes/node[@standby='false']")}

    def can_leave(machine: str, node: str) -> bool:
        return _is_healthy(machine, report) and not all(world.is_barred(lab, machine, other) for other in free - {node})

    return [node for node in HOSTS if all(can_leave(machine, node) for machine in truth.machines_on(node))]


def _is_healthy(machine: str, report: Element) -> bool:
    """A machine whose live migration has failed must survive the shutdown like any other."""
    if report.find(f"failures/failure[@op_key='{machine}_migrate_to_0']") is not None:
        return True
    running = report.find(f"resources/resource[@id='{machine}'][@role='Started'][@managed='true'][@failed='false']")
    failures = report.find(f"node_history/node/resource_history[@id='{machine}'][@fail-count]")
    return running is not None and failures is None
