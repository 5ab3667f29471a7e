"""Turns the text of an option into the value that the API expects. The console checks limits and choices."""

from __future__ import annotations

import getpass
import json
import sys
from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path
from typing import Any

from ccon.amounts import amount
from ccon.errors import WrongUse
from ccon.options import Option, private_ways
from ccon.text_files import file_text, input_text
from ccon.times import moment

YES_OR_NO = {**dict.fromkeys(("yes", "on", "true", "1"), True), **dict.fromkeys(("no", "off", "false", "0"), False)}
EXPECTED = {
    "boolean": "yes or no",
    "integer": "a whole number, such as 8192; sizes and durations may have a unit, such as 8GB or 5m",
    "number": "a number; durations may have a unit, such as 5m",
    "object": 'JSON, such as {"id": "1"}',
    "string": "a time, such as 22:00 or 2030-01-31T22:00",
}


def value_of(option: Option, texts: Sequence[str]) -> Any:
    """Return the value of an option that was given once for each text. An empty text clears a value or a list."""
    if option.shape.get("type") == "array":
        if option.choices:  # none of them contains a comma
            texts = [part.strip() for text in texts for part in text.split(",")]
        return [_read(option, option.shape.get("items", {}), text) for text in texts if text]
    if len(set(texts)) > 1:
        raise WrongUse(f"--{option.name} is given more than once.")
    return _read(option, option.shape, texts[0])


def json_of(source: str) -> Any:
    """Return the value of `--data`."""
    try:
        if source == "-":
            return json.loads(input_text())
        return json.loads(file_text(Path(source[1:])) if source.startswith("@") else source)
    except OSError as error:
        raise WrongUse(f"{source[1:]} cannot be read: {error.strerror}.") from error
    except ValueError as error:
        raise WrongUse(f"--data is not JSON: {error}.") from error


def with_secrets(options: Sequence[Option], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values with the secrets that are typed at a prompt, or read from a file."""
    found = dict(values)
    for secret in (option for option in options if option.is_secret):
        ask, file = (option.name for option in private_ways(secret))
        if sum((secret.name in values, bool(values.get(ask)), file in values)) > 1:
            raise WrongUse(f"Use only one of --{secret.name}, --{ask} and --{file}.")
        if values.get(file) == values.get("data") == "-":
            raise WrongUse(f"--{file} and --data cannot both read standard input.")
        if values.get(ask) or file in values:
            text = _secret_in(values[file]) if file in values else _typed_secret(secret.name)
            if not text or "\n" in text:
                raise WrongUse(f"The {secret.name} must be one line, and not empty.")
            found[secret.name] = text
    return found


def _secret_in(file: str) -> str:
    try:
        return (input_text() if file == "-" else file_text(Path(file))).rstrip("\r\n")
    except OSError as error:
        raise WrongUse(f"The file '{file}' cannot be read: {error.strerror}.") from error


def _typed_secret(name: str) -> str:
    if not sys.stdin.isatty():
        raise WrongUse(f"--ask-{name} needs a terminal.", f"In a script, use --{name}-file.")
    text = getpass.getpass(f"{name.capitalize()}: ")
    if getpass.getpass("Again: ") != text:
        raise WrongUse("The two entries differ.", "Nothing was sent.")
    return text


def _read(option: Option, shape: Mapping[str, Any], text: str) -> Any:
    kind = shape.get("type", "string")
    if not text and kind != "string" and shape.get("nullable"):
        return None
    for choice in shape.get("enum", []):
        if str(choice).lower() == text.strip().lower():
            return choice
    try:
        if option.place == "query" and option.key == "since" and shape.get("format") == "date-time":
            return moment(text, datetime.now(), is_past=True).isoformat()  # noqa: DTZ005 (see `moment`)
        return _converted(kind, shape, text, option.key.rpartition("_")[2])
    except (ValueError, KeyError) as error:
        if shape.get("takes_text"):
            return text
        raise WrongUse(f"--{option.name} cannot be '{text}'.", f"It needs {EXPECTED[kind]}.") from error


def _converted(kind: str, shape: Mapping[str, Any], text: str, unit: str) -> Any:
    if kind == "boolean":
        return YES_OR_NO[text.strip().lower()]
    if kind == "number":
        return float(amount(text, unit))
    if kind == "integer":
        number = amount(text, unit)
        if number.denominator != 1:
            raise ValueError(text)
        return int(number)
    if kind == "object":
        return json.loads(text)
    if shape.get("format") == "date-time" and not shape.get("takes_text"):
        return moment(text, datetime.now()).isoformat()  # noqa: DTZ005 (see `moment`)
    return text
