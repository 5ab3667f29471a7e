"""Actions for the cluster's own name and core resources."""

from clusters.domain.actions.definition import Action, ActionContext, Answer, Group, Question, Risk, kinds
from clusters.domain.actions.submenus import POWER, PROPERTIES
from clusters.domain.commands import Command, MoveCore, RenameCluster
from clusters.domain.editing import cluster_changes
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State

CLUSTER = kinds("cluster")


def core_can_move(context: ActionContext, key: Key) -> Message:
    return cluster_changes.core_refusal(context.state)


def refuses(state: State, command: Command) -> Message:
    """Return why the command is not possible with its answers, or NOTHING."""
    if isinstance(command, MoveCore):
        return cluster_changes.host_refusal(state, command.target)
    return cluster_changes.rename_refusal(state, command.new_name) if isinstance(command, RenameCluster) else NOTHING


ACTIONS = (
    Action(
        "rename-cluster", CLUSTER, Group.CHANGE, 2, Risk.REVERSIBLE, "file-text", RenameCluster,
        lambda key, answers: RenameCluster(answers["cluster_name"].strip()),
        effects=lambda state, key: (say("cluster-keeps-its-address"),),
        questions=(Question("cluster_name", Answer.TEXT),), refuses=refuses, submenu=PROPERTIES,
    ),
    Action(
        "move-core", CLUSTER, Group.MORE, 5, Risk.REVERSIBLE, "arrow-right", MoveCore,
        lambda key, answers: MoveCore(answers.get("target", "")), core_can_move,
        lambda state, key: (say("only-core-resources-move"),),
        questions=(Question("target", Answer.NODE, optional=True),), refuses=refuses, submenu=POWER,
    ),
)  # fmt: skip
