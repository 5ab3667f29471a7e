"""The program that asks a node, run on this computer, and the list of what it is asked."""

import os
import subprocess
from pathlib import Path
from xml.etree.ElementTree import Element, SubElement, parse

import pytest

from clustermgr.backends.pacemaker.libvirt.checks.migration_addresses import remote_uri, uri_of
from clustermgr.backends.pacemaker.libvirt.readings.mounts import read_mounts
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import PROGRAM, question, read_report
from clustermgr.backends.pacemaker.libvirt.xml.start_needs import start_needs
from tests.backends.pacemaker.libvirt.real_tools import needs_tools
from vms.domain.hardware import NeedKind
from vms.domain.needs.rule import ABSENT, PRESENT, StartNeed

VIRSH = """#!/bin/sh
case $* in
  *net-list*) printf 'lan\\nbroken\\n' ;;
  *'--network lan') echo "  <bridge name='lo'/>" ;;
  *'--network broken') echo "  <bridge name='absent0'/>" ;;
  *secret-list) echo ' 0a81f5b2-8403-7b23-c8d6-21ccc2f80d6f   ceph client.vms secret' ;;
  *) exit 1 ;;
esac
"""


def ask(folder, *needs):
    (folder / "virsh").write_text(VIRSH)
    (folder / "virsh").chmod(0o755)
    needs = [StartNeed(NeedKind(kind), str(name)) for kind, name in needs]
    environment = {"PATH": f"{folder}:{os.environ['PATH']}"}
    out = subprocess.check_output(PROGRAM, input=question(needs), text=True, env=environment, cwd=folder, timeout=30)
    return list(map(read_report(out, needs, ["node1"]).sightings.get, needs))


@pytest.mark.parametrize("name", ["plain", "two  words", "$(touch made)", 'it\'s "*"', "-rf", "größe"])
def test_any_name_is_only_text(name, tmp_path):
    file = tmp_path / name
    file.write_text("12345")
    (tmp_path / "link").symlink_to(file)
    asked = [(kind, path) for kind in ("file", "definition", "disk") for path in (file, tmp_path / "link")]
    *found, missing = ask(tmp_path, *asked, ("file", f"{file}-not/x"))
    assert all(found)
    assert (found[::2], found[0].identity, missing) == (found[1::2], "5", ABSENT)
    assert not (tmp_path / "made").exists()


def test_a_list_that_cannot_be_read_leaves_only_its_own_needs_unknown(tmp_path):
    expected = {
        ("network", "lan"): PRESENT,
        ("network", "broken"): ABSENT,
        ("link", "lo"): PRESENT,
        ("link", "absent0"): ABSENT,
        ("secret", "client.vms secret"): PRESENT,
        ("secret", "0A81F5B2-8403-7B23-C8D6-21CCC2F80D6F"): PRESENT,
        ("filter", "clean-traffic"): None,
        ("file", "/two\nlines"): None,
    }
    assert ask(tmp_path, *expected) == list(expected.values())


@pytest.mark.parametrize(("first", "second", "is_same"), [
    ("nfs4 files:/vms", "nfs FILES:/vms/", True),
    ("nfs4 files:/vms", "nfs4 files:/other", False),
    ("nfs4 node1:/vms", "nfs4 node1:/vms", False),
    ("fuse.glusterfs localhost:/vms", "fuse.glusterfs node1:vms", True),
    ("ext4 /dev/sdb", "ext4 /dev/sdb", False),
])  # fmt: skip
def test_a_file_system_is_recognized_on_another_node(first, second, is_same):
    lines = (rf"30 1 0:50 / /srv/all\040vms rw,relatime shared:1 - {what} rw" for what in (first, second))
    one, other = (read_mounts(line, str(boot), ["node1"])["/srv/all vms"] for boot, line in enumerate(lines))
    assert (one.identity == other.identity) is is_same


@pytest.mark.parametrize(("parameters", "uri"), [
    ({}, "qemu://b.example/system"),
    ({"hypervisor": "qemu://foo:9999/system", "migration_transport": "tcp"}, "qemu+tcp://b.example:9999/system"),
    ({"migration_network_suffix": "-fast", "migration_user": "vm"}, "qemu://vm@b-fast.example/system"),
    ({"remoteuri": "qemu+ssh://%n:22/system", "migration_user": "vm"}, "qemu+ssh://b.example:22/system"),
])  # fmt: skip
def test_the_uri_is_that_of_the_agent(parameters, uri):
    assert uri_of(remote_uri(parameters), "b.example") == uri


RELAX = "{http://relaxng.org/ns/structure/1.0}"
NO_NEEDS = (
    # In the guest or a container, only reported, or created by libvirt.
    "os/init", "os/root", "resource/partition", "target/@dir", "@tty", "mirror/", "graphics/@socket", "listen/@socket",
    "downscript", "nvram/@template", "nvram/source/@dir",
    # `host_parts` keeps these in doubt, unless libvirt creates the socket.
    "audio/", "source/@path", "filesystem/source/@socket", "memory/source/path", "shmem/", "pstore/",
)  # fmt: skip


def places_of_paths(element, definitions, place="", seen=()):
    for child in element:
        tag, name = child.tag.removeprefix(RELAX), child.get("name", "")
        if tag in ("element", "attribute"):
            yield from places_of_paths(child, definitions, f"{place}/{'@' * (tag == 'attribute')}{name}", seen)
        elif tag != "ref":
            yield from places_of_paths(child, definitions, place, seen)
        elif name.endswith("Path"):
            yield place
        elif name in definitions and name not in seen:
            yield from places_of_paths(definitions[name], definitions, place, (*seen, name))


@needs_tools
def test_each_path_in_the_schema_of_libvirt_is_a_need_or_known_to_be_none():
    files = (Path(f"/usr/share/libvirt/schemas/{name}common.rng") for name in ("domain", "storage"))
    definitions = {one.get("name"): one for file in files for one in parse(file).iter(f"{RELAX}define")}  # noqa: S314
    places = {
        one for one in places_of_paths(definitions["domain"], definitions) if not any(map(one.__contains__, NO_NEEDS))
    }
    assert len(places) > 30
    for place in places:
        path, _, attribute = place.removeprefix("/domain/").partition("/@")
        top = element = Element("domain")
        for tag in path.split("/"):
            element = SubElement(element, tag)
        element.text = element.attrib[attribute] = "/some/file"
        assert start_needs(top), place
