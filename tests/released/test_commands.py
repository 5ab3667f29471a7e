"""Commands in stored operations, history and undo can still be read."""

import json

import pytest

from clusters.domain import codec
from tests.support.source_code import ROOT

STORED = json.loads((ROOT / "tests/released/e4b3dc7e-commands.json").read_text(encoding="utf-8"))
"""One command of each class, with a value in every field, as the released version stored it."""


@pytest.mark.parametrize("stored", STORED, ids=[stored["$"] for stored in STORED])
def test_a_command_of_the_released_version_is_read_with_all_its_values(stored):
    present = json.loads(json.dumps(codec.encode(codec.decode(stored))))
    assert contains(present, stored)


def contains(present, stored):
    """Return whether all stored values are there. Later versions may have more fields, also in the parts."""
    if isinstance(stored, dict):
        return all(name in present and contains(present[name], value) for name, value in stored.items())
    if isinstance(stored, list):
        return len(present) == len(stored) and all(map(contains, present, stored, strict=True))
    return present == stored
