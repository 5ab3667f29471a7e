"""The columns of the list of cluster events."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.events.logs import log_of
from clusters.presenters.lists.definition import BESIDE_PANES, Cell, Column, Width
from clusters.presenters.words import events, states

NODE_NAME = "node_name"  # to sort by; it is no field of events


EVENT_COLUMNS = (
    Column(
        "level",
        lazy("Level"),
        lambda event, names: states.mark(states.LEVEL, event.level),
        ("-level", "-at", "-id"),
        "cell-state",
        ("level",),
        width=Width("118px", dutch="124px"),
    ),
    Column(
        "at",
        lazy("Date and Time"),
        lambda event, names: Cell(css="name", at=event.at),
        ("-at", "-id"),
        "name",
        width=Width("minmax(150px, 160px)"),
    ),
    Column(
        "code",
        lazy("Event ID"),
        lambda event, names: str(event.code),
        ("code", "-at", "-id"),
        "num",
        width=Width("76px", dutch="118px"),
    ),
    Column(
        "node",
        lazy("Node"),
        lambda event, names: names.get(event.node, event.node),
        (NODE_NAME, "-at", "-id"),
        "cell-node",
        ("node",),
        width=Width("minmax(104px, 0.18fr)"),
    ),
    Column("text", lazy("Description"), events.event_text, (), "info", width=Width("minmax(220px, 1fr)")),
    Column(
        "log",
        lazy("Log"),
        lambda event, names: events.log_name(log_of(event.code)),
        fields=("code",),
        width=Width("124px", dutch="132px"),
    ),
    Column(
        "category",
        lazy("Task Category"),
        lambda event, names: events.category_name(event.code),
        css="category",
        fields=("code",),
        width=Width("146px", dutch="150px", default_above=BESIDE_PANES),
    ),
    Column(
        "source",
        lazy("Source"),
        lambda event, names: events.source_name(event.code),
        css="source",
        fields=("code",),
        width=Width("124px", default_above=BESIDE_PANES),
    ),
)
