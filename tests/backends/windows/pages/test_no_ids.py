"""No page or message about a Windows cluster shows the id of an object in place of its name."""

import re
from urllib.parse import parse_qsl, urljoin, urlsplit

import pytest
from django.urls import resolve

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.services.report import report
from clusters.models import Grant, Incident
from tests.clusters.live.simulated_browser import read
from tests.support.responses import text
from tests.winlab.lab import Lab

SCENARIO = """cluster profile=2025 nodes=5 witness=disk
csv vol1 on=N1
csv vol2 on=N2
disk data
role app on=N3 disk=data
vm web db on=N1 csv=vol1 preferred=N1,N2
vm mail on=N2 csv=vol2
vm test on=N4 csv=vol2
----
ok

add-rule apart type=different-nodes roles=web,mail
pause N1 drain
settle
fail storage-path vol2@N3
fail resource-fails test.vm
run 60s
fail power N2
run 5m
"""
FIRST_NUMBER = 7701  # of the nodes, so that their ids differ from other figures
SPOKEN = ("aria-label", "title", "placeholder")
LINKS = ("href", "data-dialog", "data-readings", "data-menu", "data-href")
KINDS_OF_PAGES = ("kind", "tab", "view", "list")  # addresses that differ in these parameters are different pages
SAME_PAGE = 2  # visits with different objects


def shown_text(response):
    content = text(response)
    if "html" not in response["Content-Type"]:
        return content, []
    page = read(content)
    elements = [element for element in page.walk() if element.tag not in ("script", "style")]
    words = [child for element in elements for child in element.children if isinstance(child, str)]
    words += [element.attrs[name] for element in elements for name in SPOKEN if name in element.attrs]
    return "\n".join(words), [element.attrs[name] for element in elements for name in LINKS if name in element.attrs]


def crawl(console, addresses):
    """Yield the address and the text of each kind of page that links lead to."""
    visits = {}
    while addresses:
        address = addresses.pop(0)
        parts = urlsplit(address)
        query = dict(parse_qsl(parts.query))
        match = resolve(parts.path)
        names = (match.kwargs.get("kind"), match.kwargs.get("action"), "sel" in query, *map(query.get, KINDS_OF_PAGES))
        known = visits.setdefault((match.url_name, *names), set())
        if address in known or len(known) >= SAME_PAGE:
            continue
        known.add(address)
        shown, links = shown_text(console.client.get(address))
        yield address, shown
        addresses += [found for link in links if (found := urljoin(address, link)).startswith(console.root)]


@pytest.mark.thorough
def test_pages_and_alerts_show_names(twins_after):
    lab = Lab.scenario(SCENARIO)
    lab.view.node_numbers = {node: FIRST_NUMBER + place for place, node in enumerate(lab.view.node_numbers)}
    lab.publish()
    twins = twins_after(lab)
    console, state = twins.windows, twins.follower.state
    assert min(node.id for node in state.nodes()) == str(FIRST_NUMBER)
    Grant.objects.update(tier=Grant.Tier.OPERATOR)
    start = ["/", "/handover/", "/incidents/", "/find/?q=web", "/find/?q=1069", "/wall/windows/", console.root]
    start += [f"{console.root}{page}" for page in ("branch/", "nodes/?view=board", "sheets/event.csv")]
    start += [address for _, address, _ in console.further_pages()]
    texts = dict(crawl(console, start))
    for row in Incident.objects.filter(cluster=console.cluster):
        texts |= {f"{stage} of {row.name}": repr(report(row, stage)) for stage in AlertStage}
    ids = re.compile("|".join(rf"\b{re.escape(key.id)}\b" for key in state if re.match(r"[0-9a-f]{4}", key.id)))
    assert len(texts) > 50
    assert not [(place, line) for place, shown in texts.items() for line in shown.splitlines() if ids.search(line)]
