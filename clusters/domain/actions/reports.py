"""The action that creates Windows' own validation report."""

from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import Action, Group, Risk, kinds
from clusters.domain.actions.submenus import REPORTS
from clusters.domain.commands import CreateWindowsReport
from clusters.domain.messages import say
from clusters.domain.values.traits import Trait

WINDOWS_REPORT = Action(
    "create-windows-report", kinds("cluster"), Group.CHANGE, 25, Risk.REVERSIBLE, "file-text", CreateWindowsReport,
    lambda key, answers: CreateWindowsReport(), when.has_quorum,
    lambda state, key: (say("report-interrupts-nothing"), say("report-is-on-validation-page")),
    applies=lambda state, key: Trait.WINDOWS in state.cluster.traits, submenu=REPORTS,
)  # fmt: skip
ACTIONS = (WINDOWS_REPORT,)
