"""The steps of a real failover, so that a program can keep a copy outside the console."""

from typing import Annotated

from django.http import HttpResponse
from ninja import Query
from pydantic import Field

from clustermgr.replication.api.replicas import TAG, ClusterFilter, requested_survey, sorted_page
from clustermgr.replication.presenters.failover_steps import FailoverSheet, FailoverStep, failover_sheets
from clustermgr.replication.presenters.takeovers import takeovers_about
from clusters.api.caller import ApiRequest
from clusters.api.reading.lists import Page, list_response
from clusters.api.routes import route
from clusters.api.schemas import Output
from clusters.domain.requests.scopes import Scope

SideName = Annotated[str, Field(description="The name of the cluster or server; a text for people if it is unknown.")]


class FailoverStepData(Output):
    title: str
    text: str
    place: Annotated[str, Field(description="The name of the cluster or server on which it is done.")]
    commands: Annotated[str | None, Field(description="For PowerShell. Null: it is done by hand.")]


class FailoverSheetData(Output):
    """The commands have not been tried on Windows Server."""

    primary_name: SideName
    replica_name: SideName
    answer: str
    warnings: list[str]
    preparation: Annotated[str, Field(description="Run this first, on each side. It has the machines in start order.")]
    planned: list[FailoverStepData]
    unplanned: list[FailoverStepData]


class FailoverSheetList(Page):
    items: list[FailoverSheetData]


@route("GET", "replication/failover-steps", Scope.READ, response=FailoverSheetList, tag=TAG)
def list_failover_steps(request: ApiRequest, query: Query[ClusterFilter]) -> HttpResponse:
    """List the steps of a real failover. The console does not carry them out."""
    survey, slug = requested_survey(request, query)
    sheets = (sheet for takeover in takeovers_about(survey, slug) for sheet in failover_sheets(survey, takeover))
    page, after = sorted_page(sheets, query, lambda sheet: sheet.id)
    return list_response([_describe(sheet) for sheet in page], after)


def _describe(sheet: FailoverSheet) -> FailoverSheetData:
    return {
        "primary_name": sheet.primary,
        "replica_name": sheet.replica,
        "answer": sheet.checks.answer,
        "warnings": [*sheet.checks.causes, *sheet.warnings],
        "preparation": sheet.preparation,
        "planned": list(map(_step, sheet.planned)),
        "unplanned": list(map(_step, sheet.unplanned)),
    }


def _step(step: FailoverStep) -> FailoverStepData:
    return {"title": step.title, "text": step.text, "place": step.place, "commands": step.commands or None}
