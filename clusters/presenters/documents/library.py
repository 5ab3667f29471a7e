"""The documents of the console (the folder `docs`), and which of them explains a page."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from django.conf import settings
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.documents.rendering import SECTION, render

GROUPS: tuple[tuple[Promise, tuple[str, ...]], ...] = (
    (
        lazy("Clusters"),
        ("terms", "actions", "verdicts", "machines", "walls", "alerts", "history", "behaviours", "parity"),
    ),
    (
        lazy("Real clusters"),
        (
            *("windows", "windows-actions", "windows-maintenance", "winlab"),
            *("pacemaker", "pacemaker-agent", "patch-command", "lab"),
        ),
    ),
    (lazy("Programs"), ("api", "command-line", "powershell", "ansible")),
    (lazy("Training"), ("rehearsals", "simulator", "scenarios")),
    (lazy("Console"), ("install", "container", "access", "monitoring", "benchmarks")),
    (lazy("For developers"), ("architecture", "extending", "live", "states", "usability")),
)
"""All documents, by subject."""

OF_PAGES: Mapping[str, str] = {
    "alerts": "alerts", "incidents": "alerts", "incident": "alerts",
    "walls": "walls",
    "break": "simulator",
    "connection": "pacemaker", "add": "pacemaker", "add-step": "pacemaker",
    "connection-self-test": "windows#run-the-self-test",
    "patching": "actions#patch-several-nodes", "patching-run": "actions#patch-several-nodes",
    "new-machine": "machines", "machine-settings": "machines",
    "copy": "rehearsals#copy-a-cluster", "rehearsals": "rehearsals#ready-made-rehearsals",
    "compare": "history#compare-two-moments",
    "health": "monitoring",
    **dict.fromkeys("tokens token-new token-renew program program-new program-token".split(), "api#tokens"),
    **dict.fromkeys("access access-give access-change access-person access-group".split(), "access#the-page-access"),
    "access-sign-in": "access", "mapped-groups": "access#mapped-groups", "mapped-group": "access#mapped-groups",
    "openid-add": "access#openid-connect", "openid-provider": "access#openid-connect",
    "directory": "access#active-directory-and-ldap",
    "factors": "access#set-up-a-second-factor", "factor-rule": "access#require-it", "all-sessions": "access#sessions",
    "approvals": "access#approval-by-a-second-person",
    **dict.fromkeys("audit-log audit-receiver audit-receiver-add".split(), "access#audit-log"),
}  # fmt: skip
"""By URL name of a page: the document that explains it, and the section. Other pages are explained by the terms."""

FILE_AS_TEXT = re.compile(r"\[([\w-]+)\.md\]\((?:\.\./\w+/)?\1\.md")
"""The beginning of a link whose text is the name of its file."""


@dataclass(frozen=True, slots=True)
class Document:
    """One document. `content` has no title."""

    name: str
    title: str
    content: SafeString


@dataclass(frozen=True, slots=True)
class Entry:
    """A document in the list of all documents."""

    title: str
    href: str
    is_current: bool


def folder() -> Path:
    """Return the folder with the documents."""
    return Path(settings.FILES_DIR) / "docs"


@cache
def read(name: str) -> Document | None:
    """Return a document as a page; None if there is none with this name."""
    if not any(name in names for _group, names in GROUPS):
        return None
    text = _text(name).partition("\n")[2]
    with_titles = FILE_AS_TEXT.sub(lambda link: f"[{_title(link[1])}]({link[1]}.md", text)
    return Document(name, _title(name), render(with_titles, _address))


def contents(current: str) -> tuple[tuple[Promise, tuple[Entry, ...]], ...]:
    """Return all documents by subject."""
    return tuple((group, tuple(_entry(name, name == current) for name in names)) for group, names in GROUPS)


def explanation_of(page: str) -> str:
    """Return the address of the document that explains the page with this URL name."""
    name, _, part = OF_PAGES.get(page, "terms").partition("#")
    return reverse("document", args=[name]) + (f"#{SECTION}{part}" if part else "")


def _text(name: str) -> str:
    return next(folder().glob(f"*/{name}.md")).read_text(encoding="utf-8")


@cache
def _title(name: str) -> str:
    return _text(name).partition("\n")[0].removeprefix("# ").strip()


def _entry(name: str, is_current: bool) -> Entry:
    return Entry(_title(name), reverse("document", args=[name]), is_current)


def _address(file: str) -> str:
    name = re.sub(r"\.md$", "", file)
    return reverse("document", args=[name]) if any(name in names for _group, names in GROUPS) else ""
