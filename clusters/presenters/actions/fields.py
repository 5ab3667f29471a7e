"""The questions of an action as fields of its dialog, with choices and current values."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Action
from clusters.domain.actions.nodes import OTHER_MACHINES
from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.commands import PauseNode
from clusters.domain.items import Disk, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.state import State
from clusters.domain.values.registries import Registry
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import known_priorities, not_in_version
from clusters.presenters.actions.current_values import KNOWN, current, is_read
from clusters.presenters.actions.targets import TargetOption, node_options
from clusters.presenters.words import values
from clusters.presenters.words.questions import CHOICES, QUESTIONS, choice_label, question_label
from clusters.presenters.words.sentences import sentence

TARGET_QUESTIONS: Registry[tuple[str, str], Callable[[State, Sequence[Key]], str]] = Registry()
"""By action and question: the label of a list whose selected entry the button names, as in "Move to CSV02"."""


@dataclass(frozen=True, slots=True)
class Field:
    """A field of the dialog. `widget` says how `clusters/pieces/field.html` draws it."""

    name: str
    label: str
    widget: str
    value: str = ""
    options: tuple[TargetOption, ...] = ()
    optional: bool = False
    hint: str = ""
    stored: tuple[str, ...] = ()  # the stored value, sent back with the answers
    conflict: tuple[str, ...] = ()  # the value that another user stored meanwhile, and the one that was entered

    @property
    def last_selected(self) -> str:
        """Return the last selected answer, which cannot move further down in an order."""
        return next((option.value for option in reversed(self.options) if option.selected), "")


def is_asked(question: Question, action: Action, state: State, keys: Sequence[Key]) -> bool:
    """Return whether the cluster takes an answer. One that places roles continuously chooses the targets of a drain."""
    if question.applies:
        return all(question.applies(state, key) for key in keys)
    if question is OTHER_MACHINES:
        return bool(other_machines(state))
    is_drain_target = action.command is PauseNode and question.answer is AnswerKind.NODE
    return not (is_drain_target and Trait.PLACES_CONTINUOUSLY in state.cluster.traits)


def dialog_field(
    question: Question, action: Action, state: State, keys: Sequence[Key], names: dict[str, str], zone: str = ""
) -> Field:
    """Return a question with its choices and current value. `zone` is the time zone of hours."""
    present = current(question, action, state, keys)
    name = (action.name, question.name)
    text = QUESTIONS.get(question.name)
    label = question_label(question.name)
    value = _default(question, state, keys[0]) if present is None else str(present)
    # A required field cannot be sent empty, and here an empty field is an answer.
    empty = question.accepts("")
    selected = present if isinstance(present, tuple) else ()
    none = str(text.none) if text else ""
    none = none if is_read(question, action, state, keys) else str(values.NOT_READ)
    match question.answer:
        case AnswerKind.NODE:
            has_ranking = keys[0].kind in ("role", "vm") and len(keys) == 1 and not question.optional
            options = _any_node(question, node_options(state, keys, question.optional, action.uses_migration_slot))
            return Field(
                question.name,
                _move_label(state, keys[0], names) or label if has_ranking else label,
                "nodes" if has_ranking else "select",
                options=tuple(
                    option for option in options if not option.value or is_asked(question, action, state, keys)
                ),
                optional=question.optional,
            )
        case AnswerKind.NODES:
            widget = "ordered" if question.ordered else "several"
            options = _nodes(question, selected, state, keys)
            return Field(question.name, label, widget, options=options, optional=question.optional, hint=none)
        case AnswerKind.RESOURCES:
            options = _other_resources(state, keys[0], selected)
            return Field(question.name, label, "several", options=options, hint=none)
        case _ if question.choices:
            value = str(int(present)) if isinstance(present, int) else str(present or "")
            options = _choices(question, action, value, state, keys[0])
            return Field(question.name, label, "choice", options=options, optional=question.optional)
        case AnswerKind.DISK:
            disks = [disk for disk in state.all(Disk) if disk.use in ("available", "witness")]
            options = (
                TargetOption("", "–"),
                *(TargetOption(disk.id, disk.name, selected=disk.id == present) for disk in disks),
            )
            return Field(question.name, label, "select", options=options, optional=True)
        case AnswerKind.FLAG:
            return Field(question.name, label, "flag", value="on" if present in (True, "on") else "", optional=True)
        case AnswerKind.HOUR:
            return Field(question.name, label, "number", value=value, optional=empty, hint=_hours(zone))
        case AnswerKind.NUMBER:
            return Field(question.name, label, "number", value=value, optional=empty, hint=none)
        case _ if name in KNOWN and (answers := KNOWN[name](state, keys[0])):
            labelled = _with_free_space(state, answers) if question.name == "volume" else answers
            options = tuple(TargetOption(answer, text_of, selected=answer == present) for answer, text_of in labelled)
            field = Field(question.name, label, "select", options=options, optional=question.optional)
            return _as_target(field, TARGET_QUESTIONS[name](state, keys), names) if name in TARGET_QUESTIONS else field
        case _:
            value = ", ".join(present) if isinstance(present, tuple) else value
            return Field(question.name, label, "text", value=value, optional=empty, hint=none)


def _default(question: Question, state: State, key: Key) -> str:
    """Return the text of a field without a current value. A person starts with what a program gets."""
    default = question.default(state, key, {}) if question.default else None
    if isinstance(default, Message):
        return sentence(default)
    text = QUESTIONS.get(question.name)
    return text.default if text else ""


def _as_target(field: Field, label: str, names: Mapping[str, str]) -> Field:
    options = tuple(replace(option, name=names.get(option.value, "")) for option in field.options)
    return replace(field, label=label, options=options)


def _with_free_space(state: State, volumes: Sequence[tuple[str, str]]) -> Iterator[tuple[str, str]]:
    for identity, name in volumes:
        volume = state.find(Disk, identity)
        if volume and volume.space:
            yield identity, _("%(name)s (%(size)s free)") % {"name": name, "size": values.size(volume.space.free_mb)}
        else:
            yield identity, name


def in_order(options: Sequence[TargetOption], selected: Sequence[str]) -> tuple[TargetOption, ...]:
    """Return the selected options first, in their order."""
    ranks = {value: rank for rank, value in enumerate(selected)}
    return tuple(sorted(options, key=lambda option: ranks.get(option.value, len(ranks))))


def _nodes(
    question: Question, selected: tuple[str, ...], state: State, keys: Sequence[Key]
) -> tuple[TargetOption, ...]:
    """Return all nodes. In a question about their order, the selected ones come first."""
    if not question.ordered:
        return tuple(TargetOption(node.id, node.name, selected=node.id in selected) for node in state.nodes())
    role = state.find(Role, keys[0].id) if len(keys) == 1 else None
    options = (
        TargetOption(node.id, node.name, _owner_hint(node, role) if role else "", selected=node.id in selected)
        for node in state.nodes()
    )
    return in_order(tuple(options), selected)


def _other_resources(state: State, key: Key, selected: tuple[str, ...]) -> tuple[TargetOption, ...]:
    """Return the other resources of the role."""
    resource = state.find(Resource, key.id)
    others = state.resources_of(resource.role) if resource else ()
    return tuple(
        TargetOption(other.id, other.name, selected=other.id in selected) for other in others if other.id != key.id
    )


def _owner_hint(node: Node, role: Role) -> str:
    """Return how full the node is, and whether the role is there now."""
    used = round(node.memory.percent) if node.memory else None
    texts = [] if used is None else [_("%(percent)s %% of memory assigned") % {"percent": used}]
    return " · ".join([*texts, *([_("current owner")] if node.id == role.owner else [])])


def _any_node(question: Question, options: tuple[TargetOption, ...]) -> tuple[TargetOption, ...]:
    """Label the option without a node, if it does not mean the best possible node."""
    text = QUESTIONS.get(question.name)
    if text is None or not text.none:
        return options
    return tuple(option if option.value else replace(option, label=str(text.none)) for option in options)


def _hours(zone: str) -> str:
    """Return the hint with the time zone of the hours, which may not be that of the user (P13)."""
    if zone:
        return _("0 to 23, in the time zone %(zone)s. Leave empty to allow any time.") % {"zone": zone}
    return _("0 to 23, in the time zone of each item's cluster. Leave empty to allow any time.")


def _refused(action: Action, state: State, key: Key, answers: Mapping[str, str]) -> Message:
    try:
        # What the version can do does not depend on the name of a new object.
        unnamed = action.make(key, {"new_name": "", **answers})
        return not_in_version(state, unnamed) or action.refuses(state, action.make(key, answers))
    except KeyError, ValueError:
        return NOTHING  # unknown until the other questions are answered


def _move_label(state: State, key: Key, names: dict[str, str]) -> str:
    """Return the question for a node, with the current owner node; "" if that is unknown."""
    role = state.find(Role, key.id)
    return _("From %(node)s to") % {"node": names.get(role.owner, role.owner)} if role and role.owner else ""


def _choices(question: Question, action: Action, value: str, state: State, key: Key) -> tuple[TargetOption, ...]:
    options = []
    choices = ("", *question.choices) if question.answer is AnswerKind.FLAG else question.choices
    if question.name == "priority":
        choices = tuple(map(str, known_priorities(state, int(value) if value.isdecimal() else None)))
    for choice in choices:
        # Omit what this version of the cluster cannot do.
        if _refused(action, state, key, {question.name: choice}):
            continue
        text = CHOICES.get((question.name, choice))
        hint = str(text.hint) if text else ""
        options.append(TargetOption(choice, choice_label(question.name, choice), hint, selected=choice == value))
    if not any(option.selected for option in options) and options:
        options[0] = TargetOption(options[0].value, options[0].label, options[0].hint, selected=True)
    return tuple(options)
