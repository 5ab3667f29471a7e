"""Adds the remembered items to observed states, as the ledger does, without a database."""

from clusters.domain.observing.changes import apply, diff
from clusters.domain.observing.remembered import concluded, with_remembered
from clusters.domain.state import State


class Remembering:
    def __init__(self):
        self.state = State()

    def see(self, items, *operations):
        observed = with_remembered(State.of(items), self.state)
        self.state = apply(observed, concluded(observed, diff(self.state, observed), operations))
