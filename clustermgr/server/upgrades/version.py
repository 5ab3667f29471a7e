"""Names the version of this process, so that pages and administrators can tell two versions apart."""

import tomllib
from functools import cache
from hashlib import sha256
from importlib import metadata

from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage
from django.http import HttpRequest

from clustermgr.server.configuration import folders


@cache
def own_version() -> str:
    """Return the number of the version, and a digest of its templates and collected static files.

    Two commits may have the same number. The first call must come at the start, before an upgrade replaces the files.
    """
    digest = sha256(getattr(staticfiles_storage, "manifest_hash", "").encode())
    for template in sorted((settings.FILES_DIR / "templates").rglob("*.html")):
        digest.update(template.read_bytes())
    return f"{version_number()}+{digest.hexdigest()[:8]}"


def version_number() -> str:
    """Return the number of the version, such as 1.1.0."""
    if folders.is_checkout():
        return str(tomllib.loads((folders.CHECKOUT / "pyproject.toml").read_text("utf-8"))["project"]["version"])
    return metadata.version("clustermgr")


def version_context(request: HttpRequest) -> dict[str, str]:
    """Context processor: a page names its version when it opens its websocket."""
    return {"console_version": own_version()}
