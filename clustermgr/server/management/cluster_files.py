"""Adds a simulated cluster from a file that a command line names."""

import sys
from pathlib import Path

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from clustermgr.connections.services.registration import RESERVED
from clustermgr.rehearsals.domain.setup_files import MAX_BYTES
from clustermgr.rehearsals.services.setup_files import add_from_file
from clusters.operations.services import Refused
from clusters.presenters.words.sentences import sentence


def add_file(file: str, name: str, slug: str) -> None:
    """Add the cluster of the file; "-" is standard input. Raises CommandError."""
    if slug in RESERVED:
        raise CommandError(_("A cluster named %(slug)s already exists.") % {"slug": slug})
    try:
        add_from_file(_beginning(file), Path(file).name, None, name, slug)
    except Refused as refused:
        raise CommandError(sentence(refused.message)) from refused


def _beginning(file: str) -> bytes:
    """Return at most one byte more than a file may have."""
    if file == "-":
        return sys.stdin.buffer.read(MAX_BYTES + 1)
    try:
        with Path(file).expanduser().open("rb") as opened:
            return opened.read(MAX_BYTES + 1)
    except OSError as error:
        raise CommandError(_("%(file)s cannot be read.") % {"file": file}) from error
