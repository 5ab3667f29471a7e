"""What the app for approvals adds to the core."""

from clustermgr.approvals import admin
from clustermgr.approvals.presenters.second_accounts import second_accounts_panel
from clustermgr.approvals.words import sentences
from clusters.extending import Extension, on
from clusters.models import Approval
from clusters.operations import approvals
from clusters.presenters.pages.added_panels import ACCESS_PANELS
from clusters.presenters.words.sentences import register_sentences
lazy from clustermgr.approvals.services import details, notices


def _report_request(approval: Approval, **also: object) -> None:
    notices.report_request(approval)


def _store_words(approval: Approval, **also: object) -> None:
    details.store_words(approval)


EXTENSION = Extension(
    texts=(*register_sentences(sentences.SENTENCES), *admin.TEXTS),
    pages=(ACCESS_PANELS.register(second_accounts_panel),),
    signals=(on(approvals.created, _store_words), on(approvals.requested, _report_request)),
    api=("clustermgr.approvals.api",),
)
