"""What is replaced in the tables of a recording, and what stays."""

import json
import re
from ipaddress import IPv4Address, IPv4Network, IPv6Address, ip_address
from pathlib import Path
from random import Random

import pytest

from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.backends.windows.selftest.anonymising.ip_addresses import IpAddresses
from clustermgr.backends.windows.tables import Table, parse_table

ROWS = sorted((Path(__file__).parent.parent / "rows").glob("*.json"))
GUID = "{5C0FFEE1-1234-4ABC-8DEF-0123456789AB}"


def anonymous(table, anonymiser=None, **row):
    """Return one anonymised row."""
    return (anonymiser or Anonymiser([])).table(Table(table, tuple(row), [list(row.values())])).rows()[0]


def real_tables():
    """Return what the module has written in a real PowerShell."""
    return [parse_table(json.dumps(table)) for path in ROWS for table in json.loads(path.read_text(encoding="utf-8"))]


def test_nothing_private_survives_in_the_output_of_the_module():
    anonymiser = Anonymiser([])
    text = json.dumps([anonymiser.table(table).values for table in real_tables()], ensure_ascii=False).casefold()
    private = "web sql prod files amsterdam utrecht contoso spooler debian team hall plans n1 n2 c1 volume1 🚀 ü 00155d"
    assert [word for word in private.split() if re.search(rf"(?<![a-z0-9]){word}", text)] == []
    assert "-0000-4000-8000-" not in text
    assert not re.search(r"\b10\.[01]\.[012]\.\d", text)


@pytest.mark.slow_variants
@pytest.mark.parametrize("secret", ["Payroll", "20481234", "203.0.113.77", "Åkesson", "Online"])
def test_a_secret_in_any_column_is_replaced_unless_the_column_allows_its_form(secret):
    columns = {(table.name, column) for table in real_tables() for column in table.columns} | {("new", "Column")}
    kept = {column for table, column in columns if secret in str(anonymous(table, **{column: secret}))}
    assert kept <= {
        "Payroll": {"Name", "Table", "Names", "EventProperty", "FaultState", "ErrorId"},  # Windows chooses these
        "Online": {"Name", "Table", "Names", "EventProperty", "FaultState", "ErrorId"},
        "20481234": {
            "Id", "StatusInformation", "ResourceSpecificData1", "LastOperationStatusCode", "IPv6PrefixLengths", "Size",
            "FreeSpace", "TotalSize", "FileSize", "SizeOfSystemFiles", "MemoryUsage", "MemoryCapacity", "MemoryStartup",
            "MemoryMinimum", "MemoryMaximum", "UpTime", "OperationalStatus", "ReadBytesPersec", "WriteBytesPersec",
            "BytesReceivedPersec", "BytesSentPersec", "Timestamp_Sys100NS",
            "AllocatedSize", "FootprintOnPool", "BytesProcessed", "BytesTotal",
        },
    }.get(secret, set())  # fmt: skip
    names = {table for table, column in columns if column == "Name" and anonymous(table, Name=secret)["Name"] == secret}
    assert names <= {"cluster"}


@pytest.mark.parametrize(
    ("original", "expected"),
    [
        (r"C:\ClusterStorage\Volume1\hr\hr 2.vhdx", r"C:\ClusterStorage\X1\x2\x2 x3.vhdx"),
        ("--?-C:-ClusterStorage-Volume1-hr.vhdx", "--?-C:-ClusterStorage-X1-x2.vhdx"),
        (r"\\files.contoso.com\hr$", r"\\x1.x2.x3\x4$"),
        (r"CONTOSO\anna", r"X1\x2"),
        ("([Sales or Stock] or [b]) and ([sales])", "([X1 x2 X3] or [x4]) and ([x1])"),
        ("Site:Leiden", "Site:X1"),
        (GUID, "{00000001-AAAA-4AAA-8AAA-000000000001}"),
        ("at 12:30:45", "x1 x2:x3:x4"),
        ("", ""),
    ],
)
def test_names_keep_their_structure(original, expected):
    assert Anonymiser([]).pseudonyms.name(original) == expected


def test_a_word_has_the_same_pseudonym_in_every_table_and_letter_case():
    anonymiser = Anonymiser([])
    node = anonymous("nodes", anonymiser, Name="HV01", NodeInstanceID=GUID)
    event = anonymous("log", anonymiser, Computer="hv01.contoso.com", Names=["Id"], Values=[GUID.strip("{}").lower()])
    assert event["Computer"].startswith(node["Name"].lower() + ".")
    assert event["Values"] == [node["NodeInstanceID"].strip("{}").lower()]


def test_sentences_and_command_lines_become_one_word():
    assert anonymous("machines", Notes="Password: hunter2!")["Notes"] == "text1"
    assert anonymous("parameters", Setting=r"C:\app.exe /password:a$b")["Setting"] == "text1"
    assert anonymous("cluster", Name="Description", Value="Call 0612345678") == {
        "Name": "Description",
        "Value": "text1",
    }


def test_data_of_events_stay_only_if_they_are_codes():
    names = ["ErrorCode", "NewState", "VmName", "Reason", "Status"]
    values = ["0x80070005", "Online", "4711", "The disk of payroll is full", "payroll", "5"]
    assert anonymous("log", Names=names, Values=values)["Values"] == ["0x80070005", "Online", "x1", "text2", "x3", "x4"]


def test_only_resource_types_of_microsoft_stay():
    assert anonymous("resources", Type="Virtual Machine Configuration")["Type"] == "Virtual Machine Configuration"
    assert anonymous("resources", Type="Contoso Billing")["Type"] == "X1 X2"


def test_a_value_of_an_unexpected_type_is_left_out():
    assert anonymous("nodes", FaultDomain={"value": ["Site:Leiden"]}) == {"FaultDomain": None}


@pytest.mark.parametrize("seed", range(20))
def test_addresses_stay_in_their_subnets_and_ranges(seed):
    random = Random(seed)
    start = random.choice([0x0A000000, 0xC0A80000, 0x91610000]) + random.getrandbits(16)
    network = IPv4Network((start, random.randint(18, 29)), strict=False)
    addresses = IpAddresses(random.randbytes(32), [network])
    replaced = IPv4Network((addresses.replace(network.network_address), network.prefixlen))  # refuses bits of a host
    inside, outside = network[random.randrange(network.num_addresses)], network.broadcast_address + 1
    assert replaced != network
    assert addresses.replace(inside) in replaced
    assert addresses.replace(outside) not in replaced
    assert replaced.is_private or not network.is_private


def test_addresses_with_a_meaning_keep_it():
    replace = IpAddresses(b"key", []).replace
    assert replace(ip_address("::")) == IPv6Address("::")
    assert replace(IPv4Address("169.254.3.4")).is_link_local
    assert replace(own := IPv6Address("fe80::215:5dff:fe01:203")).is_link_local
    assert replace(own) != own
