"""Filters select what they name, and a wrong filter is refused instead of selecting everything or nothing."""

from tests.support import sample_cluster
from tests.support.sample_cluster import machine

SELECTED = (
    ("machines", {"node": "AMS-HV03", "state": "Off"}, ["dev-03"]),
    ("machines", {"state": "saved, failed"}, ["gis-01", "sql-tst-02"]),
    ("machines", {"state": ["saved", "failed"]}, ["gis-01", "sql-tst-02"]),
    ("machines", {"tag": " WEB "}, ["shop"]),
    ("machines", {"tag": "we"}, []),
    ("machines", {"q": "sql OPGESLAGEN"}, ["sql-tst-02"]),
    ("machines", {"q": "192.0.2."}, ["shop"]),
    ("machines", {"q": "exch", "after": "exch-01", "limit": 1}, ["exch-02"]),
    ("nodes", {"state": "draining"}, ["ams-hv03"]),
    ("roles", {"type": "core"}, ["core"]),
    ("resources", {"role": "cluster group", "node": "ams-hv01"}, ["cluster-name"]),
    ("volume-access", {"state": "block-redirected"}, ["csv-03@ams-hv03"]),
)
EVENTS = (
    ({}, [1069, 5121, 1641, 1135]),
    ({"level": "Error,critical"}, [1069, 1135]),
    ({"node": "AMS-HV01", "event_ids": "-1641"}, [1135]),
    ({"about": "role/GIS-01"}, [1069]),
    ({"about": "vm/GIS-01"}, [1069]),
    ({"since": "2026-11-22T10:00", "until": "2026-11-22T12:00+01:00"}, [5121]),
    ({"q": "csv-03"}, [5121]),
)
REFUSED = (
    ("machines", "tags", "web"),
    ("nodes", "tag", "web"),
    ("machines", "tag", ""),
    ("machines", "node", "HV99"),
    ("machines", "state", "runing"),
    ("machines", "state", ","),
    ("machines", "limit", "1001"),
    ("events", "level", "bad"),
    ("events", "event_ids", "9" * 30),
    ("events", "since", "yesterday"),
    ("events", "until", "9999-12-31"),
    ("events", "about", "GIS-01"),
    ("events", "after", "9" * 30),
)


def test_filters_select_objects(reader, cluster):
    sample_cluster.store(cluster, instead=tuple(machine("Shop", "", tags=("Web",), ip_addresses=("192.0.2.7",))))
    for address, query, ids in SELECTED:
        assert [one["id"] for one in reader.get(f"clusters/ams/{address}", **query).json()["items"]] == ids, query


def test_filters_select_events(reader):
    for query, codes in EVENTS:
        assert [one["event_id"] for one in reader.get("clusters/ams/events", **query).json()["items"]] == codes, query


def test_a_wrong_filter_is_refused_with_its_name(reader):
    for address, name, value in REFUSED:
        response = reader.get(f"clusters/ams/{address}", **{name: value})
        assert (response.status_code, response.json()["field"]) == (422, name)


def test_events_of_the_same_moment_are_on_successive_pages(reader):
    first = reader.get("clusters/ams/events", limit=3).json()
    rest = reader.get("clusters/ams/events", after=first["next"]).json()
    [last] = rest["items"]
    assert (last["event_id"], last["object_name"], rest["next"]) == (1135, "AMS-HV04", None)
    assert reader.get(f"clusters/ams/events/{last['id']}").json() == last
    assert reader.get(f"clusters/ams/events/{'9' * 30}").status_code == 404
