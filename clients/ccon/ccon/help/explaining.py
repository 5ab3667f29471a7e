"""The text of `ccon COMMAND --help`."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable, Iterator, Mapping

from ccon.commands import Command, Words
from ccon.help.examples import examples_of
from ccon.help.forms import USUAL_FORMS
from ccon.options import COMMON, Option

WIDTH = 100
NAME_WIDTH = 34
SAID_ELSEWHERE = ("- `", "With `check=yes`, nothing is requested")


def explanation(command: Command, commands: Mapping[Words, Command]) -> Iterator[str]:
    is_of_cluster = command.kinds == ("cluster",)
    arguments = ("[CLUSTER]",) if is_of_cluster else command.arguments
    yield f"Usage: ccon {' '.join((*command.words, *arguments))} [OPTION...]"
    for paragraph in _paragraphs(command):
        yield from ("", *textwrap.wrap(" ".join(paragraph.split()), WIDTH, break_on_hyphens=False))
    if usual := USUAL_FORMS.get(command.words[0]):
        yield from ("", f"This form keeps working. The usual one is: ccon {usual}")
    if is_of_cluster:
        yield from ("", "The action is for the cluster of -c. If you add CLUSTER, it is refused in any other.")
    elif command.is_action:
        yield from ("", f"OBJECT is a name or an id. Kinds: {', '.join(command.kinds)}.")
    if command.path:
        yield f"API: {command.method} /api/v1/{command.path}"
    if examples := examples_of(command):
        yield from ("", "Example on the demo:", *(f"  {line}" for line in examples))
    yield from section("Options", map(_option_row, sorted(command.options, key=lambda option: not option.is_required)))
    yield from section("Options of all commands", map(_option_row, COMMON))
    related = [c for words, c in commands.items() if words == c.words != command.words and words[0] == command.words[0]]
    yield from section("See also", command_rows(related))


def _paragraphs(command: Command) -> list[str]:
    """Return the description without what the options and the related commands say."""
    parts = [part for part in command.description.split("\n\n") if part and not part.startswith(SAID_ELSEWHERE)]
    parts = parts if parts and parts[0].startswith(command.summary) else [command.summary, *parts]
    return [part.replace("`check=yes`", "--check").replace("`", "") for part in parts]


def command_rows(commands: Iterable[Command]) -> list[tuple[str, str]]:
    return sorted((" ".join((*c.words, *(() if c.is_action else c.arguments))), c.summary) for c in commands)


def _option_row(option: Option) -> tuple[str, str]:
    shape = option.shape
    if option.is_switch:
        value = " [yes|no]"
    elif shape.get("type") in ("integer", "number"):
        value = " NUMBER"
    else:
        value = " VALUE"
    notes = (
        option.help.replace("`", ""),
        "Other users of this computer can see arguments." if option.is_secret else "",
        f"One of: {', '.join(filter(None, option.choices))}." if option.choices else "",
        f"From {shape['minimum']} to {shape['maximum']}." if {"minimum", "maximum"} <= shape.keys() else "",
        "Repeat the option for each value." if shape.get("type") == "array" else "",
        "Required." if option.is_required else "",
    )
    is_bare = option.is_switch and option.place == "own"
    return f"--{option.name}{'' if is_bare else value}", " ".join(filter(None, notes))


def section(heading: str, rows: Iterable[tuple[str, str]]) -> Iterator[str]:
    for number, (name, text) in enumerate(rows):
        if not number:
            yield from ("", f"{heading}:")
        first, further = f"  {name:{NAME_WIDTH - 1}} ", " " * (NAME_WIDTH + 2)
        lines = textwrap.wrap(text, WIDTH, initial_indent=first, subsequent_indent=further, break_on_hyphens=False)
        yield from lines or [first.rstrip()]
