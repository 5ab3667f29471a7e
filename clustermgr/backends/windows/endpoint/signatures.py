"""Finds the files of an endpoint that an administrator has signed. Writing them again would remove the signatures."""

from collections.abc import Mapping
from pathlib import Path

from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.text.text_files import NotText, text_of

SIGNATURE = "\n# SIG # Begin signature block"


def signed_files(folder: Path, texts: Mapping[str, str]) -> set[str]:
    """Return the names of the signed files. Raises Refused if one of them differs from its text, and OSError."""
    signed = set()
    for name, text in texts.items():
        path = folder / name
        if not path.is_file():
            continue
        try:
            code, signature, _ = text_of(path.read_bytes()).replace("\r\n", "\n").partition(SIGNATURE)
        except NotText:
            continue  # a damaged file has no valid signature
        if not signature:
            continue
        if code.rstrip() != text.rstrip():
            raise Refused(say("endpoint-file-signed", name=name))
        signed.add(name)
    return signed
