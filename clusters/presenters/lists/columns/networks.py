"""The columns of the list of networks."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.lists.columns.shared import (
    information_column,
    name_column,
    order_by,
    status_column,
)
from clusters.presenters.lists.definition import Column, Width
from clusters.presenters.words import states, values

NETWORK_COLUMNS = (
    name_column("network", Width("minmax(136px, 0.7fr)")),
    status_column(lambda network: states.mark(states.NETWORK, network.state), Width("minmax(116px, 200px)")),
    Column(
        "use",
        lazy("Cluster Use"),
        lambda network, names: values.word(values.NETWORK_USES, network.use),
        order_by("use"),
        width=Width("minmax(130px, 170px)"),
    ),
    Column(
        "subnet",
        lazy("Subnet"),
        lambda network, names: network.subnet,
        order_by("subnet"),
        "cell-node",
        width=Width("minmax(120px, 170px)"),
    ),
    information_column(Width("minmax(100px, 1fr)")),
    Column(
        "metric",
        lazy("Metric"),
        lambda network, names: str(network.metric or "–"),
        order_by("metric"),
        "num",
        width=Width("76px"),
    ),
    Column(
        "migration",
        lazy("Live migration order"),
        lambda network, names: str(network.migration_rank or "–"),
        order_by("migration_rank"),
        "num",
        width=Width("156px"),
    ),
)
