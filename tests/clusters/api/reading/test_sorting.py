"""Sorted lists in parts, totals, the choice of fields, and the filters for names and power."""

import random
from dataclasses import replace

import pytest
from django.db.models import F
from django.test import Client

from clusters.api.reading import orders
from clusters.api.reading.kinds import shown_kinds
from clusters.api.reading.sorting import sortable_fields
from clusters.models import ListOrder
from tests.support import sample_cluster
from tests.support.api_client import all_parts

MACHINES = "clusters/ams/machines"


def store(cluster, memory):
    pairs = ((*sample_cluster.machine(name, "ams-hv01"), size) for name, size in memory.items())
    items = [replace(one, memory_mb=size) if one.kind == "vm" else one for *parts, size in pairs for one in parts]
    sample_cluster.store(cluster, instead=tuple(items))


def names(items):
    return [one["name"] for one in items]


def test_numbers_in_names_count_and_unknown_values_come_last(reader, cluster):
    store(cluster, {"Z10": 1, "z2": 1, "Z3": None, "Z4": 2})
    for sort, expected in (
        ("name", "z2 Z3 Z4 Z10"),
        ("-memory_mb, Name", "Z4 z2 Z10 Z3"),
        (["memory_mb", "-name"], "Z10 z2 Z4 Z3"),
    ):
        assert names(all_parts(reader, MACHINES, name="z*", sort=sort, limit=3)) == expected.split()


@pytest.mark.slow
def test_no_object_is_skipped_or_repeated_while_all_values_change(reader, cluster):
    chance = random.Random(1)
    memory = {f"Z{number}": number for number in range(1, 13)}
    store(cluster, memory)
    seen, after = [], ""
    while after is not None:
        part = reader.get(MACHINES, name="z*", sort="memory_mb", limit=3, after=after).json()
        assert part["total"] == len(memory)
        assert all(one["memory_mb"] == memory[one["name"]] for one in part["items"])
        seen, after = seen + names(part["items"]), part["next"]
        memory = {name: chance.randint(1, 20) for name in (*memory, "Z99") if name not in (seen[-1], "Z8")}
        store(cluster, memory)
    assert seen == [f"Z{number}" for number in range(1, 13) if number != 8]


@pytest.mark.slow
def test_every_list_can_be_sorted_by_all_its_single_values(reader):
    for kind in shown_kinds().values():
        address = f"clusters/ams/{kind.endpoint}"
        found = reader.get(address, sort=sorted(sortable_fields(kind.shape)), limit=1000).json()
        assert sorted(found["items"], key=lambda one: one["id"]) == all_parts(reader, address)
        assert found["total"] == len(found["items"])


def test_a_place_counts_for_one_token_and_question_and_expires(reader, api):
    query = {"sort": "name", "after": reader.get(MACHINES, sort="name", limit=1).json()["next"]}
    assert reader.get(MACHINES, **query).status_code == 200
    wrong = [api.get(MACHINES, **query), reader.get("clusters/ams/roles", **query)]
    wrong += [reader.get(MACHINES, **query | other) for other in ({"sort": "-name"}, {"q": "a"}, {"after": "dc-01"})]
    ListOrder.objects.update(at=F("at") - orders.KEPT_FOR)
    assert {answer.json()["code"] for answer in (*wrong, reader.get(MACHINES, **query))} == {"list-order-unknown"}


def test_few_orders_are_stored(reader, api, monkeypatch):
    monkeypatch.setattr(orders, "MAX_PER_TOKEN", 2)
    counts = []
    for sort, limit in (("name", 1000), ("name", 1), ("name", 2), ("id", 1), ("cpus", 1)):
        reader.get(MACHINES, sort=sort, limit=limit)
        counts.append(ListOrder.objects.count())
    assert counts == [0, 1, 1, 2, 2]
    ListOrder.objects.update(at=F("at") - orders.KEPT_FOR)
    api.get(MACHINES, sort="name", limit=1)
    assert ListOrder.objects.get().token_key == api.token.key


def test_a_list_has_only_the_chosen_fields(reader):
    client = Client(headers={"Authorization": f"Bearer {reader.text}"})  # the schema requires all fields
    for address in (MACHINES, "clusters", "clusters/ams/node-readings"):
        assert list(client.get(f"/api/v1/{address}?fields=name").json()["items"][0]) == ["id", "name"]
    assert "power" in reader.get(MACHINES).json()["items"][0]


def test_filters_for_name_and_power(reader, cluster):
    store(cluster, {"Z[1],a": 1})
    assert names(all_parts(reader, MACHINES, name=[" dc-0?", "z[1],A", "sql"])) == ["DC-01", "DC-02", "Z[1],a"]
    assert {one["power"] for one in all_parts(reader, MACHINES, power="Off")} == {"off"}
    assert reader.get("clusters", name="other*").json()["total"] == 0


def test_wrong_values_are_refused(reader):
    for name, value in (("sort", "tags"), ("sort", ","), ("fields", "colour"), ("power", "online"), ("at", "")):
        assert reader.get(MACHINES, **{name: value}).json()["field"] == name


def test_events_can_be_counted_and_read_from_the_oldest(reader):
    events = all_parts(reader, "clusters/ams/events")
    assert all_parts(reader, "clusters/ams/events", order="oldest", limit=1) == events[::-1]
    assert reader.get("clusters/ams/events", count="yes", after=events[0]["id"]).json()["total"] == len(events) > 1
