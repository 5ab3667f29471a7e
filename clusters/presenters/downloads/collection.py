"""Packs the Ansible collection in the format of `ansible-galaxy collection build`, without Ansible."""

import json
from hashlib import sha256
from pathlib import PurePosixPath

lazy import yaml

from clusters.presenters.downloads.archives import as_tar_gz, read_folder

FORMAT = 1
OPTIONAL = ("license_file", "repository", "documentation", "homepage", "issues")


def pack() -> bytes:
    files = read_folder("clients/ansible")
    info = _collection_info(files.pop("galaxy.yml"))
    folders = sorted({str(folder) for path in files for folder in PurePosixPath(path).parents})
    entries = [*map(_folder_entry, folders), *(_file_entry(path, content) for path, content in files.items())]
    listing = _json(files=entries)
    manifest = _json(collection_info=info, file_manifest_file=_file_entry("FILES.json", listing))
    return as_tar_gz({"MANIFEST.json": manifest, "FILES.json": listing, **files}, folders[1:])  # without "."


def _collection_info(galaxy: bytes) -> dict[str, object]:
    given = {name: value for name, value in yaml.safe_load(galaxy).items() if value and name != "build_ignore"}
    return {"dependencies": {}, **dict.fromkeys(OPTIONAL), **given}


def _folder_entry(path: str) -> dict[str, object]:
    return {"name": path, "ftype": "dir", "chksum_type": None, "chksum_sha256": None, "format": FORMAT}


def _file_entry(path: str, content: bytes) -> dict[str, object]:
    digest = sha256(content).hexdigest()
    return {"name": path, "ftype": "file", "chksum_type": "sha256", "chksum_sha256": digest, "format": FORMAT}


def _json(**fields: object) -> bytes:
    return json.dumps({**fields, "format": FORMAT}, indent=1).encode()
