"""Makes a command of each address in the schema.

The fixed parts of an address are the words of its command, the variable parts its arguments, and the fields of query
and body its options: `POST clusters/C/incidents/ID/acknowledge` is `ccon -c C incidents acknowledge ID`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from ccon.connection import PREFIX
from ccon.options import (
    CHECK,
    COLUMNS,
    COMMON,
    DATA,
    KEY,
    LIMIT,
    OLD_DATA,
    OUTPUT,
    SORT,
    STDIN,
    TIMEOUT,
    WAIT,
    Option,
    private_ways,
)

IN_CLUSTER = "clusters/{cluster}/"
VARIABLE = re.compile(r"\{(\w+)\}")
VERBS = {"post": "create", "put": "replace", "patch": "change", "delete": "delete"}
SET_BY_CCON = frozenset({"check", "wait", "limit", "after", "objects"})
TAKEN = frozenset(option.name for option in (*COMMON, CHECK, WAIT, TIMEOUT, KEY, STDIN, DATA, OUTPUT)) - {"cluster"}
"""A field with one of these names becomes the option `--field-NAME`."""
SHORTCUTS = {("patch",): ("patching", "create")}
RECORDS = frozenset({"clusters", "events", "history", "incidents", "operations"})
"""These say what has happened, or that a cluster does not answer. So they stay true while it does not."""

Json = Mapping[str, Any]
Words = tuple[str, ...]


@dataclass(frozen=True)
class Command:
    """Something that ccon can do. Its own commands have no `path`. An argument that ends in "..." takes any number."""

    words: Words
    summary: str
    arguments: Words = ()
    options: tuple[Option, ...] = ()
    method: str = ""
    path: str = ""
    description: str = ""
    kinds: Words = ()  # of the objects of an action
    has_body: bool = False
    is_file: bool = False
    has_states: bool = False  # of the cluster, which can be old
    tag: str = ""
    search_words: Words = ()
    columns: Words = ()  # of a list
    example: Json = field(default_factory=dict)  # values by the name of their parameter or field

    @property
    def uses_cluster(self) -> bool:
        has_field = any(option.key == "cluster" for option in self.options)
        return has_field or self.path.startswith(IN_CLUSTER) or self.words[0] in ("wait", "watch", "check")

    @property
    def subject(self) -> Option | None:
        """The required parameter that can also be the only argument, as in `ccon search SQL`."""
        required = (option for option in self.options if option.is_required and option.key in ("q", "about"))
        return None if "{" in self.path.removeprefix(IN_CLUSTER) else next(required, None)

    @property
    def noun(self) -> str:
        """What a list contains, also that of all clusters."""
        return self.words[-1].removesuffix("-all")

    @property
    def is_action(self) -> bool:
        return self.method == "POST" and self.path.startswith(f"{IN_CLUSTER}actions/")

    def option(self, name: str) -> Option | None:
        return next((option for option in (*self.options, *COMMON) if option.name == name), None)


def commands_of(schema: Json) -> dict[Words, Command]:
    """Return the commands by their words, also with the verb first: `list machines`, `show machines`."""
    found: dict[Words, Command] = {}
    for command in sorted(
        _commands(schema), key=lambda command: (-len(command.arguments), IN_CLUSTER not in command.path)
    ):
        # With an empty variable as its id, a command must not turn into the one for all objects.
        words = (*command.words[:-1], f"{command.words[-1]}-all") if command.words in found else command.words
        found[words] = replace(command, words=words)
    for words, command in list(found.items()):
        if command.method == "GET" and words[-1] == "show":
            found.setdefault(("show", *words[:-1]), command)
            found.setdefault(("show", *words[:-2], _singular(words[-2])), command)
            found.setdefault(words[:-1], command)  # unless that is a list
        elif command.method == "GET":
            found.setdefault(("list" if LIMIT in command.options else "show", *words), command)
            found.setdefault((*words, "list" if LIMIT in command.options else "show"), command)
    return {**{short: found[words] for short, words in SHORTCUTS.items() if words in found}, **found}


def _singular(noun: str) -> str:
    return noun[:-2] if noun.endswith("sses") else noun.removesuffix("s")


def _commands(schema: Json) -> Iterator[Command]:
    for address, methods in schema["paths"].items():
        for method in methods.keys() & {"get", *VERBS}:
            operation = methods[method]
            for path in _paths(address.partition(PREFIX)[2], operation, schema):
                yield _command(path, method, operation, schema, has_get="get" in methods)


def _paths(path: str, operation: Json, schema: Json) -> list[str]:
    """Return the path; if its last part is one of some words, a path for each of these."""
    for parameter in operation.get("parameters", []):
        ending = f"{{{parameter['name']}}}"
        if path.endswith(ending) and (choices := _shape(parameter.get("schema", {}), schema).get("enum")):
            return [path.replace(ending, str(choice)) for choice in choices]
    return [path] if path else []


def _command(path: str, method: str, operation: Json, schema: Json, *, has_get: bool) -> Command:
    own_part = path.removeprefix(IN_CLUSTER)
    content = operation.get("requestBody", {}).get("content", {})
    body = _shape(content.get("application/json", {}).get("schema", {}), schema)
    answers = operation.get("responses", {}).get("200", {}).get("content", {})
    answer = _shape(answers.get("application/json", {}).get("schema", {}), schema)
    words = _words(own_part, method, has_get=has_get)
    command = Command(
        words=words,
        summary=_summary(operation, path.rpartition("/")[2]),
        arguments=tuple("NAME_OR_ID" if name == "key" else name.upper() for name in VARIABLE.findall(own_part)),
        method=method.upper(),
        path=path,
        description=operation.get("description", ""),
        has_body=bool(content),
        is_file=bool(answers) and "application/json" not in answers,
        has_states="stale" in answer.get("properties", {}) and words[0] not in RECORDS,
        tag=next(iter(operation.get("tags", [])), ""),
        search_words=tuple(operation.get("x-search-words", [])),
        columns=_columns(answer, schema) if method == "get" else (),
        example={
            **{given["name"]: given["example"] for given in operation.get("parameters", []) if "example" in given},
            **content.get("application/json", {}).get("example", {}),
        },
    )
    if command.is_action:
        kinds = _shape(body.get("properties", {}).get("kind", {}), schema).get("enum", [])
        command = replace(command, words=command.words[1:], arguments=("OBJECT...",), kinds=tuple(kinds))
    command = replace(command, options=(*_fields(operation, body, schema), *_own_options(command, operation)))
    return replace(command, arguments=(f"[{command.subject.name.upper()}]",)) if command.subject else command


def _summary(operation: Json, word: str) -> str:
    """Return the line of the description that explains this word of the address; otherwise the summary."""
    line = operation.get("description", "").partition(f"- `{word}`: ")[2].partition("\n")[0]
    return str(line or operation.get("summary", ""))


def _columns(answer: Json, schema: Json) -> Words:
    items = _shape(answer.get("properties", {}).get("items", {}), schema)
    return tuple(items.get("items", {}).get("properties", {}))


def _words(path: str, method: str, *, has_get: bool) -> Words:
    words = tuple(part for part in path.split("/") if not VARIABLE.fullmatch(part))
    if method == "get":
        return (*words, "show") if path.endswith("}") else words
    if method == "post" and not has_get and len(words) > 1:
        return words  # the last one is a verb
    return (*words, "send" if method == "post" and path.endswith("}") else VERBS[method])


def _fields(operation: Json, body: Json, schema: Json) -> Iterator[Option]:
    for name, shape in body.get("properties", {}).items():
        if name != "objects":
            option = _option(name, "body", _shape(shape, schema), name in body.get("required", []))
            yield from (option, *private_ways(option)) if option.is_secret else (option,)
    for parameter in operation.get("parameters", []):
        if parameter["in"] == "query" and parameter["name"] not in SET_BY_CCON:
            shape = _shape(parameter.get("schema", {}), schema)
            yield _option(parameter["name"], "query", shape, parameter.get("required", False))


def _option(key: str, place: str, shape: Json, is_required: bool) -> Option:
    name = key.replace("_", "-")
    return Option(
        f"field-{name}" if name in TAKEN else name, shape.get("description", ""), shape, place, key, is_required
    )


def _own_options(command: Command, operation: Json) -> list[Option]:
    parameters = {parameter["name"].lower() for parameter in operation.get("parameters", [])}
    waits = "wait" in parameters or command.method in ("POST", "PATCH", "PUT")
    offered = (
        # An address that does not know `check` would ignore it, and carry out the request.
        (CHECK, command.is_action or "check" in parameters),
        (WAIT, waits),
        (TIMEOUT, waits),
        (KEY, command.is_action or "idempotency-key" in parameters),
        (STDIN, command.is_action),
        (DATA, command.has_body),
        (LIMIT, "after" in parameters),
        (COLUMNS, "after" in parameters or bool(command.columns)),
        (SORT, ("after" in parameters or bool(command.columns)) and "sort" not in parameters),
        (OUTPUT, command.is_file),
        (OLD_DATA, command.has_states),
    )
    return [option for option, is_offered in offered if is_offered]


def _shape(shape: Json, schema: Json, depth: int = 0) -> dict[str, Any]:
    """Return a JSON schema without references and alternatives; `nullable` says whether null was one of these."""
    found = dict(shape)
    if depth > 8:  # a schema may refer to itself
        return found
    if "$ref" in found:
        named = schema.get("components", {}).get("schemas", {}).get(found.pop("$ref").rpartition("/")[2], {})
        found = {**_shape(named, schema, depth + 1), **found}
    if alternatives := [_shape(part, schema, depth + 1) for part in found.pop("anyOf", found.pop("allOf", []))]:
        values = [part for part in alternatives if part.get("type") != "null"]
        found = {**(values[0] if values else {}), **found, "nullable": len(values) < len(alternatives)}
        found["takes_text"] = any(part.get("type") == "string" and "format" not in part for part in values[1:])
    if "const" in found:
        found["enum"] = [found["const"]]
    if "items" in found:
        found["items"] = _shape(found["items"], schema, depth + 1)
    return found
