"""Hyper-V Replica in a lab: the other cluster, and what becomes of test machines."""

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from clustermgr.backends.simulator.machines.replicas import link
from clusters.domain.items import Role
from clusters.domain.values.replication import FailoverTest

if TYPE_CHECKING:
    from tests.winlab.lab import Lab


@dataclass
class Replicas:
    lab: Lab
    partner: Lab | None = None
    tests: dict[str, FailoverTest] = field(default_factory=dict)  # by replica, also while the two are parted

    # Tests change these at any time.
    adds_roles: bool = True  # for test machines
    finds_tests_again: bool = True  # when replica and test machine are on one node again
    leaves: str = ""  # at the end of a test: its "role", or its "machine"

    def follow(self) -> None:
        """Link replicas to test machines that are on their node again."""
        engine = self.lab.engine
        for identity, test in self.tests.items() if self.finds_tests_again else ():
            replica, machine = engine.facts.find(Role, identity), engine.facts.find(Role, test.role)
            if replica and machine and replica.owner == machine.owner and not replica.replication.test:
                engine.change(replica, replication=replace(replica.replication, test=test))

    def tell_partner(self) -> None:
        if self.partner and link.hear(self.partner.engine, link.report_of(self.lab.engine.facts)):
            self.partner.publish()
