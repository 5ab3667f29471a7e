"""Changes a copy of the CIB as a clean-up and its probes change the real one. Pure."""

from collections.abc import Container
from xml.etree.ElementTree import SubElement

from clustermgr.backends.pacemaker.parsing.document import Element

# Exit codes of resource agents.
RUNNING = 0
NOT_RUNNING = 7
INTERVAL_MS = 10_000
FAILURE_ATTRIBUTES = ("fail-count-", "last-failure-")


def replace_history(cib: Element, resource: str, owners: Container[str]) -> None:
    """Forget the failures of the resource, and record that it was found on these nodes (by id) and on no others."""
    counters = {f"{prefix}{resource}" for prefix in FAILURE_ATTRIBUTES}
    for node in cib.iterfind("status/node_state"):
        for group in node.iterfind("transient_attributes/instance_attributes"):
            group[:] = [pair for pair in group if pair.get("name", "").partition("#")[0] not in counters]
        for history in node.iterfind("lrm/lrm_resources/lrm_resource"):
            if history.get("id") == resource:
                history[:] = []
                SubElement(
                    history, "lrm_rsc_op", _probe(resource, RUNNING if node.get("id") in owners else NOT_RUNNING)
                )


def _probe(resource: str, code: int) -> dict[str, str]:
    """Return the record of a check. A running resource gets that of a recurring one: for any other record without a
    digest of the parameters, the scheduler would plan a restart."""
    expectation = f"1:1:{code}:console-forecast"
    interval = INTERVAL_MS if code == RUNNING else 0
    return {
        "id": f"{resource}_last_0",
        "operation": "monitor",
        "operation_key": f"{resource}_monitor_{interval}",
        "transition-key": expectation,
        "transition-magic": f"0:{code};{expectation}",
        "call-id": "1",
        "rc-code": str(code),
        "op-status": "0",
        "interval": str(interval),
    }
