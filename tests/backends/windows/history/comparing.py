"""Compares the causes that the console finds through the lab with those that the simulator knows."""

from clusters.domain.items import Node, Role
from clusters.domain.log import Cause
from tests.backends.windows.following import Follower

COMPARED = {(Role.kind, "owner"), (Role.kind, "status"), (Node.kind, "state")}


class Comparison:
    """Runs the scenario of a lab. `found` are the console's transitions, each with the causes that are right."""

    def __init__(self, lab):
        self.lab, self.events, self._transitions, self._names = lab, [], {}, {}
        follower = Follower(lab, self._store)
        for block in lab.script.blocks:
            lab.run(line for line in block.lines if line.verb != "expect")
        lab.advance(5)
        follower.catch_up()
        self.found = [*self._with_true_causes()]

    def wrong(self):
        return [
            f"{change.at:%X} {self._names[change.key]} {change.what} {change.before} -> {change.after}: "
            f"{change.cause} ({change.evidence.code}), not {' or '.join(sorted(causes))}"
            for change, causes in self.found
            if causes and change.cause not in (Cause.UNKNOWN, *causes)
        ]

    def causes(self, what):
        """Return the causes of the changes of this field of roles."""
        return {str(change.cause) for change, _ in self.found if (change.key.kind, change.what) == (Role.kind, what)}

    def _store(self, observation):
        self.events += observation.log
        for change in (*observation.transitions, *observation.explained):
            self._transitions[change.at, change.key, change.what, change.after] = change
            self._names.setdefault(change.key, getattr(observation.state.get(change.key), "name", ""))

    def _with_true_causes(self):
        """Yield each transition with the causes of the object's changes since that field last changed."""
        seen_at, simulated = {}, {}
        for change in self.lab.script.transitions:
            item = self.lab.engine.facts.get(change.key)
            simulated.setdefault((change.key.kind, item.name if item else change.key.id), []).append(change)
        for change in self._transitions.values():
            if (change.key.kind, change.what) not in COMPARED:
                continue
            since, seen_at[change.key, change.what] = seen_at.get((change.key, change.what)), change.at
            earlier = [
                true for true in simulated.get((change.key.kind, self._names[change.key]), ()) if true.at <= change.at
            ]
            earlier = [true for true in earlier if true.what == change.what] or earlier
            meant = [true for true in earlier if since is None or true.at >= since] or earlier[-1:]
            # The commands of a scenario come from outside the console that observes the lab.
            yield change, {Cause.OUTSIDE if true.cause is Cause.USER else true.cause for true in meant}
