"""Writes calls of the API for each client. The texts name the variable with the token, never a token."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.domain.actions.json_answers import Value
from clusters.presenters.as_command.quoting import json_text, powershell_word, shell_word


@dataclass(frozen=True, slots=True)
class Call:
    """One request.

    `path` follows the URL of the cluster in the API. `verb` and `cmdlet` begin the commands of ccon and PowerShell.
    `confirm` is None unless the request destroys something, and empty until the user has confirmed it.
    Without a `cmdlet`, PowerShell sends the request itself. `data` replaces `fields` if options cannot express them.
    """

    path: str
    verb: str
    cmdlet: str
    fields: Mapping[str, Value]
    objects: tuple[str, ...] = ()
    confirm: str | None = None
    data: Mapping[str, object] | None = None
    method: str = "POST"
    waits: bool = True
    file: str = ""  # for the answer of a GET
    secrets: tuple[str, ...] = ()  # fields that are left out; ccon asks for them
    note: str = ""


@dataclass(frozen=True, slots=True)
class CommandText:
    """What one client needs, ready to be copied."""

    name: str
    label: str
    text: str


def filled(**fields: Value) -> dict[str, Value]:
    """Return the fields that are not empty."""
    return {name: value for name, value in fields.items() if value not in (None, "", [])}


def no_confirmation_note() -> str:
    return _("These commands run without asking for confirmation.")


def deleting_call(path: str, noun: str, *objects: str) -> Call:
    """Return the call that deletes what is at this path. `noun` and `objects` name it for ccon."""
    return Call(path, f"{noun} delete", "", {}, objects, method="DELETE", waits=False, note=no_confirmation_note())


def command_texts(console: str, slug: str, calls: Sequence[Call]) -> tuple[CommandText, ...]:
    """Return the calls for each client. `console` is the URL of the start page. `slug` may be empty."""
    return (
        CommandText("ccon", _("Command line (bash, zsh)"), "\n".join(_ccon(slug, call) for call in calls)),
        CommandText("powershell", "PowerShell", "\n".join(_powershell(console, slug, call) for call in calls)),
        CommandText("curl", _("API (curl)"), "\n".join(_curl(console, slug, call) for call in calls)),
    )


def _ccon(slug: str, call: Call) -> str:
    fields = {**call.fields, "confirm": call.confirm} if call.confirm else call.fields
    if call.data:
        fields = {"data": json_text(call.data)}
    options = [word for name, value in fields.items() for word in _options(name, value)]
    options += [f"--ask-{name}" for name in call.secrets]
    options += ["--output", call.file] if call.file else []
    options += ["--wait"] if call.waits else []
    objects = [shell_word(name) for name in call.objects]
    is_like_option = any(name.startswith("-") for name in call.objects)
    arguments = [*options, "--", *objects] if is_like_option else [*objects, *options]
    cluster = _options("cluster", slug) if slug.startswith("-") else ("-c", shell_word(slug))
    return " ".join(("ccon", *(cluster if slug else ()), call.verb, *arguments))


def _options(name: str, value: Value) -> Iterator[str]:
    option = f"--{name.replace('_', '-')}"
    if isinstance(value, bool):
        value = "on" if value else "off"
    if isinstance(value, list):
        texts = value or [""]
    else:
        texts = ["" if value is None else str(value)]
    for text in texts:
        if not text:
            yield f"{option}="
        else:
            yield f"{option}{'=' if text.startswith('-') else ' '}{shell_word(text)}"


def _url(console: str, slug: str, call: Call) -> str:
    cluster = f"clusters/{slug}/" if slug else ""
    query = f"?{urlencode(call.fields)}" if call.file else ""
    return f"{console}api/v1/{cluster}{call.path}{query}"


def _body(call: Call) -> str:
    # Other requests have their objects in the URL.
    objects = {"objects": call.objects} if call.objects and call.path.startswith("actions/") else {}
    confirm = {} if call.confirm is None else {"confirm": call.confirm}
    return json_text(call.data or {**objects, **call.fields, **confirm})


def _powershell(console: str, slug: str, call: Call) -> str:
    if not call.cmdlet:
        lines = (
            f"Invoke-RestMethod -Method {call.method.title()} -Uri {powershell_word(_url(console, slug, call))}",
            '-Headers @{Authorization = "Bearer $env:CCON_TOKEN"} -ContentType "application/json; charset=utf-8"',
        )
        content = f"-OutFile {call.file}" if call.file else f"-Body {powershell_word(_body(call))}"
        return " `\n  ".join(lines if call.method == "DELETE" else (*lines, content))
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
    method = "" if call.method in ("GET", "POST") else f"-X {call.method} "
    lines = (
        f"curl {method}{shell_word(_url(console, slug, call))}",
        '-H "Authorization: Bearer $CCON_TOKEN" -H "Content-Type: application/json"',
    )
    content = f"--fail -o {call.file}" if call.file else f"-d {shell_word(_body(call))}"
    return " \\\n  ".join(lines if call.method == "DELETE" else (*lines, content))
