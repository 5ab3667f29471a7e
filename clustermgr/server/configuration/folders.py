"""Finds the folders of the console's files and data, in a checkout and in an installed package."""

import os
from pathlib import Path

from clustermgr.server.configuration.environment import SettingError, text

PACKAGE = Path(__file__).resolve().parents[2]
CHECKOUT = PACKAGE.parent
DATABASE_FILE, SECRET_KEY_FILE, AUDIT_KEYS_FILE = "console.sqlite3", "secret-key", "audit-keys"  # in `data()`
DATABASE_IN_USE_FILE, MOVED_DATABASE_FILE = "database-in-use", f"{DATABASE_FILE}.moved"  # likewise
OWN_SETTINGS = "clustermgr.settings"  # other settings may keep the data elsewhere


def is_checkout() -> bool:
    """Whether the console runs from a checkout; the installed package has its templates inside `clustermgr`."""
    return not (PACKAGE / "templates").is_dir()


def files() -> Path:
    """Return the folder that holds `templates`, `static` and `locale`."""
    return CHECKOUT if is_checkout() else PACKAGE


def data() -> Path:
    """Return the folder of the database, the keys and the collected static files. Raises SettingError."""
    if chosen := text("CLUSTERMGR_VAR_DIR"):
        return Path(chosen).expanduser().absolute()
    if is_checkout():
        return CHECKOUT / "var"
    # The XDG specification says that relative paths are ignored.
    shared = os.environ.get("XDG_DATA_HOME", "")
    try:
        home = Path(shared) if Path(shared).is_absolute() else Path.home() / ".local" / "share"
    except RuntimeError as error:
        raise SettingError("CLUSTERMGR_VAR_DIR: name a folder for the data, because this user has no home") from error
    return home / "clustermgr"
