"""`expect`: checks what must be true at this moment of a scenario."""

from collections.abc import Callable, Mapping

from clustermgr.backends.simulator.scenario.forms import object_id
from clustermgr.backends.simulator.scenario.incidents import FIGURES, Incidents
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clustermgr.backends.simulator.scenario.progress import Progress
from clustermgr.backends.simulator.scenario.transcript import find, text
from clusters.domain.codec import RENAMED_FIELDS
from clusters.domain.incidents.rules import RULES
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.operations import Phase
from clusters.domain.renamed_codes import current_code


def check(progress: Progress, line: ScenarioLine) -> None:
    """expect OBJECT FIELD [not] VALUE · event N · no event N · refused CODE · operation NAME PHASE [CODE]
    · why NAME CAUSE · runs NAME NODE|nowhere · gone NAME
    · patching STATE · patching NODE STAGE
    · incident RULE [NAME] [FIGURE=N ...] · no incident [RULE] [NAME]."""
    kind = line.word(0).lower()
    maximum = MAX_WORDS.get(kind, 4 if len(line.words) > 2 and line.word(2) == "not" else 3)
    if len(line.words) > maximum:
        raise ScenarioError(line.number, f"expect does not know the word {line.words[maximum]!r}")
    problem = FORMS.get(kind, _field)(progress, line)
    if problem:
        progress.failures.append(f"line {line.number}: {problem}")


def _field(progress: Progress, line: ScenarioLine) -> str:
    name = line.word(0)
    field = RENAMED_FIELDS.get(line.word(1), line.word(1))
    negated = line.word(2) == "not"
    wanted = line.word(3 if negated else 2)
    whole = name in ("cluster", "witness")
    item = find(progress.cluster.state(), name if whole else object_id(progress.cluster, name), field)
    if item is None or not hasattr(item, field):
        return f"there is no {name} with a {field}"
    value = getattr(item, field)
    found = text(value)
    wanted = current_code(wanted) if isinstance(value, Message) else wanted
    file = progress.cluster.facts.get(Key("file", found)) if field == "dvd" else None
    # In any letter case: otherwise "not n1" would be true for N1.
    if (wanted.lower() in (found.lower(), (file.name if file else found).lower())) is negated:
        return f"{name} {field} is {found}, expected {'not ' if negated else ''}{wanted}"
    return ""


def _count(progress: Progress, code: str, subject: str) -> int:
    return sum(str(e.code) == code and subject in ("", e.subject.id if e.subject else "") for e in progress.log)


def _gone(progress: Progress, line: ScenarioLine) -> str:
    """Check that nothing with that name, id or key exists."""
    name = line.word(1).lower()
    state = progress.cluster.state()
    left = [key for key, item in state.items() if name in (str(key).lower(), key.id.lower(), item.name.lower())]
    return f"there is still {left[0]}" if left else ""


def _event(progress: Progress, line: ScenarioLine) -> str:
    subject = line.words[2] if len(line.words) > 2 else ""
    return "" if _count(progress, line.word(1), subject) else f"no event {line.word(1)} {subject}"


def _incident(progress: Progress, line: ScenarioLine) -> str:
    """Check an open incident, and the number of its roles by outcome."""
    names = [word for word in line.words[2:] if "=" not in word]
    figures = dict(word.split("=", 1) for word in line.words[2:] if "=" in word)
    if line.word(1) not in RULES or len(names) > 1 or not figures.keys() <= FIGURES:
        raise ScenarioError(line.number, "write: expect incident RULE OBJECT restarted=3")
    return _incidents(progress, line).check(line.word(1), names[0] if names else "", figures)


def _no_incident(progress: Progress, line: ScenarioLine) -> str:
    rule, name = (*line.words[2:], "", "")[:2]
    if rule and rule not in RULES:
        raise ScenarioError(line.number, f"there is no rule {rule}; use one of {', '.join(RULES)}")
    incidents = _incidents(progress, line)
    is_open = not incidents.check(rule, name, {}) if rule else bool(incidents.open)
    return f"there are open incidents: {incidents.listed()}" if is_open else ""


def _incidents(progress: Progress, line: ScenarioLine) -> Incidents:
    """Return the incidents at this moment: some depend on time."""
    if progress.incidents is None:
        raise ScenarioError(line.number, "incidents cannot be expected in the first block, which creates the cluster")
    progress.follow_incidents(())
    return progress.incidents


def _no_event(progress: Progress, line: ScenarioLine) -> str:
    if line.word(1) == "incident":
        return _no_incident(progress, line)
    # With any other word, "no" would count no events and always be true.
    if line.word(1) != "event":
        raise ScenarioError(line.number, f'"no" must be followed by "event", not by {line.word(1)}')
    subject = line.words[3] if len(line.words) > 3 else ""
    return f"there is an event {line.word(2)}" if _count(progress, line.word(2), subject) else ""


def _refused(progress: Progress, line: ScenarioLine) -> str:
    """Check that the last command failed with that code."""
    task = progress.cluster.tasks.get(progress.last)
    if task is None or task.phase is not Phase.FAILED:
        return "the last command was not refused"
    return "" if task.message.code == current_code(line.word(1)) else f"refused because {task.message.code}"


def _operation(progress: Progress, line: ScenarioLine) -> str:
    name = line.word(1)
    phase = line.word(2)
    key = next((key for subject, key in reversed(progress.keys.items()) if subject.id == name), "")
    task = progress.cluster.tasks.get(key)
    if task is None:
        return f"no command was sent to {name}"
    code = current_code(line.words[3]) if len(line.words) > 3 else task.message.code
    if task.phase != phase or task.message.code != code:
        return f"the operation on {name} is {task.phase} {task.message.code}"
    return ""


def _why(progress: Progress, line: ScenarioLine) -> str:
    """Check the cause of the object's last change."""
    name = line.word(1)
    cause = line.word(2)
    causes = [transition.cause for transition in progress.transitions if transition.key.id == name]
    if causes and causes[-1] == cause:
        return ""
    return f"{name} changed because of {causes[-1] if causes else 'nothing'}"


def _patching(progress: Progress, line: ScenarioLine) -> str:
    """Check the state of the patching run, or the stage of one of its nodes."""
    patching = progress.patching
    if patching is None:
        raise ScenarioError(line.number, "no nodes were patched; write: patch N1 N2")
    words = line.words[1:]
    if len(words) < 2:
        return "" if words == (patching.state,) else f"the patching run is {patching.state}"
    stage = patching.stage(object_id(progress.cluster, words[0], "node"))
    return "" if stage == words[1] else f"{words[0]} is {stage or 'not in the patching run'}"


def _runs(progress: Progress, line: ScenarioLine) -> str:
    """Check where the role or resource is really running, whatever the cluster shows."""
    name = line.word(1)
    wanted = line.word(2)
    engine = progress.cluster
    if engine.facts.find(Role, name) is None and engine.facts.find(Resource, name) is None:
        raise ScenarioError(line.number, f"there is no {name}")
    resources = [resource.id for resource in engine.facts.resources_of(name)] or [name]
    nodes = ",".join(sorted({node for resource in resources for node in engine.world.runs_on(resource)})) or "nowhere"
    return "" if nodes == wanted else f"{name} runs on {nodes}, expected {wanted}"


FORMS: Mapping[str, Callable[[Progress, ScenarioLine], str]] = {
    "event": _event, "no": _no_event, "refused": _refused, "operation": _operation, "why": _why, "runs": _runs,
    "incident": _incident, "gone": _gone, "patching": _patching,
}  # fmt: skip
MAX_WORDS = {
    "event": 3,
    "no": 4,
    "refused": 2,
    "operation": 4,
    "why": 3,
    "runs": 3,
    "incident": 9,
    "gone": 2,
    "patching": 3,
}
"""The number of words of each form, including its own."""
