"""What a cluster or a program has said in its own words. Messages carry it beside their sentence."""

from collections.abc import Iterator
from contextlib import suppress

from clusters.domain.messages import Message, from_parameter
from clusters.domain.values.legible import legible

ORIGINAL = "original"  # the parameter
MAX_LINE = 2000
MAX_LINES = 60


def with_original(message: Message, *texts: str) -> Message:
    """Return the message with more lines of original text. Invisible characters become visible."""
    params = dict(message.params)
    lines = (" ".join(line.split()) for text in (params.get(ORIGINAL, ""), *texts) for line in text.splitlines())
    kept = [legible(line if len(line) <= MAX_LINE else f"{line[: MAX_LINE - 1]}…") for line in lines if line]
    if not kept:
        return message
    shown = kept if len(kept) <= MAX_LINES else [*kept[: MAX_LINES - 1], "…"]
    return Message(message.code, tuple(sorted({**params, ORIGINAL: "\n".join(shown)}.items())))


def original_texts(message: Message) -> Iterator[str]:
    """Yield the original texts of the messages that are reasons of this one, and then its own."""
    params = dict(message.params)
    with suppress(ValueError, TypeError):
        for reason in from_parameter(params.get("why", "[]")):
            yield from original_texts(reason)
    if "cause" in params and params.get("reason"):  # the sentence names only the cause
        yield params["reason"]
    if params.get(ORIGINAL):
        yield params[ORIGINAL]
