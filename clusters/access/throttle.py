"""Slows down password guessing. Attempts are counted in the database, for all processes together.

An attempt counts as wrong until it has succeeded, so that a hundred attempts at the same time are counted, too. An
administrator cannot be locked out: the counters apply to the address that guesses. The name alone has to wait only
after attempts from very many addresses, at most a minute, and never in a browser that has signed in with it before.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from ipaddress import ip_address, ip_network
from math import ceil

from django.db import transaction
from django.db.models import F
from django.utils.crypto import salted_hmac

from clusters.domain.times import pauses
from clusters.models import WrongTries

KEEP_FOR = timedelta(hours=1)  # longer than the longest wait, so that waiting does not reset the counter
IPV6_SITE_BITS = 64  # one subscriber has at least a network of this size


class CountedBy(StrEnum):
    """What attempts are counted by."""

    BROWSER = "browser"  # one that has signed in with this name before; then no other counter applies
    PAIR = "pair"  # this name from this address
    ADDRESS = "address"  # any name from this address
    NAME = "name"  # this name from anywhere


WAITS: Mapping[CountedBy, tuple[tuple[int, int], ...]] = {
    CountedBy.BROWSER: ((5, 30), (8, 300)),
    CountedBy.PAIR: ((5, 30), (8, 300), (12, 900)),
    CountedBy.ADDRESS: ((20, 120), (50, 900)),
    # Late and short: an attacker with a thousand addresses gets one attempt a minute, and so does the real user.
    CountedBy.NAME: ((50, 60),),
}
"""Number of wrong attempts, and the seconds between two attempts from that number on."""


class MustWait(Exception):
    """There were too many attempts. The next one is allowed after `seconds`."""

    def __init__(self, seconds: int) -> None:
        super().__init__(f"{seconds} s")
        self.seconds = seconds


@dataclass(frozen=True, slots=True)
class SignInAttempt:
    """An attempt to sign in. `browser` identifies a browser that has signed in with this name before, else it is ""."""

    name: str
    address: str
    browser: str = ""

    def counters(self) -> dict[CountedBy, str]:
        """Return the counters of this attempt, as digests."""
        network = network_of(self.address)
        name = self.name.casefold()
        texts = {CountedBy.PAIR: f"{network} {name}", CountedBy.ADDRESS: network, CountedBy.NAME: name}
        if self.browser:
            texts = {CountedBy.BROWSER: self.browser}
        # A digest with a secret key: people type passwords into the name field, and a plain digest could be guessed.
        return {kind: salted_hmac(kind, text, algorithm="sha256").hexdigest() for kind, text in texts.items()}


def count_attempt(attempt: SignInAttempt, now: datetime) -> None:
    """Count the attempt before the password is checked. Raises MustWait, and then does not count it."""
    _delete_old(now)
    with transaction.atomic():
        counters = _lock_counters(attempt, now)
        waits = [seconds_to_wait(CountedBy(row.kind), row.tries, row.last_at, now) for row in counters]
        if seconds := max(waits, default=0):
            raise MustWait(seconds)
        for row in counters:
            row.tries = row.tries + 1
            row.last_at = now
            row.save(update_fields=["tries", "last_at"])


def forget_failures(attempt: SignInAttempt) -> None:
    """Correct the counters after a right password: this attempt was not wrong, nor were the user's earlier mistakes."""
    for kind, digest in attempt.counters().items():
        counter = WrongTries.objects.filter(kind=kind, digest=digest)
        # Counters that other names share are only reduced by one, so that attempts on other names stay counted.
        if kind in (CountedBy.BROWSER, CountedBy.PAIR):
            counter.delete()
        else:
            counter.filter(tries__gt=0).update(tries=F("tries") - 1)


def take_back(attempt: SignInAttempt) -> None:
    """Correct the counters after an attempt that could not be checked. Earlier mistakes stay counted."""
    for kind, digest in attempt.counters().items():
        WrongTries.objects.filter(kind=kind, digest=digest, tries__gt=0).update(tries=F("tries") - 1)


def seconds_to_wait(kind: CountedBy, tries: int, since: datetime, now: datetime) -> int:
    """Return the seconds until the next attempt is allowed. `since` is the time of the last one."""
    pause = timedelta(seconds=max((seconds for minimum, seconds in WAITS[kind] if tries >= minimum), default=0))
    return 0 if pauses.is_over(pause, since, now) else ceil((since + pause - now).total_seconds())


def _delete_old(now: datetime) -> None:
    """Delete the counters that have not changed for some time.

    Counters that another attempt has locked are skipped: they are in use again, and waiting for them could deadlock.
    """
    with transaction.atomic():
        old = WrongTries.objects.select_for_update(skip_locked=True).exclude(last_at__range=pauses.begun(KEEP_FOR, now))
        WrongTries.objects.filter(pk__in=list(old.values_list("pk", flat=True))).delete()


def _lock_counters(attempt: SignInAttempt, now: datetime) -> list[WrongTries]:
    """Return the counters of this attempt, locked until the transaction ends. One order of locks prevents deadlocks."""
    counters = attempt.counters()
    # In the same order as the locks below, because an insert also waits for another insert of the same counter.
    fresh = [WrongTries(kind=kind, digest=digest, last_at=now) for kind, digest in sorted(counters.items())]
    # Created before they are locked: otherwise two first attempts at the same time would find nothing to lock.
    WrongTries.objects.bulk_create(fresh, ignore_conflicts=True)
    rows = WrongTries.objects.select_for_update().filter(kind__in=counters, digest__in=counters.values())
    return list(rows.order_by("kind", "digest"))


def network_of(address: str) -> str:
    """Return an IPv4 address itself, the network of an IPv6 address, and "" for anything else."""
    try:
        parsed = ip_address(address)
    except ValueError:
        return ""
    return str(parsed if parsed.version == 4 else ip_network((parsed, IPV6_SITE_BITS), strict=False))
