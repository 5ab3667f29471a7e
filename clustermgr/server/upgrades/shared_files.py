"""Shares static files through the database, because a proxy may ask any process for the files of a page.

Only names with a hash of the content are shared, so that a name means the same file in every version.
"""

import gzip
from contextlib import suppress
from datetime import timedelta

from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage
from django.utils import timezone

from clusters.models import StaticFile

KEPT = timedelta(days=7)  # after the last process of a version, because open pages load some files late


def share() -> None:
    """Store the files of this version that are missing, and delete those that no version has used for a week."""
    if not settings.REDIS_URL:
        return  # the only process
    now = timezone.now()
    names = set(getattr(staticfiles_storage, "hashed_files", {}).values())
    own = StaticFile.objects.filter(name__in=names)
    own.filter(used_at__lt=now - timedelta(days=1)).update(used_at=now)
    missing = sorted(names - set(own.values_list("name", flat=True)))
    files = [StaticFile(name=name, body=body, used_at=now) for name in missing if (body := _compressed(name))]
    StaticFile.objects.bulk_create(files, ignore_conflicts=True)
    StaticFile.objects.filter(used_at__lt=now - KEPT).delete()


def find(name: str) -> bytes | None:
    """Return the content of a file that any process has shared, or None."""
    body = StaticFile.objects.filter(name=name).values_list("body", flat=True).first()
    return None if body is None else gzip.decompress(body)


def _compressed(name: str) -> bytes | None:
    with suppress(FileNotFoundError), staticfiles_storage.open(name) as file:
        return gzip.compress(file.read(), compresslevel=1)
    return None
