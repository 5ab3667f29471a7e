"""Adds clusters, people and alert receivers. A command of the installation runs this (`Installation.call`)."""

from typing import Any

from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services import addresses, signing
from clustermgr.alerts.services.address_formats import Parsed
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.walls.models import Wall
from clusters.access import tokens
from clusters.api.powers import present_powers
from clusters.models import ApprovalRule, Cluster, Grant
from clusters.operations.services import add_cluster
from vms.screens import tickets

NODES, MACHINES = 8, 12


def populate(
    slugs: list[str], guarded: str, people: list[list[str]], password: str, alerts: str, events: str
) -> dict[str, Any]:
    """Return a token, and a session for each person, who operates these clusters; without any, an administrator.

    The cluster `guarded` requires a second person.
    """
    for slug in slugs:
        _add_cluster(slug)
    ApprovalRule.objects.create(cluster=_add_cluster(guarded), level="interrupts")
    Wall.objects.create(name="Room", slug="room")
    _add_address("webhook", SERVICES["webhook"].read(alerts))
    _add_address("signed", Parsed(signing.join(events, signing.new_secret()), "127.0.0.1"))
    script, *_ = (User.objects.create_superuser(name, password=password) for name in ("script", "anna", "ben"))
    return {
        "token": tokens.create(script, "script", ["admin"], timezone.now(), powers=present_powers())[1],
        "sessions": [_session(_add_person(f"person-{number}", own)) for number, own in enumerate(people)],
    }


def issue_ticket(slug: str, role: str, name: str, session: str) -> str:
    """Return a ticket for the screen of a machine. Pages issue none for simulated machines."""
    return tickets.issue(Cluster.objects.get(slug=slug), role, User.objects.get(username=name), session)


def _add_cluster(slug: str) -> Cluster:
    size = {"sample": "sized", "profile": "2022", "nodes": NODES, "machines": MACHINES, "AutoBalancerMode": "0"}
    return add_cluster(slug, slug, "simulator", {**size, "began": timezone.now().isoformat()})


def _add_person(name: str, slugs: list[str]) -> User:
    user = User.objects.create_user(name, is_superuser=not slugs)
    for cluster in Cluster.objects.filter(slug__in=slugs):
        Grant.objects.create(user=user, cluster=cluster, tier=Grant.Tier.OPERATOR)
    return user


def _add_address(service: str, parsed: Parsed) -> None:
    addresses.store(AlertAddress(name=service, service=service, created_at=timezone.now()), parsed)


def _session(user: User) -> str:
    client = Client()
    client.force_login(user, "django.contrib.auth.backends.ModelBackend")
    return f"{settings.SESSION_COOKIE_NAME}={client.cookies[settings.SESSION_COOKIE_NAME].value}"
