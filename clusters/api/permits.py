"""Checks again and again that the token of an open response may still read its cluster."""

from datetime import timedelta
from time import monotonic

from django.utils import timezone

from clusters.access import permissions, selectors, tokens
from clusters.api.caller import Caller
from clusters.domain.messages import NOTHING, Message, say
from clusters.live.consumers import CHECK_SECONDS
from clusters.live.hub import Hub
from clusters.models import ApiToken


class Permit:
    """One token, used from one IP address for one cluster. `refusal` is the result of the last check."""

    def __init__(self, caller: Caller, cluster_id: int) -> None:
        self.key = (caller.token.pk, caller.client_ip)
        self.account: int = caller.token.owner_id
        self.refusal = NOTHING
        self._cluster_id = cluster_id
        self._version: tuple[int, int] | None = None
        self._due_at = 0.0  # on the monotonic clock

    def is_due(self, hub: Hub) -> bool:
        """Return whether the last check is outdated. Nothing may be sent then."""
        return self._version != hub.permissions_version(self.account) or self.seconds_left() <= 0

    def seconds_left(self) -> float:
        """Return the time until the token expires, or until it is checked in case a notification was lost."""
        return self._due_at - monotonic()

    def check(self, version: tuple[int, int]) -> None:
        """Read the token and the permissions. Call this in a thread, with the version that the hub had before."""
        now = timezone.now()
        (token_id, client_ip) = self.key
        token = ApiToken.objects.select_related("owner").filter(pk=token_id).first()
        if token is None:
            self.refusal = say("token-ended")
        else:
            self.refusal = tokens.refusal(token, client_ip, now) or self._lost_access(token)
        lifetime = token.expires_at - now if token and not self.refusal else timedelta.max
        self._version, self._due_at = version, monotonic() + min(CHECK_SECONDS, lifetime.total_seconds())

    def _lost_access(self, token: ApiToken) -> Message:
        audience = permissions.audience(permissions.limited_to(token))
        return NOTHING if selectors.cluster_by_id(audience, self._cluster_id) else say("not-found")
