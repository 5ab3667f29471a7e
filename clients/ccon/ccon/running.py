"""Finds the command, carries it out, and turns each error into a sentence and an exit code."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Sequence
from typing import Any

from ccon import VERSION, any_address, completion, login, schema, settings, terminal
from ccon.call import Call
from ccon.changing import change
from ccon.cluster_names import with_cluster_id
from ccon.commands import Command, Words, commands_of
from ccon.connection import Connection
from ccon.errors import DONE, FAILED, INTERRUPTED, Failure, Problem, WrongUse
from ccon.help.explaining import explanation
from ccon.help.overview import EVERYTHING, all_commands, overview, topic_of
from ccon.own_commands import OWN
from ccon.parsing import Line, Unknown, find, parse, split
from ccon.reading import read
from ccon.results import tell_refusals
from ccon.survival import check
from ccon.values import value_of, with_secrets
from ccon.waiting import wait_for_ids
from ccon.watching import watch

RUN: dict[str, Callable[[Call], int]] = {
    "login": login.login,
    "logout": login.logout,
    "wait": wait_for_ids,
    "watch": watch,
    "check": check,
    "api": any_address.send,
    "completion": completion.print_script,
}
WITHOUT_SETTINGS = frozenset({"login", "logout", "completion"})


def run_line(words: Sequence[str]) -> int:
    terminal.prepare()
    try:
        return _run(words)
    except Failure as failure:
        outline = split(words)  # the reader of `watch` would take an error for a change
        _report(failure, as_json="json" in outline.texts and outline.arguments[:1] != ["watch"])
        return failure.exit_code
    except (KeyboardInterrupt, EOFError):
        return INTERRUPTED
    except BrokenPipeError:  # as in `ccon machines | head`; Python would complain again when it ends
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return FAILED


def _runner(command: Command) -> Callable[[Call], int]:
    if not command.path:
        return RUN[command.words[0]]
    return read if command.method == "GET" else change


def _run(words: Sequence[str]) -> int:
    outline = split(words)
    first = outline.arguments[0].lower() if outline.arguments else "help"
    common = {name: texts[-1] for name, texts in outline.texts.items()}
    if "version" in common:
        terminal.show(f"ccon {VERSION}")
        return DONE
    if first == "complete":
        return completion.complete()
    if outline.unfinished or not common.get("cluster", "default").strip():
        # An empty variable in `-c "$CLUSTER"` must not lead to the default cluster.
        raise WrongUse(f"--{outline.unfinished.name if outline.unfinished else 'cluster'} needs a value.")
    connection = Connection(
        settings.Settings() if first in WITHOUT_SETTINGS else settings.load(common), verbose="verbose" in common
    )
    if first == "help" or "help" in common:
        # `ccon help | grep` finds every command.
        is_piped = len(outline.arguments) == 1 and first == "help" and not sys.stdout.isatty()
        subject = [word.lower() for word in outline.arguments if word.lower() != "help"]
        return _help(subject, connection, is_piped=is_piped)
    command, line = parse(words, OWN) if (first,) in OWN else _parse_with_schema(words, connection)
    values = {name: value_of(option, texts) for name, texts in line.texts.items() if (option := command.option(name))}
    if values.get("json") and values.get("ids"):
        raise WrongUse("Use --json or --ids, not both.")
    run = _runner(command)
    values = with_secrets(command.options, values)
    if command.uses_cluster:
        connection.settings = with_cluster_id(connection)
        if isinstance(values.get("cluster"), str):
            values["cluster"] = connection.settings.cluster
        elif "cluster" in values:
            values["cluster"][-1] = connection.settings.cluster
    connection.shown_fields = {option.key for option in command.options if option.is_plain}
    try:
        return run(Call(command, line.arguments, values, connection))
    except Problem as error:
        _explain(error.problem, command, line, connection)
        raise


def _explain(problem: dict[str, Any], command: Command, line: Line, connection: Connection) -> None:
    """Put an error of the console into the terms of the command line."""
    if problem["code"] == "not-found" and problem.get("field") == "cluster":
        names = "' or '".join(line.texts.get("cluster", [connection.settings.cluster]))
        problem["detail"] = f"There is no cluster '{names}', or this token may not see it."
        problem["remedy"] = f"{problem['remedy']} ccon clusters lists the clusters.".lstrip()
    elif problem["code"] == "api-invalid-value" and command.path and "data" not in line.texts:
        for option in (option for option in command.options if option.place != "own"):
            for part in ("detail", "remedy"):
                pattern = rf"(?<!\S){re.escape(option.key)}(?= is not valid)"
                problem[part] = re.sub(pattern, f"--{option.name}", problem[part])
        problem["remedy"] = f"{problem['remedy']} See: ccon {' '.join(command.words)} --help".lstrip()


def _parse_with_schema(words: Sequence[str], connection: Connection) -> tuple[Command, Line]:
    if stored := schema.kept(connection.settings.url):
        try:
            return parse(words, {**commands_of(stored), **OWN})
        except Unknown:
            pass  # the console may have been updated
    return parse(words, {**commands_of(schema.fetch(connection)), **OWN})


def _help(words: Sequence[str], connection: Connection, *, is_piped: bool) -> int:
    commands: dict[Words, Command] = dict(OWN)
    is_own = tuple(words[:1]) in OWN
    try:
        commands = commands if is_own else {**commands_of(schema.fetch(connection)), **OWN}
    except Failure as failure:
        if stored := schema.kept(connection.settings.url):
            commands = {**commands_of(stored), **OWN}
        elif words:
            raise
        else:
            terminal.tell(f"The console's commands are not listed. {terminal.sentence(failure.problem)}")
    if not words:
        terminal.show(*overview(commands), *(all_commands(commands) if is_piped else ()))
    elif " ".join(words) in EVERYTHING:
        terminal.show(*all_commands(commands))
    elif (topic := list(topic_of(words, commands))) and tuple(words) not in commands:
        terminal.show(*topic)
    else:
        terminal.show(*explanation(find(words, commands)[0], commands), *topic)
    return DONE


def _report(failure: Failure, *, as_json: bool) -> None:
    problem = failure.problem
    if problem.get("refused"):
        tell_refusals(problem)
    else:
        name = str(problem.get("field") or "")
        is_named = str(problem["detail"]).startswith((name, "--", f"There is no {name} "))
        field = "" if is_named else f"{name.replace('_', '-')}: "
        terminal.tell(f"ccon: {field}{terminal.sentence(problem)}")
    if as_json:
        terminal.show_json(problem, on_one_line=True)
