"""The tests of a node in their order, and the test to which a failure belongs."""

from collections.abc import Iterable
from datetime import timedelta

from clustermgr.backends.windows import clock
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.member_checks import Certificate
from clusters.domain.messages import Message, say

REACH = "check-reach"
CERTIFICATE = "check-certificate"
LOGON = "check-logon"
POWERSHELL = "check-powershell"
CLUSTER = "check-cluster"
IDENTITY = "check-identity"
MACHINES = "check-hyper-v"
LOGS = "check-logs"
CLOCK = "check-clock"
EDITION = "check-edition"
LANGUAGE = "check-system-language"
DOMAIN = "check-domain"
MANAGER = "check-vmm"
ROLE = "check-role"
ENVIRONMENT = (EDITION, LANGUAGE, DOMAIN, MANAGER)
ORDER = (REACH, CERTIFICATE, LOGON, POWERSHELL, CLUSTER, IDENTITY, MACHINES, LOGS, CLOCK, *ENVIRONMENT, ROLE)
WORDS = {
    CERTIFICATE: ("certificate", "tls"),
    LOGON: (
        "password",
        "logon-refused",
        "kerberos",
        "credssp",
        "access-denied",
        "method-not-offered",
        "too-many-sessions",
    ),
    POWERSHELL: ("powershell", "endpoint", "module", "language"),
}
"""Words in the codes of the messages with which opening a session fails. All others are about the connection."""
RENEW_BEFORE = timedelta(days=30)


def up_to(failure: Message) -> list[AccessFinding]:
    """Return the results for a node on which no session could be opened: the tests before the failed one passed."""
    check = next((check for check, words in WORDS.items() if any(word in failure.code for word in words)), REACH)
    passed = [AccessFinding(earlier, AccessVerdict.WELL) for earlier in ORDER[: ORDER.index(check)]]
    return [*passed, AccessFinding(check, AccessVerdict.FAILED, failure)]


def of_certificate(certificate: Certificate | None, node: str) -> AccessFinding:
    """Return the result for a trusted certificate, or for HTTP."""
    if certificate is None:
        return AccessFinding(CERTIFICATE, AccessVerdict.SKIPPED, say("check-http"))
    left = certificate.expires - clock.now()
    day = certificate.expires.date()
    if left < timedelta(0):
        return AccessFinding(CERTIFICATE, AccessVerdict.WARNING, say("check-certificate-expired", node=node, day=day))
    if left < RENEW_BEFORE:
        return AccessFinding(CERTIFICATE, AccessVerdict.WARNING, say("check-certificate-expires", node=node, day=day))
    return AccessFinding(CERTIFICATE, AccessVerdict.WELL)


def complete(findings: Iterable[AccessFinding]) -> tuple[AccessFinding, ...]:
    """Return one result for every test: the last one given, or that it was skipped."""
    by_check = {finding.check: finding for finding in findings}
    return tuple(by_check.get(check, AccessFinding(check, AccessVerdict.SKIPPED)) for check in ORDER)
