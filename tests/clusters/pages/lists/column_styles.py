"""Writes the style sheet with the widths of all columns: make generate

The content security policy allows no styles in pages, so the widths need a file.
"""

from textwrap import wrap

from tests.support.source_code import ROOT

FILE = ROOT / "static/clusters/css/lists/columns.css"
WIDTH = 116  # that of the formatter, without the indentation


def block(head, *lines):
    return [f"{head} {{", *(f"  {line}" for line in lines), "}"]


def widths(kind, columns):
    numbered = list(enumerate((column.width for column in columns), 1))
    tracks = [f"var(--c{number},)" for number, width in numbered]
    tracks.insert(2, "var(--until,)")  # of an earlier moment
    sizes = (f"--c{number}: {width.track};" for number, width in numbered)
    all_tracks = wrap(f"--cols: {' '.join(tracks)};", WIDTH, subsequent_indent="  ", break_on_hyphens=False)
    yield from block(f".kind-{kind}", *sizes, *all_tracks)
    if dutch := [f"--c{number}: {width.dutch};" for number, width in numbered if width.dutch]:
        yield from block(f":lang(nl) .kind-{kind}", *dutch)


def hidden_by_user(count):
    for number in range(1, count + 1):
        yield from block(f"[data-hidden~='{number}'] .row > .cell:nth-child({number})", "display: none;")
        yield from block(f"[data-hidden~='{number}'] .list", f"--c{number}: ;")
    yield from block("[data-hidden~='1'] .row > .cell:nth-child(2)", "padding-left: var(--pad-x);")


def unless_switched_on(kind, number, language=""):
    page = f"{language}main:not([data-shown~='{number}'])"
    yield from block(f"{page} .kind-{kind} .row > .cell:nth-child({number})", "display: none;")
    yield from block(f"{page} .list.kind-{kind}", f"--c{number}: ;")


def hidden_by_default(kind, columns):
    for number, width in enumerate((column.width for column in columns), 1):
        if width.is_optional:
            yield from unless_switched_on(kind, number)
        for pixels, language in ((width.default_above, ""), (width.dutch_default_above, ":lang(nl) ")):
            if pixels:
                yield from block(f"@media (max-width: {pixels}px)", *unless_switched_on(kind, number, language))


def styles():
    from clusters.presenters.lists.kinds import KINDS

    columns = {kind: one.columns for kind, one in KINDS.items()}
    by_user = block("@media (min-width: 721px)", *hidden_by_user(max(map(len, columns.values()))))
    by_window = (line for pair in columns.items() for line in hidden_by_default(*pair))
    lines = (
        "/* The widths of columns. Do not edit: `tests/clusters/pages/lists/column_styles.py` writes this file. */",
        *block("@layer component", *(line for pair in columns.items() for line in widths(*pair))),
        *block("@layer adapt", "/* A phone has a choice of its own. */", *by_user, *by_window),
    )
    return "\n".join(lines) + "\n"
