"""Carries out the pipelines that change a cluster, as commands of the simulator (tests/winlab/README.md)."""

from tests.winlab.commands import screens  # noqa: F401 (registers its translations)
from tests.winlab.commands.pipeline import carry_out
from tests.winlab.commands.state import CommandState

__all__ = ["CommandState", "carry_out"]
