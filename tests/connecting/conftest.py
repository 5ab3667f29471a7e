"""A file of credential keys, an SSH key, a superuser and a node to connect to."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from django.contrib.auth.models import User
from django.test import Client
from pytest_django.fixtures import Settings

from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clusters.contract.ssh import keys
from clusters.contract.ssh.keys import PrivateKey
from clusters.models import Cluster
from clusters.operations import services
from tests.backends.pacemaker.ssh_node import USER, Node
from tests.connecting.ssh_hosts import host


@pytest.fixture(autouse=True)
def keys_file(tmp_path: Path, settings: Settings) -> Path:
    """Return the path of the file with the credential keys."""
    settings.CREDENTIAL_KEYS = ""
    settings.CREDENTIAL_KEYS_FILE = tmp_path / "credential-keys"
    return tmp_path / "credential-keys"


@pytest.fixture
def key() -> PrivateKey:
    return keys.generate()


@pytest.fixture
def lab(db: None) -> Cluster:
    return services.add_cluster("lab", "Lab", "pacemaker")


@pytest.fixture
def superuser(db: None) -> Client:
    """Return the browser of a superuser."""
    client = Client()
    client.force_login(User.objects.create_superuser("boss", password="one two three"))
    return client


@pytest.fixture
def node(tmp_path: Path) -> Iterator[Node]:
    """Start an SSH server that answers as node1 of the recorded cluster."""
    with host(tmp_path / "node1") as running:
        yield running


@pytest.fixture
def real_cluster(db: None, node: Node) -> Cluster:
    """Return a cluster to which the console connects with a stored key."""
    text = (node.folder / "id").read_text()
    key = PrivateKey(text, (node.folder / "authorized_keys").read_text(), "SHA256:of-the-stored-key")
    options = {"user": USER, "credential": "key", "acts": False, "nodes": {"node1": node.options}}
    return registration.add(Registration("lab", "Lab", "pacemaker", options, {"key": key}))
