"""Packs the PowerShell module. Each version has a folder with its number, so that several can be installed."""

import re

from clusters.presenters.downloads.archives import as_zip, read_file, read_folder

SOURCE = "clients/powershell/ClusterConsole"
MANIFEST = "ClusterConsole.psd1"
FORMER_SOURCE = "clients/powershell/1.2.0/ClusterConsole"  # as it was released, so never change it
FORMER_NUMBER = "0.1.0"  # in its manifest
COMPATIBLE_NUMBERS = ("1.4.0", "1.5.0", "1.6.0")
"""Released versions whose scripts run with the present module. Such a script may pin the number, or name its folder."""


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
    files = {f"ClusterConsole/{MANIFEST}": manifest}
    for offered in (*COMPATIBLE_NUMBERS, version):
        files |= _numbered_as(offered)
    return files


def _numbered_as(version: str) -> dict[str, bytes]:
    """Return the present module in the folder of that version. PowerShell requires the same number in its manifest."""
    folder = f"ClusterConsole/{version}/"
    files = read_folder(SOURCE, folder)
    present_line = f"ModuleVersion = '{number()}'".encode()
    wanted_line = f"ModuleVersion = '{version}'".encode()
    files[folder + MANIFEST] = files[folder + MANIFEST].replace(present_line, wanted_line)
    return files
