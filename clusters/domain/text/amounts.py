"""Reads numbers as people type them, with spaces, separators of thousands, and units.

Ambiguous numbers are refused: "8.192" is 8192 in some countries, and a little over 8 in others.
"""

import re
from collections.abc import Mapping
from decimal import Decimal

MEGABYTES = {
    "mb": 1, "m": 1, "mib": 1, "megabyte": 1, "megabytes": 1, "gb": 1024, "g": 1024, "gib": 1024, "gigabyte": 1024,
    "gigabytes": 1024, "tb": 1024**2, "t": 1024**2, "tib": 1024**2, "terabyte": 1024**2, "terabytes": 1024**2,
}  # fmt: skip
SECONDS = {
    "s": 1, "sec": 1, "second": 1, "seconds": 1, "seconde": 1, "seconden": 1, "m": 60, "min": 60, "minute": 60,
    "minutes": 60, "minuut": 60, "minuten": 60, "h": 3600, "hour": 3600, "hours": 3600, "uur": 3600, "u": 3600,
    "d": 86400, "day": 86400, "days": 86400, "dag": 86400, "dagen": 86400,
}  # fmt: skip
MILLISECONDS = {"ms": Decimal(1), **{name: Decimal(1000 * unit) for name, unit in SECONDS.items()}}
HOURS = {name: Decimal(unit) / 3600 for name, unit in SECONDS.items()}
UNITS: Mapping[str, Mapping[str, int | Decimal]] = {
    "mb": MEGABYTES, "s": SECONDS, "ms": MILLISECONDS, "h": HOURS, "%": {"%": 1},
}  # fmt: skip
"""By the unit of a field: the factors of other units."""

MAX_DIGITS = 18
"""Python refuses to read numbers with thousands of digits."""

SHAPE = re.compile(r"(?P<number>\d[\d.,' ]*)(?P<unit>[a-zA-Z%]*)", re.ASCII)
GROUPED = re.compile(r"[1-9]\d{0,2}(?P<mark>[.,' ])\d{3}(?:(?P=mark)\d{3})*", re.ASCII)


def is_between(text: str, least: int, most: int) -> bool:
    """Return whether the text is a whole number in that range. Only 0 to 9 count as digits, not "²"."""
    return text.isascii() and text.isdigit() and len(text) <= MAX_DIGITS and least <= int(text) <= most


def amount(text: str, unit: str = "") -> int:
    """Return the text as a whole number in that unit. Raises ValueError if it is not a number or is ambiguous."""
    # Accept all of Unicode's spaces: spreadsheets and web pages use narrow and non-breaking ones.
    found = SHAPE.fullmatch(" ".join(text.split()))
    if found is None or len(text) > 2 * MAX_DIGITS:
        raise ValueError(text)
    own = found["unit"].lower()
    factor = UNITS.get(unit, {}).get(own) if own else 1
    value = _number(found["number"].strip()) * Decimal(factor or 0)
    if factor is None or value != int(value):
        raise ValueError(text)
    return int(value)


def _number(text: str) -> Decimal:
    """Raises ValueError."""
    if text.isdigit():
        return Decimal(text)
    if grouped := GROUPED.fullmatch(text):
        # A single point or comma before three digits may be a decimal separator.
        if grouped["mark"] in ".," and text.count(grouped["mark"]) == 1:
            raise ValueError(text)
        return Decimal(text.replace(grouped["mark"], ""))
    whole, _, fraction = text.replace(",", ".").partition(".")
    if not (whole.isdigit() and fraction.isdigit()):
        raise ValueError(text)
    return Decimal(f"{whole}.{fraction}")
