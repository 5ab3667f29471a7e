"""Where the console is: edition, domain and language of a node, and whether Virtual Machine Manager manages it."""

from collections.abc import Iterator
from locale import windows_locale

from clustermgr.backends.windows.checks.findings import DOMAIN, EDITION, LANGUAGE, MANAGER
from clustermgr.backends.windows.hyperv.vmm import is_vmm_role, marks_in
from clustermgr.backends.windows.state.editions import AZURE_LOCAL, is_azure_local
from clustermgr.backends.windows.state.records import NO_RECORD, Record, records_of
from clustermgr.backends.windows.tables import Tables
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import say


def environment(host: Tables, cluster: Tables) -> Iterator[AccessFinding]:
    """Yield the results for what the node has reported. `host` is its part Host, or empty if that read has failed."""
    if not host:
        return
    system = next(iter(_records(host, "system")), NO_RECORD)
    yield _edition(system)
    if language := system.number("OSLanguage"):
        yield _language(language)
    match next(iter(_records(host, "computer")), NO_RECORD).is_on("PartOfDomain"):
        case True:
            yield AccessFinding(DOMAIN, AccessVerdict.WELL, say("check-in-domain"))
        case False:
            yield AccessFinding(DOMAIN, AccessVerdict.WARNING, say("check-workgroup"))
    groups = _records(cluster, "groups")
    if marks_in(_records(host, "machines")) or any(is_vmm_role(group.text("Name")) for group in groups):
        yield AccessFinding(MANAGER, AccessVerdict.WARNING, say("check-vmm-found"))
    elif groups:
        yield AccessFinding(MANAGER, AccessVerdict.WELL, say("check-vmm-not-found"))


def _edition(system: Record) -> AccessFinding:
    found = is_azure_local([system])
    if found is None:
        return AccessFinding(EDITION, AccessVerdict.WARNING, say("check-edition-unknown"))
    if found:
        return AccessFinding(EDITION, AccessVerdict.WARNING, AZURE_LOCAL)
    return AccessFinding(EDITION, AccessVerdict.WELL, say("check-edition-name", edition=system.text("Caption")))


def _language(number: int) -> AccessFinding:
    name = windows_locale.get(number, str(number)).replace("_", "-")
    message = say("check-english") if name.startswith("en") else say("check-other-language", language=name)
    return AccessFinding(LANGUAGE, AccessVerdict.WELL, message)


def _records(tables: Tables, name: str) -> list[Record]:
    return records_of(tables[name]) if name in tables else []
