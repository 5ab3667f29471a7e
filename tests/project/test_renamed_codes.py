"""Stored message codes keep their meaning."""

import pytest

from clusters.domain.messages import say
from clusters.domain.renamed_codes import RENAMED
from clusters.presenters.words.sentences import CATALOGUE, sentence

pytestmark = pytest.mark.slow


def test_renamed_message_codes_are_still_read():
    """Operations and events of earlier versions contain them."""
    assert not RENAMED.keys() & CATALOGUE.keys()
    assert set(RENAMED.values()) <= CATALOGUE.keys()
    assert sentence({"code": "already-there", "params": [["node", "N1"]]}) == sentence(
        say("already-on-node", node="N1")
    )
