"""Parameters and fields that several endpoints have."""

from pydantic import BaseModel, Field

from clusters.api.schemas import MessageOut, message_json
from clusters.api.waiting import MAX_WAIT_SECONDS
from clusters.domain.messages import Message
from clusters.presenters.words.names import Names


class WaitingForRun(BaseModel):
    wait: int = Field(0, ge=0, le=MAX_WAIT_SECONDS, description="The most seconds to wait for the answer.")


def message_or_null(message: Message, names: Names) -> MessageOut | None:
    """Return the message with its sentence, or None for NOTHING."""
    return message_json(message, names) if message else None
