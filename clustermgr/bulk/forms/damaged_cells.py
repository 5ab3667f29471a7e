"""Recognizes what spreadsheet programs and PowerShell's `Export-Csv` do to cells."""

import re

from clustermgr.bulk.forms.table import unmarked
from clustermgr.bulk.presenters.texts import is_placeholder
from clusters.domain.commands.setting_values import WrongValue
from clusters.domain.messages import say
from clusters.presenters.editable_csv import is_converted
from clusters.presenters.sheets.sheets import without_formulas

ERROR = re.compile(
    r"#(N/[ABD]|NV|[A-ZÀ-Ü_./0¡¿]+[!?])|#{3,}|(Err|Fout|Fehler): ?[57]\d\d|System\.(\w+\[\]|Collections\..+)"
)
"""In English, Dutch and German, and an array as PowerShell writes it."""
OUTSIDE_ASCII = re.compile(r"[^\x00-\x7f]")
WORDS = re.compile(r"[^\s,;]+")


def as_ascii(text: str) -> str:
    """Return the text as Windows PowerShell saves it by default. An emoji becomes two question marks."""
    return OUTSIDE_ASCII.sub(lambda found: "??" if ord(found[0]) > 0xFFFF else "?", text)


def is_unedited(cell: str, exported: str) -> bool:
    """Return whether the cell has the exported text, as far as the encoding of the file has its characters."""
    if cell == exported:
        return True
    cell = _plain(cell)
    spellings = {exported, without_formulas(exported), exported.removeprefix("'")}
    return any(cell == text or _has_lost_characters(cell, text) for text in map(_plain, spellings))


def edited_text(cell: str, exported: str) -> str:
    """Return the text without the apostrophes that the console adds. Raises WrongValue if the cell is damaged."""
    if ERROR.fullmatch(cell):
        raise WrongValue(say("bulk-error-cell", value=cell[:50]))
    if "?" in cell:
        lost = {as_ascii(word) for word in WORDS.findall(exported) if not word.isascii()}
        if word := next((word for word in WORDS.findall(cell) if word in lost), ""):
            raise WrongValue(say("bulk-lost-characters", value=word[:50]))
    needs_apostrophe = exported.startswith("'") or is_converted(cell[1:])
    if cell.startswith("'") and (needs_apostrophe or is_placeholder(cell[1:])):
        cell = cell[1:]
    return unmarked(cell)


def _plain(text: str) -> str:
    """Spreadsheet programs change line ends, and LibreOffice drops tabs in a cell with several lines."""
    return "\n".join(text.replace("\t", "").strip().splitlines())


def _has_lost_characters(cell: str, exported: str) -> bool:
    if "?" not in cell or exported.isascii():
        return False
    kept = set(cell)
    once = OUTSIDE_ASCII.sub(lambda found: found[0] if found[0] in kept else "?", exported)
    return cell in (
        once,
        OUTSIDE_ASCII.sub(lambda found: found[0] if found[0] in kept else as_ascii(found[0]), exported),
    )
