"""Creates and updates the users who sign in at a directory, an OpenID provider or a proxy.

A person is known by source and identifier, never by name or mail address. A source manages only the groups that are
mapped to it, and the superuser status only if a mapping gave it. All other rights stay as administrators set them.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from django.contrib.auth.models import AbstractBaseUser, AnonymousUser, Group, User
from django.db import IntegrityError, transaction
from django.utils import timezone

from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.text.company_names import comparable_group, user_names
from clusters.ledger import notify
from clusters.models import CompanyAccount, DirectoryGroup

SUPERUSER_FLAGS = ("is_staff", "is_superuser")
MAX_EMAIL_LENGTH = 254
MAX_IDENTIFIER_LENGTH = 255


class NoMappedGroup(Exception):
    """None of the person's groups is mapped to a group of the console."""


class SourceUnavailable(Exception):
    """A password could not be checked, so it is neither right nor wrong. The text is for the user."""


@dataclass(frozen=True, slots=True)
class MappedRights:
    """What the mappings of a source give. Without groups, the person may not sign in."""

    groups: tuple[Group, ...] = ()
    is_superuser: bool = False


def resulting_rights(source: str, groups: Iterable[str]) -> MappedRights:
    """Return what a member of these groups of the source gets. Nothing is stored."""
    own = {comparable_group(source, group) for group in groups} - {""}
    mappings = DirectoryGroup.objects.filter(source=source).select_related("group").order_by("group__name")
    matching = [mapping for mapping in mappings if comparable_group(source, mapping.identifier) in own]
    return MappedRights(
        tuple(dict.fromkeys(mapping.group for mapping in matching)),
        any(mapping.makes_superuser for mapping in matching),
    )


def is_local(user: AbstractBaseUser | AnonymousUser) -> bool:
    """Whether the console itself checks the password of this user."""
    return not CompanyAccount.objects.filter(user=user.pk).exists()


def admit(source: str, identifier: str, name: str, email: str, groups: Iterable[str], now: datetime) -> User:
    """Return the user of a person whom the source has just confirmed, with the rights of these groups.

    The name is used only for a new user. A user whom an administrator has disabled is returned disabled.
    Raises NoMappedGroup after removing the person's access, so do not call this in a transaction that it would undo.
    """
    if not 0 < len(identifier) <= MAX_IDENTIFIER_LENGTH:
        raise ValueError(f"an identifier needs 1 to {MAX_IDENTIFIER_LENGTH} characters")
    names = sorted(set(groups))
    rights = resulting_rights(source, names)
    account = CompanyAccount.objects.filter(source=source, identifier=identifier).first()
    if not rights.groups:
        if account:
            remove(account, now, "no-mapped-group")
        raise NoMappedGroup
    account = account or _create(source, identifier, name, now)
    with transaction.atomic():
        account = _locked(account)
        _restore(account)
        _update_user(account.user, email if len(email) <= MAX_EMAIL_LENGTH and email.isprintable() else "")
        _give(account, rights)
        account.checked_at = now
        account.source_groups = names
        account.save()
    return account.user


def remove(account: CompanyAccount, now: datetime, reason: str = "removed") -> None:
    """Disable the user, which ends the sessions. Tokens do not work until the source admits the person again."""
    with transaction.atomic():
        account = _locked(account)
        user = account.user
        if account.removed_at and not user.is_active:
            return
        _give(account, MappedRights())
        if user.is_active or account.removed_at is None:
            record(
                AuditEvent.ACCOUNT_CHANGED, None, user.username, source=account.source, access="ended", reason=reason
            )
        if user.is_active:
            user.is_active = False
            account.disabled_by_removal = True
            user.save(update_fields=["is_active"])
        account.removed_at = account.removed_at or now
        account.source_groups = []
        account.save()


def apply_mappings(source: str, now: datetime) -> None:
    """Give all people of the source the rights of its current mappings. Call this after changing them."""
    for known in CompanyAccount.objects.filter(source=source, removed_at=None):
        with transaction.atomic():
            account = _locked(known)
            rights = resulting_rights(source, account.source_groups)
            _give(account, rights)
            account.save()
        if not rights.groups:
            remove(account, now, "no-mapped-group")


def apply_remaining_mappings(sender: object, instance: DirectoryGroup, **also: object) -> None:
    """Receiver of `post_delete` for mappings, which is also sent when their group is deleted."""
    apply_mappings(instance.source, timezone.now())


@transaction.atomic
def decide_return(user: User, may_return: bool) -> bool:
    """If the source has ended the user's access, store whether it can restore it. Return whether this is the case."""
    account = CompanyAccount.objects.select_for_update().filter(user_id=user.pk, removed_at__isnull=False).first()
    if account and account.disabled_by_removal != may_return:
        account.disabled_by_removal = may_return
        account.save(update_fields=["disabled_by_removal"])
        record(AuditEvent.ACCOUNT_CHANGED, None, user.username, source=account.source, may_return=may_return)
    return account is not None


def remove_source(source: str, now: datetime) -> None:
    """End the access of all people of a source that is deleted, and delete its mappings."""
    for account in CompanyAccount.objects.filter(source=source):
        remove(account, now, "source-deleted")
    DirectoryGroup.objects.filter(source=source).delete()


def _locked(account: CompanyAccount) -> CompanyAccount:
    return CompanyAccount.objects.select_for_update().select_related("user").get(pk=account.pk)


def _create(source: str, identifier: str, wanted: str, now: datetime) -> CompanyAccount:
    """Create the user with the first free name. Another request may do the same for this person or this name."""
    names = user_names(wanted)
    while True:
        name = next(names)
        if User.objects.filter(username__iexact=name).exists():
            continue
        try:
            with transaction.atomic():
                user = User.objects.create_user(name)
                record(AuditEvent.ACCOUNT_CHANGED, None, name, source=source, access="created", identifier=identifier)
                return CompanyAccount.objects.create(user=user, source=source, identifier=identifier, checked_at=now)
        except IntegrityError:
            if account := CompanyAccount.objects.filter(source=source, identifier=identifier).first():
                return account
            if not User.objects.filter(username=name).exists():
                raise


def _restore(account: CompanyAccount) -> None:
    user = account.user
    if account.disabled_by_removal and not user.is_active:
        user.is_active = True
        user.save(update_fields=["is_active"])
        record(AuditEvent.ACCOUNT_CHANGED, None, user.username, source=account.source, access="restored")
    account.removed_at = None
    account.disabled_by_removal = False


def _update_user(user: User, email: str) -> None:
    if user.email != email:
        user.email = email
        user.save(update_fields=["email"])
    # A local password would still work after the source has removed the person.
    if user.has_usable_password():
        user.set_unusable_password()
        user.save(update_fields=["password"])


def _give(account: CompanyAccount, rights: MappedRights) -> None:
    """Set the managed groups and flags of the user. The caller saves the account."""
    user = account.user
    wanted = {group.pk for group in rights.groups}
    mapped = DirectoryGroup.objects.filter(source=account.source).values_list("group_id", flat=True)
    managed = {*mapped, *account.given_groups}
    present = list(user.groups.all())
    added = [group for group in rights.groups if group not in present]
    removed = [group for group in present if group.pk in managed - wanted]
    if added:
        user.groups.add(*added)
    if removed:
        user.groups.remove(*removed)
    account.given_groups = sorted(wanted)
    if _set_flags(account, rights.is_superuser) or added or removed:
        transaction.on_commit(partial(notify.account_changed, user.pk))


def _set_flags(account: CompanyAccount, is_superuser: bool) -> bool:
    """Return whether a flag has changed."""
    user = account.user
    flags = SUPERUSER_FLAGS if is_superuser else account.given_flags
    changed = [flag for flag in flags if getattr(user, flag) != is_superuser]
    for flag in changed:
        setattr(user, flag, is_superuser)
    if changed:
        user.save(update_fields=changed)
    account.given_flags = sorted({*account.given_flags, *changed}) if is_superuser else []
    return bool(changed)
