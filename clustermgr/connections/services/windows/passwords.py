"""The password of a draft: the one that was typed, or the stored one as long as it goes to the same nodes."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from clustermgr.connections.services import registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows import logons
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Refused
from clusters.contract.delegation import delegation_of
from clusters.contract.member_checks import HTTPS, NTLM, PasswordRefused
from clusters.credentials import of_clusters as credentials
from clusters.credentials.keyring import UnreadableSecret
from clusters.credentials.of_clusters import PASSWORD, Password
from clusters.domain.messages import NOTHING, Message, say
from clusters.models import Cluster, Credential

DEFAULTS = {"user": "", "transport": HTTPS, "authentication": NTLM, "authority": ""}
"""Options that decide who receives the password, and how well it is protected."""


def password_of(draft: WizardDraft) -> Password:
    """Return the password that may be sent to the nodes of this draft. Raises Refused."""
    try:
        if PASSWORD in draft.sealed:
            return Password(draft.keys()[PASSWORD].text)
        cluster = draft.cluster()
        if cluster is None:
            raise Refused(say("password-needed"))
        if has_new_receivers(draft.options, cluster.options):
            raise Refused(say("password-needed-again"))
        return Password(credentials.decrypt(cluster, str(cluster.options.get("credential") or PASSWORD)))
    except UnreadableSecret as unreadable:
        raise Refused(credentials.about_password(unreadable.message)) from unreadable


def password_error(draft: WizardDraft) -> Message:
    """Return why the password must be entered, or NOTHING."""
    try:
        password = password_of(draft)
    except Refused as refused:
        return refused.message
    is_refused = PASSWORD in draft.sealed and logons.refusal(draft.options["user"], password)
    return say("password-refused-before", user=draft.options["user"]) if is_refused else NOTHING


def without_password(draft: WizardDraft) -> WizardDraft:
    return replace(draft, sealed={})


def adopt_stored_refusal(draft: WizardDraft, password: Password) -> None:
    """Treat a typed password as refused if it counts as wrong in a cluster with the same account."""
    stored = draft.cluster()
    is_same_account = stored and str(stored.options.get("user")).casefold() == str(draft.options["user"]).casefold()
    cluster = stored if stored and is_same_account else Cluster(options=dict(draft.options))
    if blamed_at := credentials.refusals(cluster, PASSWORD, password.text).blamed_at:
        logons.adopt_refusal(draft.options["user"], password, blamed_at)


@contextmanager
def logging_on(draft: WizardDraft) -> Iterator[Secrets]:
    """Provide the password for logons, and stop its use if they raise PasswordRefused. Raises Refused."""
    account = str(draft.options.get("user", ""))
    password = password_of(draft)
    cluster = draft.cluster()
    if PASSWORD not in draft.sealed:  # a stored password has its own mark, which saving it removes
        logons.allow_again(account, password, logons.refusal(account, password))
    else:
        adopt_stored_refusal(draft, password)
    with logons.attempt(account, password):
        name = str(draft.options.get("credential") or PASSWORD)
        try:
            # Read again, because it may have been refused while this attempt waited.
            yield registration.secrets({name: password_of(draft)})
        except PasswordRefused:
            if cluster and str(cluster.options.get("user")).casefold() == account.casefold():
                credentials.mark_refused(cluster, name, password.text)
            raise


def has_new_receivers(options: Mapping[str, Any], before: Mapping[str, Any]) -> bool:
    """Whether a password would go somewhere else with these options than before, or with less protection."""
    is_newly_delegated = delegation_of(options) not in ("", delegation_of(before))
    return is_newly_delegated or not _receivers(options) <= _receivers(before)


def delete_if_redirected(cluster: Cluster, before: Mapping[str, Any]) -> bool:
    """Delete the stored password after a change of the options without it. Return whether it was deleted."""
    stored = cluster.credentials.filter(kind=Credential.Kind.PASSWORD)
    return stored.exists() and has_new_receivers(cluster.options, before) and bool(stored.delete())


def _receivers(options: Mapping[str, Any]) -> set[str]:
    shared = [options.get(name) or default for name, default in DEFAULTS.items()]
    return {
        repr((node.get("host") or name, node.get("port") or options.get("port"), node.get("fingerprint", ""), shared))
        for name, node in registration.node_options(options).items()
        if isinstance(node, Mapping)
    }
