"""Packs the PowerShell module. Each version has a folder with its number, so that several can be installed."""

import re

from clusters.presenters.downloads.archives import as_zip, read_file, read_folder

SOURCE = "clients/powershell/ClusterConsole"
MANIFEST = "ClusterConsole.psd1"
FORMER_SOURCE = "clients/powershell/1.2.0/ClusterConsole"  # as it was released, so never change it
FORMER_NUMBER = "0.1.0"  # in its manifest


def number() -> str:
    """Return the version in the manifest of the present module."""
    found = re.search(r"ModuleVersion = '([\d.]+)'", read_file(f"{SOURCE}/{MANIFEST}").decode("ascii"))
    assert found
    return found[1]


def pack() -> bytes:
    return as_zip(_present_files())


def pack_with_former() -> bytes:
    """Return the present module and that of version 1.2.0. Alone, the former would hide one without such a folder."""
    return as_zip(_present_files() | read_folder(FORMER_SOURCE, f"ClusterConsole/{FORMER_NUMBER}/"))


def _present_files() -> dict[str, bytes]:
    """Scripts and earlier install lines expect a manifest above the folder of the version, so a second one is there."""
    version = number()
    manifest = read_file(f"{SOURCE}/{MANIFEST}").replace(b"RootModule = '", f"RootModule = '{version}/".encode())
    return {f"ClusterConsole/{MANIFEST}": manifest} | read_folder(SOURCE, f"ClusterConsole/{version}/")
