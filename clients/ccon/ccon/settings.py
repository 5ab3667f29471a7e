"""Address, token and cluster: from the options, the environment and the file that `ccon login` writes."""

from __future__ import annotations

import ipaddress
import json
import os
import re
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from typing import Any
from urllib.parse import urlsplit

from ccon.errors import Failure, WrongUse
from ccon.files import settings_file, write_private
from ccon.text_files import file_text


@dataclass(frozen=True)
class Settings:
    """Which console is used, and how."""

    url: str = ""
    token: str = field(default="", repr=False)
    cluster: str = ""
    ca_file: str = ""


def load(options: Mapping[str, Any]) -> Settings:
    """Return the settings. A stored token is only used for the address that it was stored with."""
    url = variable("CCON_URL")
    saved = Settings() if url and variable("CCON_TOKEN") else _saved()
    url = address(url) if url else saved.url
    if url != saved.url:
        saved = Settings()
    return Settings(
        url,
        token_of_environment(url) or saved.token,
        options.get("cluster") or variable("CCON_CLUSTER") or saved.cluster,
        options.get("ca-file") or variable("CCON_CA_FILE") or saved.ca_file,
    )


def save(settings: Settings) -> None:
    try:
        write_private(settings_file(), asdict(settings))
    except OSError as error:
        raise Failure("settings-not-saved", f"{settings_file()} cannot be written: {error.strerror}.") from error


def variable(name: str) -> str:
    return _trimmed(os.environ.get(name, ""))


def token_of_environment(url: str) -> str:
    """Return CCON_TOKEN, unless CCON_URL names another console."""
    is_for_other = variable("CCON_URL") and address(variable("CCON_URL")) != url
    return "" if is_for_other else token(variable("CCON_TOKEN"))


def token(text: str) -> str:
    """Return a token as it was pasted, without spaces and quotes. An error never shows it."""
    text = re.sub(r"(?i)^bearer\s+", "", _trimmed(text))
    if not re.fullmatch(r"[!-~]*", text):
        raise WrongUse("The token contains spaces or special characters.", "Copy it again; it begins with ccon_.")
    return text


def address(text: str) -> str:
    """Return the address of a console in one spelling, without the path of the API."""
    text = _trimmed(text)
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
        host, port = (parts.hostname or "").encode("idna").decode(), parts.port
    except ValueError:
        host = ""
    if not re.fullmatch(r"[\w.:-]+", host) or "@" in parts.netloc or not re.fullmatch(r"[!-~]*", parts.path):
        raise WrongUse("The address of the console is not valid.", "Write it like https://console.example.")
    if parts.scheme != "https" and not (parts.scheme == "http" and is_loopback(host)):
        raise WrongUse("The address must begin with https://, or others can read the token on the network.")
    place = f"[{host}]" if ":" in host else host
    if port not in (None, 443 if parts.scheme == "https" else 80):
        place += f":{port}"
    return f"{parts.scheme}://{place}{re.sub(r'(/api(/v1)?)?/*$', '', parts.path, count=1)}"


def is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _trimmed(text: str) -> str:
    return text.strip().strip("\"'\ufeff").strip()


def _saved() -> Settings:
    path = settings_file()
    try:
        stored = json.loads(file_text(path))
        is_public = os.name != "nt" and path.stat().st_mode & 0o077
        url, secret, cluster, ca_file = (stored.get(name, "").strip() for name in asdict(Settings()))
    except FileNotFoundError:
        return Settings()
    except (OSError, ValueError, AttributeError, WrongUse) as error:
        raise WrongUse(f"{path} cannot be read.", "Run: ccon login") from error
    if is_public:
        raise WrongUse(f"Other users have access to {path}, which contains your token.", f"Run: chmod 600 {path}")
    return Settings(address(url), token(secret), cluster, ca_file)
