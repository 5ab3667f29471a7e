"""Everything that a console does by itself, without a request."""

import asyncio

from clustermgr.accounts.services.openid.renewal import RenewalWorker
from clustermgr.accounts.services.openid.revocation import RevocationWorker
from clustermgr.accounts.worker.directory import DirectoryWorker
from clustermgr.alerts.worker.alerts import AlertWorker
from clustermgr.alerts.worker.token_reminders import TokenWorker
from clustermgr.auditlog.worker.forwarding import ForwardingWorker
from clustermgr.auditlog.worker.sealing import AuditWorker
from clustermgr.connections.worker import SelfTestWorker
from clustermgr.maintenance.worker.downloads import DownloadWorker
from clustermgr.maintenance.worker.runs import patching_worker, validation_worker
from clustermgr.rehearsals.worker.recordings import RecordingWorker
from clustermgr.rehearsals.worker.runs import DrillWorker
from clustermgr.server.backend_table import recordings
from clusters.incidents.worker import IncidentWorker
from clusters.operations.retention import are_ages_right
from clusters.operations.supervisor import Supervisor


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
