"""Adds a simulated cluster from a file: the recording of a real cluster, a downloaded copy, or any scenario."""

from asgiref.sync import async_to_sync
from django.conf import settings
from django.contrib.auth.models import User
from django.utils import timezone
from django.utils.module_loading import import_string

from clustermgr.rehearsals.domain.setup_files import MAX_BYTES, CheckedSetup
from clustermgr.rehearsals.services import copies
from clustermgr.rehearsals.services.low_priority import ProcessFailed, call_with_low_priority
from clusters.domain.editing.cluster_changes import MAX_NAME
from clusters.domain.messages import Message, say
from clusters.domain.values.legible import legible
from clusters.forms.time_zones import own_zone
from clusters.models import Cluster, Copy
from clusters.operations.services import Refused

MAX_PROCESSOR_SECONDS = 15
MAX_WAIT_SECONDS = 120  # on a busy computer, the process has to wait for others
TOO_LARGE = say("setup-file-too-large", most=MAX_BYTES // 1024**2)


def add_from_file(raw: bytes, file_name: str, user: User | None, name: str = "", slug: str = "") -> Cluster:
    """Add a cluster that begins with the set-up of the file. Raises Refused.

    Without a name, it is named after the cluster in the file, or after the file. The caller checks the permission.
    """
    if name:
        copies.require_free_name(name)
    found = _checked(raw)
    original_name = legible(found.name)[:MAX_NAME]
    file_name = legible(file_name)[:MAX_NAME]
    if not name:
        stem = file_name.rpartition(".")[0].strip()
        name = copies.name_for_copy_of(original_name) if original_name else copies.numbered(stem or file_name)
    taken_at = found.taken_at or timezone.now()
    origin = Copy(original_name=original_name, taken_at=taken_at, file_name=file_name, setup=found.setup)
    return copies.add_copy(origin, user, name, found.time_zone or own_zone(), slug)


def _checked(raw: bytes) -> CheckedSetup:
    """Create the cluster once in another process, so that no file can occupy this one. Raises Refused."""
    if len(raw) > MAX_BYTES:
        raise Refused(TOO_LARGE)
    check = import_string(settings.BACKEND_SETUP_CHECK)
    call = async_to_sync(call_with_low_priority)
    try:
        found: CheckedSetup | Message = call(check, raw, MAX_PROCESSOR_SECONDS, timeout_s=MAX_WAIT_SECONDS)
    except (ProcessFailed, TimeoutError) as error:
        raise Refused(say("setup-file-too-slow")) from error
    if isinstance(found, Message):
        raise Refused(found)
    return found
