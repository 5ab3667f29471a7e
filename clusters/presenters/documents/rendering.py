"""Turns a document into HTML. Each element is written here, so a document can contain neither HTML nor scripts, and its
links lead only to documents and websites. Only pictures of the manual are shown."""

import re
from collections.abc import Callable, Iterator
from html import unescape
from xml.etree.ElementTree import Element

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from markdown import Markdown

Address = Callable[[str], str]
"""Returns the URL of a document or a picture, by its file name; "" if there is none."""

TAGS = frozenset("p h2 h3 h4 ul ol li table thead tbody tr th td pre code em strong blockquote a".split())
"""Of all other elements, only the text is shown."""
SECTION = "section-"
"""The beginning of the ids of headings, so that they differ from all other ids of a page."""
FENCE = re.compile(r"^```.*\n((?:.*\n)*?)```$", re.MULTILINE)
ITEM = re.compile(r"( {0,3})([-*]|\d+\.) ")
LINK = re.compile(r"(?:\.\./\w+/)?(?P<file>[\w-]+\.(?:md|yml|json))?(?:#(?P<section>[\w-]+))?")
PICTURE = re.compile(r"\.\./screenshots/([\w-]+\.png)")


class _Tree:
    """The last step of the conversion. It keeps the elements before they become text."""

    root: Element

    def run(self, root: Element) -> None:
        self.root = root


def render(text: str, url: Address) -> SafeString:
    """Return the HTML of a document."""
    settings = {"toc": {"slugify": lambda title, _separator: section(title)}}
    markdown = Markdown(extensions=["sane_lists", "tables", "toc"], extension_configs=settings)
    tree = _Tree()
    # These would store HTML beside the elements.
    markdown.preprocessors.deregister("html_block")
    for pattern in ("html", "entity", "automail"):
        markdown.inlinePatterns.deregister(pattern)
    markdown.treeprocessors.register(tree, "tree", -1)
    indented = FENCE.sub(lambda block: re.sub("^", "    ", block[1].rstrip("\n"), flags=re.MULTILINE), text)
    markdown.convert("\n".join(_separate_lists(indented.split("\n"))))
    for code in tree.root.iterfind(".//table//code"):  # GitHub needs the backslash there, and does not show it
        code.text = (code.text or "").replace(r"\|", "|")
    return _content(tree.root, url)


def section(title: str) -> str:
    """Return the id of a heading. Apart from its beginning, it is the one that GitHub uses in links."""
    return SECTION + re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-")


def _separate_lists(lines: list[str]) -> Iterator[str]:
    """Prepare lists as GitHub reads them: without an empty line before them, and with two or three spaces before the
    items of an inner list."""
    before = ""
    in_list = False
    for line in lines:
        item = ITEM.match(line)
        if item and not in_list and before.strip():
            yield ""
        in_list = bool(item) or (in_list and (not line.strip() or line.startswith(" ") or bool(before.strip())))
        yield f"    {line.lstrip()}" if item and len(item[1]) > 1 else line
        before = line


def _content(element: Element, url: Address) -> SafeString:
    text = element.text or ""
    parts = ((_html(child, url), child.tail or "") for child in element)
    # The library has escaped code already.
    return format_html("{}{}", unescape(text) if element.tag == "code" else text, format_html_join("", "{}{}", parts))


def _html(element: Element, url: Address) -> SafeString:
    if element.tag == "img":
        return _picture(element, url)
    content = _content(element, url)
    href = _target(element.get("href", ""), url) if element.tag == "a" else ""
    if element.tag not in TAGS or (element.tag == "a" and not href):
        return content
    scrolls = element.tag in ("pre", "table")  # also with the keyboard
    all_attributes = ("id", element.get("id")), ("href", href), ("tabindex", "0" if scrolls else "")
    attributes = (pair for pair in all_attributes if pair[1])
    return format_html("<{0}{1}>{2}</{0}>", element.tag, format_html_join("", ' {}="{}"', attributes), content)


def _picture(element: Element, url: Address) -> SafeString:
    """Return a picture as a link to its full size."""
    found = PICTURE.fullmatch(element.get("src", ""))
    source = url(found[1]) if found else ""
    if not source:
        return _content(element, url)
    return format_html('<a href="{0}"><img src="{0}" alt="{1}"></a>', source, element.get("alt", ""))


def _target(href: str, url: Address) -> str:
    """Return where a link leads; "" if the console does not show that."""
    if href.startswith(("https://", "http://")):
        return href
    found = LINK.fullmatch(href)
    if found is None or (found["file"] and not url(found["file"])):
        return ""
    page = url(found["file"]) if found["file"] else ""
    return f"{page}#{SECTION}{found['section']}" if found["section"] else page
