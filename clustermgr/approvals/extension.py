"""What the app for approvals adds to the core."""

from clustermgr.approvals.words import sentences  # noqa: F401
from clusters.extending import Extension, on
from clusters.models import Approval
from clusters.operations import approvals


def _report_request(approval: Approval, **also: object) -> None:
    from clustermgr.approvals.services import notices  # late, because the modules for alerts are slow to load

    notices.report_request(approval)


EXTENSION = Extension(
    signals=(on(approvals.requested, _report_request),),
    api=("clustermgr.approvals.api",),
)
