"""What a step consists of, and the command that runs it."""

import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path


@dataclass(frozen=True)
class Selection:
    """The tests of a step, as options of tests/support/levels.py. The two patterns are searched in a test's id."""

    level: str
    needs: str
    matching: str = ""
    excluding: str = ""

    def contains(self, test: str, level: str, need: str) -> bool:
        if level not in self.level.split(",") or need not in self.needs.split(","):
            return False
        if self.excluding and re.search(self.excluding, test):
            return False
        return re.search(self.matching, test) is not None

    def options(self) -> list[str]:
        return [f"--{name}={value}" for name, value in vars(self).items() if value]


@dataclass(frozen=True)
class Step:
    """A named command. In `command`, `{options}` stands for the options with which pytest records its results."""

    name: str
    command: str
    tests: Selection | None = None
    is_concurrent: bool = False  # needs one processor, so that it runs beside its neighbours
    allows_skips: bool = True  # otherwise, a skipped test means that the step was not run
    defaults_alone: Mapping[str, str] = field(default_factory=dict)  # environment variables, if it is chosen by name

    def arguments(self, folder: Path) -> list[str]:
        options = f"--strict-skips --times={folder}/times --progress={folder}/progress"
        arguments = shlex.split(self.command.replace("{options}", options))
        if self.tests:
            arguments += self.tests.options()
        return arguments
