"""The classes from which requests and answers of the API derive, and how answers are written."""

import json
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Annotated, Any, TypedDict

from django.http import HttpResponse
from django.utils.functional import Promise
from pydantic import BaseModel, ConfigDict, Field, model_validator

from clusters.domain.messages import Message
from clusters.presenters.words.sentences import sentence


class Output(TypedDict):
    """A part of an answer. Its class is both the schema and the type of the dictionary that is sent.

    Clients must ignore fields that they do not know.
    """


class Input(BaseModel):
    """Describes the body of a request. An unknown field is refused, because it is usually a typing mistake."""

    model_config = ConfigDict(defer_build=True, extra="forbid")

    @model_validator(mode="before")
    @classmethod
    def _can_be_stored(cls, value: Any) -> Any:
        if not _is_storable(value):
            raise ValueError("a text contains a NUL character, or half of a Unicode character")
        return value


class MessageOut(Output):
    """A message. Programs compare the code, people read the sentence."""

    code: str
    params: dict[str, str]
    detail: Annotated[str, Field(description="The sentence, in the language of `Accept-Language`.")]


def message_json(message: Message, names: Mapping[str, str] | None = None) -> MessageOut:
    """Return the message with its sentence. `names` maps ids of objects to their names."""
    return {"code": message.code, "params": dict(message.params), "detail": sentence(message, names)}


def json_text(value: object) -> str:
    """Return JSON with times in UTC. It is ASCII, so that also names that are not valid Unicode can be sent."""
    return json.dumps(value, separators=(",", ":"), default=_plain, allow_nan=False)


def json_response(value: Output, status: int = 200, headers: Mapping[str, str] | None = None) -> HttpResponse:
    """Return an answer. Only tests check it against its schema, because that takes longer than all else."""
    return HttpResponse(json_text(value), "application/json", status, headers=headers)


def _plain(value: object) -> str:
    if isinstance(value, datetime):
        return value.astimezone(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")
    if isinstance(value, Promise):
        return str(value)
    raise TypeError(f"{type(value).__name__} cannot be written as JSON")


def _is_storable(value: object) -> bool:
    match value:
        case str():
            return "\0" not in value and value.encode(errors="replace").decode() == value
        case list():
            return all(map(_is_storable, value))
        case dict():
            return all(map(_is_storable, (*value, *value.values())))
        case _:
            return True
