"""Runs scenarios in cluster time, and compares what changed with the expected transcript."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
lazy import difflib

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.engine.rest import at_rest
from clustermgr.backends.simulator.scenario import expecting
from clustermgr.backends.simulator.scenario.cluster_verbs import CLUSTER
from clustermgr.backends.simulator.scenario.forms import NOTHING_MORE, OBJECTS, Form, object_id
from clustermgr.backends.simulator.scenario.incidents import Incidents
from clustermgr.backends.simulator.scenario.language import (
    MAX_DURATION_MS,
    RULE,
    Block,
    Scenario,
    ScenarioError,
    ScenarioLine,
    duration_ms,
)
from clustermgr.backends.simulator.scenario.observed import loading
from clustermgr.backends.simulator.scenario.patching import Patching
from clustermgr.backends.simulator.scenario.progress import Progress
from clustermgr.backends.simulator.scenario.setup_verbs import add_node
from clustermgr.backends.simulator.scenario.transcript import Transcript, message_text
from clustermgr.backends.simulator.scenario.vocabulary import MakeCommands, SetUp, Vocabulary
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clusters.domain.commands import Command, SetCluster
from clusters.domain.items import Network, Node
from clusters.domain.messages import NOTHING
from clusters.domain.operations import ENDINGS, Phase
from clusters.domain.state import State
from clusters.domain.states import NetworkUse, WitnessKind
from clusters.domain.versions.features import not_in_version
from clusters.domain.versions.profiles import PROFILES, Profile, find_profile, number
from clusters.domain.versions.properties import PROPERTIES, normalized, only_in_scenarios, refusal

ORIGIN = datetime(2026, 1, 5, 8, 0, tzinfo=UTC)
YEARS = range(1970, 2201)
OF_CLUSTER = ("profile", "nodes", "memory", "host_memory", "witness", "name", "seed", "jitter", "at")
UNATTENDED = "unattended"
COMMAND = "command"
SETTLE_MS = 86_400_000  # `settle` stops after a day of cluster time


@dataclass(frozen=True, slots=True)
class ScenarioResult:
    """The text with the real transcripts, what differed, and the final state."""

    text: str
    failures: tuple[str, ...]
    state: State


def run(scenario: Scenario, tables: Tables, vocabulary: Vocabulary) -> ScenarioResult:
    """Run a scenario. Raises ScenarioError if a line cannot be understood."""
    progress = Progress(tables, vocabulary)
    texts = []
    for place, block in enumerate(scenario.blocks):
        progress.output = []
        if place == 0:
            set_up(progress, block.lines)
            if _expects_incidents(scenario):
                progress.incidents = Incidents(progress.cluster.state())
        else:
            for line in block.lines:
                run_line(progress, line)
        # An empty transcript would look as if it had not been written yet.
        shown = tuple(progress.output) or ("ok",)
        if not _agree(block.transcript, shown):
            progress.failures.append(_difference(block, shown))
        texts.append("\n".join([*block.source, RULE, *shown]))
    return ScenarioResult("\n\n".join(texts) + "\n", tuple(progress.failures), progress.cluster.state())


def _expects_incidents(scenario: Scenario) -> bool:
    expectations = (line for block in scenario.blocks for line in block.lines if line.verb == "expect")
    return any("incident" in line.words[:2] for line in expectations)


def set_up(progress: Progress, lines: Iterable[ScenarioLine]) -> Engine:
    """Create the cluster that the first block describes. Raises ScenarioError."""
    progress.setting_up = True
    lines = tuple(lines)
    if lines and loading.is_observed(lines[0]):
        return _set_up_observed(progress, lines)
    for line in lines:
        run_line(progress, line)
    progress.setting_up = False
    _require_objects(progress, lines)
    _begin(progress)
    return progress.cluster


def _set_up_observed(progress: Progress, lines: Sequence[ScenarioLine]) -> Engine:
    """Create a cluster that continues from an observed state. Raises ScenarioError."""
    profile = _profile(lines[0])
    first = loading.fitted(lines[0], profile)
    described = [first, *(line for line in lines[1:] if line.verb != "expect")]
    layouts = (*CLUSTER.layouts, *progress.vocabulary.layouts)
    engine = progress.engine = loading.load(described, profile, _moment(first), progress.tables, layouts)
    engine.random.seed(first.count("seed", 0))
    engine.jitter = _jitter(first)
    progress.setting_up, progress.transcript = False, Transcript(engine)
    for line in lines:
        if line.verb == "expect":
            expecting.check(progress, line)
    return engine


def _require_objects(progress: Progress, lines: Iterable[ScenarioLine]) -> None:
    """Check the objects that lines name, now that all exist. Raises ScenarioError."""
    for line in lines:
        for name, text in line.pairs() if line.verb == "cluster" else ():
            spelled = next((spelling for spelling in PROPERTIES if spelling.lower() == name.lower()), "")
            command = SetCluster(((spelled, text),))
            facts = progress.cluster.facts
            refused = (not_in_version(facts, command) or refusal(facts, command)) if spelled else NOTHING
            if refused and not only_in_scenarios(spelled, text):
                raise ScenarioError(line.number, message_text(refused))
        if line.verb in {**CLUSTER.setup, **progress.vocabulary.setup}:
            form = _form(progress.vocabulary, line.verb)
            if missing := form.missing(progress.cluster, form.named(progress.cluster, form.fit(line))):
                raise ScenarioError(line.number, missing)


def commands(engine: Engine, vocabulary: Vocabulary, line: ScenarioLine) -> list[Command]:
    """Return the commands of a line. Raises ScenarioError."""
    if line.verb == "set":
        targets: Mapping[str, MakeCommands] = {**CLUSTER.targets, **vocabulary.targets}
        target = line.word(0).lower()
        if target not in targets:
            raise ScenarioError(line.number, f"'set' cannot change {line.word(0)}")
        return targets[target](engine, _checked_line(engine, vocabulary, line, f"set {target}"))
    makers: Mapping[str, MakeCommands] = {**CLUSTER.commands, **vocabulary.commands}
    if line.verb not in makers:
        raise ScenarioError(line.number, f"unknown verb {line.verb!r}")
    return makers[line.verb](engine, _checked_line(engine, vocabulary, line, line.verb))


def _checked_line(engine: Engine, vocabulary: Vocabulary, line: ScenarioLine, verb: str) -> ScenarioLine:
    form = _form(vocabulary, verb)
    return form.named(engine, form.fit(line))


def _form(vocabulary: Vocabulary, verb: str) -> Form:
    return vocabulary.forms[verb] if verb in vocabulary.forms else CLUSTER.forms[verb]


def run_line(progress: Progress, line: ScenarioLine) -> None:
    """Carry out one line. Raises ScenarioError."""
    setup: Mapping[str, SetUp] = {**CLUSTER.setup, **progress.vocabulary.setup}
    if line.verb == "cluster":
        if progress.engine is not None:
            raise ScenarioError(line.number, "the cluster exists already")
        progress.engine = _cluster(progress, line)
    elif progress.setting_up and line.verb in setup:
        setup[line.verb](progress.cluster, _checked_line(progress.cluster, progress.vocabulary, line, line.verb))
    elif line.verb == "expect":
        expecting.check(progress, line)
    elif progress.setting_up:
        raise ScenarioError(line.number, f"{line.verb!r} cannot be used in the first block, which creates the cluster")
    elif line.verb in WAITING:
        form, wait = WAITING[line.verb]
        wait(progress, form.fit(line))
    else:
        _send(progress, line)


def _cluster(progress: Progress, line: ScenarioLine) -> Engine:
    """cluster profile=2025 nodes=3 memory=64g witness=none|disk|share|cloud seed=0 at=2026-01-05T08:00."""
    profile = _profile(line)
    # Each version has its own properties; a misspelled name would silently change nothing.
    properties = dict(profile.properties)
    line = Form((*OF_CLUSTER, *properties), min_words=0, max_words=0).fit(line)
    name = line.values.get("name", "cluster")
    seed = line.count("seed", 0)
    engine = building.new(name, profile.name, _moment(line), progress.tables, seed)
    engine.jitter = _jitter(line)
    memory, of_host = line.size("memory", "64g"), line.size("host_memory", "0")
    usual = Node("", "", cpus=16, memory_mb=memory, hardware="standard", host_memory_mb=of_host)
    for place in range(1, line.count("nodes", 2) + 1):
        add_node(engine, replace(usual, id=f"N{place}", name=f"N{place}"), line)
    witness = line.choice("witness", WitnessKind.NONE)
    if witness not in profile.witnesses:
        raise ScenarioError(line.number, f"{profile.label} has no {witness} witness")
    properties |= {name: normalized(name, text) for name, text in line.pairs() if name in properties}
    dynamic = bool(number(properties, "DynamicQuorum", 0))
    engine.change(engine.facts.cluster, properties=tuple(properties.items()), dynamic_quorum=dynamic)
    building.add_witness(engine, witness, "Q" if witness is WitnessKind.DISK else "")
    return engine


def _profile(line: ScenarioLine) -> Profile:
    version = next((text for name, text in line.pairs() if name.lower() == "profile"), "2025")
    profile = find_profile(version)
    if profile is None:
        raise ScenarioError(line.number, f"there is no version {version}; use one of {', '.join(PROFILES)}")
    return profile


def _moment(line: ScenarioLine) -> datetime:
    """Return the first moment, in UTC unless the text names another zone. Raises ScenarioError."""
    text = line.values.get("at", "")
    try:
        moment = datetime.fromisoformat(text) if text else ORIGIN
        moment = moment.replace(tzinfo=UTC) if moment.tzinfo is None else moment.astimezone(UTC)
    except (ValueError, OverflowError) as error:
        raise ScenarioError(line.number, f"at={text} is not a date and time; write at=2026-01-05T08:00") from error
    if moment.year not in YEARS:
        raise ScenarioError(line.number, f"at={text} is not between {YEARS[0]} and {YEARS[-1]}")
    return moment


def _jitter(line: ScenarioLine) -> float:
    text = line.values.get("jitter", "0")
    if not re.fullmatch(r"0(\.\d{1,9})?|1", text, re.ASCII):
        raise ScenarioError(line.number, f"jitter={text} is not a number from 0 to 1, such as 0.25")
    return float(text)


def _begin(progress: Progress) -> None:
    """Complete the cluster before its time starts."""
    engine = progress.cluster
    if not engine.facts.all(Network):
        building.add_network(engine, Network("lan", "lan", use=NetworkUse.CLUSTER_AND_CLIENT))
    building.complete(engine)
    progress.transcript = Transcript(engine)


def _send(progress: Progress, line: ScenarioLine) -> None:
    for command in commands(progress.cluster, progress.vocabulary, line):
        progress.commands += 1
        progress.last = f"op-{progress.commands}"
        progress.keys[command.subject] = progress.last
        progress.cluster.submit(progress.last, command)
        report(progress)


def _cancel(progress: Progress, line: ScenarioLine) -> None:
    """cancel web01: cancel the latest command for it."""
    for name in line.words:
        wanted = object_id(progress.cluster, name)
        keys = [key for subject, key in progress.keys.items() if subject.id == wanted]
        progress.cluster.cancel(keys[-1] if keys else "")
    report(progress)


def _advance(progress: Progress, line: ScenarioLine) -> None:
    """Advance timer by timer, so that each change is reported at its own time."""
    engine = progress.cluster
    until = engine.now + duration_ms(line.word(0), line.number)
    if until > MAX_DURATION_MS:
        raise ScenarioError(line.number, "a scenario lasts a hundred years at most")
    while (at := _next_at(progress)) is not None and at <= until:
        engine.run_until(at)
        report(progress)
    engine.run_until(until)


def _settle(progress: Progress, line: ScenarioLine) -> None:
    """Advance until no change is in progress."""
    engine = progress.cluster
    limit = engine.now + SETTLE_MS
    while not _is_at_rest(progress) and (at := _next_at(progress)) is not None and at <= limit:
        engine.run_until(at)
        report(progress)


def _is_at_rest(progress: Progress) -> bool:
    return at_rest(progress.cluster) and (progress.patching is None or progress.patching.is_at_rest)


def _next_at(progress: Progress) -> int | None:
    """Return when the next timer expires or the patching run continues."""
    engine = progress.cluster
    patching = progress.patching
    moments = engine.timeline.next_at(), patching.next_at(engine) if patching else None
    return min((at for at in moments if at is not None), default=None)


def _patch(progress: Progress, line: ScenarioLine) -> None:
    """patch N1 N2 command unattended minutes=15: patch the nodes one after the other, in this order."""
    engine = progress.cluster
    nodes = [object_id(engine, word, "node") for word in line.words if word not in (UNATTENDED, COMMAND)]
    if missing := next((node for node in nodes if engine.facts.find(Node, node) is None), ""):
        raise ScenarioError(line.number, f"there is no node {missing}")
    progress.patching = Patching(
        Run(
            tuple(map(NodeWork, nodes)),
            begins_at=engine.moment(),
            restarts=COMMAND not in line.words,
            runs_command=COMMAND in line.words,
            unattended=UNATTENDED in line.words,
            return_minutes=line.count("minutes", 15, minimum=1),
        )
    )
    report(progress)


def report(progress: Progress) -> None:
    """Add changes and failed commands to the transcript."""
    engine = progress.cluster
    if progress.transcript is None:
        return
    if progress.patching:
        progress.patching.follow(engine)
    transitions, log = engine.journal.since(progress.transcript.cursor)
    progress.transitions += transitions
    progress.log += log
    progress.output += progress.transcript.changes()
    progress.follow_incidents(transitions)
    for subject, key in list(progress.keys.items()):
        task = engine.tasks.get(key)
        if task and key not in progress.reported and task.phase in ENDINGS:
            progress.reported.add(key)
            if task.phase is not Phase.SUCCEEDED:
                result = f"{task.phase}: {message_text(task.message)}"
                progress.output.append(f"{engine.now / 1000:8.1f}  {subject!s:<16} {result}")


WAITING: Mapping[str, tuple[Form, Callable[[Progress, ScenarioLine], None]]] = {
    "run": (Form(max_words=1), _advance), "settle": (NOTHING_MORE, _settle), "cancel": (OBJECTS, _cancel),
    "patch": (Form(("minutes",), (UNATTENDED, COMMAND)), _patch),
}  # fmt: skip


def _agree(written: Sequence[str], shown: Sequence[str]) -> bool:
    """Return whether the lines have the same words. Spaces may differ, because editors change them."""
    return len(written) == len(shown) and all(map(_agree_in_words, written, shown, strict=True))


def _agree_in_words(written: str, shown: str) -> bool:
    """Compare one line. A message may have got more parameters since the transcript was written."""
    words = written.split()
    more = shown.split()
    return more[: len(words)] == words and all("=" in word for word in more[len(words) :])


def _difference(block: Block, shown: tuple[str, ...]) -> str:
    place = block.lines[0].number if block.lines else 0
    lines = difflib.unified_diff(block.transcript, shown, "written down", "happened", lineterm="", n=1)
    return "\n".join([f"line {place}: another transcript than written down", *lines])
