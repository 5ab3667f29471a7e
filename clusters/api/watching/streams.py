"""The changes of a cluster as server-sent events."""

from collections.abc import AsyncGenerator

from django.utils import translation

from clusters.api.caller import ApiRequest
from clusters.api.open_responses import OpenResponse, release_request
from clusters.api.permits import Permit
from clusters.api.schemas import json_text, message_json
from clusters.api.watching.feed import Follower, join_feed
from clusters.api.watching.updates import Selection, without_changes
from clusters.domain.messages import Message, say
from clusters.ledger.positions import LedgerMark
from clusters.live import page_limit
from clusters.live.consumers import WRITE_BODY_EXTENSION

CONTENT_TYPE = "text/event-stream"


def stream(request: ApiRequest, since: LedgerMark, selection: Selection) -> OpenResponse:
    """Return the response that sends the changes after this position until the client leaves or loses its access."""
    extensions = getattr(request, "scope", {}).get("extensions", {})
    write = extensions.get(WRITE_BODY_EXTENSION, lambda text: False)
    follower = Follower(Permit(request.caller, since.cluster), selection, since, write)
    return OpenResponse(_events(follower, translation.get_language() or "en"), CONTENT_TYPE)


async def _events(follower: Follower, language: str) -> AsyncGenerator[bytes]:
    await release_request()
    try:
        with page_limit.open_page(follower.permit.account):
            # The position of the client, not the newest: if the stream breaks now, it must not skip what is missing.
            yield without_changes(follower.position, follower.selection, "position").as_event
            async with join_feed(follower.position.cluster) as feed:
                while part := await feed.next_part(follower):
                    yield part
    except page_limit.TooManyPages:  # several were opened at the same moment
        yield _end(say("too-many-streams"), language)
    else:
        yield _end(follower.permit.refusal, language)


def _end(reason: Message, language: str) -> bytes:
    with translation.override(language):
        return f"event: end\ndata: {json_text(message_json(reason))}\n\n".encode()
