"""Everything that a console does by itself, without a request."""

import asyncio

from clustermgr import recordings
from clusters.alerts.token_reminders import TokenWorker
from clusters.alerts.worker import AlertWorker
from clusters.audit.worker import AuditWorker
from clusters.connecting.self_test_worker import SelfTestWorker
from clusters.forwarding.worker import ForwardingWorker
from clusters.incidents.worker import IncidentWorker
from clusters.logs.worker import DownloadWorker
from clusters.operations.retention import are_ages_right
from clusters.operations.supervisor import Supervisor
from clusters.people.directory.worker import DirectoryWorker
from clusters.people.openid.renewal import RenewalWorker
from clusters.people.openid.revocation import RevocationWorker
from clusters.rehearsals.drill_worker import DrillWorker
from clusters.rehearsals.recording_worker import RecordingWorker
from clusters.runs.worker import patching_worker, validation_worker


async def run_workers() -> None:
    """Run until cancelled, then wait until all workers have ended. If one of them fails, the others end, too."""
    async with asyncio.TaskGroup() as group:
        runs = (patching_worker(), validation_worker(), SelfTestWorker(), DirectoryWorker(), RenewalWorker())
        for worker in (Supervisor(), IncidentWorker(), AlertWorker(), TokenWorker(), *runs):
            group.create_task(worker.run())
        group.create_task(RecordingWorker(recordings.evaluate, recordings.repeat).run())
        group.create_task(DrillWorker().run())
        group.create_task(RevocationWorker().run())
        group.create_task(AuditWorker(are_ages_right).run())
        group.create_task(ForwardingWorker().run())
        group.create_task(DownloadWorker().run())
