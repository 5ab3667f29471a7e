"""A private key passes through the whole console, and must not appear anywhere else."""

import logging
import os
from io import StringIO
from pathlib import Path

import pytest
from asgiref.sync import async_to_sync
from django.core.management import call_command
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.views.debug import ExceptionReporter
from pytest_django.fixtures import Settings

from clusters.contract.ssh import keys
from clusters.credentials import of_clusters as credentials
from clusters.models import Cluster, Credential
from clusters.operations import connections
from tests.backends.pacemaker.ssh_node import HOST, USER, Node
from tests.connections.wizard_client import WizardClient, secret_lines

PAGES = (
    "/", "/clusters/lab/", "/clusters/lab/connection/", "/clusters/lab/connection/remove/",
    "/clusters/lab/nodes/?view=list",
    "/clusters/lab/operations/", "/clusters/lab/events/", "/admin/", "/admin/clusters/cluster/",
    "/admin/clusters/credential/",
)  # fmt: skip
STEPS = ("", "name", "nodes", "key", "way", "host-keys", "tests", "finish")


@pytest.fixture
def secret(node: Node) -> list[str]:
    return secret_lines(node.folder)


def contains_secret(text: str, secret: list[str]) -> bool:
    return any(line in text for line in secret)


def test_no_page_of_the_wizard_contains_the_key(superuser: Client, node: Node, secret: list[str]) -> None:
    wizard = WizardClient(superuser)
    wizard.to_finish(node)
    wrong = wizard.answer("key", how="paste", private_key="\n".join(secret), passphrase=secret[0])
    assert not contains_secret(wrong.content.decode(), secret)
    assert [step for step in STEPS if contains_secret(wizard.get(step).content.decode(), secret)] == []


@pytest.mark.slow
def test_no_page_of_the_console_contains_the_key(superuser: Client, node: Node, secret: list[str]) -> None:
    wizard = WizardClient(superuser)
    wizard.to_finish(node)
    wizard.answer("finish", acts="no")
    stored = Credential.objects.get()
    admin = [
        f"/admin/clusters/{path}/" for path in (f"credential/{stored.pk}/change", f"cluster/{stored.cluster_id}/change")
    ]
    pages = {page: superuser.get(page) for page in (*PAGES, *admin)}
    assert {page: answer.status_code for page, answer in pages.items() if answer.status_code != 200} == {}
    assert [page for page, answer in pages.items() if contains_secret(answer.content.decode(), secret)] == []
    assert stored.fingerprint in pages[admin[0]].content.decode()
    assert bytes(stored.ciphertext).hex()[:40] not in pages[admin[0]].content.decode()


def test_no_table_contains_the_key(superuser: Client, node: Node, secret: list[str]) -> None:
    wizard = WizardClient(superuser)
    wizard.to_finish(node)
    tables = {name: _dump(name) for name in connection.introspection.table_names()}
    assert [name for name, text in tables.items() if contains_secret(text, secret)] == []
    wizard.answer("finish", acts="no")
    assert [name for name in tables if contains_secret(_dump(name), secret)] == []


@pytest.mark.slow
def test_no_log_contains_the_key(
    superuser: Client, node: Node, secret: list[str], caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.DEBUG)
    logging.getLogger("asyncssh").setLevel(logging.DEBUG)
    wizard = WizardClient(superuser)
    wizard.to_finish(node)
    wizard.answer("finish", acts="no")
    superuser.post("/clusters/lab/connection/tests/")
    assert caplog.records
    assert not contains_secret(caplog.text, secret)


@pytest.mark.slow
def test_no_representation_and_no_command_line_contains_the_key(
    superuser: Client, node: Node, secret: list[str]
) -> None:
    wizard = WizardClient(superuser)
    wizard.to_finish(node)
    draft = wizard.draft
    wizard.answer("finish", acts="no")
    cluster, stored = Cluster.objects.get(), Credential.objects.get()
    backend = connections.connect(cluster)
    output = (
        f"{draft!r} {draft.to_registration()!r} {cluster.options!r} {stored!r} {stored} {backend!r} {vars(backend)!r}"
    )
    assert not contains_secret(output, secret)
    assert not contains_secret(" ".join(node.commands), secret)
    assert not contains_secret(Path(f"/proc/{os.getpid()}/cmdline").read_text(), secret)
    async_to_sync(backend.close)()


def test_the_output_of_addcluster_does_not_contain_the_key(
    db: None, node: Node, secret: list[str], capfd: pytest.CaptureFixture[str]
) -> None:
    out, file = StringIO(), node.folder / "id"
    pins, nodes = [f"node1={_fingerprint(node)}"], [f"node1={HOST}:{node.port}"]
    call_command("addcluster", "lab", user=USER, store_key=str(file), node=nodes, host_key=pins, stdout=out, stderr=out)
    assert not contains_secret(out.getvalue() + "".join(capfd.readouterr()), secret)
    decrypted = credentials.decrypt(Cluster.objects.get(), credentials.KEY)
    assert keys.read(decrypted).public == keys.read(file.read_text()).public


@pytest.mark.slow
def test_credentials_cannot_be_added_or_changed_in_the_administration(superuser: Client, node: Node) -> None:
    wizard = WizardClient(superuser)
    wizard.to_finish(node)
    wizard.answer("finish", acts="no")
    stored = Credential.objects.get()
    assert superuser.get(reverse("admin:clusters_credential_add")).status_code == 403
    assert (
        superuser.post(reverse("admin:clusters_credential_change", args=[stored.pk]), {"name": "x"}).status_code == 403
    )


def _fingerprint(node: Node) -> str:
    return keys.fingerprint(node.host_key)


def _dump(table: str) -> str:
    with connection.cursor() as cursor:
        cursor.execute("SELECT * FROM " + connection.ops.quote_name(table))  # noqa: S608 (a name from the schema)
        rows = cursor.fetchall()
    return repr([[bytes(value) if isinstance(value, memoryview) else value for value in row] for row in rows])


def test_an_error_report_does_not_contain_the_key(
    superuser: Client, node: Node, secret: list[str], settings: Settings
) -> None:
    wizard = WizardClient(superuser)
    wizard.to_key(node)
    superuser.raise_request_exception = False
    settings.CREDENTIAL_KEYS_FILE = None  # causes an unexpected error
    answer = wizard.answer("key", how="paste", private_key=(node.folder / "id").read_text())
    assert answer.status_code == 500
    request = answer.wsgi_request
    report = ExceptionReporter(request, *answer.exc_info).get_traceback_text()
    assert "TypeError" in report
    assert not contains_secret(report, secret)
