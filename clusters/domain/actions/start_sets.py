"""Actions for sets of start order."""

from clusters.domain.actions import conditions as when
from clusters.domain.actions.cluster import CLUSTER
from clusters.domain.actions.definition import Action, Answer, Group, Question, Risk, kinds
from clusters.domain.actions.placement import create
from clusters.domain.actions.roles import given
from clusters.domain.actions.submenus import ADD
from clusters.domain.commands import AddStartSet, ChangeStartSet, RemoveStartSet
from clusters.domain.editing import start_sets
from clusters.domain.messages import say

SET = kinds("set")
FIELDS = ("members", "providers", "trigger", "startup_delay_s")
SETTINGS = (
    Question("members", Answer.TEXT),
    Question("providers", Answer.TEXT, clears=True),
    Question("trigger", Answer.CHOICE, start_sets.TRIGGERS),
    Question("startup_delay_s", Answer.NUMBER, most=start_sets.MAX_DELAY_S),
)


ACTIONS = (
    Action(
        "add-start-set", CLUSTER, Group.CHANGE, 40, Risk.REVERSIBLE, "list-details", AddStartSet,
        create(AddStartSet, *FIELDS), when.has_quorum, lambda state, key: (say("start-sets-wait"),),
        questions=(Question("new_name", Answer.TEXT), *SETTINGS), refuses=start_sets.refusal, submenu=ADD,
    ),
    Action(
        "change-start-set", SET, Group.CHANGE, 10, Risk.REVERSIBLE, "list-details", ChangeStartSet,
        lambda key, answers: ChangeStartSet(key.id, given(answers, *FIELDS)), when.has_quorum,
        lambda state, key: (say("start-sets-wait"),), questions=SETTINGS, refuses=start_sets.refusal,
    ),
    Action(
        "remove-start-set", SET, Group.CHANGE, 20, Risk.REVERSIBLE, "trash", RemoveStartSet,
        lambda key, answers: RemoveStartSet(key.id), when.has_quorum,
        lambda state, key: (say("roles-start-by-priority-only"),), refuses=start_sets.refusal,
    ),
)  # fmt: skip
