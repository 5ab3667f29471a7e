"""The effect and the remedy of each finding of the validation tests."""

from clustermgr.maintenance.words.advice import hardware, machines, services
from clustermgr.maintenance.words.advice.definition import Advice
from clusters.domain.values.registries import Registry

__all__ = ["ADVICE", "Advice"]

ADVICE: Registry[str, Advice] = Registry({**hardware.ADVICE, **services.ADVICE, **machines.ADVICE})
"""By the code of the finding."""
