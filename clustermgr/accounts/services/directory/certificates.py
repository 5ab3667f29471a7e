"""Looks at the certificate of a directory server for the test of the connection.

The LDAP library reports each refused certificate as "Can't contact LDAP server". Python's TLS gives the reason.
"""

import socket
import ssl
from datetime import UTC, datetime

from django.utils.translation import gettext as _

from clustermgr.accounts.domain.directories import Server
from clusters.contract.certificates import verifying_context

STARTTLS_REQUEST = b"\x30\x1d\x02\x01\x01\x77\x18\x80\x161.3.6.1.4.1.1466.20037"  # RFC 4511, 4.14.1
STARTTLS_ACCEPTED = b"\x0a\x01\x00"  # the result code "success"
# OpenSSL's codes.
EXPIRED = 10
WRONG_HOST = 62
WRONG_ADDRESS = 64


def examine(connection: socket.socket, server: Server, ca_certificate: str) -> tuple[bool, str]:
    """Return whether the certificate can be trusted, and a text about it. No password is sent."""
    context = verifying_context(ca_certificate)
    host = server.host.strip("[]")
    try:
        if server.uses_starttls:
            connection.sendall(STARTTLS_REQUEST)
            if STARTTLS_ACCEPTED not in connection.recv(4096):
                return False, _(
                    "The server does not offer STARTTLS on this port. Give it a certificate, or use ldaps://."
                )
        with context.wrap_socket(connection, server_hostname=host) as encrypted:
            last_day = str((encrypted.getpeercert() or {})["notAfter"])
    except ssl.SSLCertVerificationError as error:
        return False, _distrust(error, host)
    except TimeoutError:
        return False, _("The directory did not respond within 3 seconds.")
    except OSError:
        return False, _("The server does not offer encryption in this way. Use ldaps:// for port 636, ldap:// for 389.")
    until = datetime.fromtimestamp(ssl.cert_time_to_seconds(last_day), UTC)
    return True, _("The certificate is trusted and valid until %(date)s.") % {"date": f"{until:%Y-%m-%d}"}


def _distrust(error: ssl.SSLCertVerificationError, host: str) -> str:
    if error.verify_code == EXPIRED:
        return _("The certificate of the server has expired. Renew it.")
    if error.verify_code in (WRONG_HOST, WRONG_ADDRESS):
        return _("The certificate is not for %(host)s. Enter the server by the name in its certificate.") % {
            "host": host
        }
    text = _("The certificate is not trusted (%(reason)s). Enter the certificate of the authority that issued it.")
    return text % {"reason": error.verify_message}
