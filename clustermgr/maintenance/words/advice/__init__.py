"""The effect and the remedy of each finding of the validation tests."""

from clustermgr.maintenance.words.advice import hardware, machines, services
from clustermgr.maintenance.words.advice.definition import Advice
from clusters.domain.values.tables import Table

__all__ = ["ADVICE", "Advice"]

ADVICE: Table[str, Advice] = Table({**hardware.ADVICE, **services.ADVICE, **machines.ADVICE})
"""By the code of the finding."""
