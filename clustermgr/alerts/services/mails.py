"""Writes a report as plain text and as the HTML of an e-mail."""

from collections.abc import Iterator
from textwrap import fill

from django.conf import settings
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.alerts.services.report import Report, ReportRow, Section
from clusters.domain.values.legible import legible

LINE = 76  # characters, which every mail program shows without breaking lines
MAX_SHORT = 10  # roles that a short message names
MARKS = {"crit": "#b93507", "warn": "#8a5a00", "over": "#505864"}
"""The colours of the word at the top."""


def as_html(report: Report) -> str:
    """Return the HTML part. Its styles are inside, because mail programs load nothing."""
    context = {"report": report, "mark": MARKS[report.tone], "settings_url": alerts_url()}
    return render_to_string("alerts/mail.html", context)


def alerts_url() -> str:
    """Return the address of the page on which alerts are set."""
    return settings.CONSOLE_URL + reverse("alerts")


def as_text(report: Report) -> str:
    """Return the complete message as plain text."""
    parts = [
        _wrap(f"{report.title}. {report.lead}".strip()),
        f"{_('Open in the console')}: {report.url}",
        *([f"{_('Show this moment')}: {report.moment_url}"] if report.moment_url else []),
        *("\n".join([section.title.upper(), "", *_lines(section)]) for section in report.sections),
        "\n".join(["-- ", _wrap(f"{report.place}, {report.word.lower()}. {report.note}".strip())]),
    ]
    return "\n\n".join(parts) + "\n"


def as_short_text(report: Report) -> str:
    """Return the message for a chat or a telephone: the link, what is wrong, which roles do not run, and the risk.

    The link is first, because services cut off long texts. Teams shows lines without an empty line between them as one.
    """
    return "\n\n".join(filter(None, (report.url, report.lead, "\n".join(_problems(report)))))


def _problems(report: Report) -> Iterator[str]:
    for section in report.sections[:2]:
        for row in section.rows[:MAX_SHORT]:
            yield f"- {_item(row)}"
        if len(section.rows) > MAX_SHORT:
            yield "…"


def _lines(section: Section) -> Iterator[str]:
    for number, row in enumerate(section.rows, 1):
        mark = f"{number}. " if section.is_numbered else "- "
        yield _wrap(mark + _item(row), " " * len(mark))


def _item(row: ReportRow) -> str:
    """Return a row as one line, whatever its names contain."""
    head = ", ".join(filter(None, (row.name, row.word.lower())))
    return legible(" ".join(": ".join(filter(None, (head, row.text))).split()))


def _wrap(text: str, indent: str = "") -> str:
    return fill(text, LINE, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)
