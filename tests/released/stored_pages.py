"""Opens the pages of released data. Runs in `manage.py shell` of that installation, without a server."""

import html
import json
import re
from pathlib import Path
from urllib.parse import quote

from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client

from tests.support.responses import text


def print_missing(commit, folder):
    """Print a line for each text that a page lacks. `folder` has the unpacked archive."""
    settings.HISTORY_DAYS = 36_500  # the data has fixed dates
    secrets = Path(folder, "secrets.json")
    tokens = json.loads(secrets.read_text(encoding="utf-8"))["tokens"] if secrets.exists() else {}
    wanted = json.loads(Path(__file__).with_name(f"{commit}-pages.json").read_text(encoding="utf-8"))
    browsers = {}
    for place, texts in wanted.items():
        name, path = ("admin", place) if place.startswith("/") else place.split(":", 1)
        if path.startswith("/api/"):
            shown = _answer(path, tokens[name])
        else:
            browsers[name] = browsers.get(name) or _signed_in(name)
            shown = _page(browsers[name], path)
        for choices in ([one] if isinstance(one, str) else one for one in texts):
            if not any(choice in shown for choice in choices):
                print(f"{place}: {' or '.join(choices)}")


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
