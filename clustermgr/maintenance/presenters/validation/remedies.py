"""The buttons of a finding: the action that solves it, and the page that shows its objects."""

from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.validation.definition import CheckFinding
from clustermgr.maintenance.words.advice import Advice
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER
from clusters.presenters.actions.links import PAGES, action_url
from clusters.presenters.words.actions import action_label

MAX_OBJECTS = 20
"""In one URL."""
LISTS = {"node": "nodes", "role": "roles", "disk": "storage", "network": "networks"}
"""The page that lists the objects of a kind."""
LABELS = {
    "nodes": lazy("Show nodes"),
    "roles": lazy("Show roles"),
    "storage": lazy("Show disks"),
    "networks": lazy("Show networks"),
    "cluster": lazy("Show cluster"),
    "patching": lazy("Patch nodes"),
    "placement": lazy("Placement and start order"),
    "network-settings": lazy("Configure networks"),
}
"""By the URL name of a page."""


@dataclass(frozen=True, slots=True)
class RemedyButton:
    """`opens_dialog`: the URL is that of an action, which only operators may use."""

    label: str
    href: str
    opens_dialog: bool = False


def buttons(slug: str, finding: CheckFinding, advice: Advice) -> tuple[RemedyButton, ...]:
    """Return the buttons. Objects that no longer exist are refused by the dialog or missing on the page."""
    return tuple(_buttons(slug, finding, advice))


def _buttons(slug: str, finding: CheckFinding, advice: Advice) -> Iterator[RemedyButton]:
    action = ACTIONS.get(advice.action)
    if action:
        keys = [CLUSTER] if "cluster" in action.kinds else [key for key in finding.objects if key.kind in action.kinds]
        if keys:
            most = 1 if action.name in PAGES else MAX_OBJECTS
            yield RemedyButton(
                f"{action_label(action.name)}…", action_url(action, slug, keys[:most]), opens_dialog=True
            )
    kind = finding.objects[0].kind if finding.objects else ""
    page = advice.page or LISTS.get(kind, "")
    if page:
        selected = [("sel", key.id) for key in finding.objects[:MAX_OBJECTS] if LISTS.get(key.kind) == page]
        yield RemedyButton(
            str(LABELS[page]), f"{reverse(page, args=[slug])}{f'?{urlencode(selected)}' if selected else ''}"
        )
