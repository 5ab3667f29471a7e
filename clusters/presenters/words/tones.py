"""The tones that pages give to states, answers and remarks."""

from typing import Literal

Tone = Literal["", "good", "calm", "work", "unk", "warn", "crit"]
"""The style sheets have a class `tone-…` for each. Without a tone, a text has no emphasis."""
