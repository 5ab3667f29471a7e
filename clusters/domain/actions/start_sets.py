"""Actions for sets of start order."""

from clusters.domain.actions import conditions as when
from clusters.domain.actions.cluster import CLUSTER
from clusters.domain.actions.definition import Action, AnswerKind, Group, Question, Risk, kinds
from clusters.domain.actions.placement import create
from clusters.domain.actions.roles import given
from clusters.domain.actions.submenus import ADD
from clusters.domain.commands import AddStartSet, ChangeStartSet, RemoveStartSet
from clusters.domain.editing import start_sets
from clusters.domain.messages import say

SET = kinds("set")
FIELDS = ("members", "providers", "trigger", "startup_delay_s")
SETTINGS = (
    Question("members", AnswerKind.TEXT),
    Question("providers", AnswerKind.TEXT, clears=True),
    Question("trigger", AnswerKind.CHOICE, start_sets.TRIGGERS),
    Question("startup_delay_s", AnswerKind.NUMBER, most=start_sets.MAX_DELAY_SECONDS),
)


ACTIONS = (
    Action(
        name="add-start-set",
        kinds=CLUSTER,
        group=Group.CHANGE,
        place=40,
        risk=Risk.REVERSIBLE,
        icon="list-details",
        command=AddStartSet,
        make=create(AddStartSet, *FIELDS),
        check=when.has_quorum,
        effects=lambda state, key: (say("start-sets-wait"),),
        questions=(Question("new_name", AnswerKind.TEXT), *SETTINGS),
        refuses=start_sets.refusal,
        submenu=ADD,
    ),
    Action(
        name="change-start-set",
        kinds=SET,
        group=Group.CHANGE,
        place=10,
        risk=Risk.REVERSIBLE,
        icon="list-details",
        command=ChangeStartSet,
        make=lambda key, answers: ChangeStartSet(key.id, given(answers, *FIELDS)),
        check=when.has_quorum,
        effects=lambda state, key: (say("start-sets-wait"),),
        questions=SETTINGS,
        refuses=start_sets.refusal,
    ),
    Action(
        name="remove-start-set",
        kinds=SET,
        group=Group.CHANGE,
        place=20,
        risk=Risk.REVERSIBLE,
        icon="trash",
        command=RemoveStartSet,
        make=lambda key, answers: RemoveStartSet(key.id),
        check=when.has_quorum,
        effects=lambda state, key: (say("roles-start-by-priority-only"),),
        refuses=start_sets.refusal,
    ),
)
