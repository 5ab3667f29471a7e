"""A Windows cluster in the lab whose names are known, and an administrator who adds it."""

import socket

import pytest

from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clusters.credentials.of_clusters import PASSWORD, Password
from tests.backends.windows.lab_fixture import winlab
from tests.connections.windows.resolver import resolver
from tests.connections.windows.wizard import WindowsWizard
from tests.fixtures.connections import key, keys_file, lab, node, real_cluster, superuser

__all__ = ["key", "keys_file", "lab", "node", "real_cluster", "superuser", "winlab"]


@pytest.fixture(autouse=True)
def dns(monkeypatch):
    """Return the addresses by name. No other name is known."""
    names = {}
    monkeypatch.setattr(socket, "getaddrinfo", resolver(names.get))
    return names


@pytest.fixture
def windows(winlab, dns):
    lab = winlab(nodes=3, machines=2)
    dns.update({node.full_name.lower(): node.address for node in lab.nodes.values()})
    return lab


@pytest.fixture
def wizard(superuser, windows):
    return WindowsWizard(superuser, windows)


@pytest.fixture
def stored(db, windows):
    """Return the lab as a cluster of the console."""
    secrets = {PASSWORD: Password(windows.password)}
    return registration.add(Registration("lab", "LAB", "windows", windows.options(), secrets))
