"""Constraints that expire."""

import pytest

from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.parsing.lifetimes import rule_expiry
from tests.backends.pacemaker.placement.test_placement_reasons import RULES, reasons
from tests.backends.pacemaker.recordings import chosen_view, state

PAST = "2020-01-01 00:00:00Z"
FUTURE = "2099-01-01 00:00:00Z"
ON_NODE2 = '<expression id="e" attribute="#uname" operation="eq" value="node2"/>'


def date_expression(end: str, operation: str = "lt") -> str:
    return f'<date_expression id="d{end[:4]}" operation="{operation}" end="{end}"/>'


def rule(inside: str, facts: str = "") -> str:
    return f'<rule id="r" score="-INFINITY" {facts}>{inside}</rule>'


def is_placement_reason(constraint: str, role: str = "lone") -> bool:
    """Return whether the page of a role shows this constraint as a reason."""

    def with_constraint(text: str) -> str:
        return text.replace("</constraints>", f"{constraint}</constraints>")

    return len(reasons(role, state(RULES, cib=with_constraint))) > len(reasons(role))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("end", "shown"), [(PAST, False), (FUTURE, True)])
@pytest.mark.parametrize(
    "constraint",
    [
        '<rsc_location id="x" rsc="lone" node="node3" score="70"><lifetime>{rule}</lifetime></rsc_location>',
        '<rsc_colocation id="x" rsc="lone" with-rsc="db" score="70"><lifetime>{rule}</lifetime></rsc_colocation>',
        '<rsc_order id="x" first="db" then="lone"><lifetime>{rule}</lifetime></rsc_order>',
        '<rsc_location id="x" rsc="lone" node="node3" score="70"><lifetime>{rule}{rule}</lifetime></rsc_location>',
    ],
)
def test_a_constraint_is_a_placement_reason_until_it_expires(constraint: str, end: str, shown: bool) -> None:
    assert is_placement_reason(constraint.replace("{rule}", rule(date_expression(end)))) is shown


@pytest.mark.parametrize(("end", "shown"), [("2026-11-22 15:00:00Z", False), ("2026-11-22 16:00:00Z", True)])
def test_a_constraint_without_a_time_zone_expires_when_it_has_expired_everywhere(end: str, shown: bool) -> None:
    """The host reports 05:30 on 23 November without a time zone: this is 15:30 UTC on 22 November or later."""
    lifetime = f"<lifetime>{rule(date_expression(end))}</lifetime>"
    assert (
        is_placement_reason(f'<rsc_location id="x" rsc="lone" node="node3" score="70">{lifetime}</rsc_location>')
        is shown
    )


def test_a_constraint_applies_while_one_of_its_rules_does() -> None:
    both = f"<lifetime>{rule(date_expression(PAST))}{rule(date_expression(FUTURE))}</lifetime>"
    assert is_placement_reason(f'<rsc_location id="x" rsc="lone" node="node3" score="70">{both}</rsc_location>')


def test_an_expired_rule_excludes_no_node() -> None:
    constraint = '<rsc_location id="x" rsc="db">{}</rsc_location>'
    assert is_placement_reason(constraint.format(rule(ON_NODE2 + date_expression(FUTURE, "in_range"))), "db")
    assert not is_placement_reason(constraint.format(rule(ON_NODE2 + date_expression(PAST, "in_range"))), "db")


def test_an_expired_order_constraint_still_names_its_resources() -> None:
    """Expired constraints must be removed together with their resource."""
    order = f'<rsc_order id="x" first="db" then="lone"><lifetime>{rule(date_expression(PAST))}</lifetime></rsc_order>'
    chosen = chosen_view(RULES, cib=lambda text: text.replace("</constraints>", f"{order}</constraints>"))
    assert "x" in {reference.id for reference in chosen.view.cib.constraints.references["lone"]}


@pytest.mark.parametrize(
    ("inside", "facts", "end"),
    [
        (date_expression(PAST), "", "2020-01-01T00:00:00+00:00"),
        (date_expression("2020-01-01"), "", "2020-01-01T12:00:00+00:00"),  # without a time zone: expired in all of them
        (date_expression("2020-01-01 00:00:00+01:00"), "", "2020-01-01T12:00:00+00:00"),
        (date_expression(PAST, ""), "", "2020-01-01T00:00:00+00:00"),
        (date_expression(PAST, "gt"), "", None),
        (date_expression("soon"), "", None),
        (ON_NODE2, "", None),
        (ON_NODE2 + date_expression(PAST), "", "2020-01-01T00:00:00+00:00"),
        (ON_NODE2 + date_expression(PAST), 'boolean-op="or"', None),
        (date_expression(PAST) + date_expression(FUTURE), "", "2020-01-01T00:00:00+00:00"),
        (date_expression(PAST) + date_expression(FUTURE), 'boolean-op="or"', "2099-01-01T00:00:00+00:00"),
        (rule(date_expression(PAST)), "", "2020-01-01T00:00:00+00:00"),
    ],
)
def test_the_expiry_of_a_rule_is_read_from_its_dates(inside: str, facts: str, end: str | None) -> None:
    expiry = rule_expiry(parse_xml(rule(inside, facts), "rule"))
    assert (expiry.isoformat() if expiry else None) == end
