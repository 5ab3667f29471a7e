"""Assesses the states of a cluster that has no history, and remembers since when each problem is seen."""

from clusters.domain.incidents.assessment import assess
from clusters.domain.incidents.circumstances import Circumstances, Transitions
from clusters.domain.incidents.incident import Standing
from clusters.domain.items import Role


class Assessments:
    def __init__(self, records=None, **known):
        self.records, self.known, self.waiting = records or Transitions(lambda keys: {}), known, {}

    def all(self, state, at):
        known = Circumstances(self.records, waiting=self.waiting, **self.known)
        found = assess(state, state.all(Role), known, {}, at)
        self.waiting = {problem.identity: problem for problem in found}
        return found

    def due(self, state, at):
        return [problem for problem in self.all(state, at) if problem.standing is Standing.DUE]
