"""Check a pipeline as PowerShell binds its parameters, without PowerShell. data/README.md explains the signatures.

PowerShell accepts the following, and this check does not:
- aliases, beginnings and other cases of names; common parameters (-ErrorAction); values that must be converted
- an object that fits only as text: a group for `Stop-VM` would stop the machine with the name of the group
- an object of another kind, or none, for a cluster cmdlet; no object, because the cmdlet before it needs -Passthru
- a missing `Confirm` of false: the cmdlet may ask, and no user answers; a parameter that names another computer
It does not see which device an id is (disk, DVD drive, adapter, service), the types of `Set-WsfcProperty -Values`,
and what a cmdlet refuses after the binding: names, states, rights, the version of Windows. Ids of refused values can
differ.
"""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any
from uuid import UUID

Pipeline = Sequence[Sequence[Any]]  # each step is a cmdlet and its parameters by name
Problem = tuple[str, str]  # the error id, empty where PowerShell would accept the call, and a text

PATHS = sorted(Path(__file__).parent.glob("data/*.signatures.json"))
FILES = [json.loads(path.read_text()) for path in PATHS]
ORIGINS = {name: path.name.split(".")[0] for path, file in zip(PATHS, FILES, strict=True) for name in file["cmdlets"]}
"""The file of each cmdlet: "failoverclusters", "hyperv" or "console"."""
CMDLETS = {
    name: cmdlet | {"enums": file.get("enums", {})} for file in FILES for name, cmdlet in file["cmdlets"].items()
}
CLASSES: dict[str, Any] = {name: value for file in FILES for name, value in file.get("classes", {}).items()}
BASES: dict[str, str] = {name: value for file in FILES for name, value in file.get("bases", {}).items()}
KINDS: dict[str, str] = {name: value for file in FILES for name, value in file.get("kinds", {}).items()}
ELSEWHERE = {"CimSession", "Cluster", "ClusterName", "ComputerName", "Credential"}
SIGNED = {"int16": 15, "int": 31, "long": 63}
UNSIGNED = {"byte": 8, "uint16": 16, "uint32": 32, "uint64": 64}


def _converts(kind: type, value: Any) -> bool:
    try:
        kind(value)
    except ValueError:
        return False
    return True


def fits(value: Any, parameter: dict[str, Any], enums: dict[str, Any]) -> bool:
    """Return whether a parameter takes a value."""
    kind = parameter["type"].removeprefix("System.Nullable[").removeprefix("System.")
    empty, text = parameter.get("empty", ""), kind == "string" or kind.endswith("StringCollection")
    allowed = parameter.get("values")
    if value is None:
        return "n" in empty and not allowed
    if isinstance(value, list) and (parameter.get("array") or (text and kind != "string")):
        return all(fits(item, parameter, enums) for item in value) if value else "l" in empty
    if kind in ("psobject", "Object"):
        return value != "" or "s" in empty
    if kind in ("switch", "bool"):
        return isinstance(value, bool)
    if kind == "hashtable":
        return isinstance(value, dict)
    if kind == "byte" and parameter.get("array"):
        return isinstance(value, bytes) or (isinstance(value, dict) and list(value) == ["base64"])
    if isinstance(value, bool) or not isinstance(value, int | str) or (allowed and str(value) not in allowed):
        return False
    if text:
        return value != "" or "s" in empty
    return _fits_type(value, kind, parameter, enums)


def _fits_type(value: int | str, kind: str, parameter: dict[str, Any], enums: dict[str, Any]) -> bool:
    """Return whether PowerShell converts a number or text to a GUID, a number or a value of an enumeration."""
    if kind == "guid":
        return isinstance(value, str) and _converts(UUID, value)
    if bits := SIGNED.get(kind) or UNSIGNED.get(kind):
        least, most = parameter.get("range", (-(2**bits) if kind in SIGNED else 0, 2**bits - 1))
        return _converts(int, value) and least <= int(value) <= most
    names = enums.get(kind.replace("+", ".").split(".")[-1], {}).get("values", {})
    return value in names or value in names.values()


def _takes(parameter: dict[str, Any], name: str, flags: str, given: str) -> bool:
    kind: str | None = given
    while "v" in flags and kind:
        if parameter.get("object", parameter["type"]) in (kind, "psobject", "System.Object"):
            return True
        kind = BASES.get(kind)
    return "p" in flags and name in CLASSES.get(given, {})


def _argument_problems(name: str, arguments: dict[str, Any], given: list[str]) -> Iterator[Problem]:
    cmdlet, got = CMDLETS[name], " or ".join(given) or "nothing"
    common = {key: {"type": "switch"} for key in ("Confirm", "WhatIf") if "confirm" in cmdlet}
    for key, value in arguments.items():
        parameter = (cmdlet["params"] | common).get(key)
        if parameter is None:
            yield "NamedParameterNotFound", f"{name} has no parameter {key}"
        elif key in ELSEWHERE:
            yield "", f"{name} -{key} names another computer"
        elif not fits(value, parameter, cmdlet["enums"]):
            yield "CannotConvertArgumentNoMessage", f"{name} -{key} does not take {value!r}"
    if "confirm" in cmdlet and arguments.get("Confirm") is not False:
        yield "", f"{name} needs -Confirm of false"
    if "takes" in cmdlet and not (set(given) & set(cmdlet["takes"]) or {"Name", "VMId"} & arguments.keys()):
        yield "", f"{name} is about a {' or '.join(cmdlet['takes'])}, and gets {got}"
    values = arguments.get("Values") if name == "Set-WsfcProperty" else None
    for key in values if isinstance(values, dict) else ():
        if not any(key in CLASSES.get(kind, {}) for kind in given):
            yield "", f"{got} has no property {key}"


def _parameter_set_problems(name: str, arguments: dict[str, Any], given: list[str]) -> Iterator[Problem]:
    cmdlet, parameters = CMDLETS[name], CMDLETS[name]["params"]
    usage = {key: parameter.get("in", {"*": ""}) for key, parameter in parameters.items()}
    possible = {key for sets in usage.values() for key in sets} - {"*"} | {cmdlet.get("default", "*")}
    possible -= {"*"} if len(possible) > 1 else set()
    for key in arguments.keys() & usage.keys():
        possible &= possible if "*" in usage[key] else set(usage[key])
    missing = {}
    for group in possible:
        flags = {key: sets.get(group, sets.get("*", "")) for key, sets in usage.items() if key not in arguments}
        taken = {key for key, mark in flags.items() if any(_takes(parameters[key], key, mark, kind) for kind in given)}
        if taken or not given:
            missing[group] = sorted(key for key, mark in flags.items() if "m" in mark and key not in taken)
    complete = [group for group, keys in missing.items() if not keys]
    if not possible:
        yield "AmbiguousParameterSet", f"{name} has no parameter set with {', '.join(arguments)}"
    elif not missing:
        yield "InputObjectNotBound", f"{name} does not take a {' or '.join(given)}"
    elif not complete or (not given and missing.get(cmdlet.get("default"))):
        needed = " or ".join(sorted(", ".join(keys) for keys in missing.values() if keys))
        yield "MissingMandatoryParameter", f"{name} needs {needed}"
    elif len(complete) > 1 and cmdlet.get("default") not in complete:
        yield "AmbiguousParameterSet", f"{name} can mean {' or '.join(complete)}"


def check(steps: Pipeline) -> list[Problem]:
    """Return the problems of a pipeline, or an empty list."""
    problems: list[Problem] = []
    given: list[str] = []
    for name, arguments in steps:
        if name not in CMDLETS:
            return [*problems, ("CommandNotFoundException", f"there is no {name}")]
        problems += [*_argument_problems(name, arguments, given), *_parameter_set_problems(name, arguments, given)]
        silent = {"PassThru", "Passthru"} & CMDLETS[name]["params"].keys()
        out = CMDLETS[name]["out"] if not silent or silent & arguments.keys() else None
        given = (KINDS.get(str(arguments.get("Kind")), "") if name == "Get-WsfcObject" else out or "").split()
    return problems
