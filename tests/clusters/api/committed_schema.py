"""What the committed schema promises to programs. `make generate` writes it again."""

import json
import sys

from tests.clusters.api.ansible_actions import FRAGMENT, fragment_text
from tests.support.source_code import ROOT

FILE = ROOT / "clients" / "openapi.json"


def broken_promises(old, new):
    """Return what a program that was written for the old schema may miss in the new one."""
    before, now = set(_facts(old)), set(_facts(new))
    gone = [f"gone: {fact}" for fact in before - now if not fact.endswith(" is required")]
    required = (fact.removesuffix(" is required") for fact in now - before if fact.endswith(" is required"))
    return sorted(gone + [f"now required: {field}" for field in required if field.rpartition(" ")[0] in before])


def _facts(schema):
    for path, methods in schema["paths"].items():
        for method, operation in methods.items():
            address = f"{method.upper()} {path}"
            yield from (address, f"{address} takes", f"{address} is called {operation['operationId']}")
            yield f"{address} needs the scope {operation['x-scope']}"
            for parameter in operation["parameters"]:
                place = f"{address} {parameter['in']}:{parameter['name']}"
                yield from _fields(schema, parameter["schema"], place, is_input=True)
                if parameter.get("required"):
                    yield f"{place} is required"
            for content in operation.get("requestBody", {}).get("content", {}).values():
                yield from _fields(schema, content["schema"], f"{address} takes", is_input=True)
            for status, response in operation["responses"].items():
                for kind, content in response.get("content", {}).items():
                    yield from _fields(schema, content.get("schema", {}), f"{address} {status} {kind}", is_input=False)
    yield from _fields(schema, {"$ref": "#/components/schemas/Problem"}, "error", is_input=False)


def _fields(schema, part, place, *, is_input, within=()):
    yield place
    if "$ref" in part:
        if (name := part["$ref"].rpartition("/")[2]) in within:
            return
        part, within = schema["components"]["schemas"][name], (*within, name)
    if "type" in part:
        yield f"{place}: {part['type']}"
    yield from (f"{place} = {value!r}" for value in part.get("enum", [part["const"]] if "const" in part else []))
    inner = [(place, choice) for kind in ("anyOf", "oneOf", "allOf") for choice in part.get(kind, [])]
    inner += [(f"{place} {name}", field) for name, field in part.get("properties", {}).items()]
    inner += [
        (f"{place} *", part[kind]) for kind in ("items", "additionalProperties") if isinstance(part.get(kind), dict)
    ]
    for inner_place, inner_part in inner:
        yield from _fields(schema, inner_part, inner_place, is_input=is_input, within=within)
    if is_input:
        yield from (f"{place} {name} is required" for name in part.get("required", []))


def as_text(schema):
    """Return JSON with a line for each address and class, so that differences can be read."""

    def write(value, depth):
        if not depth or not isinstance(value, dict):
            return json.dumps(value)
        parts = (f"{json.dumps(key)}: {write(part, 1 if key == 'paths' else depth - 1)}" for key, part in value.items())
        return "{\n" + ",\n".join(parts) + "\n}"

    return write(schema, 3) + "\n"


def write():
    from clustermgr.server.api.schema import schema_text

    schema = json.loads(schema_text())
    if broken := broken_promises(json.loads(FILE.read_text(encoding="ascii")), schema) if FILE.exists() else []:
        advice = f"This breaks programs. If users gain by it, give the upgrade step, delete {FILE}, and try again."
        sys.exit("\n".join([*broken, advice]))
    FILE.write_text(as_text(schema), encoding="ascii")
    FRAGMENT.write_text(fragment_text(schema), encoding="utf-8")
