"""Test-WsfcCluster: the validation report of Windows."""

from collections.abc import Iterator, Mapping
from html import escape
from typing import TYPE_CHECKING, Any

from tests.winlab import errors
from tests.winlab.versions import W2016

if TYPE_CHECKING:
    from tests.winlab.node import LabNode


def report_files(node: LabNode, parameters: Mapping[str, Any]) -> Mapping[str, bytes]:
    """Return the files that Test-Cluster writes. Raises Error."""
    lab = node.lab
    if not node.is_member:
        raise errors.service_stopped(lab.is_german, "Test-Cluster")
    if "cluster" in node.denied or not node.has_service_account:
        raise errors.cluster_denied(lab.is_german, "Test-Cluster")
    if node.validation_files is not None:
        return node.validation_files
    page = "\r\n".join(_lines(node, parameters["Category"]))
    return {"report.htm" if lab.view.build >= W2016 else "report.mht": page.encode()}


def _lines(node: LabNode, categories: list[str]) -> Iterator[str]:
    yield "<!DOCTYPE html><meta charset='utf-8'><title>Failover Cluster Validation Report</title>"
    yield f"<h1>Failover Cluster Validation Report</h1><p>Written by the lab at {node.now():%Y-%m-%d %H:%M} UTC.</p>"
    for category in categories:
        yield f"<h2>{escape(category)}</h2>"
        for other in node.lab.nodes.values():
            yield f"<p>{escape(other.full_name)}: {'Success' if other.is_reachable else 'Failed'}</p>"
