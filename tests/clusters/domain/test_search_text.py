"""What a text in the search field means."""

import pytest

from clusters.domain.text.search_text import Match, TypedRequest, match, requests


@pytest.mark.parametrize(
    ("name", "text", "expected"),
    [
        ("sql-prod-01", "sql-prod-01", Match.EXACT),
        ("sql-prod-01", "sql", Match.BEGINNING),
        ("sql-prod-01", "prod", Match.WORD),
        ("unprod-prod-01", "prod", Match.WORD),
        ("sql-prod-01", "rod", Match.PARTS),
        ("sql-prod-01", "prod sql", Match.PARTS),
        ("sql-prod-01", "test", Match.NONE),
    ],
)
def test_a_name_matches_better_the_earlier_the_text_occurs(name: str, text: str, expected: Match) -> None:
    assert match(name, text) is expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("drain hv03", TypedRequest("drain", "hv03")),
        ("hv03 leegmaken", TypedRequest("leegmaken", "hv03")),
        ("drain the node hv03", TypedRequest("drain", "hv03")),
        ("live migrate sql-01 to", TypedRequest("live migrate", "sql-01", "")),
        ("live migrate sql-01 to hv02", TypedRequest("live migrate", "sql-01", "hv02")),
        ("sql-01 livemigreren naar hv02", TypedRequest("livemigreren", "sql-01", "hv02")),
        ("create a checkpoint of sql-01", TypedRequest("create a checkpoint of", "sql-01")),
        ("een controlepunt van sql-01 maken", TypedRequest("een controlepunt van maken", "sql-01")),
        ("add a node to amsterdam", TypedRequest("add a node to", "amsterdam")),
    ],
)
def test_a_text_can_name_an_action_and_its_object(text: str, expected: TypedRequest) -> None:
    assert expected in requests(text)


def test_one_word_is_no_request() -> None:
    assert not list(requests("drain"))


@pytest.mark.parametrize(
    "text", ["delete a vm", "rename a vm?", "drain a node", "start a virtual machine", "een knooppunt leegmaken"]
)
def test_a_kind_after_an_indefinite_article_is_no_name(text: str) -> None:
    assert {request.name for request in requests(text)} <= {"delete", "rename", "drain", "start", "leegmaken"}


@pytest.mark.parametrize(
    ("text", "name"),
    [("start a", "a"), ("start vm", "vm"), ("start the vm", "vm"), ("start a vm-01", "vm-01"), ("stop a vm db", "db")],
)
def test_a_name_may_begin_like_an_article_or_a_kind(text: str, name: str) -> None:
    assert TypedRequest(text.split()[0], name) in requests(text)
