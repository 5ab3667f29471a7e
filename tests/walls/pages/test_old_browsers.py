"""A wall and its pairing page load nothing that Chromium 94 lacks. The step other-browsers tries them in it."""

import re

import pytest

from clustermgr.server.templatetags.joined_files import JOINED
from tests.support.source_code import ROOT

PAGES = ("walls/display/wall.html", "walls/screen.html")
KNOWN_CSS = frozenset(
    """
    @font-face @keyframes @media @supports
    ::-moz-progress-bar ::-webkit-progress-bar ::-webkit-progress-value ::after ::before :first-child :is :not :root
    calc( clamp( format( grayscale( inset( linear-gradient( max( min( minmax( repeat( repeating-linear-gradient(
    translate( url( var(
    deg em fr px rem s vh vmin vw
    -webkit-text-size-adjust accent-color align-content align-items animation appearance background border
    border-color border-left border-radius border-top border-top-width box-shadow box-sizing clip-path color
    color-scheme content cursor display fill filter flex flex-direction flex-wrap font font-display font-family
    font-size font-style font-variant-numeric font-weight gap grid-area grid-template grid-template-columns
    grid-template-rows height inset justify-content left letter-spacing line-height list-style margin margin-bottom
    margin-left margin-right margin-top max-height max-width min-height min-width opacity order orientation overflow
    overflow-wrap padding padding-block padding-bottom padding-inline padding-left padding-top position
    prefers-reduced-motion right src stop-color stop-opacity stroke stroke-dasharray stroke-linecap stroke-linejoin
    stroke-width text-align text-overflow text-rendering top transform vertical-align visibility white-space width
    word-spacing
    """.split()
)
"""At-rules, selectors, functions, units and properties. Add one only if Chromium 94 has it."""
CSS_NAMES = re.compile(
    r"""
    @[a-z-]+
    | ::?[a-z-]+
    | [a-z][a-z-]*\(
    | (?<=\d)[a-z]+
    | (?<![\w-])-?[a-z][a-z-]*(?=:\s)
    """,
    re.VERBOSE,
)
NEWER_CSS = re.compile(
    r"""
    & | subgrid | :\ safe\b
    | ^[^@\s][^{}\n]*\{[^{}]*\{  # a rule in a rule
    | ;[^{}]*\{
    | @media[^{]*[<>=]
    | :nth-[a-z-]+\([^)]*\ of\b
    """,
    re.VERBOSE | re.MULTILINE,
)
NEWER_SCRIPT = re.compile(
    r"""
    \.(?:findLast|findLastIndex|toSorted|toReversed|toSpliced|with|groupBy|fromAsync|withResolvers|try|toArray
        |union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom|getOrInsert\w*
        |isWellFormed|toWellFormed|checkVisibility|\w+Popover|showPicker|startViewTransition|moveBefore|roundRect
        |setHTML\w*|parseHTML\w*|throwIfAborted|supportedValuesOf|bytes|toBase64|fromBase64)\(
    | \.(?:keys|values|entries)\(\)\s*\.(?!next)  # methods of iterators
    | \b(?:structuredClone|reportError|Temporal|Iterator|URLPattern|DurationFormat|inert)\b
    | AbortSignal\.any | URL\.(?:canParse|parse) | RegExp\.escape | Response\.json
    | :(?:has\(|modal|popover-open|user-invalid)
    """,
    re.VERBOSE,
)


def loaded_by(page, suffix):
    template = (ROOT / "templates" / page).read_text(encoding="utf-8")
    names = re.findall(r"""{% (?:static|joined) ['"](.+?)['"]""", template)
    files = [part for name in names if name.endswith(suffix) for part in JOINED.get(name, [name])]
    assert files
    return files


def source(*names):
    text = "\n".join((ROOT / "static" / name).read_text(encoding="utf-8") for name in names)
    return re.sub(r"/\*.*?\*/", "", text, flags=re.DOTALL)


def newer_css(sheet):
    without_colours = re.sub(r"#[0-9a-f]+;", ";", sheet)
    return (set(CSS_NAMES.findall(without_colours)) - KNOWN_CSS) | set(NEWER_CSS.findall(sheet))


@pytest.mark.parametrize("page", PAGES)
def test_styles_use_nothing_newer(page):
    assert not newer_css(source(*loaded_by(page, ".css")))


@pytest.mark.parametrize(
    "sheet",
    [
        "@layer base { }",
        "@media (width < 600px) { }",
        "p { b { top: 0; } }",
        "p:has(b) { top: 0; }",
        "p { color: light-dark(red, blue); }",
        "p { grid-template-columns: subgrid; }",
        "p { height: 100dvh; }",
        "p { translate: 0 1px; }",
    ],
)
def test_newer_styles_are_recognized(sheet):
    assert newer_css(sheet)


@pytest.mark.parametrize("page", PAGES)
def test_scripts_use_nothing_newer(page):
    scripts = loaded_by(page, ".js")
    assert scripts[0] == "walls/js/compatibility.js"
    assert not [(name, found) for name in scripts for found in NEWER_SCRIPT.findall(source(name))]


@pytest.mark.parametrize("page", PAGES)
def test_each_token_is_defined_without_the_styles_of_the_console(page):
    sheet = source(*loaded_by(page, ".css"))
    defined = re.findall(r"(--[\w-]+)[:']", sheet + source(*loaded_by(page, ".js")))
    assert set(re.findall(r"var\((--[\w-]+)", sheet)) <= set(defined)


def test_a_wall_has_the_dark_colours_of_the_console():
    token = re.compile(r"(--[\w-]+): (?:light-dark\(#\w+, )?([^;)]+)")
    normal_contrast = source("clusters/css/frame/tokens.css").partition(":root[")[0]
    console = dict(token.findall(normal_contrast))
    shared = {name: value for name, value in token.findall(source("walls/css/tokens.css")) if name in console}
    assert "--crit-solid" in shared
    assert shared == {name: console[name] for name in shared}


@pytest.mark.parametrize(
    "page", [*PAGES, "base.html", "plain.html", "accounts/signin/gate.html", "admin/base_site.html"]
)
def test_each_kind_of_page_has_a_message_for_older_browsers(page):
    assert "/oldbrowser.html" in (ROOT / "templates" / page).read_text(encoding="utf-8")
