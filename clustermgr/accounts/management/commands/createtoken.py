"""Creates a token for the API, and if necessary its program. Prints only the token, so that a script can keep it."""

from argparse import ArgumentParser
from typing import Any

from django.contrib.auth.models import User
from django.core.management.base import BaseCommand, CommandError
from django.db import transaction
from django.forms import Form
from django.utils import timezone

from clustermgr.accounts.forms.program import ProgramForm
from clustermgr.accounts.forms.token import MAX_DAYS, TokenForm
from clusters.access import permissions, programs, tokens
from clusters.domain.requests.scopes import Scope
from clusters.domain.values.legible import legible
from clusters.models import Cluster, Grant

OPTIONS = {"name": "NAME", "networks": "--network", "clusters": "--cluster"}
"""Fields of the form whose option has another name."""


class Command(BaseCommand):
    help = "Create a token for the API and print it. It cannot be shown again."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help="the script or system that uses the token")
        owner = parser.add_mutually_exclusive_group(required=True)
        owner.add_argument("--user", help="the account that owns the token")
        owner.add_argument("--program", help="the program that owns it; a new one gets permissions for each --cluster")
        scopes = [scope.value for scope in Scope]
        parser.add_argument(
            "--scope", type=str.lower, choices=scopes, default="read", help="includes those before it (default: read)"
        )
        parser.add_argument(
            "--days", type=int, default=tokens.DEFAULT_LIFETIME.days, help=f"at most {MAX_DAYS} (default: %(default)s)"
        )
        parser.add_argument("--cluster", action="append", default=[], help="only this cluster; can be repeated")
        parser.add_argument("--network", action="append", default=[], help="only from this network; can be repeated")

    def handle(self, *args: Any, **options: Any) -> None:
        """Store the token and print it."""
        clusters = [_cluster(name) for name in options["cluster"]]
        if not all(network.strip() for network in options["network"]):
            raise CommandError("--network is empty. Leave it out to allow all networks.")
        with transaction.atomic():
            owner = _user(options["user"]) if options["program"] is None else _program(options, clusters)
            _require_access(owner, clusters)
            form = TokenForm(owner, _answers(options, clusters))
            if not form.is_valid():
                raise _refusal(form, OPTIONS)
            token, secret = form.save(timezone.now())
        self.stdout.write(secret)
        if options["verbosity"]:
            self.stderr.write(f"The token of {owner} expires on {token.expires_at:%Y-%m-%d %H:%M} UTC.", str)


def _answers(options: dict[str, Any], clusters: list[Cluster]) -> dict[str, Any]:
    return {
        **{name: options[name] for name in ("name", "scope", "days")},
        "all_clusters": "no" if clusters else "yes",
        "clusters": [cluster.slug for cluster in clusters],
        "networks": ", ".join(options["network"]),
    }


def _cluster(text: str) -> Cluster:
    name = text.strip().casefold()
    clusters = list(Cluster.objects.order_by("slug"))
    found = [cluster for cluster in clusters if cluster.slug.casefold() == name]
    found = found or [cluster for cluster in clusters if cluster.name.casefold() == name]
    if len(found) != 1:
        known = ", ".join(cluster.slug for cluster in clusters) or "none"
        raise CommandError(f"There is no cluster {legible(text)}. Clusters: {known}.")
    return found[0]


def _account(text: str) -> User | None:
    """Return the account with this name. Letter case matters only if several names are alike."""
    name = legible(text.strip())
    alike = list(User.objects.filter(username__iexact=name))
    return alike[0] if len(alike) == 1 else next((user for user in alike if user.username == name), None)


def _user(name: str) -> User:
    if user := _account(name):
        return user
    raise CommandError(f"There is no user {legible(name)}.")


def _program(options: dict[str, Any], clusters: list[Cluster]) -> User:
    """Return the program. A new one gets the permissions that the token needs; those of an existing one stay."""
    if user := _account(options["program"]):
        if not programs.is_program(user):
            raise CommandError(f"{user} is a person, not a program. Use --user.")
        return user
    if not clusters:
        raise CommandError("A new program needs permissions. Name its clusters with --cluster.")
    tier = Grant.Tier.READER if options["scope"] == Scope.READ else Grant.Tier.OPERATOR
    form = ProgramForm(None, {"name": options["program"], **{f"cluster-{cluster.slug}": tier for cluster in clusters}})
    if program := form.save():
        return program.user
    raise _refusal(form, {"name": "--program"})


def _require_access(owner: User, clusters: list[Cluster]) -> None:
    if not owner.is_active:
        raise CommandError(f"The account {owner} is disabled.")
    audience = permissions.audience(owner)
    if closed := [cluster.slug for cluster in clusters if not audience.may_read(cluster.pk)]:
        raise CommandError(f"{owner} has no permission for: {', '.join(closed)}.")


def _refusal(form: Form, names: dict[str, str]) -> CommandError:
    lines = (f"{names.get(field, f'--{field}')}: {error}" for field, errors in form.errors.items() for error in errors)
    return CommandError("\n".join(lines))
