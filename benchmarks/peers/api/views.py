"""The list of machines and the inventory, written by Django REST framework.

The check of the token, the queries and the objects in memory are those of the API. Only the writing differs.
"""

from datetime import datetime
from types import NoneType, UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints, is_typeddict

from rest_framework import serializers  # type: ignore[import-untyped]
from rest_framework.decorators import api_view  # type: ignore[import-untyped]
from rest_framework.response import Response  # type: ignore[import-untyped]

from clusters.access import selectors
from clusters.api.caller import identify
from clusters.api.reading.lists import age_of
from clusters.api.reading.moments import moment_of, moments_of
from clusters.api.reading.texts import texts_of
from clusters.domain.requests.scopes import Scope
from clusters.presenters.current_state import load_states_once
from vms.api.reading.hosts import ReachableMachineVariables
from vms.api.reading.inventory import inventory_of
from vms.api.reading.machines import MachineData

FIELDS = {
    int: serializers.IntegerField,
    bool: serializers.BooleanField,
    datetime: lambda **options: serializers.DateTimeField("%Y-%m-%dT%H:%M:%SZ", **options),
    dict: serializers.DictField,
}


def serializer_for(shape: type) -> Any:
    """Return a serializer with the fields of a class of the API."""
    fields = {name: _field(kind) for name, kind in get_type_hints(shape).items()}
    return type(f"{shape.__name__}Serializer", (serializers.Serializer,), fields)


def _field(kind: Any) -> Any:
    if get_origin(kind) in (Union, UnionType):
        kind = next(part for part in get_args(kind) if part is not NoneType)
    if get_origin(kind) is list:
        return serializers.ListField(child=_field(get_args(kind)[0]), required=False)
    if is_typeddict(kind):
        return serializer_for(kind)(required=False)
    return FIELDS.get(get_origin(kind) or kind, serializers.CharField)(required=False)


MACHINE, HOST = serializer_for(MachineData), serializer_for(ReachableMachineVariables)


def _machines(request: Any) -> Any:
    moment = moment_of(identify(request, Scope.READ).cluster(request.GET["cluster"]))
    texts = texts_of(moment.cluster.pk, moment.state)
    found = [texts.described("vm", identity).fields for identity in texts.ids("vm")]
    items = found if "plain" in request.GET else MACHINE(found, many=True).data
    return Response({"items": items, "next": None, **age_of(moment)})


def _inventory(request: Any) -> Any:
    moments = moments_of(load_states_once(selectors.clusters(identify(request, Scope.READ).audience).order_by("slug")))
    inventory, stale = inventory_of(moments, with_nodes=False), {one.cluster.slug: one.stale for one in moments}
    found = [
        {**host.variables, "console_cluster": slug, "console_stale": stale[slug]} for slug, host in inventory.hosts
    ]
    variables = found if "plain" in request.GET else HOST(found, many=True).data
    groups = {group: {"hosts": names} for group, names in inventory.groups.items()}
    return Response({"_meta": {"hostvars": dict(zip(inventory.names, variables, strict=True))}, **groups})


VIEWS = {"/peer/machines": api_view(["GET"])(_machines), "/peer/inventory": api_view(["GET"])(_inventory)}
