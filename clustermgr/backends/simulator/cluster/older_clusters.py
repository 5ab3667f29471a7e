"""Completes simulated clusters that an earlier version stored without address, unclustered disks or disk numbers."""

from clustermgr.backends.simulator.cluster.core_resources import usual_address
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.storage.spare_disks import add_spare_disks, number_disks

COMPLETE = "complete"
"""What the engine remembers if nothing is missing."""


def complete_older(engine: Engine) -> None:
    """Add what is missing, before later commands are repeated."""
    if COMPLETE in engine.memo:
        return
    engine.memo[COMPLETE] = True
    engine.change(engine.facts.cluster, address=usual_address(engine))
    add_spare_disks(engine)
    number_disks(engine)
