"""Each way to request something, with a change before the confirmation, before the approval, and in the queue."""

from dataclasses import dataclass

import pytest

from clusters.domain.commands import SetRole
from clusters.models import Operation
from tests.impacts.witness import FORCED, PAUSED, SHUT_DOWN, witnessed
from vms.domain.commands import LiveMigrate, MoveStorage, SetMachine, SetOfflineAction
from vms.domain.items import OfflineAction

FORCE = SetOfflineAction("web", OfflineAction.SHUT_DOWN_FORCED)
SAVE = SetOfflineAction("web", OfflineAction.SAVE)
GROW = SetMachine("web", (("memory_mb", "32768"),))
UNRELATED = SetRole("app", (("priority", "3000"),))
LOSES_MEMORY = ("web", "running-machine-loses-memory")


@dataclass
class Way:
    """After the change `worse`, the request would do `harm` with `grade`. After `harmless`, it would not."""

    show: object
    worse: object
    harmless: object
    harm: tuple = ("web", "down")
    grade: int = FORCED


WAYS = {
    "dialog": Way(lambda console: console.dialog("move-machine", "role", "web", target="N2"), FORCE, SAVE),
    "several": Way(lambda console: console.dialog("stop-machine", "role", "web", "app"), FORCE, SAVE),
    "drain": Way(
        lambda console: console.dialog("pause-drain", "node", "N1"),
        LiveMigrate("test", "N1"),
        LiveMigrate("app", "N3"),
        ("test", "down"),
        PAUSED,
    ),
    "volume": Way(
        lambda console: console.dialog("take-disk-offline", "disk", "vol2", accept="storage"),
        MoveStorage("web", "vol2"),
        LiveMigrate("test", "N3"),
        grade=SHUT_DOWN,
    ),
    "settings": Way(lambda console: console.settings("web", memory="6"), GROW, UNRELATED, LOSES_MEMORY, 1),
    "bulk action": Way(lambda console: console.bulk_action("stop-machine", "web", "app"), FORCE, SAVE),
    "csv": Way(lambda console: console.csv_file("Name,Memory\nweb,6 GB\n"), GROW, UNRELATED, LOSES_MEMORY, 1),
}
MOMENTS = ("shown", "awaiting approval", "queued")


def request_with_change(console, way, moment, change):
    """Return the harm that has happened."""
    form = way.show(console)
    if moment != "shown":
        console.confirm(form)
    if change:
        console.change_outside(change)
    with witnessed(console.engine) as harms:
        console.advance(0)
        if moment == "shown":
            console.confirm(form)
        if moment == "awaiting approval":
            console.approve()
        console.finish()
    return harms


@pytest.mark.thorough_variants
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("name", WAYS)
def test_more_harm_happens_only_after_it_was_confirmed_again(console, name, moment):
    way = WAYS[name]
    if moment == "awaiting approval":
        console.require_approval()
    assert way.harm not in request_with_change(console, way, moment, way.worse)
    assert request_with_change(console, way, moment, None)[way.harm] == way.grade


@pytest.mark.thorough_variants
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("name", WAYS)
def test_less_harm_and_unrelated_changes_ask_nothing(console, name, moment):
    if moment == "awaiting approval":
        console.require_approval()
    request_with_change(console, WAYS[name], moment, WAYS[name].harmless)
    assert set(Operation.objects.values_list("status", flat=True)) == {"succeeded"}
