"""Reads who has which right, and by which way, with the same few queries for any number of people."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from django.contrib.auth.models import Group, User

from clustermgr.accounts.services import given_rights
from clustermgr.accounts.services.given_rights import AccessRole, Right
from clustermgr.accounts.services.holders import Holder
from clusters.domain.text.company_names import comparable_group
from clusters.models import CompanyAccount, DirectoryGroup, Program


@dataclass(frozen=True, slots=True)
class Held:
    """A right as a person or group has it. For members, the holder of `right` is their group. None: no right at all."""

    holder: Holder
    right: Right | None

    @property
    def is_inherited(self) -> bool:
        """Whether the right belongs to a group of the person."""
        return self.right is not None and self.right.holder != self.holder


class Overview:
    """All people, groups and rights at one moment."""

    def __init__(self, now: datetime) -> None:
        self.now = now
        self.programs = frozenset(Program.objects.values_list("pk", flat=True))
        self.accounts = {account.user_id: account for account in CompanyAccount.objects.all()}
        self._own: dict[Holder, list[Right]] = defaultdict(list)
        for right in given_rights.all_rights():
            self._own[right.holder].append(right)
        self.groups = {group.pk: group for group in sorted(Group.objects.all(), key=lambda group: group.name.lower())}
        self._groups_of: dict[int, list[Group]] = defaultdict(list)
        self._members: dict[int, set[int]] = defaultdict(set)
        for user, group in User.groups.through.objects.order_by("group_id").values_list("user_id", "group_id"):
            if group in self.groups:  # else it was created a moment ago
                self._groups_of[user].append(self.groups[group])
                self._members[group].add(user)
        self._mappings = list(DirectoryGroup.objects.order_by("pk"))

    @cached_property
    def users(self) -> list[User]:
        """All accounts by name."""
        return sorted(User.objects.all(), key=lambda user: user.username.lower())

    def members(self, group: Group) -> list[User]:
        """Return the members, also disabled ones."""
        return [user for user in self.users if user.pk in self._members[group.pk]]

    def groups_of(self, user: User) -> list[Group]:
        """Return the groups of the person."""
        return self._groups_of[user.pk]

    def held_by(self, holder: Holder) -> list[Held]:
        """Return own rights, then those from groups. Ended rights appear only where they can be removed."""
        groups = self.groups_of(holder) if isinstance(holder, User) else []
        inherited = (right for group in groups for right in self._own[group] if right.is_valid(self.now))
        return [Held(holder, right) for right in (*self._own[holder], *inherited)]

    def everything(self) -> Iterator[Held]:
        """Return the rights of administrators, then of groups, then of all others."""
        first = [user for user in self.users if user.is_superuser]
        holders: list[Holder] = [*first, *self.groups.values(), *(user for user in self.users if not user.is_superuser)]
        for holder in holders:
            yield from self.held_by(holder) or [Held(holder, None)]

    def count_people(self) -> tuple[int, int]:
        """Return how many people can sign in, and how many of them can change a cluster."""
        people = [user for user in self.users if user.is_active and user.pk not in self.programs]
        return len(people), sum(any(map(self._allows_changes, self.held_by(user))) for user in people)

    def _allows_changes(self, held: Held) -> bool:
        return held.right is not None and held.right.role is not AccessRole.READER and held.right.is_valid(self.now)

    def mappings_of(self, group: Group) -> list[DirectoryGroup]:
        """Return the groups of sources whose members become members of this group."""
        return [mapping for mapping in self._mappings if mapping.group_id == group.pk]

    def mappings_behind(self, held: Held) -> list[DirectoryGroup]:
        """Return the mappings through which a person has the right, or that fill the group."""
        if isinstance(held.holder, Group):
            return self.mappings_of(held.holder)
        account = self.accounts.get(held.holder.pk)
        right = held.right
        if account is None or right is None:
            return []
        own = [mapping for mapping in self._mappings if is_member(account, mapping)]
        if isinstance(right.holder, Group):
            return [mapping for mapping in own if mapping.group_id == right.holder.pk]
        return [mapping for mapping in own if mapping.makes_superuser and right.role is AccessRole.ADMINISTRATOR]


def is_member(account: CompanyAccount, mapping: DirectoryGroup) -> bool:
    """Whether the source last named the mapped group for this person."""
    if account.source != mapping.source:
        return False
    wanted = comparable_group(mapping.source, mapping.identifier)
    return any(comparable_group(account.source, name) == wanted for name in account.source_groups)
