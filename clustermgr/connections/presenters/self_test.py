"""The results of a self-test, for its page and for the command line."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections.presenters.connection import MARKS, HostRow
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.self_tests import ASSUMED, SelfTestSection
from clusters.domain.messages import say
from clusters.domain.values.legible import legible
from clusters.presenters.words.sentences import sentence, sentence_with_original

TITLES = {
    "logon": lazy("Logon"),
    "members": lazy("Nodes"),
    "subscription": lazy("Subscription to changes"),
    "delivery": lazy("Delivery of notifications"),
    "read-cluster": lazy("Nodes, networks and roles"),
    "read-roles": lazy("Owners and dependencies"),
    "read-storage": lazy("Disks and volumes"),
    "read-pools": lazy("Storage pools"),
    "read-pool-disks": lazy("Physical disks"),
    "pool-contents": lazy("Disks of storage pools"),
    "scale-units": lazy("Storage maintenance mode"),
    "read-replication": lazy("Replicated machines"),
    "replication-details": lazy("Replication details"),
    "read-machines": lazy("All virtual machines"),
    "read-moves": lazy("Migrations in progress"),
    "read-groups": lazy("Single roles after a change"),
    "machine-list": lazy("Completeness of the virtual machines"),
    "migration-status": lazy("Status of migrations"),
    "session": lazy("PowerShell session"),
    "versions": lazy("Versions"),
    "rights": lazy("Rights of the account"),
    "read-host": lazy("Hardware and settings"),
    "read-local-machines": lazy("Virtual machines of the node"),
    "read-jobs": lazy("Hyper-V jobs"),
    "read-load": lazy("Performance counters"),
    "read-machine": lazy("Details of one virtual machine"),
    "read-machine-files": lazy("Disk files of one virtual machine"),
    "log-system": lazy("System log"),
    "log-cluster": lazy("Failover Clustering log"),
    "log-clustered-machines": lazy("Hyper-V High Availability log"),
    "log-hyper-v": lazy("Hyper-V VMMS log"),
    "tpm": lazy("TPM certificates"),
    "counters": lazy("Completeness of the counters"),
    "processor-load": lazy("Processor use"),
}
WORST_FIRST = (AccessVerdict.FAILED, AccessVerdict.WARNING, AccessVerdict.WELL, AccessVerdict.SKIPPED)


@dataclass(frozen=True, slots=True)
class ResultGroup:
    """The results of the cluster or of a node, with the mark of the worst. Only groups that need a look are open."""

    name: str
    shape: str
    tone: str
    counts: str
    is_open: bool
    rows: tuple[HostRow, ...]


def result_groups(sections: Iterable[SelfTestSection]) -> tuple[ResultGroup, ...]:
    return tuple(_group(section) for section in sections if section.findings)


def summary(sections: Sequence[SelfTestSection]) -> ResultGroup | None:
    """Return all results as one group; None without results."""
    findings = tuple(finding for section in sections if not section.has_assumptions for finding in section.findings)
    return _group(SelfTestSection("", findings)) if findings else None


def result_lines(sections: Sequence[SelfTestSection]) -> Iterator[str]:
    """Yield the results as lines of text."""
    for group in result_groups(sections):
        yield group.name
        yield from (f"  {row.word:<12} {row.title}: {row.text}" for row in group.rows)
        yield ""
    if total := summary(sections):
        yield total.counts


def _group(section: SelfTestSection) -> ResultGroup:
    counts = Counter(finding.verdict for finding in section.findings)
    present = [verdict for verdict in WORST_FIRST if counts[verdict]]
    shape, tone, _word = MARKS[present[0]]
    name = legible(section.node) or _("Whole cluster")
    is_open = not section.node or present[0] is not AccessVerdict.WELL
    if section.has_assumptions:
        name = _("Assumptions about Windows")
        is_open = present[0] is AccessVerdict.WARNING
    return ResultGroup(
        name=name,
        shape=shape,
        tone=tone,
        counts=" · ".join(f"{MARKS[verdict][2]}: {counts[verdict]}" for verdict in present),
        is_open=is_open,
        rows=tuple(map(_row, section.findings)),
    )


def _title(check: str) -> str:
    if check.startswith(ASSUMED):
        return sentence(say("assumption", claim=check.removeprefix(ASSUMED)))
    return str(TITLES.get(check, check))


def _row(finding: AccessFinding) -> HostRow:
    shape, tone, word = MARKS[finding.verdict]
    return HostRow(_title(finding.check), shape, tone, str(word), sentence_with_original(finding.message))
