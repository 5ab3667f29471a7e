"""Finds the actions for the selected objects, for the actions pane and the context menu."""

from collections.abc import Sequence
from dataclasses import replace
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.access import permissions
from clusters.access.permissions import may_configure
from clusters.domain.actions.definition import Tier
from clusters.domain.keys import Key
from clusters.models import Cluster
from clusters.presenters.actions.earlier_menus import earlier_menu
from clusters.presenters.actions.list_actions import list_menu
from clusters.presenters.actions.menu import Menu, action_menu
from clusters.presenters.actions.notices import with_notice
from clusters.presenters.current_state import state_of
from clusters.presenters.details import details
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.listing import find
from clusters.presenters.lists.specification import ListSpec, parse_spec
from clusters.presenters.operations.actions import operation_menu
from clusters.presenters.past_records import operation_then, requested
from clusters.presenters.words import counts
from clusters.presenters.words.names import name_of
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest

MAX_OBJECTS = 900
"""The limit for one action, because Django accepts at most 1,000 fields in a form."""


def actions_of(
    request: UserRequest, access: ClusterAccess, kind: str, ids: Sequence[str], pane: bool = True, submenu: str = ""
) -> Menu:
    """Return the actions for these objects.

    Without any, the pane says that nothing is selected, and the context menu has the actions of the list.
    """
    menu = _actions_of(request, access, kind, ids, pane, submenu)
    if access.moment:
        return earlier_menu(menu)
    if kind == "operation":  # its entries have their own reasons in any state of the cluster
        return menu
    return with_notice(menu, access.cluster, access.rights)


def _actions_of(
    request: UserRequest, access: ClusterAccess, kind: str, ids: Sequence[str], pane: bool, submenu: str
) -> Menu:
    if not ids and not pane:
        return list_menu(access.cluster, kind, access.rights)
    title, word = _title(access.cluster, kind, ids)
    objects = [Key(kind, identity) for identity in ids[:MAX_OBJECTS]]
    if matching := total_if_too_many(request, access.cluster, kind):
        title = _("The first %(count)s of %(all)s") % {"count": MAX_OBJECTS, "all": matching}
    rights = Tier.SUPERUSER if may_configure(access.user) else access.rights
    if kind == "operation":
        operation = operation_then(requested(access.cluster).filter(key=ids[0]).first()) if len(ids) == 1 else None
        return operation_menu(operation, access.cluster.slug, rights, title, word) if operation else Menu(title, word)
    return action_menu(
        cluster=access.cluster,
        keys=objects,
        rights=rights,
        title=title,
        state_word=word,
        pane=pane,
        list_filter=filter_query(request, kind),
        submenu=submenu,
    )


def filter_query(request: UserRequest, kind: str) -> str:
    """Return the filter of the list if the request is for all objects that match it, else ""."""
    if "all" not in request.GET or kind not in KINDS:
        return ""
    parameters = {name: request.GET[name] for name in ("q", "chip") if request.GET.get(name)}
    return urlencode({"kind": kind, "all": "1", **parameters})


def selected_ids(request: UserRequest, cluster: Cluster, kind: str, name: str = "key") -> list[str]:
    """Return the ids of the objects that the request is for: posted ones, all that match the filter, or named ones."""
    # The dialog posts the objects that it showed, so that the action affects no others.
    if posted := request.POST.getlist("key"):
        return posted[:MAX_OBJECTS]
    if filter_query(request, kind):
        spec = replace(_filtered_list(request, cluster, kind), offset=0, limit=MAX_OBJECTS)
        return list(find(cluster, spec).keys)
    return request.GET.getlist(name)[:MAX_OBJECTS]


def total_if_too_many(request: UserRequest, cluster: Cluster, kind: str) -> int:
    """Return how many objects match the filter if these are too many for one action, else 0."""
    if not filter_query(request, kind):
        return 0
    matching = find(cluster, _filtered_list(request, cluster, kind)).matching
    return matching if matching > MAX_OBJECTS else 0


def _filtered_list(request: UserRequest, cluster: Cluster, kind: str) -> ListSpec:
    return parse_spec(kind, request.GET).with_rights(permissions.audience(request.user).rights(cluster.pk))


def _title(cluster: Cluster, kind: str, ids: Sequence[str]) -> tuple[str, str]:
    if len(ids) > 1:
        return _("%(count)s selected") % {"count": len(ids)}, ""
    if not ids:
        return "", ""
    if kind == "cluster":
        return cluster.name, ""
    subject = details.find_subject(cluster, kind, ids[0])
    if subject is None:
        return name_of(state_of(cluster), Key(kind, ids[0])), _("gone")
    mark = details.mark(subject)
    word = mark.word if mark else ""
    if kind == "role" and subject.item.owner:
        node = subject.names.get(subject.item.owner, subject.item.owner)
        word = _("%(state)s on %(node)s") % {"state": word, "node": node}
    if kind == "node":
        count = sum(role.is_workload for role in subject.state.roles_on(subject.id))
        word = f"{word} · {counts.of_kind('role', count)}"
    return details.title(subject), word
