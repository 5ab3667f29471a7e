"""The verbs of commands that say themselves how scenarios write them: `pause <object>... [drain] [to=<node>]`.

After the verb come the objects, then a word for each further field of the command, in the order of the fields.
`<node>` names an object of that kind, `<object>` one of any kind. `<name>` and `<text>` stay as they are written.
"""

from collections.abc import Iterable
from dataclasses import dataclass, fields
from typing import Any, get_origin

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.forms import ANY, Form, object_id
from clustermgr.backends.simulator.scenario.language import ScenarioLine
from clustermgr.backends.simulator.scenario.vocabulary import MakeCommands, Rows
from clusters.domain.commands import Command


@dataclass(frozen=True, slots=True)
class Word:
    """A flag, or a value of a kind."""

    name: str
    kind: str
    is_optional: bool

    def read(self, line: ScenarioLine) -> str | bool:
        """Return what the line says. Raises ScenarioError if a required value is missing."""
        if not self.kind:
            return line.has(self.name)
        return line.values.get(self.name, "") if self.is_optional else line.value(self.name)


def rows(commands: Iterable[Any]) -> Rows:
    """Return the verbs of the commands that have a usage."""
    return dict(_row(command, *command.scenario.split()) for command in commands if command.scenario)


def _row(command: Any, verb: str, *texts: str) -> tuple[str, tuple[Form, MakeCommands]]:
    subject = texts[0] if texts and texts[0].startswith("<") else ""
    words = [_word(text) for text in texts[bool(subject) :]]
    subject_words = 1 if subject else 0
    form = Form(
        [word.name for word in words if word.kind],
        [word.name for word in words if not word.kind],
        min_words=subject_words,
        max_words=ANY if subject.endswith("...") else subject_words,
        objects={word.name: word.kind for word in words if word.kind not in ("", "text")},
    )
    takes_all = subject and get_origin(fields(command)[0].type) is tuple

    def make(engine: Engine, line: ScenarioLine) -> list[Command]:
        values = [word.read(line) for word in words]
        if not subject:
            return [command(*values)]
        objects = tuple(_object(engine, text, subject.strip("<>.")) for text in line.words if text not in form.flags)
        return [command(subject, *values) for subject in ([objects] if takes_all else objects)]

    return verb, (form, make)


def _word(text: str) -> Word:
    name, _, kind = text.strip("[]").partition("=")
    return Word(name, kind.strip("<>"), text.startswith("["))


def _object(engine: Engine, text: str, kind: str) -> str:
    if kind == "name":
        return text
    return object_id(engine, text, "" if kind == "object" else kind)
