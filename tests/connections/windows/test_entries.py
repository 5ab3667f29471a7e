"""Addresses, accounts, thumbprints and certificate files are accepted as people have them."""

import pytest
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, pkcs7
from django.core.exceptions import ValidationError

from clustermgr.connections.presenters.windows_findings import CHECKS
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows import members
from clustermgr.connections.services.windows.authorities import authority_names, read_authority
from clustermgr.connections.services.windows.entries import Place, parse_account, parse_place, parse_thumbprint
from clusters.contract.member_checks import Member, Membership
from clusters.domain.messages import say
from tests.winlab.server import certificates

DIGITS = "4f1c09a27b6ed83015c4e99b62d73a0f88b1c56d"


@pytest.mark.parametrize(
    ("text", "place"),
    [
        (" HV01.Corp.Example. ", Place("hv01.corp.example")),
        ("hv01:22", Place("hv01", 22)),
        ("local", Place("local")),
        ("\\\\HV01\\", Place("hv01")),
        ('"10.0.0.1:443"\u200e', Place("10.0.0.1", 443)),
        ("FD00::1", Place("fd00::1")),
        ("HTTPS://[fd00::1]:5986/WSMan?PSVersion=5.1", Place("fd00::1", 5986, "https")),
        ("http://hv01/", Place("hv01", None, "http")),
    ],
)
def test_addresses(text, place):
    assert parse_place(text) == place


@pytest.mark.parametrize(
    "text",
    ["", "https://", "hv 01", "hv01:0", "a..b", "10.0.0.256", "ssh://hv01", "hv01/admin", "https://a:S3cret@hv01"],
)
def test_wrong_addresses(text):
    with pytest.raises(ValidationError) as caught:
        parse_place(text)
    assert "S3cret" not in str(caught.value)


@pytest.mark.parametrize(
    ("text", "account"),
    [
        (" CORP\\svc-console ", "CORP\\svc-console"),
        ("CORP \\\\ José van Dijk", "CORP\\José van Dijk"),
        ("'corp/o'neil'", "corp\\o'neil"),
        ("Console@Corp.Example", "Console@Corp.Example"),
        (".\\Administrator", "Administrator"),
    ],
)
def test_accounts(text, account):
    assert parse_account(text) == account


@pytest.mark.parametrize("text", ["", "CORP\\", "\\me", "a\\b\\c", "me@", "CORP\\me@corp", "a\nb", "a" * 300])
def test_wrong_accounts(text):
    with pytest.raises(ValidationError):
        parse_account(text)


@pytest.mark.parametrize(
    "text",
    [
        f"    CertificateThumbprint = {DIGITS.upper()}",
        f"Thumbprint : {DIGITS}",
        "\u200e" + bytes.fromhex(DIGITS).hex(" "),
        "SHA1 Fingerprint=" + bytes.fromhex(DIGITS).hex(":"),
    ],
)
def test_thumbprints(text):
    assert parse_thumbprint(text) == DIGITS


def test_an_authority_is_read_from_every_usual_file_and_without_a_private_key():
    authority = certificates.authority("Corp CA")
    key = authority.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    files = [
        authority.public.public_bytes(Encoding.DER),
        authority.pem.replace("\n", "\r\n").encode("utf-16"),
        key + authority.pem.encode(),
        *(pkcs7.serialize_certificates([authority.public], encoding) for encoding in (Encoding.DER, Encoding.PEM)),
    ]
    assert {read_authority(raw) for raw in files} == {authority.pem}
    assert authority_names(authority.pem) == "Corp CA"


@pytest.mark.parametrize(
    ("port", "protocol", "used"),
    [(None, "https", 5986), (5986, "http", 5985), (5985, "https", 5986), (443, "https", 443)],
)
def test_the_usual_port_follows_the_protocol(port, protocol, used):
    assert members.with_first_node(WizardDraft(""), Place("hv01"), protocol, port).nodes()["hv01"]["port"] == used


def test_a_cluster_cannot_name_hosts_elsewhere():
    names = ("HV01", "HV02", "other.example", "127.0.0.9", "2130706433", "0x7f000001", "<b>", "hv03:80")
    draft = members.with_first_node(WizardDraft(""), Place("hv01"), "https", None)
    found = members.with_membership(draft, Membership("C", tuple(map(Member, names)), "HV01"))
    assert [node["host"] for node in found.nodes().values()] == ["hv01", "hv02"]


def test_an_account_stays_one_text_in_a_command():
    command = CHECKS.problem(say("check-cluster-right-missing", node="N1", user="CORP\\o'neil’ $(x)")).command
    assert command == "Grant-ClusterAccess -User 'CORP\\o''neil’’ $(x)' -ReadOnly"
