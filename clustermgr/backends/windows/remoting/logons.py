"""Lets logons run one after the other, and slowly after a refusal: an account is locked after a few wrong passwords.

A node also refuses the right password, for example while it starts. So after a refusal, the password goes to a node
that is responding in an open session. If that one accepts it, only the first node has to wait.
"""

import math
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from enum import Enum, auto
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address, Settings
from clustermgr.backends.windows.remoting.errors import LogonRefused, RemotingError, WrongPassword
from clustermgr.backends.windows.remoting.refusal_record import RefusalRecord, RefusalStore
from clusters.domain.messages import say
from clusters.domain.text.domain_accounts import dns_domain, domain_account
from clusters.domain.times.refused_logons import RefusedLogons

OVERDUE_SECONDS = 2.0  # a logon on a node that hangs does not hold up the others for longer
# With HTTPS, a logon includes its request, which may take seconds. A refusal comes much sooner.
# For so long after an accepted logon, the next one waits only this time.
TRUSTED_SECONDS = 10
TRUSTED_OVERDUE_SECONDS = 0.5
MAX_LOGONS = 4  # at the same time: of all clusters, and of one cluster including its overdue ones
RESPONDING_SECONDS = 15  # after a response, a node cannot have restarted yet

LogOn = Callable[[Address, Settings, "Logons"], None]


class LogonAnswer(Enum):
    NONE = auto()
    ACCEPTED = auto()
    REFUSED_BY_NODE = auto()
    REFUSED_BY_DOMAIN = auto()


@dataclass(slots=True, eq=False)
class Logon:
    """One logon in progress. If it was counted as refused in advance, `before` are the refusals without it."""

    settings: Settings
    scope: str
    began: float
    before: RefusedLogons | None = None
    answer: LogonAnswer = LogonAnswer.NONE


class Logons:
    """All logons with one password, in the threads of the sessions.

    Without a store, they belong to a single test. Its password may be mistyped, so the first node decides.
    """

    def __init__(self, user: str, password: str, store: RefusalStore | None = None) -> None:
        self.user = user
        self.password = password
        self._record = RefusalRecord(password, store)
        self._is_test = store is None
        self._accepted_at = -math.inf
        self._begun: list[Logon] = []
        self._refused_together = 0
        self._changed = threading.Condition()
        self._responding: dict[Address, tuple[float, Settings, LogOn]] = {}
        self._asking = threading.RLock()
        self._is_asking = False
        self._known = RefusedLogons()  # without a logon that is counted in advance

    @property
    def is_refused(self) -> bool:
        """Whether the password counts as wrong, for all nodes."""
        return self._known.blames_password

    def is_refused_by(self, address: Address) -> bool:
        return _place(address) in self._known.nodes

    def note_response(self, address: Address, settings: Settings, log_on: LogOn) -> None:
        self._responding[address] = clock.monotonic(), settings, log_on

    @contextmanager
    def attempt(self, address: Address, settings: Settings) -> Iterator[Logon]:
        """Wait until the password may be sent. The block sets the answer. Raises LogonRefused and WrongPassword."""
        logon = self._begin(address, settings)
        try:
            yield logon
        finally:
            self._end(logon, _place(address))
        if logon.answer is not LogonAnswer.ACCEPTED:
            self._ask_another_node(logon.scope)
            raise self.error(address.name)

    def error(self, node: str) -> RemotingError:
        if self.is_refused:
            return WrongPassword(say("windows-password-refused", user=self.user))
        return LogonRefused(say("windows-logon-refused", user=self.user, name=node))

    def _begin(self, address: Address, settings: Settings) -> Logon:
        asked_about = 0.0
        scope = _scope(address, settings)
        while True:
            with self._changed:
                while not self._may_begin(settings):
                    self._changed.wait(0.1)
                refusals = self._record.read()
                own = refusals.within(scope)
                is_in_doubt = own.is_in_doubt(_place(address))
                if refusals.awaits_answer(clock.now().timestamp()):
                    self._changed.wait(0.2)
                    continue
                self._known = refusals
                if not own.in_a_row or asked_about == own.last_at:
                    if not _is_due(refusals, address, settings):
                        raise self.error(address.name)
                    if not is_in_doubt or self._count_in_advance(refusals, _place(address), scope):
                        self._refused_together = 0
                        self._begun.append(Logon(settings, scope, clock.monotonic(), refusals if is_in_doubt else None))
                        return self._begun[-1]
                    continue
            asked_about = own.last_at
            self._ask_another_node(scope)

    def _count_in_advance(self, expected: RefusedLogons, node: str, scope: str) -> bool:
        """Return whether this process has got the try. It stays counted if the process ends before the answer."""
        counted = replace(expected.refused(node, clock.now().timestamp(), scope), is_trial=True)
        return self._record.change(lambda found: counted if found == expected else found) == expected

    def _end(self, logon: Logon, node: str) -> None:
        with self._changed:
            if logon.answer is LogonAnswer.ACCEPTED:
                self._accepted_at = clock.monotonic()
            elif logon.answer is not LogonAnswer.NONE:
                self._refused_together += 1
            change = partial(self._after, logon, node, clock.now().timestamp())
            if change(self._record.latest) != self._record.latest:
                self._record.change(change)
                self._known = self._record.latest
            self._begun.remove(logon)
            self._changed.notify_all()

    def _after(self, logon: Logon, node: str, now: float, found: RefusedLogons) -> RefusedLogons:
        if logon.answer is LogonAnswer.ACCEPTED:
            # A slow logon that began before a refusal says nothing about the time after it.
            return found.accepted(node, logon.scope) if logon.before else found
        if logon.answer is LogonAnswer.NONE:
            return logon.before if logon.before and found.is_trial else found
        was_accepted = self._accepted_at > -math.inf
        # Nodes that start together refuse together. Another node must still be asked, unless that is one too many.
        count = found.refused_together if was_accepted else found.refused
        refusals = replace(found, is_trial=False) if logon.before else count(node, now, logon.scope)
        ends_test = self._is_test and (not was_accepted or _is_local(logon.settings))
        if logon.answer is LogonAnswer.REFUSED_BY_DOMAIN or ends_test or self._refused_together >= MAX_LOGONS:
            return refusals.blamed(logon.scope)
        return refusals

    def _ask_another_node(self, scope: str) -> None:
        """Log on to the node that most likely accepts a right password: one that responds, best in the same scope."""
        with self._asking:
            refusals = self._record.latest
            if self._is_asking or not refusals.within(scope).in_a_row:  # that logon passes here, too
                return
            recently = clock.monotonic() - RESPONDING_SECONDS
            ranked = {
                (_scope(address, settings) == scope, at): partial(log_on, address, settings, self)
                for address, (at, settings, log_on) in self._responding.copy().items()
                if at > recently
                and _is_due(refusals, address, settings)
                and (refusals.in_a_row or _scope(address, settings) == scope)
            }
            if ranked:
                self._is_asking = True
                with suppress(Exception):  # of any library; the record has the answer
                    ranked[max(ranked)]()
                self._is_asking = False

    def _may_begin(self, cluster: Settings) -> bool:
        """While the password is known to be right, a cluster whose logons hang does not hold up the others."""
        if self._record.latest.in_a_row:
            return not self._begun
        now = clock.monotonic()
        if sum(now - logon.began <= OVERDUE_SECONDS for logon in self._begun) >= MAX_LOGONS:
            return False
        is_trusted = now - self._accepted_at < TRUSTED_SECONDS
        begun = [logon.began for logon in self._begun if logon.settings is cluster or not is_trusted]
        overdue_s = TRUSTED_OVERDUE_SECONDS if is_trusted else OVERDUE_SECONDS
        limit = MAX_LOGONS if self._accepted_at > -math.inf else 2
        return len(begun) < limit and all(now - began > overdue_s for began in begun)


def _is_due(refusals: RefusedLogons, address: Address, settings: Settings) -> bool:
    return clock.now().timestamp() >= refusals.within(_scope(address, settings)).due_at(_place(address))


def _scope(address: Address, settings: Settings) -> str:
    """Return a name for the nodes on which the account is certainly the same as on this one."""
    if _is_local(settings):
        return _place(address)
    return dns_domain(settings.user) or min(map(_place, settings.nodes))


def _is_local(settings: Settings) -> bool:
    domain = domain_account(settings.user).partition("\\")[0]
    return domain in ("", "localhost", "workgroup") or settings.address(domain) is not None


def _place(address: Address) -> str:
    return f"{address.host.casefold()}:{address.port}"
