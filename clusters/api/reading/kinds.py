"""The kinds of observed objects that the API shows. The modules in `objects` have them, and `vms` has its own."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from clusters.api.reading.fields import Identity
from clusters.api.reading.references import References
from clusters.api.routes import declared
from clusters.api.schemas import Output
from clusters.domain.items import Item
from clusters.domain.values.registries import Registry


@dataclass(frozen=True, slots=True)
class ObjectKind:
    """One kind of object, with its list.

    `filters` are names in `filters.FILTERS`; every list also has `name` and `q`. `states` are the values of the filter
    `state`.
    """

    item: type[Item]
    endpoint: str  # below the cluster
    singular: str  # as in a sentence
    shape: type[Output]
    describe: Callable[[Any, References], Identity]
    filters: tuple[str, ...] = ()
    states: Collection[str] = ()
    page_kind: str = ""  # of the list on the pages whose texts of states `q` finds

    @property
    def plural(self) -> str:
        return self.endpoint.replace("-", " ")


@cache
def shown_kinds() -> Mapping[str, ObjectKind]:
    """Return the kinds of all apps by the kind of their keys, such as "node"."""
    return Registry({kind.item.kind: kind for kind in declared(ObjectKind)})
