"""Gives any backend tags, so that the rest of the console need not know where they are kept."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from clusters.contract.backend import Answer, Backend, Observation, Pixels, Question, Refused, Stream
from clusters.contract.submitting import submit_to
from clusters.domain.commands import Command
from clusters.domain.messages import say
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.state import State
from clusters.domain.values.impact import Impact
from clusters.ledger.database.threads import in_database_thread
from vms.services.tags import store
from vms.services.tags.overlay import TagOverlay
from vms.services.tags.store import TagChange


class WithKeptTags:
    """Passes everything on to a backend, except changes of tags that its cluster cannot store.

    A change is stored by the observation that reports its success. With other settings, it waits for their success.
    """

    def __init__(self, backend: Backend, cluster_id: int, *, cluster_has_tags: bool, acts: bool) -> None:
        self.backend = backend
        self._cluster_id = cluster_id
        self._cluster_has_tags = cluster_has_tags
        self._is_in_cluster = cluster_has_tags and acts
        self._overlay: TagOverlay | None = None
        self._observed: State | None = None
        self._reported_id = ""
        # By the key of their operation:
        self._changes: dict[str, TagChange] = {}
        self._submitted: set[str] = set()
        self._saved: set[str] = set()

    async def observe(self, cursor: str) -> Observation:
        seen = await self.backend.observe(cursor)
        if self._observed is None:
            self._changes |= await in_database_thread(store.interrupted_changes, self._cluster_id)
        self._observed = seen.state
        if seen.reported_id not in ("", self._reported_id):
            await in_database_thread(store.adopt, self._cluster_id, seen.reported_id)
            self._reported_id = seen.reported_id
            self._overlay = None
        if self._changes:
            await self._forget_ended()
            await self._save_due(seen.tasks)
            seen = replace(seen, tasks=self._tasks(seen.tasks))
        if self._overlay is None:
            self._overlay = await self._new_overlay()
        state = self._overlay.tagged(seen.state)
        return seen if state is seen.state else replace(seen, state=state)

    async def submit(self, key: str, command: Command, confirmed: Impact | None = None) -> None:
        change = self._changes.get(key) or store.change_in(command, self._observed or State())
        if change is not None:
            if not change.uuid and not self._is_in_cluster:
                raise Refused(say("tags-need-uuid"))
            self._changes[key] = change
            self._submitted.add(key)
        if not self._is_own(key):
            await submit_to(self.backend, key, command, confirmed)

    async def cancel(self, key: str) -> None:
        if not self._is_own(key):
            await self.backend.cancel(key)

    async def ask(self, question: Question) -> Answer:
        answer = await self.backend.ask(question)
        if question.kind != "settings" or answer.state is None:
            return answer
        return replace(answer, state=(await self._new_overlay()).tagged(answer.state))

    async def open_screen(self, role: str, state: State) -> Stream:
        return await self.backend.open_screen(role, state)

    async def read_screen(self, role: str, state: State) -> Pixels:
        return await self.backend.read_screen(role, state)

    def watch(self, wake: Callable[[], None]) -> None:
        self.backend.watch(wake)

    async def close(self) -> None:
        await self.backend.close()

    async def _new_overlay(self) -> TagOverlay:
        kept = await in_database_thread(store.kept_tags, self._cluster_id, self._reported_id)
        return TagOverlay(kept, cluster_has_tags=self._cluster_has_tags)

    def _is_own(self, key: str) -> bool:
        """Return whether the cluster has no part in the operation."""
        return key in self._changes and self._changes[key].is_all and not self._is_in_cluster

    def _is_due(self, key: str, tasks: Mapping[str, Task]) -> bool:
        # The controller decides whether an interrupted change is submitted again.
        return key in self._submitted if self._is_own(key) else tasks.get(key, RUNNING).phase is Phase.SUCCEEDED

    async def _save_due(self, tasks: Mapping[str, Task]) -> None:
        if due := {key: self._changes[key] for key in self._changes.keys() - self._saved if self._is_due(key, tasks)}:
            self._overlay = None
            save = partial(store.save, self._cluster_id, self._reported_id, due, is_in_cluster=self._is_in_cluster)
            await in_database_thread(save)
            self._saved.update(due)

    def _tasks(self, of_cluster: Mapping[str, Task]) -> dict[str, Task]:
        others = {key: task for key, task in of_cluster.items() if not self._is_own(key)}
        return others | dict.fromkeys(filter(self._is_own, self._saved), SUCCEEDED)

    async def _forget_ended(self) -> None:
        known = set(self._changes)  # before the query, which may miss one that is submitted meanwhile
        for key in known - await in_database_thread(store.open_keys, self._cluster_id):
            self._changes.pop(key, None)
            self._submitted.discard(key)
            self._saved.discard(key)
