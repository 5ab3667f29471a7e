"""Every action has an icon that exists in the sprite. A missing one would be an empty square."""

import re

from clusters.domain.actions.registry import ACTIONS
from tests.support.source_code import ROOT


def test_the_icon_of_every_action_exists() -> None:
    drawn = set(re.findall(r'id="i-([a-z0-9-]+)"', (ROOT / "templates/clusters/pieces/sprite.html").read_text()))
    assert drawn
    assert not {action.name: action.icon for action in ACTIONS.values() if action.icon not in drawn}
