"""Reads a CSV file as people save it: in any common encoding, with any separator, and with a title or empty rows."""

import csv
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from io import StringIO
from itertools import islice

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.contract.text_files import DamagedText, NotText, SavedText, guess_text
from clusters.presenters.sheets.sheets import FORMULAS

MAX_BYTES = 8 * 1024**2
MAX_LINES = 10_000
MAX_TITLE_LINES = 10
NO_TABLE = lazy("This is not a CSV file. Save the table as CSV.")
SEPARATOR_LINE = re.compile(r"\s*sep=.?[ \t]*\r?\n", re.IGNORECASE)  # with it, Excel names the separator
MARKED_FORMULA = re.compile(
    rf"(?:^'(?=\s*[{re.escape(''.join(FORMULAS))}])|([,;\t\r\n]\s*)'(?=[{re.escape(''.join(FORMULAS))}]))"
)
"""The apostrophe with which the console marks a formula as text."""

Row = tuple[int, list[str]]
"""The number of a row, as a spreadsheet program counts, and its cells."""


@dataclass(frozen=True, slots=True)
class Table:
    """Empty rows are left out."""

    titles: list[Row]
    headings: list[str]
    rows: list[Row]


def too_large() -> str:
    return _("The file is larger than %(size)s MB.") % {"size": MAX_BYTES // 1024**2}


def not_utf_8(line: int) -> ValidationError:
    error = _("Line %(number)s has a character that is not in UTF-8. Check the line, and save the file as CSV UTF-8.")
    return ValidationError(error % {"number": line})


def decoded(raw: bytes) -> SavedText:
    """Return the text of a file. Raises ValidationError if it is too large or no text."""
    if len(raw) > MAX_BYTES:
        raise ValidationError(too_large())
    try:
        return guess_text(raw)
    except DamagedText as damaged:
        raise not_utf_8(damaged.line) from None
    except NotText:
        raise ValidationError(NO_TABLE) from None


def read_table(text: str, count_headings: Callable[[list[str]], int]) -> Table:
    """Return the table. Raises ValidationError.

    `count_headings` returns how many known headings a row has, or 0 if it cannot be the row of the headings.
    """
    text = text[found.end() :] if (found := SEPARATOR_LINE.match(text)) else text
    lines = list(StringIO(text, newline=""))
    try:
        candidates = [
            (count_headings(cells), -number, separator)
            for separator in "\t;,"
            for number, cells in islice(_rows(lines, separator, is_checked=False), MAX_TITLE_LINES + 1)
        ]
        if not candidates:
            raise ValidationError(_("The file is empty."))
        count, place, separator = max(candidates)
        if not count:
            error = _("The first line must have the headings, with a column “%(name)s”.")
            raise ValidationError(error % {"name": _("Name")})
        rows = list(islice(_rows(lines, separator, is_checked=True), MAX_LINES + MAX_TITLE_LINES + 2))
    except csv.Error:
        raise ValidationError(NO_TABLE) from None
    body = [row for row in rows if row[0] > -place]
    if len(body) > MAX_LINES:
        raise ValidationError(_("The file has more than %(count)s lines.") % {"count": MAX_LINES})
    return Table([row for row in rows if row[0] < -place], dict(rows)[-place], body)


def unmarked(cell: str) -> str:
    """Return the cell without the apostrophes that mark formulas as text."""
    return MARKED_FORMULA.sub(r"\1", cell) if "'" in cell else cell


def _rows(lines: list[str], separator: str, *, is_checked: bool) -> Iterator[Row]:
    reader = csv.reader(lines, delimiter=separator)
    first = 0
    for number, cells in enumerate(reader, start=1):
        own, first = lines[first : reader.line_num], reader.line_num
        if is_checked and (len(own) > 1 or first == len(lines)):
            _require_closed_quotes(own, separator, number)
        if any(cell.strip() for cell in cells):
            yield number, [cell.strip() for cell in cells]


def _require_closed_quotes(lines: list[str], separator: str, number: int) -> None:
    """A quote that is not closed would make the next lines a part of its cell."""
    try:
        list(csv.reader(lines, delimiter=separator, strict=True))
    except csv.Error as wrong:
        if len(lines) > 1 or "end of data" in str(wrong):
            error = _("Line %(number)s has a quotation mark that is not closed. Correct it, and select the file again.")
            raise ValidationError(error % {"number": number}) from None
