"""Runs a self-test against the lab."""

from clustermgr.backends.windows.selftest.findings import sections
from clustermgr.backends.windows.selftest.procedure import AFTER_CLUSTER, Procedure
from tests.backends.windows.connecting import StoredPassword

SLOW = {"self-test-read-slow": "self-test-read"}


async def measure(lab, meanwhile=lambda: None, password=None, **options):
    """`meanwhile` is called after the first read of the cluster."""
    account = (password or StoredPassword(lab.password)).account_of_a_test(lab.options(**options))
    return await Procedure(account, lambda percent: percent == AFTER_CLUSTER and meanwhile(), listen_s=0).run()


def codes(measurements) -> dict[str, dict[str, str]]:
    """Return the code of each result, by node and check. Whether a read was slow depends on this computer."""
    return {
        section.node: {
            finding.check: SLOW.get(finding.message.code, finding.message.code) for finding in section.findings
        }
        for section in sections(measurements)
    }
