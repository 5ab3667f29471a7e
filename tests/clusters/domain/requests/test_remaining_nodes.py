"""Which nodes are asked before another one leaves, and what their silence would cost."""

from dataclasses import replace

from clusters.domain.commands import StopNode
from clusters.domain.items import Resource
from clusters.domain.placement.leaving_nodes import marked_as_shutting_down
from clusters.domain.requests.accepted_limits import limits_of
from clusters.domain.requests.remaining_nodes import nodes_to_ask, objection_after, silence_objection, silence_refusal
from clusters.domain.verdicts.verdict import YES, Limit
from tests.clusters.domain.verdicts.small_cluster import WEB, cluster, node

STOP = StopNode("N1")
ON_TWO = Resource("web.vm", "web", "web", possible_owners=("N1", "N2"))


def test_a_node_that_is_leaving_is_not_asked():
    assert nodes_to_ask(cluster(marked_as_shutting_down(node("N2"))), STOP) == [node("N3")]


def test_a_further_role_counts_although_its_limit_is_exceeded_anyway():
    pinned = replace(WEB, id="db", name="db"), Resource("db.vm", "db", "db", possible_owners=("N1",))
    objection = silence_objection(cluster(ON_TWO, *pinned), STOP, [node("N2")], [Limit.QUORUM])
    assert "web" in {role for reason in objection.missing for role in reason.roles}


def test_only_a_new_doubt_counts():
    def limits(*unread):
        state = cluster(*(node(name, memory_mb=None) for name in unread))
        return limits_of(silence_objection(state, STOP, [node("N2")], [Limit.QUORUM]))

    assert (limits("N3"), limits("N2", "N3")) == ((Limit.MEMORY,), ())


def test_a_second_attempt_asks_only_about_the_nodes_that_were_silent():
    state = cluster(ON_TWO)
    refusal = silence_refusal(state, STOP, [node("N2")])
    objection = objection_after(refusal, state, STOP, ())
    silences = [reason.message for reason in objection.missing if reason.message.code == "node-silent-just-now"]
    assert [dict(silence.params)["node"] for silence in silences] == ["N2"]
    assert objection_after(refusal, state, STOP, limits_of(objection)) == YES
