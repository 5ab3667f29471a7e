"""The schema is committed, and nothing disappears from it unnoticed."""

import json
from collections import Counter
from typing import is_typeddict

import pytest
from django.test import Client

from clusters.api.routes import declared
from tests.clusters.api.committed_schema import FILE, broken_promises
from tests.support.api_client import schema


@pytest.fixture
def committed():
    return json.loads(FILE.read_text(encoding="ascii"))


def test_no_address_field_or_value_has_disappeared(committed):
    assert not broken_promises(committed, schema())


def test_the_committed_schema_is_current(committed):
    is_current = committed == schema()
    assert is_current, "run: make generate"


@pytest.mark.slow
def test_no_two_answers_have_one_name():
    """The schema would describe both with the fields of one."""
    names = Counter(shape.__name__ for shape in declared(type) if is_typeddict(shape))
    assert names["MachineData"] == 1
    assert not [name for name, count in names.items() if count > 1]


@pytest.mark.slow
def test_each_kind_of_break_is_noticed(committed):
    changed = json.loads(json.dumps(committed))
    classes = changed["components"]["schemas"]
    del classes["Me"]["properties"]["account"]
    classes["Scope"]["enum"].remove("destroy")
    del changed["paths"]["/api/v1/inventory"]
    changed["paths"]["/api/v1/me"]["get"]["parameters"] = [{"in": "query", "name": "a", "required": True, "schema": {}}]
    assert {
        "gone: GET /api/v1/inventory",
        "gone: GET /api/v1/me 200 application/json account",
        "gone: GET /api/v1/me 200 application/json scopes * = 'destroy'",
        "now required: GET /api/v1/me query:a",
    } <= set(broken_promises(committed, changed))


@pytest.mark.parametrize("path", ["openapi.json", "docs", "docs/swagger-ui-bundle.js", "docs/swagger-ui.css"])
def test_the_schema_and_its_page_need_no_token(path):
    assert Client().get(f"/api/v1/{path}").status_code == 200
