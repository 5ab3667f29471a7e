"""Checks that no entry of the audit log was changed, removed or inserted. The console may be running."""

import gzip
import re
from argparse import ArgumentParser
from collections.abc import Iterator
from io import DEFAULT_BUFFER_SIZE, TextIOWrapper
from itertools import chain
from pathlib import Path
from typing import Any

from django.contrib.auth.models import User
from django.core.management.base import BaseCommand, CommandError

from clustermgr.auditlog.domain.findings import MAX_FINDINGS
from clustermgr.auditlog.domain.formats import SEAL, link_in
from clustermgr.auditlog.services.checking import check_all
from clustermgr.auditlog.words import finding_text
from clusters.contract.text_files import encoding_of
from clusters.domain.audit.events import AuditEvent
from clusters.domain.audit.seals import ChainLink
from clusters.domain.values.legible import legible
from clusters.models import AuditEntry

EMPTY = (
    "The audit log is empty, although there are accounts. Its entries were removed, unless nobody has signed in since "
    "an upgrade from a version without an audit log. To find out, use --copy or --seal."
)


class Command(BaseCommand):
    help = "Check the seals of the audit log. The exit status is 1 if an entry was changed, removed or inserted."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument(
            "--copy",
            type=Path,
            action="append",
            default=[],
            metavar="FILE",
            help="also compare with the file of a receiver or an export as JSON lines, also as .gz; can be repeated",
        )
        parser.add_argument(
            "--seal",
            action="append",
            default=[],
            metavar="NUMBER:SEAL",
            help="also require this seal, from an earlier check or an hourly message; can be repeated",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Print the findings, or the last seal."""
        seals = [_link(text) for text in options["seal"]]
        check = check_all()
        compared = check.compare(chain(seals, *map(_links, options["copy"])))
        if (seals or options["copy"]) and not compared:
            raise CommandError("The copy has only entries that were deleted because of their age. Use a newer one.")
        if findings := check.inspection.findings:
            for finding in findings:
                self.stdout.write(finding_text(finding))
            if len(findings) == MAX_FINDINGS:
                self.stdout.write(f"Only the first {MAX_FINDINGS} findings are shown.")
            for entry in AuditEntry.objects.filter(event=AuditEvent.BACKUP_RESTORED).order_by("-pk")[:1]:
                self.stdout.write(f"A backup was restored on {entry.at:%Y-%m-%d %H:%M} UTC.")
            raise CommandError("The audit log is not intact.")
        if not check.last.number and not AuditEntry.objects.exists() and User.objects.exists():
            raise CommandError(EMPTY)
        intact = f"The audit log is intact. Sealed entries: {check.inspection.count}."
        self.stdout.write(intact if check.last.number else "The audit log has no sealed entries, so nothing is proven.")
        if waiting := AuditEntry.objects.filter(number=None).count():
            self.stdout.write(f"Entries that a running console has yet to seal: {waiting}.")
        if check.last.number:
            self.stdout.write(f"Last seal: {check.last.number}:{check.last.seal}")
        self.stdout.write(
            f"Seals compared with the copy: {compared}."
            if compared
            else "To find out whether the database was replaced by an older one, use --copy or --seal."
        )


def _link(text: str) -> ChainLink:
    if found := re.fullmatch(rf"(\d{{1,18}}):({SEAL})", text.strip().lower()):
        return ChainLink(int(found[1]), found[2])
    raise CommandError(f"--seal: {legible(text)} is not a number and a seal, such as 1042:5d41402a.7c211433f0…")


def _links(path: Path) -> Iterator[ChainLink]:
    """Yield the seals in the file. Raises CommandError if it has none."""
    is_empty = True
    try:
        with gzip.GzipFile(path) if path.suffix == ".gz" else path.open("rb") as file:
            lines = TextIOWrapper(file, encoding_of(file.peek(DEFAULT_BUFFER_SIZE)), errors="replace")
            for link in filter(None, map(link_in, lines)):
                is_empty = False
                yield link
    except (OSError, EOFError) as error:
        raise CommandError(f"{path} cannot be read: {getattr(error, 'strerror', None) or error}.") from error
    if is_empty:
        raise CommandError(f"{path} contains no entries of the audit log. Expected are lines with JSON or CEF.")
