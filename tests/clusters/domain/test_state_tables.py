"""docs/reference/states.md is up to date with the tables that it is generated from."""

from tests.clusters.domain.state_tables import document
from tests.support.source_code import ROOT


def test_the_page_matches_the_tables() -> None:
    drawn = (ROOT / "docs/reference/states.md").read_text(encoding="utf-8")
    assert drawn == document(), "run make generate"
