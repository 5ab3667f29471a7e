"""Pages of an object that its menus open, such as the screen of a virtual machine. `vms` adds its own."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import protections
from clusters.domain.actions.definition import Group, Submenu, Tier
from clusters.domain.actions.permits import Rights, operator_refusal
from clusters.domain.actions.submenus import IN_TABS, PROPERTIES, REMOVE, REPORTS
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.traits import Trait
from clusters.presenters.protections import dialog_url


@dataclass(frozen=True, slots=True)
class ObjectPage:
    """A page in menus. `refusal` returns why the user cannot open it, or NOTHING.

    `group`, `place` and `submenu` say where it is, as for actions.
    """

    name: str
    label: Promise
    icon: str
    applies: Callable[[State, Key], bool]
    refusal: Callable[[State, Key, Rights], Message]
    url: Callable[[str, Key], str]  # for the slug of the cluster and the object
    group: Group = Group.MORE
    place: int = 20
    submenu: Submenu | None = None
    letter: str = ""
    posts: bool = False  # the URL only accepts POST, and answers without a page
    is_dangerous: bool = False


def _query(key: Key) -> str:
    return urlencode({"kind": key.kind, "key": key.id})


def _destruction_refusal(state: State, key: Key, rights: Rights) -> Message:
    """Return why this user cannot destroy the cluster with the console, or NOTHING."""
    if Trait.WINDOWS in state.cluster.traits:
        return say("windows-destroyed-with-own-tools")
    if Trait.SIMULATED not in state.cluster.traits:
        return say("destroyed-with-own-tools")
    return protections.cluster_refusal(state) if rights is Tier.SUPERUSER else say("needs-superuser")


def _may_fail(state: State, key: Key) -> bool:
    """Return whether the object is a node that is not down already."""
    node = state.find(Node, key.id) if key.kind == "node" else None
    return node is not None and node.state is not NodeState.DOWN


def _cluster_page(
    name: str, label: Promise, icon: str, url_name: str, submenu: Submenu | None, place: int
) -> ObjectPage:
    """Return a page about a whole cluster, which all its users can open."""
    return ObjectPage(
        name=name,
        label=label,
        icon=icon,
        applies=lambda state, key: key.kind == "cluster",
        refusal=lambda state, key, rights: NOTHING,
        url=lambda slug, key: reverse(url_name, args=[slug]),
        group=Group.POWER,
        place=place,
        submenu=submenu,
    )


def _changes_page(since: str, label: Promise, place: int) -> ObjectPage:
    """Return the comparison of an earlier moment with the present."""
    page = _cluster_page(f"changes-{since}", label, "arrows-right-left", "compare", IN_TABS, place)
    return replace(page, url=lambda slug, key: f"{reverse('compare', args=[slug])}?from={since}")


def _protection_page(name: str, label: Promise, *, on: bool) -> ObjectPage:
    """Return the dialog that switches delete protection on or off. A menu has one of the two."""
    return ObjectPage(
        name=name,
        label=format_lazy("{}…", label),
        icon="shield-lock",
        applies=lambda state, key: key.kind in protections.KINDS and (protections.find(state, key) is None) is on,
        refusal=lambda state, key, rights: operator_refusal(rights),
        url=lambda slug, key: dialog_url(slug, key, on=on),
        group=Group.DANGER,
        place=95,
        submenu=REMOVE,
    )


OBJECT_PAGES: ListRegistry[ObjectPage] = ListRegistry(
    [
        _protection_page("protect", lazy("Protect from deletion"), on=True),
        _protection_page("unprotect", lazy("Switch off delete protection"), on=False),
        ObjectPage(
            "look-back",
            format_lazy("{}…", lazy("Look back")),
            "history",
            lambda state, key: key.kind == "cluster",
            lambda state, key, rights: NOTHING,
            lambda slug, key: reverse("look-back", args=[slug]),
            place=60,
        ),
        _cluster_page(
            "validation", format_lazy("{}…", lazy("Validate cluster")), "stethoscope", "validation", None, 10
        ),
        _cluster_page("rehearsals", lazy("What the cluster survives"), "flask", "rehearsals", IN_TABS, 30),
        _cluster_page(
            "validation-report", lazy("View validation report"), "file-text", "validation-latest", IN_TABS, 20
        ),
        _changes_page("friday", lazy("What has changed since Friday?"), 22),
        _changes_page("yesterday", lazy("What has changed since yesterday?"), 24),
        _changes_page("week", lazy("What has changed in the last week?"), 26),
        ObjectPage(
            "patching",
            format_lazy("{}…", lazy("Patch nodes")),
            "download",
            lambda state, key: key.kind in ("cluster", "node"),
            lambda state, key, rights: NOTHING,
            lambda slug, key: reverse("patching", args=[slug]) + (f"?{_query(key)}" if key.kind == "node" else ""),
        ),
        _cluster_page(
            "placement",
            format_lazy("{}…", lazy("Placement and start order")),
            "affiliate",
            "placement",
            PROPERTIES,
            50,
        ),
        ObjectPage(
            "copy",
            format_lazy("{}…", lazy("Make a copy")),
            "copy",
            lambda state, key: key.kind == "cluster",
            lambda state, key, rights: NOTHING,
            lambda slug, key: reverse("copy", args=[slug]),
            submenu=IN_TABS,
        ),
        ObjectPage(
            "history",
            lazy("Why did it move?"),
            "question-mark",
            lambda state, key: key.kind == "role",
            lambda state, key, rights: NOTHING,
            lambda slug, key: f"{reverse('role', args=[slug, key.id])}?tab=history",
            place=60,
            letter="h",
        ),
        ObjectPage(
            "next-loss",
            lazy("What if this node fails?"),
            "bolt",
            _may_fail,
            lambda state, key, rights: NOTHING,
            lambda slug, key: reverse("lost", args=[slug, key.id]),
            Group.CHANGE,
            submenu=REPORTS,
        ),
        ObjectPage(
            name="dependency-report",
            label=lazy("Show Dependency Report"),
            icon="route",
            applies=lambda state, key: key.kind == "role",
            refusal=lambda state, key, rights: NOTHING,
            url=lambda slug, key: reverse("dependencies", args=[slug, key.id]),
            group=Group.CHANGE,
            place=40,
            submenu=REPORTS,
        ),
        ObjectPage(
            name="download-logs",
            label=format_lazy("{}…", lazy("Download cluster logs")),
            icon="download",
            applies=lambda state, key: key.kind == "cluster",
            refusal=lambda state, key, rights: operator_refusal(rights),
            url=lambda slug, key: reverse("logs", args=[slug]),
            group=Group.CHANGE,
            place=30,
            submenu=IN_TABS,
        ),
        ObjectPage(
            name="reset-events",
            label=lazy("Reset recent events"),
            icon="rotate-clockwise",
            applies=lambda state, key: key.kind == "cluster",
            refusal=lambda state, key, rights: operator_refusal(rights),
            url=lambda slug, key: reverse("reset-events", args=[slug]),
            group=Group.CHANGE,
            place=40,
            submenu=IN_TABS,
            posts=True,
        ),
        ObjectPage(
            name="destroy-cluster",
            label=format_lazy("{}…", lazy("Destroy cluster")),
            icon="trash",
            applies=lambda state, key: key.kind == "cluster",
            refusal=_destruction_refusal,
            url=lambda slug, key: reverse("connection-remove", args=[slug]),
            group=Group.DANGER,
            place=90,
            submenu=REMOVE,
            is_dangerous=True,
        ),
    ]
)
