"""The HTTP response with the zip file of a download."""

from collections.abc import AsyncIterator
from contextlib import aclosing

from asgiref.sync import sync_to_async
from django.db import close_old_connections
from django.http import StreamingHttpResponse
from django.utils import translation
from django.utils.http import content_disposition_header

from clustermgr.maintenance.domain.log_downloads import LogDownload
from clustermgr.maintenance.services.logs import sending
from clusters.models import Cluster


def zip_file(cluster: Cluster, download: LogDownload) -> StreamingHttpResponse:
    """Return the response that collects the logs while it is sent."""
    language = translation.get_language() or "en"

    async def content() -> AsyncIterator[bytes]:
        await sync_to_async(close_old_connections)()  # the request does not keep one of the pool for minutes
        async with aclosing(sending.chunks(cluster, download, language)) as chunks:
            async for chunk in chunks:
                yield chunk

    headers = {
        "Content-Disposition": content_disposition_header(True, sending.archive_name(cluster, download)),
        "Cache-Control": "no-store",
        "X-Accel-Buffering": "no",  # nginx writes no temporary file, and `long_responses` waits for the browser
    }
    return StreamingHttpResponse(content(), content_type="application/zip", headers=headers)
