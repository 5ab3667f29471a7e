"""The medium of a clone. tests/lab/guest shows what cloud-init does with it."""

import json
from base64 import b64decode, b64encode
from io import BytesIO

import pytest
from pycdlib import PyCdlib

from clustermgr.backends.cloud_init import clone_medium, seed_medium

ORIGINAL = seed_medium("web", "first", "alice", "ssh-ed25519 AAAA")


def read(medium, name):
    iso, content = PyCdlib(), BytesIO()
    iso.open_fp(BytesIO(b64decode(medium)))
    iso.get_file_from_iso_fp(content, joliet_path=f"/{name}")
    return json.loads(content.getvalue().removeprefix(b"#cloud-config"))


def test_a_clone_is_a_new_instance_that_is_set_up_before_its_network():
    meta_data = read(clone_medium("twin", "12-34", ORIGINAL), "meta-data")
    assert meta_data.items() > {"instance-id": "12-34", "local-hostname": "twin", "dsmode": "local"}.items()


def test_the_clone_of_a_clone_knows_the_first_account_and_both_originals():
    user_data = read(clone_medium("third", "12-34", clone_medium("twin", "second", ORIGINAL)), "user-data")
    assert user_data["users"] == read(ORIGINAL, "user-data")["users"]
    assert user_data["bootcmd"][0][-3:] == ["1234", "first", "second"]


@pytest.mark.parametrize("content", [b"", b"users: [bob]", b'{"users": [\xff'])
def test_no_account_is_created_from_the_medium_of_another_tool(content):
    assert read(clone_medium("twin", "12-34", b64encode(content).decode()), "user-data")["users"] == []
