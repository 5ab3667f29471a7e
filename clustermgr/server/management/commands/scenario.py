"""Runs scenarios on the simulator and compares the results with their transcripts (docs/reference/scenarios.md)."""

import json
import os
from argparse import ArgumentParser
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from clustermgr.server.backend_table import MAX_BYTES, ScenarioError, ScenarioResult, decoded, run_scenario
from clusters.domain.codec import encode


class Command(BaseCommand):
    help = "Run scenarios in virtual time and compare the results with their transcripts."
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("files", nargs="+", type=Path, metavar="FILE")
        parser.add_argument("--json", action="store_true", help="print the final state of every object")
        parser.add_argument(
            "--rewrite", action="store_true", help="write the results to the file as its new transcript"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Run all files. Raises CommandError if a result differs."""
        wrong = sum(not self._run(path, options["rewrite"], options["json"]) for path in options["files"])
        if wrong:
            raise CommandError(_("Scenarios that did not match their transcript: %(count)d.") % {"count": wrong})

    def _run(self, path: Path, rewrite: bool, as_json: bool) -> bool:
        try:
            with path.open("rb") as file:
                result = run_scenario(decoded(file.read(MAX_BYTES + 1)))
            if rewrite:
                _replace(path, result.text)
                result = run_scenario(result.text)
        except (OSError, ScenarioError) as error:
            self.stderr.write(f"{path}: {error}")
            return False
        if as_json:
            items = {str(key): encode(item) for key, item in result.state.items()}
            self.stdout.write(json.dumps({"file": str(path), "ok": not result.failures, "state": items}, indent=1))
        else:
            encoding = self.stdout.encoding or "utf-8"  # with LC_ALL=C, it can be ASCII
            self.stdout.write(result.text.encode(encoding, "backslashreplace").decode(encoding))
        return self._report(path, result)

    def _report(self, path: Path, result: ScenarioResult) -> bool:
        for failure in result.failures:
            self.stderr.write(f"{path}: {failure}")
        return not result.failures


def _replace(path: Path, text: str) -> None:
    """Replace the file in one step, so that it is never incomplete. Raises OSError."""
    target = path.resolve()
    with NamedTemporaryFile("w", encoding="utf-8", dir=target.parent, prefix=f".{target.name}.", delete=False) as file:
        new = Path(file.name)
        try:
            file.write(text)
            file.flush()
            os.fsync(file.fileno())
            new.chmod(target.stat().st_mode)
            new.replace(target)
        except OSError:
            new.unlink()
            raise
