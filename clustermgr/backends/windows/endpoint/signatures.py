"""Finds the files of an endpoint that an administrator has signed. Writing them again would remove the signatures."""

from collections.abc import Mapping
from pathlib import Path

from clusters.contract.backend import Refused
from clusters.contract.text_files import NotText, guess_text
from clusters.domain.messages import say

SIGNATURE = "\n# SIG # Begin signature block"


def signed_files(folder: Path, texts: Mapping[str, str]) -> set[str]:
    """Return the names of the signed files. Raises Refused if one of them differs from its text, and OSError."""
    signed = set()
    for name, text in texts.items():
        path = folder / name
        if not path.is_file():
            continue
        try:
            code, signature, _ = guess_text(path.read_bytes()).text.replace("\r\n", "\n").partition(SIGNATURE)
        except NotText:
            continue  # a damaged file has no valid signature
        if not signature:
            continue
        if code.rstrip() != text.rstrip():
            raise Refused(say("endpoint-file-signed", name=name))
        signed.add(name)
    return signed
