"""`addcluster` adds a Windows cluster in the steps of the wizard."""

import getpass
import re
import sys
from io import BytesIO, StringIO, TextIOWrapper

import pytest
from django.core.management import CommandError, call_command

from clusters.credentials import of_clusters as credentials
from clusters.models import Cluster
from tests.connections.windows.wizard import thumbprint
from tests.winlab.lab import USER


def piped(text, encoding="utf-8"):
    return TextIOWrapper(BytesIO(text.encode(encoding)))


@pytest.fixture
def add(db, windows, monkeypatch):
    """Return a function that runs the command with the password on standard input, and returns its output."""

    def run(*arguments, node="N1.contoso.test", password=None):
        monkeypatch.setattr(sys, "stdin", password or piped(f"{windows.password}\r\n", "utf-16"))
        output = StringIO()
        usual = ("lab", "--backend", "windows", "--node", node, "--user", USER)
        call_command("addcluster", *usual, *map(str, arguments), stdout=output, stderr=output)
        return output.getvalue()

    return run


def error_of(run, *arguments, **options):
    with pytest.raises(CommandError) as caught:
        run(*arguments, **options)
    return str(caught.value)


@pytest.mark.slow
def test_actions_are_allowed_only_with_their_option(add):
    assert "read-only access" not in add("--http", "--acts")
    assert Cluster.objects.get().options["acts"] is True


@pytest.mark.slow
def test_thumbprints_are_confirmed_before_the_password_is_sent(add, windows):
    first = re.findall(r"--thumbprint \w+", error_of(add))
    assert (first, windows.total("logons")) == ([f"--thumbprint {thumbprint(windows.nodes['N1'])}"], 0)
    others = re.findall(r"--thumbprint \w+", error_of(add, *first[0].split()))
    assert (len(others), windows.nodes["N2"].logons, Cluster.objects.count()) == (2, 0, 0)
    output = add(*" ".join(first + others).split())
    assert "Found: LAB, Windows Server 2025, 3 nodes, 2 roles." in output
    cluster = Cluster.objects.get()
    assert (cluster.name, cluster.options["acts"], cluster.options["endpoint"]) == ("LAB", False, "")
    assert cluster.options["nodes"]["N3"]["fingerprint"] == windows.nodes["N3"].certificate.fingerprint
    assert credentials.decrypt(cluster, "password") == windows.password
    assert windows.password not in output


@pytest.mark.slow
def test_authority_endpoint_and_a_password_file_from_powershell(add, windows, tmp_path):
    windows.password = " pässword 1 "
    (tmp_path / "ca.pem").write_text(windows.sign_certificates())
    (tmp_path / "password").write_bytes(f"{windows.password}\r\n".encode("utf-16"))
    add("--authority", tmp_path / "ca.pem", "--endpoint", "--password-file", tmp_path / "password")
    options = Cluster.objects.get().options
    assert (options["authority"], options["endpoint"]) == (windows.authority.pem, "WsfcConsole")


@pytest.mark.slow
def test_http_with_another_address_and_a_prompt(add, windows, dns, monkeypatch):
    del dns["n2.contoso.test"]
    terminal, address = StringIO(), windows.nodes["N2"].address
    terminal.isatty = lambda: True
    monkeypatch.setattr(getpass, "getpass", lambda prompt: windows.password)
    add("--node", f"n2={address}", "--name", "Rotterdam", node="http://N1.contoso.test:5985/wsman", password=terminal)
    cluster = Cluster.objects.get()
    assert (cluster.name, cluster.options["transport"]) == ("Rotterdam", "http")
    assert cluster.options["nodes"]["N2"] == {"host": address, "port": 5985}


@pytest.mark.slow
def test_a_script_that_repeats_a_wrong_password_sends_it_once(add, windows):
    assert "Windows refused the account" in error_of(add, "--http", password=piped("wrong"))
    assert "--retry-password" in error_of(add, "--http", password=piped("wrong"))
    assert windows.total("refused_logons") == 1
    windows.password = "wrong"
    assert "LAB was added." in add("--http", "--retry-password")


@pytest.mark.thorough
def test_failed_tests_add_nothing_without_unseen(add, windows):
    windows.nodes["N2"].denied = {"hyperv"}
    assert "Some tests failed" in error_of(add, "--http")
    assert not Cluster.objects.exists()
    assert "Add-LocalGroupMember -SID S-1-5-32-578" in add("--http", "--unseen")


def test_a_cluster_that_does_not_respond_is_added_with_unseen_and_named_nodes(add, windows):
    windows.nodes["N1"].stop_service()
    assert "Start-Service WinRM" in error_of(add, "--http")
    assert "--node NAME=HOST" in error_of(add, "--http", "--unseen")
    add("--http", "--unseen", node="N1=n1.contoso.test")
    assert Cluster.objects.get().options["nodes"] == {"N1": {"host": "n1.contoso.test", "port": 5985}}


@pytest.mark.slow
def test_check_stores_nothing(add):
    assert "Read the event logs: passed on 3 of 3 nodes" in add("--http", "--check")
    assert not Cluster.objects.exists()


@pytest.mark.slow
def test_check_of_a_stored_cluster_sends_a_refused_password_once(stored, windows):
    windows.password = "changed"
    for _ in range(2):
        error_of(call_command, "addcluster", "lab", "--check", stdout=StringIO())
    assert (windows.total("refused_logons"), credentials.first_error(stored).code) == (1, "password-blocked")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("arguments", "cause"),
    [
        (["--password", "S3cret!"], "Use --password-file."),
        (["--agent", "--jump", "gate"], "not for Windows clusters: --agent, --jump."),
        (["--backend", "pacemaker", "--http"], "need --backend windows: --http."),
        (["--node", "n2.contoso.test"], "NAME=HOST"),
        (["--thumbprint", "12"], "40 or 64 characters"),
        (["--authority", __file__], "contains no certificate"),
        (["--http", "--password-file", "/nowhere"], "/nowhere cannot be read"),
        (["--http", "--node", "N9=n2.contoso.test"], "no node N9. Its nodes are: N1, N2, N3."),
    ],
)
def test_wrong_options_are_named(add, arguments, cause):
    error = error_of(add, *arguments)
    assert cause in error
    assert "S3cret!" not in error
