"""Runs the self-test of a Windows cluster."""

import asyncio

from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting.account import Account, MarkRefused
from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.backends.windows.selftest.assumption_findings import assumption_section
from clustermgr.backends.windows.selftest.findings import sections
from clustermgr.backends.windows.selftest.measurements import Measurements
from clustermgr.backends.windows.selftest.procedure import Procedure
from clustermgr.backends.windows.selftest.recording import recording
from clusters.contract.access_checks import Options, Secrets
from clusters.contract.self_tests import Progress, SelfTestReport


async def run_self_test(
    options: Options, secrets: Secrets, mark_refused: MarkRefused, progress: Progress, listen_s: float
) -> SelfTestReport:
    """Return the results and the recording. Raises Refused for invalid options."""
    account = Account(parse_options(options), secrets, mark_refused)
    measurements = await Procedure(account, progress, listen_s).run()
    return await asyncio.to_thread(report, measurements)  # seconds for thousands of machines


def report(measurements: Measurements) -> SelfTestReport:
    results = sections(measurements)
    return SelfTestReport(
        (*results, assumption_section(results)),
        recording(measurements, results, Anonymiser(measurements.rows("networks"))),
    )
