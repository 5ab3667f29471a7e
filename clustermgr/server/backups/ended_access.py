"""Keeps a restore from returning access that was ended or used up after the backup.

Access that has ended in the previous database stays ended. Access that is missing there ends, too, if that database
continued the backup. On a new computer nothing is known, and only the administrator can decide.
Each function returns the lines that `restore` prints.
"""

from collections.abc import Iterator

from allauth.mfa.models import Authenticator
from django.contrib.sessions.models import Session

from clustermgr.accounts.services.factors.stored import RECOVERY
from clustermgr.server.backups.previous import Restore
from clustermgr.walls.models import Screen
from clustermgr.walls.services import screens
from clusters.access import token_lists, tokens
from clusters.models import ApiToken

UNCONFIRMED = "They may have been ended after the backup."


def keep_present_sessions(restore: Restore) -> Iterator[str]:
    Session.objects.all().delete()  # a backup of another program may contain old sessions
    Session.objects.bulk_create(restore.previous.sessions)
    return iter(())


def end_tokens(restore: Restore) -> Iterator[str]:
    known = restore.previous.tokens
    unconfirmed = 0
    for token in ApiToken.objects.filter(ended_at=None):
        if token.key not in known and restore.ends_unconfirmed:
            tokens.end(token, restore.now)
            unconfirmed += token.expires_at > restore.now
        elif ended_at := known.get(token.key):
            ApiToken.objects.filter(pk=token.pk).update(ended_at=ended_at)
    if unconfirmed:
        yield f"Ended tokens for the API: {unconfirmed}. {UNCONFIRMED}"
    if valid := token_lists.valid(restore.now).count():
        yield f"Valid tokens for the API: {valid}. Check their list on the page Tokens."


def revoke_screens(restore: Restore) -> Iterator[str]:
    known = restore.previous.screens
    unconfirmed = 0
    for screen in Screen.objects.filter(revoked_at=None):
        if screen.key_digest not in known and restore.ends_unconfirmed:
            screens.revoke(screen, restore.now)
            unconfirmed += 1
        elif revoked_at := known.get(screen.key_digest):
            Screen.objects.filter(pk=screen.pk).update(revoked_at=revoked_at)
    if unconfirmed:
        yield f"Revoked screens of status walls: {unconfirmed}. {UNCONFIRMED}"
    if valid := Screen.objects.filter(revoked_at=None, access_until__gt=restore.now).count():
        yield f"Screens with access to status walls: {valid}. Check their list on the page Walls."


def remove_recovery_codes(restore: Restore) -> Iterator[str]:
    without_codes = 0
    for row in Authenticator.objects.filter(type=RECOVERY) if restore.ends_unconfirmed else ():
        unused = [digest for digest in row.data["digests"] if digest in restore.previous.recovery_codes]
        if unused != row.data["digests"]:
            Authenticator.objects.filter(pk=row.pk).update(data={**row.data, "digests": unused})
            without_codes += not unused
    if without_codes:
        yield f"Users whose recovery codes no longer work: {without_codes}. {UNCONFIRMED}"
