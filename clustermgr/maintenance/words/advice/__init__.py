"""The effect and the remedy of each finding of the validation tests. `vms` adds the advice for its own findings."""

from clustermgr.maintenance.words.advice import hardware, services
from clustermgr.maintenance.words.advice.definition import Advice

__all__ = ["ADVICE", "Advice"]

ADVICE: dict[str, Advice] = {**hardware.ADVICE, **services.ADVICE}
"""By the code of the finding."""
