"""Adds an issue for missing answers that no other issue names: an incident opens only after a while, and another one
can hide the state of its object."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.incidents.harm import SEVERITIES, Harm, rank
from clusters.domain.incidents.rules import RuleCode
from clusters.models import Cluster
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.issues import Issue, Issues
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import states

DOUBT = "doubt"
"""The kind of such an issue."""

TITLES = {Harm.UNKNOWN: lazy("The state of %(name)s is not known"), Harm.WARNING: lazy("Data of %(name)s is missing")}
RULES_OF_CONTACT = (RuleCode.DATA_MISSING, RuleCode.NO_RESPONSE, RuleCode.LOGON_REFUSED)


def with_doubt(issues: Issues, cluster: Cluster, *, is_unknown: bool, lacks_data: bool) -> Issues:
    if is_unknown and all(harm > Harm.UNKNOWN for harm in issues.by_harm):
        return issues.plus(_doubt(cluster, Harm.UNKNOWN))
    if lacks_data and not any(cause.rows[0].rule in RULES_OF_CONTACT for cause in open_causes(cluster)):
        return issues.plus(_doubt(cluster, Harm.WARNING))
    return issues


def doubt_title(harm: Harm, cluster_name: str) -> str:
    return str(TITLES[harm]) % {"name": cluster_name}


def _doubt(cluster: Cluster, harm: Harm) -> Issue:
    return Issue(
        severity=SEVERITIES[harm],
        kind=DOUBT,
        id="self",
        name=doubt_title(harm, cluster.name),
        mark=states.mark(states.CLUSTER, SEVERITIES[harm]),
        text="",
        href=page_url("cluster", cluster.slug),
        rank=rank(harm, 0, 0, False, None),
    )
