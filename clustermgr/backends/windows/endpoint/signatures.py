"""Finds the files of an endpoint that an administrator has signed. Writing them again would remove the signatures."""

from collections.abc import Mapping
from pathlib import Path

from clusters.contract.backend import Refused
from clusters.domain.messages import say

SIGNATURE = "\n# SIG # Begin signature block"


def signed_files(folder: Path, texts: Mapping[str, str]) -> set[str]:
    """Return the names of the signed files. Raises Refused if one of them differs from its text, and OSError."""
    signed = set()
    for name, text in texts.items():
        path = folder / name
        if not path.is_file():
            continue
        code, signature, _ = path.read_text(encoding="utf-8-sig", errors="replace").partition(SIGNATURE)
        if not signature:
            continue
        if code.rstrip() != text.rstrip():
            raise Refused(say("endpoint-file-signed", name=name))
        signed.add(name)
    return signed
