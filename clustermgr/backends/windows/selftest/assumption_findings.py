"""What the results of a self-test say about each open assumption."""

from collections.abc import Iterable, Sequence

from clustermgr.backends.windows.words.assumptions import ASSUMPTIONS
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.self_tests import ASSUMED, SelfTestSection
from clusters.domain.messages import say

ORDER = (AccessVerdict.WARNING, AccessVerdict.WELL, AccessVerdict.SKIPPED)
PROBLEMS = (AccessVerdict.WARNING, AccessVerdict.FAILED)


def assumption_section(sections: Iterable[SelfTestSection]) -> SelfTestSection:
    """Return a result for each assumption, the false ones first. One node is enough to refute an assumption."""
    results = [finding for section in sections for finding in section.findings]
    findings = (_finding(name, results) for name in ASSUMPTIONS)
    return SelfTestSection("", tuple(sorted(findings, key=lambda finding: ORDER.index(finding.verdict))))


def _finding(name: str, results: Sequence[AccessFinding]) -> AccessFinding:
    assumption = ASSUMPTIONS[name]
    signs = {result.message.code for result in results}
    signs |= {result.check for result in results if result.verdict in PROBLEMS}
    if signs.intersection(assumption.refuted_by):
        return AccessFinding(ASSUMED + name, AccessVerdict.WARNING, say("assumption-false", otherwise=name))
    passed = {result.message.code for result in results if result.verdict is AccessVerdict.WELL}
    if assumption.confirmed_by and assumption.confirmed_by in passed:
        return AccessFinding(ASSUMED + name, AccessVerdict.WELL, say("assumption-confirmed"))
    return AccessFinding(ASSUMED + name, AccessVerdict.SKIPPED, say("assumption-open", otherwise=name))
