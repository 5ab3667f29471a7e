"""What a view receives about the cluster of its URL, and about the user who opens it."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property

from django.contrib.auth.models import User

from clusters.access import permissions
from clusters.access.permissions import Audience, Denied
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import Rights
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.ledger.past.states import PastMoment
from clusters.ledger.positions import Position
from clusters.ledger.snapshots import Snapshot
from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.words.names import Names, names_of


@dataclass(frozen=True)
class ClusterAccess:
    """A cluster, and a user who may read it.

    The state is read when the view first needs it. The position of a page is already known then, so that no page shows
    an older state than its position says. Only whole pages have a position (`cluster_page`).
    """

    cluster: Cluster
    user: User
    audience: Audience
    position: Position = ()
    moment: PastMoment | None = None  # None in the present

    @property
    def tier(self) -> Tier:
        """Whether the user may operate the cluster or only read it."""
        return self.audience.tier(self.cluster.pk)

    @cached_property
    def rights(self) -> Rights:
        """The same, or the user's limited permissions."""
        return self.audience.rights(self.cluster.pk)

    @property
    def has_actions(self) -> bool:
        """Whether the user may do more than read."""
        return self.rights is not Tier.READER

    @cached_property
    def snapshot(self) -> Snapshot:
        """The last observed state with its time."""
        return snapshot_of(self.cluster)

    @property
    def state(self) -> State:
        """The last observed state; an empty one if there is none."""
        return self.snapshot.state

    @cached_property
    def names(self) -> Names:
        """The names of nodes, disks and networks by their id."""
        return names_of(self.state)

    @property
    def refusal(self) -> Message:
        """Why the user may not operate the cluster, or NOTHING."""
        return permissions.refusal_for(self.audience, self.cluster)

    def require_operator(self) -> None:
        """Raise Denied with the reason unless the user may operate the cluster."""
        if self.refusal:
            raise Denied(self.refusal)

    def action_refusal(self, action: str, key: Key) -> Message:
        """Return why the user may not use the action on the object, or NOTHING."""
        return permissions.action_refusal(self.audience, self.cluster, action, self.state, key)

    def require_action(self, action: str, keys: Iterable[Key]) -> None:
        """Raise Denied with the reason unless the user may use the action on at least one of the objects."""
        permissions.require_action(self.audience, self.cluster, action, self.state, keys)
