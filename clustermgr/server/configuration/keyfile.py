"""Creates the keys for sessions and for the audit log, at the first start, in files that only their owner can read."""

import hmac
import os
import re
import secrets
from contextlib import suppress
from pathlib import Path

from clustermgr.server.configuration.environment import SettingError
from clusters.contract.text_files import NotText, guess_text

_BYTES = 48
_MIN_AUDIT_KEY = 32  # characters
_AS_CREATED = re.compile(rb"[!-~\n]*")  # each start reads this file, and the reader is slow to load
_MARKED_FORMS = (("utf-8", b""), ("utf-16-le", b""), ("utf-16-be", b""), ("utf-16-be", b"\0"))  # \0: half a line end


def read_or_create(path: Path) -> str:
    """Return the secret key in the file. If there is no file, create it. Raises SettingError."""
    if not path.exists():
        _write_once(path, secrets.token_urlsafe(_BYTES))
    raw = path.read_bytes()
    with suppress(NotText):
        # Any ASCII is a key, also with control characters: sessions may be signed with it.
        text = raw.decode("ascii") if raw.isascii() else guess_text(raw).text
        if key := re.sub(r"\r\n?", "\n", text).strip():
            return key
    raise SettingError(f"{path}: the file contains no key. Copy it again, or delete it to get a new key")


def audit_keys(given: str, path: Path, secret_key: str) -> list[str]:
    """Return the given keys, or those in the file. A new file keeps its key when the secret key is replaced.

    Raises SettingError.
    """
    if not given and not path.exists():
        _write_once(path, hmac.digest(secret_key.encode(), b"audit log", "sha256").hex())
    try:
        keys = _keys_in(given) if given else _keys_in_file(path.read_bytes())
    except NotText as error:
        raise SettingError(f"{path}: {error}. Save the file as UTF-8, with one key on each line") from None
    if not keys:
        place = "CLUSTERMGR_AUDIT_KEYS" if given else path
        raise SettingError(f"{place}: each key of the audit log needs at least {_MIN_AUDIT_KEY} characters")
    return keys


def _keys_in_file(raw: bytes) -> list[str]:
    """Return the keys, followed by those that only verify. Raises NotText.

    Entries may be sealed with a key that was read as ASCII, with the byte order mark as a part of it. They stay valid
    when the file is saved in another encoding, or gets a new first line.
    """
    as_ascii = _keys_in(raw.decode("ascii", "replace"))
    try:
        keys = as_ascii if _AS_CREATED.fullmatch(raw) else _keys_in(guess_text(raw).text)
    except NotText:
        if not as_ascii:
            raise
        keys = []
    marked = (f"\ufeff{key}".encode(encoding) + end for key in keys for encoding, end in _MARKED_FORMS)
    return list(dict.fromkeys([*keys, *as_ascii, *(form.decode("ascii", "replace") for form in marked)]))


def _keys_in(text: str) -> list[str]:
    """Return the keys, or none if one is too short."""
    keys = text.replace(",", " ").split()
    return keys if all(len(key) >= _MIN_AUDIT_KEY for key in keys) else []


def _write_once(path: Path, secret: str) -> None:
    """Write the complete file, unless another process has written it at the same moment."""
    draft = path.with_name(f"{path.name}.{os.getpid()}")
    descriptor = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(descriptor, "w", encoding="ascii") as file:
        file.write(secret + "\n")
    # A link fails if the file exists. Renaming would replace a key that another process has just read.
    try:
        os.link(draft, path)
    except FileExistsError:
        pass
    finally:
        draft.unlink()
