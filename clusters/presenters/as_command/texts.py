"""Writes calls of the API for each client. The texts name the variable with the token, never a token."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.actions.json_answers import Value
from clusters.presenters.as_command.quoting import json_text, powershell_word, shell_word


@dataclass(frozen=True, slots=True)
class Call:
    """One request to a cluster.

    `path` follows the address of the cluster in the API. `verb` and `cmdlet` begin the commands of ccon and PowerShell.
    `confirm` is None unless the request destroys something, and empty until the user has confirmed it.
    `patch` is the body of a PATCH, instead of `fields`. The PowerShell module has no command for such a request.
    """

    path: str
    verb: str
    cmdlet: str
    fields: Mapping[str, Value]
    objects: tuple[str, ...] = ()
    confirm: str | None = None
    patch: Mapping[str, object] | None = None


@dataclass(frozen=True, slots=True)
class CommandText:
    """What one client needs, ready to be copied."""

    name: str
    label: str
    text: str


def command_texts(console: str, slug: str, calls: Sequence[Call]) -> tuple[CommandText, ...]:
    """Return the calls for each client. `console` is the address of the start page."""
    return (
        CommandText("ccon", _("Command line (bash, zsh)"), "\n".join(_ccon(slug, call) for call in calls)),
        CommandText("powershell", "PowerShell", "\n".join(_powershell(console, slug, call) for call in calls)),
        CommandText("curl", _("API (curl)"), "\n".join(_curl(console, slug, call) for call in calls)),
    )


def _ccon(slug: str, call: Call) -> str:
    fields = {**call.fields, "confirm": call.confirm} if call.confirm else call.fields
    if call.patch:
        fields = {"data": json_text(call.patch)}
    options = [word for name, value in fields.items() for word in _options(name, value)]
    objects = [shell_word(name) for name in call.objects]
    is_like_option = any(name.startswith("-") for name in call.objects)
    arguments = [*options, "--wait", "--", *objects] if is_like_option else [*objects, *options, "--wait"]
    cluster = _options("cluster", slug) if slug.startswith("-") else ("-c", shell_word(slug))
    return " ".join(("ccon", *cluster, call.verb, *arguments))


def _options(name: str, value: Value) -> Iterator[str]:
    option = f"--{name.replace('_', '-')}"
    if isinstance(value, bool):
        value = "on" if value else "off"
    for text in (value or [""]) if isinstance(value, list) else ["" if value is None else str(value)]:
        if not text:
            yield f"{option}="
        else:
            yield f"{option}{'=' if text.startswith('-') else ' '}{shell_word(text)}"


def _address(console: str, slug: str, call: Call) -> str:
    return f"{console}api/v1/clusters/{slug}/{call.path}"


def _powershell(console: str, slug: str, call: Call) -> str:
    if call.patch:
        lines = (
            f"Invoke-RestMethod -Method Patch -Uri {powershell_word(_address(console, slug, call))}",
            '-Headers @{Authorization = "Bearer $env:CCON_TOKEN"} -ContentType "application/json; charset=utf-8"',
            f"-Body {powershell_word(json_text(call.patch))}",
        )
        return " `\n  ".join(lines)
    objects = [_argument(list(call.objects))] if call.objects else []
    parameters = [_parameter(name, value) for name, value in {"cluster": slug, **call.fields}.items()]
    return " ".join((call.cmdlet, *objects, *parameters, *(["-Force"] if call.confirm else [])))


def _parameter(name: str, value: Value) -> str:
    parameter = "-" + "".join(word.capitalize() for word in name.split("_"))
    if isinstance(value, bool):
        return parameter if value else f"{parameter}:$false"
    return f"{parameter} {_argument(value)}"


def _argument(value: Value) -> str:
    if isinstance(value, list):
        return ", ".join(map(powershell_word, value)) or "@()"
    if isinstance(value, str):
        return powershell_word(value)
    return "$null" if value is None else str(value)


def _curl(console: str, slug: str, call: Call) -> str:
    objects = {"objects": call.objects} if call.objects else {}
    confirm = {} if call.confirm is None else {"confirm": call.confirm}
    lines = (
        ("curl -X PATCH " if call.patch else "curl ") + shell_word(_address(console, slug, call)),
        '-H "Authorization: Bearer $CCON_TOKEN" -H "Content-Type: application/json"',
        "-d " + shell_word(json_text(call.patch or {**objects, **call.fields, **confirm})),
    )
    return " \\\n  ".join(lines)
