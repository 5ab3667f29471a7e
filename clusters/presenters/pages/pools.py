"""The table of storage pools."""

from django.utils.translation import gettext as _

from clusters.domain.state import State
from clusters.domain.storage_pools import StoragePool
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import FactTable, TableRow
from clusters.presenters.words import states
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence


def pool_table(state: State, names: Names) -> FactTable:
    pools = sorted(state.all(StoragePool), key=lambda pool: (pool.name.casefold(), pool.id))
    heads = (_("Name"), _("Status"), _("Type"), _("Owner Node"), _("Information"))
    return FactTable(_("Storage Pools"), heads, tuple(_row(pool, names) for pool in pools))


def _row(pool: StoragePool, names: Names) -> TableRow:
    return TableRow(
        (
            Cell(pool.name, "name"),
            Cell(mark=states.mark(states.RESOURCE, pool.state)),
            Cell(_("Storage Pool")),
            Cell(names.get(pool.owner, "–")),
            Cell(sentence(pool.information, names), "info"),
        )
    )
