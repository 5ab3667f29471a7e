"""Runs the self-test of a Windows cluster."""

import asyncio

from clusters.backends.access_checks import Options, Secrets
from clusters.backends.self_tests import Progress, Report
from clusters.backends.windows.options import parse_options
from clusters.backends.windows.remoting.account import Account, MarkRefused
from clusters.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clusters.backends.windows.selftest.findings import sections
from clusters.backends.windows.selftest.measurements import Measurements
from clusters.backends.windows.selftest.procedure import Procedure
from clusters.backends.windows.selftest.recording import recording


async def run_self_test(
    options: Options, secrets: Secrets, mark_refused: MarkRefused, progress: Progress, listen_s: float
) -> Report:
    """Return the results and the recording. Raises Refused for invalid options."""
    account = Account(parse_options(options), secrets, mark_refused)
    measurements = await Procedure(account, progress, listen_s).run()
    return await asyncio.to_thread(report, measurements)  # seconds for thousands of machines


def report(measurements: Measurements) -> Report:
    results = sections(measurements)
    return Report(results, recording(measurements, results, Anonymiser(measurements.rows("networks"))))
