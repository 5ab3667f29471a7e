"""The certificate authorities for connections that use the library requests, which ignores those of the system."""

import os
import re
import ssl
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import cache
from pathlib import Path

lazy import requests

from clusters.contract.certificates import as_trust_anchors
from clusters.contract.text_files import NotText, guess_text
from clusters.credentials.urllib3_internals import check_as_before_python_3_13

CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[\w\s+/=]+-----END CERTIFICATE-----", re.ASCII)
HASHED_NAME = "????????.[0-9]*"  # OpenSSL reads only such files from a folder


@contextmanager
def trusted_bundle() -> Iterator[str]:
    """Provide the path for `verify`: the authorities of the system, and those that requests would use.

    `REQUESTS_CA_BUNDLE` replaces both. The files are read each time, so a new authority needs no restart.
    """
    check_as_before_python_3_13()
    chosen = os.environ.get("REQUESTS_CA_BUNDLE")
    system = ssl.get_default_verify_paths()
    usual = os.environ.get("CURL_CA_BUNDLE") or requests.utils.DEFAULT_CA_BUNDLE_PATH
    places = [chosen] if chosen else filter(None, (system.cafile, system.capath, usual))
    certificates = dict.fromkeys(one for place in places for one in _certificates_in(Path(place)))
    content = as_trust_anchors("\n".join(certificates)).encode()
    with ExitStack() as stack:
        try:
            bundle = Path(stack.enter_context(tempfile.TemporaryDirectory()), "authorities.pem")
            if chosen and not Path(chosen).is_dir():
                content += Path(chosen).read_bytes()  # it may have other forms that OpenSSL reads
            bundle.write_bytes(content)
        except OSError:  # a full disk must not stop alerts
            bundle = Path(chosen or system.cafile or usual)
        yield str(bundle)


def _certificates_in(place: Path) -> Iterator[str]:
    files = place.glob(HASHED_NAME) if place.is_dir() else [place]
    for file in files:
        with suppress(OSError, NotText):
            yield from filter(_is_readable, CERTIFICATE.findall(guess_text(file.read_bytes()).text))


@cache
def _is_readable(certificate: str) -> bool:
    """Check one certificate, because OpenSSL refuses a whole bundle that has a damaged one."""
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=certificate)
    except ssl.SSLError:
        return False
    return True
