"""Words with one typing mistake are corrected."""

import pytest

from clusters.domain.text.typing_mistakes import corrected

KNOWN = frozenset({"drain", "prod", "sql", "snapshot"})


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("drian", "drain"),
        ("drain", "drain"),
        ("drrain", "drain"),
        ("druin", "drain"),
        ("sql-prd-01", "sql-prod-01"),
        ("drian hv02", "drain hv02"),
        ("nothing", "nothing"),
        ("sq", "sq"),
    ],
)
def test_a_word_with_one_mistake_is_corrected(text: str, expected: str) -> None:
    assert corrected(text, KNOWN) == expected


def test_numbers_are_never_changed() -> None:
    assert corrected("hv09", frozenset({"hv01"})) == "hv09"
