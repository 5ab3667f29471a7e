"""Creates the keys for sessions and for the audit log, at the first start, in files that only their owner can read."""

import hmac
import os
import secrets
from pathlib import Path

from clustermgr.environment import SettingError

_BYTES = 48
_MIN_AUDIT_KEY = 32  # characters


def read_or_create(path: Path) -> str:
    """Return the secret key in the file. If there is no file, create it."""
    try:
        return path.read_text(encoding="ascii").strip()
    except FileNotFoundError:
        _write_once(path, secrets.token_urlsafe(_BYTES))
    return path.read_text(encoding="ascii").strip()


def audit_keys(given: str, path: Path, secret_key: str) -> list[str]:
    """Return the given keys, or those in the file. A new file keeps its key when the secret key is replaced.

    Raises SettingError.
    """
    if not given and not path.exists():
        _write_once(path, hmac.digest(secret_key.encode(), b"audit log", "sha256").hex())
    keys = (given or path.read_text(encoding="ascii", errors="replace")).replace(",", " ").split()
    if not keys or min(map(len, keys)) < _MIN_AUDIT_KEY:
        place = "CLUSTERMGR_AUDIT_KEYS" if given else path
        raise SettingError(f"{place}: each key of the audit log needs at least {_MIN_AUDIT_KEY} characters")
    return keys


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
