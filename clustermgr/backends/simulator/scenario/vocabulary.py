"""The verbs of scenarios, as a value that virtual machines extend with their own."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.forms import Form
from clustermgr.backends.simulator.scenario.language import ScenarioLine
from clustermgr.backends.simulator.scenario.observed.layouts import VerbLayout
from clusters.domain.commands import Command

SetUp = Callable[[Engine, ScenarioLine], None]
MakeCommands = Callable[[Engine, ScenarioLine], list[Command]]
SetUpRows = Mapping[str, tuple[Form, SetUp]]
Rows = Mapping[str, tuple[Form, MakeCommands]]
"""By verb: the words that it allows, and its function."""


@dataclass(frozen=True, slots=True)
class Vocabulary:
    """Verbs that create objects, and verbs that send commands."""

    setup: Mapping[str, SetUp] = field(default_factory=dict)
    commands: Mapping[str, MakeCommands] = field(default_factory=dict)
    targets: Mapping[str, MakeCommands] = field(default_factory=dict)  # what `set` can change: "vm", ...
    forms: Mapping[str, Form] = field(default_factory=dict)  # by verb; for `set vm` and similar with the target
    layouts: tuple[VerbLayout, ...] = ()  # the lines of an observed state, in the order in which they are read

    @classmethod
    def of(cls, setup: SetUpRows, commands: Rows, targets: Rows, layouts: tuple[VerbLayout, ...] = ()) -> Vocabulary:
        """Return the vocabulary with these verbs."""
        forms = {verb: form for verb, (form, _) in (*setup.items(), *commands.items())}
        return cls(
            {verb: make for verb, (_, make) in setup.items()},
            {verb: make for verb, (_, make) in commands.items()},
            {target: make for target, (_, make) in targets.items()},
            forms | {f"set {target}": form for target, (form, _) in targets.items()},
            layouts,
        )
