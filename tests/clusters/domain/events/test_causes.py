"""Incidents with the same cause are found, so that pages show them as one."""

from clusters.domain.incidents.causes import by_cause, cause_of
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say

DOWN = say("incident-node-down")


def redirected(nodes: str) -> Message:
    return say("incident-volume-redirected", nodes=nodes)


def test_volumes_to_which_the_same_node_lost_its_path_have_one_cause() -> None:
    incidents = [
        (RuleCode.VOLUME_REDIRECTED, Key("disk", "csv-1"), redirected("n1")),
        (RuleCode.NODE_DOWN, Key("node", "n2"), DOWN),
        (RuleCode.VOLUME_REDIRECTED, Key("disk", "csv-2"), redirected("n1")),
        (RuleCode.VOLUME_REDIRECTED, Key("disk", "csv-3"), redirected("n1, n3")),
    ]
    groups = by_cause(incidents, lambda incident: cause_of(*incident))
    assert [[key.id for _, key, _ in group] for group in groups] == [["csv-1", "csv-2"], ["n2"], ["csv-3"]]


def test_a_quorum_at_risk_belongs_to_the_node_that_is_down() -> None:
    at_risk = (RuleCode.QUORUM, Key("cluster", "self"), say("incident-no-margin"))
    down = [(RuleCode.NODE_DOWN, Key("node", node), DOWN) for node in ("n1", "n2")]
    groups = by_cause([at_risk, *down], lambda incident: cause_of(*incident))
    assert groups == [[down[0]], [down[1], at_risk]]
    assert by_cause([at_risk], lambda incident: cause_of(*incident)) == [[at_risk]]


def test_each_other_incident_has_its_own_cause() -> None:
    keys = (Key("node", "n1"), Key("node", "n2"))
    assert len({cause_of(RuleCode.NODE_DOWN, key, DOWN) for key in keys}) == 2
    assert len({cause_of(rule, keys[0], DOWN) for rule in (RuleCode.NODE_DOWN, RuleCode.DRAIN_STUCK)}) == 2
