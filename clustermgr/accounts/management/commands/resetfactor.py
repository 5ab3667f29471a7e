"""Removes the second factors of a person who has lost them, and ends the person's sessions."""

from argparse import ArgumentParser
from typing import Any

from django.contrib.auth.models import User
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from clustermgr.accounts.services.factors import stored


class Command(BaseCommand):
    help = "Remove the authenticator app, the passkeys and the recovery codes of a user."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", help="the user name")

    def handle(self, *args: Any, **options: Any) -> None:
        name = options["name"].strip()
        users = list(User.objects.filter(username=name) or User.objects.filter(username__iexact=name))
        if len(users) != 1:
            raise CommandError(_("There is no user with the name %(name)s.") % {"name": name})
        values = {"name": users[0].username, "count": stored.reset(users[0])}
        self.stdout.write(_("Second factors of %(name)s removed: %(count)s. All sessions have ended.") % values)
