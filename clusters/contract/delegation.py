"""Whether Windows nodes may use the console's account to reach other servers: the second hop."""

from clusters.contract.access_checks import Options
from clusters.contract.member_checks import HTTPS, KERBEROS
from clusters.domain.messages import NOTHING, Message, say

CREDSSP = "credssp"
METHODS = (KERBEROS, CREDSSP)


def delegation_of(options: Options) -> str:
    """Return the method in use, or "". The chosen one is not used while the connection does not suit it."""
    method = str(options.get("delegation"))
    return method if method in METHODS and not delegation_refusal(options, method) else ""


def delegation_refusal(options: Options, method: str) -> Message:
    """Return why this connection cannot use the method, or NOTHING."""
    if _option(options, "endpoint"):
        return say("delegation-not-with-endpoint")
    if method == KERBEROS:
        return NOTHING if _option(options, "authentication") == KERBEROS else say("delegation-needs-kerberos")
    return NOTHING if _option(options, "transport") in ("", HTTPS) else say("delegation-needs-https")


def _option(options: Options, name: str) -> str:
    return str(options.get(name) or "").strip().lower()
