"""What the app for accounts adds to the core."""

from django.db.models.signals import post_delete, pre_delete

from clustermgr.accounts import admin, words
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.confirmation import confirmation_error
from clustermgr.accounts.services.factors import requirement
from clustermgr.accounts.services.factors import stored as stored_factors
from clustermgr.accounts.services.openid import provider_secrets
from clusters.access.signin import PROVIDER_NAMES
from clusters.extending import Extension, on
from clusters.live.visitors import SESSION_REFUSALS
from clusters.models import CompanyAccount
from clusters.presenters.words.sentences import register_sentences
from clusters.views.acting.confirmation import IDENTITY_CHECKS


def _provider_name(source: str) -> str:
    return next((provider.name for provider in OpenIdProvider.objects.all() if provider.source == source), "")


EXTENSION = Extension(
    rules=(
        IDENTITY_CHECKS.register(confirmation_error),
        PROVIDER_NAMES.register(_provider_name),
        SESSION_REFUSALS.register(requirement.is_overdue),
    ),
    texts=(*register_sentences(words.SENTENCES), *admin.TEXTS),
    signals=(
        on(post_delete, stored_factors.delete_secret, sender="mfa.Authenticator"),
        on(pre_delete, provider_secrets.give_up_with_account, sender=CompanyAccount),
    ),
    api=("clustermgr.accounts.api",),
    workers=(
        "clustermgr.accounts.worker.directory.DirectoryWorker",
        "clustermgr.accounts.worker.openid.RenewalWorker",
        "clustermgr.accounts.worker.openid.RevocationWorker",
    ),
)
