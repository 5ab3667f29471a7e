"""The sample cluster with approval for everything that interrupts. Alice and Olga operate it, Root is a superuser."""

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress
from clusters.models import Approval, ApprovalRule, Grant
from tests.fixtures.api import user_with
from tests.fixtures.pages import alice, bob, charlie, cluster, pretend  # noqa: F401 (fixtures)
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from vms.domain.hardware import Checkpoint, NetworkAdapter, VirtualDisk

PAGE = "/access/requests/"
HTMX = {"HX-Request": "true", "HX-Target": "dialog"}
TURN_OFF = "/clusters/ams/do/turn-off?kind=role&key=dc-02"


@pytest.fixture(autouse=True)
def rule(cluster):  # noqa: F811
    return ApprovalRule.objects.create(cluster=cluster, level="interrupts")


@pytest.fixture
def olga(cluster):  # noqa: F811
    return browser_of(user_with("olga", cluster, Grant.Tier.OPERATOR))


@pytest.fixture
def root(db):
    return browser_of(User.objects.create_superuser("root"))


def browser_of(user):
    client = Client()
    client.force_login(user)
    return client


def turn_off(client):
    """Ask to turn off DC-02, and return the request."""
    assert (
        send_dialog(client, TURN_OFF, {"typed": "DC-02", "reason": "it <b>hangs</b>"}, headers=HTMX).status_code == 202
    )
    return Approval.objects.latest("pk")


def decide(client, approval, decision="approve", **fields):
    return client.post(f"{PAGE}{approval.key}/{decision}", fields)


def confirmed(client, address, **fields):
    """Press Undo or Try again, and confirm the dialog that must open."""
    asked = client.post(address, headers=HTMX)
    assert asked.status_code == 422
    return client.post(address, {"impact": asked.context["dialog"].impact.field, **fields}, headers=HTMX)


def outcome_of(approval):
    return Approval.objects.get(pk=approval.pk).outcome


def receiver(name, service="email", **values):
    return AlertAddress.objects.create(name=name, service=service, created_at=timezone.now(), **values)


def with_hardware(stored, **facts):
    """Give DC-02 two disks, a network adapter and a checkpoint."""
    disks = (VirtualDisk("disk-1", "System", "csv-02", 61440), VirtualDisk("disk-2", "Data", "csv-02", 409600))
    hardware = {
        "adapters": (NetworkAdapter("adapter-1", "LAN"),),
        "checkpoints": (Checkpoint("checkpoint-1", "Before the update"),),
    }
    sample_cluster.store(
        stored, instead=tuple(sample_cluster.machine("DC-02", "ams-hv02", disks=disks, **hardware, **facts))
    )
