"""What administrators and people of a directory do in the console, with Django's client."""

import html
import re

from django.contrib.auth.models import Group, User
from django.test import Client
from django.urls import reverse

from clustermgr.accounts.models import Directory
from clustermgr.accounts.worker import directory as worker
from clusters.models import AuditEntry, DirectoryGroup
from tests.accounts.directories.server import PASSWORD, DirectoryServer

LOCAL_PASSWORD = "local-password-1"
WRONG = "Wrong user name or password"


def administrator() -> Client:
    client = Client()
    client.force_login(
        User.objects.filter(username="admin").first() or User.objects.create_superuser("admin", "", LOCAL_PASSWORD)
    )
    return client


def connect(server: DirectoryServer, **changes: str) -> None:
    response = administrator().post(reverse("directory"), server.fields | changes)
    assert response.status_code == 302, response.context["form"].errors


def map_group(identifier: str, name: str = "readers", makes_superuser: bool = False) -> Group:
    group = Group.objects.get_or_create(name=name)[0]
    DirectoryGroup.objects.create(
        source="directory-1", identifier=identifier, group=group, makes_superuser=makes_superuser
    )
    return group


def attempt(name: str, password: str = PASSWORD) -> tuple[Client, str]:
    """Try to sign in. Return the browser and the page that follows."""
    client = Client()
    return client, html.unescape(client.post(reverse("login"), {"username": name, "password": password}).text)


def last_refusal() -> tuple[str, str]:
    """Return the person and the reason of the last refused sign-in."""
    entry = AuditEntry.objects.filter(event="sign-in-refused").latest("pk")
    return entry.person, entry.details["reason"]


def save_mapping(typed: str) -> tuple[str, str]:
    """Map a group on the page. Return the stored value or "", and the page that follows."""
    group = Group.objects.create(name=f"group {Group.objects.count()}")
    fields = {"identifier": typed, "group": group.pk}
    page = administrator().post(reverse("mapped-groups", args=["directory-1"]), fields, follow=True).text
    stored = DirectoryGroup.objects.filter(group=group).first()
    return stored.identifier if stored else "", html.unescape(page)


def user_of(client: Client) -> User | None:
    return User.objects.filter(pk=client.session.get("_auth_user_id")).first()


def sign_in(name: str, password: str = PASSWORD) -> User | None:
    return user_of(attempt(name, password)[0])


def check_everybody() -> None:
    """Do the check that is due after two minutes."""
    Directory.objects.update(claimed_at=None)
    assert worker.check_if_due()


def steps(server: DirectoryServer, **changes: str) -> tuple[list[bool | None], str]:
    """Test the connection. Return the results of the steps, and the text of the page."""
    fields = server.fields | {"test": "1"} | changes
    response = administrator().post(reverse("directory"), fields, headers={"HX-Request": "true"})
    results = [step.passed for found in response.context["results"].values() for step in found]
    return results, html.unescape(re.sub(r"<[^>]+>", " ", response.text))
