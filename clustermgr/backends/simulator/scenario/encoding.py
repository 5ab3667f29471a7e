"""Decodes scenario files, and names the line that cannot be read."""

from clustermgr.backends.simulator.scenario.language import ScenarioError
from clusters.contract.text_files import DamagedText, NotText, text_of

MAX_BYTES = 32 * 1024**2
"""The copy of a Windows cluster with 8,000 machines needs up to half of this."""


def decoded(raw: bytes) -> str:
    """Return the text. Raises ScenarioError if the file is too large or no text."""
    if len(raw) > MAX_BYTES:
        raise ScenarioError(1, f"a scenario has {MAX_BYTES // 1024**2} MB at most")
    try:
        return text_of(raw)
    except DamagedText as error:
        raise ScenarioError(error.line, "a letter is not in UTF-8; save the file in the encoding UTF-8") from error
    except NotText as error:
        raise ScenarioError(error.line, "this is not text; save the file in the encoding UTF-8") from error
