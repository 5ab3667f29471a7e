"""Python values as parameters of cmdlets."""

import re
from collections.abc import Mapping
from typing import Any

from pypsrp.serializer import TaggedValue

UNREADABLE = re.compile(r"[\ud800-\udfff\ufffe\uffff]")


def sendable(value: Any) -> Any:
    """Return the value in the form that pypsrp needs. Raises ValueError if Windows would never respond to it."""
    if isinstance(value, int) and not isinstance(value, bool) and -(2**63) <= value < 2**64:  # pypsrp never chooses U64
        if -(2**31) <= value < 2**31:
            return value
        return TaggedValue("I64" if value < 2**63 else "U64", value)
    if isinstance(value, list | tuple):
        return [sendable(member) for member in value]
    if isinstance(value, Mapping):
        return {sendable(key): sendable(member) for key, member in value.items()}
    if not isinstance(value, bool | bytes | str | None) or UNREADABLE.search(str(value)):
        raise ValueError(f"PowerShell cannot read {value!r}")
    return value
