"""Lists what the console offers now, in the form of the files `*-interfaces.json.xz`."""

import json
import re
import tomllib
from importlib import import_module

from django.urls import get_resolver

from clustermgr.alerts.services.channels import SERVICES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.maintenance.presenters.patching.report import report_lines
from clustermgr.maintenance.presenters.validation.lines import report_sheet
from clustermgr.server.api.schema import schema_text
from clustermgr.server.metrics import definitions
from clusters.domain.actions.registry import ACTIONS
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.sheets import sheets
from tests.released import test_names as names
from tests.support.source_code import PRODUCT, ROOT, modules

OF = " | "
"""Between an address or a command, and one of its parts."""
REQUIRED = " is required"
ANSWERS = {"flag": ("on", "off"), "hour": ("0", "23"), "number": ("0", "1", "10", "100", "1000", "10000")}


def routes():
    return (address.rpartition(" ")[2].removeprefix("/") for address in names.addresses(get_resolver().url_patterns))


def settings():
    texts = (path.read_text(encoding="utf-8") for folder in PRODUCT for path in (ROOT / folder).rglob("*.py"))
    return re.findall(r"\b(?:CLUSTERMGR_[A-Z_]+|DATABASE_URL|REDIS_URL)\b", "\n".join(texts))


def actions():
    """Yield each action, the kinds of its objects, its questions, and answers that they accept."""
    for name, action in ACTIONS.items():
        yield name
        yield from (f"{name} for a {kind}" for kind in action.kinds)
        for question in action.questions:
            yield f"{name} {question.name}: {question.answer}"
            answers = ("", *question.choices, *ANSWERS.get(question.answer, ()))
            yield from (f"{name} {question.name}={answer}" for answer in answers if question.accepts(answer))


def columns():
    """Yield the columns of each CSV file with their places. The first line needs no data."""
    files = {kind: sheets.list_sheet(None, parse_spec(kind, {})) for kind in KINDS}
    files |= {"moves": sheets.move_sheet(*[None] * 4), "patching": report_lines(None, None)}
    for name, lines in (files | {"validation": report_sheet(None)}).items():
        yield from (f"{name}.csv {place:02}: {column}" for place, column in enumerate(next(lines), start=1))


def scenarios():
    yield from names.scenario_words()
    for words in (names.CLUSTER, VOCABULARY):
        yield from (*words.setup, *words.commands, "set", *(f"set {target}" for target in words.targets))


def metrics():
    declaring = (module.name for module in modules(*PRODUCT) if re.search(r"\bMetric\(", module.text))
    for metric in (value for name in declaring for value in vars(import_module(name)).values()):
        if isinstance(metric, definitions.Metric):
            yield from (metric.name, *(f"{metric.name} {label}" for label in metric.labels))


def package():
    return tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["scripts"]


def api():
    """Yield each address with its scope, parameters and fields. The names of the schema's classes do not count."""
    schema = json.loads(schema_text())
    for path, methods in schema["paths"].items():
        for method, operation in methods.items():
            address = f"{method.upper()} {path}"
            yield from (f"{address}{OF}{fact}" for fact in (f"scope {operation['x-scope']}", "body", "query", "header"))
            for parameter in (one for one in operation.get("parameters", []) if one["in"] != "path"):
                place = f"{address}{OF}{parameter['in']}.{parameter['name']}"
                yield from _fields(schema, parameter.get("schema", {}), place, is_input=True)
                yield from [place + REQUIRED] if parameter.get("required") else []
            for content in operation.get("requestBody", {}).get("content", {}).values():
                yield from _fields(schema, content["schema"], f"{address}{OF}body", is_input=True)
            for status, answer in operation["responses"].items():
                shared = schema["components"]["responses"].get(answer.get("$ref", "").rpartition("/")[2])
                for kind, content in (shared or answer).get("content", {}).items():
                    place = f"{address} {status} {kind}{OF}answer"
                    yield from _fields(schema, content.get("schema", {}), place, is_input=False)


def _fields(schema, part, place, *, is_input, within=()):
    yield place
    if name := part.get("$ref", "").rpartition("/")[2]:
        if name in within:
            return
        part, within = schema["components"]["schemas"][name], (*within, name)
    if "type" in part and (is_input or part["type"] != "null"):
        yield f"{place}: {part['type']}"
    values = part.get("enum", [part["const"]] if "const" in part else [])
    yield from (f"{place} = {json.dumps(value)}" for value in values)
    yield from (f"{place}.{name}{REQUIRED}" for name in part.get("required", []) if is_input)
    inner = [(place, one) for kind in ("anyOf", "oneOf", "allOf") for one in part.get(kind, [])]
    inner += [(f"{place}.{name}", one) for name, one in part.get("properties", {}).items()]
    inner += [(f"{place}[]", part[kind]) for kind in ("items", "additionalProperties") if type(part.get(kind)) is dict]
    for inner_place, one in inner:
        yield from _fields(schema, one, inner_place, is_input=is_input, within=within)


LISTS = {
    "routes": routes, "commands": names.commands, "make": names.make_targets, "settings": settings,
    "agent": names.agent_parameters, "actions": actions, "columns": columns, "scenarios": scenarios,
    "alert services": lambda: SERVICES, "metrics": metrics, "package": package, "api": api,
}  # fmt: skip
