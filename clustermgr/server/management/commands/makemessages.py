"""Collects all texts for translation, also those marked with the short names `lazy` and `counted`.

The catalogue has no line numbers, so that it changes only with the texts. New texts stay empty instead of getting a
guessed translation, so that a test finds them.
"""

from django.core.management.base import CommandParser
from django.core.management.commands import makemessages

IGNORED_FOLDERS = (".venv", "var", "tests", "benchmarks", "static")


class Command(makemessages.Command):
    """`python manage.py makemessages -l nl`, translate what is empty, then `python manage.py compilemessages -l nl`."""

    xgettext_options = [*makemessages.Command.xgettext_options, "--keyword=lazy", "--keyword=counted:1,2"]
    msgmerge_options = [*makemessages.Command.msgmerge_options, "--no-fuzzy-matching"]

    def add_arguments(self, parser: CommandParser) -> None:
        super().add_arguments(parser)
        parser.set_defaults(
            ignore_patterns=list(IGNORED_FOLDERS),
            extensions=["html", "py", "svg"],
            no_wrap=True,
            no_location=True,
            no_obsolete=True,
        )
