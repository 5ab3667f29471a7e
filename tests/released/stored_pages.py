"""Opens the pages of released data. Runs in `manage.py shell` of that installation, without a server."""

import html
import json
import re
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import quote

from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from tests.support.responses import text

GAP = " … "
"""In an expected text, this stands for up to 200 characters."""
STORED_AT = {
    "6792e27e": datetime(2026, 12, 31, 15, 48, tzinfo=UTC),
    "a9e6d7ab": datetime(2027, 1, 2, 7, 15, 12, tzinfo=UTC),
    "b2d0dc9e": datetime(2027, 1, 4, 13, 23, 32, tzinfo=UTC),
    "887bbcb1": datetime(2027, 1, 9, 16, 53, 30, tzinfo=UTC),
}
"""Readings and previews expire, so these pages are opened with the clock set to that time."""


def print_missing(commit, folder):
    """Print a line for each text that a page lacks. `folder` has the unpacked archive."""
    settings.HISTORY_DAYS = 36_500  # the data has fixed dates
    if commit in STORED_AT:
        timezone.now = lambda: STORED_AT[commit]
    file = Path(folder, "secrets.json")
    secrets = json.loads(file.read_text(encoding="utf-8")) if file.exists() else {}
    wanted = json.loads(Path(__file__).with_name(f"{commit}-pages.json").read_text(encoding="utf-8"))
    browsers = {}
    for name, cookie in secrets.get("screens", {}).items():
        browsers[name] = Client(SERVER_NAME="localhost")
        browsers[name].cookies.load(cookie)
    for place, texts in wanted.items():
        name, path = ("admin", place) if place.startswith("/") else place.split(":", 1)
        if path.startswith("/api/"):
            shown = _answer(path, secrets["tokens"][name])
        else:
            browsers[name] = browsers.get(name) or _signed_in(name)
            shown = _page(browsers[name], path)
        for choices in ([one] if isinstance(one, str) else one for one in texts):
            if not any(_contains(shown, choice) for choice in choices):
                print(f"{place}: {' or '.join(choices)}")


def _contains(shown: str, expected: str) -> bool:
    parts = [re.escape(part) for part in expected.split(GAP)]
    return re.search(".{0,200}?".join(parts), shown) is not None


def _signed_in(name):
    browser = Client(SERVER_NAME="localhost")
    browser.force_login(User.objects.get(username=name), "django.contrib.auth.backends.ModelBackend")
    return browser


def _page(browser, path):
    """Return the HTML, and the text without tags."""
    page = text(browser.get(quote(path, safe="/?=&"), follow=True))
    visible = re.sub(r"<[^>]*>", " ", re.sub(r"(?s)<(script|style|svg|template)\b.*?</\1>", " ", page))
    return " ".join(html.unescape(f"{page} {visible}").split())


def _answer(path, token):
    """Return an answer or an error of the API as JSON without spaces and escapes."""
    response = Client(SERVER_NAME="localhost").get(path, headers={"Authorization": f"Bearer {token}"})
    return json.dumps(json.loads(text(response)), ensure_ascii=False, separators=(",", ":"))
