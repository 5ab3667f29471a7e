"""Reads the confirmation in a page as a person sees it."""

import html
import re


def plain(markup):
    visible = re.sub(r'<span class="expired">.*?Last known: </span>|<span class="outdated">.*?</span>', "", markup)
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", visible)).split())


class Block:
    def __init__(self, page):
        found = re.search(r'<div class="confirm-answer (\w*)( uncertain)?".*?<h2>(.*?)</h2>(.*?)</div>', page)
        self.tone = found[1] if found else None
        self.is_uncertain = bool(found and found[2])
        self.answer = plain(found[3]) if found else ""
        self.detail = plain(found[4]) if found else ""
        self.warnings = _items(page, "confirm-warnings")
        self.notes = _items(page, "confirm-notes")
        table = page.partition('<div class="confirm"')[2]
        rows = re.findall(r'<tr role="row"([^>]*)><th scope="row"[^>]*>(.*?)</th>(.*?)</tr>', table)
        self.rows = {plain(name): list(map(plain, re.findall(r"<td.*?</td>", cells))) for _marks, name, cells in rows}
        self.added = [plain(name) for marks, name, _cells in rows if "added" in marks]


def _items(page, name):
    found = re.search(rf'<ul class="effects {name}".*?</ul>', page)
    return list(filter(None, map(plain, re.findall(r"<li.*?</li>", found[0])))) if found else []
