"""The count of requests in the top bar, and whether a form will make one."""

from typing import Any

from django import template
from django.utils import timezone

from clustermgr.approvals.presenters.requests import count_for
from clusters.domain.actions.definition import Risk
from clusters.models import Cluster
from clusters.operations import approvals

register = template.Library()


@register.inclusion_tag("approvals/_count.html", takes_context=True)
def approval_count(context: template.Context) -> dict[str, Any]:
    """Show the count. In a console without approval, this is one query, and pages ask for nothing."""
    user = context.get("user")
    if user is None or not user.is_authenticated or not approvals.is_in_use():
        return {}
    to_decide, unseen = count_for(user, timezone.now())
    return {"is_used": True, "to_decide": to_decide, "unseen": unseen}


@register.simple_tag
def approval_is_needed(cluster: Cluster, risk: int) -> bool:
    return approvals.is_needed(cluster, Risk(risk))
