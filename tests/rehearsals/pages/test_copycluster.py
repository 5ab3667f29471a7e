"""`manage.py copycluster` prints what `manage.py scenario` runs."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.domain.items import Role
from clusters.domain.times.moments import write_moment
from clusters.ledger import snapshots
from clusters.ledger.past import states as past


def printed(*arguments):
    out = StringIO()
    call_command(*arguments, stdout=out)
    return out.getvalue()


def test_the_printed_cluster_is_a_scenario(cluster, tmp_path):
    file = tmp_path / "copy.txt"
    file.write_text(printed("copycluster", f" {cluster.name.lower()} "))
    assert printed("scenario", str(file)).endswith("----\nok\n")
    original, copy = snapshots.current(cluster.pk).state, engine_from_setup(file.read_text()).state()
    assert {role.name for role in copy.all(Role)} == {role.name for role in original.all(Role)}
    # A node of this cluster is being drained, which immediately moves a machine that is off.
    assert all(copy.find(Role, role.id).owner == role.owner for role in original.all(Role) if role.status == "running")


def test_an_earlier_moment_with_replaced_names(cluster):
    at = past.first_moment(cluster.pk)
    text = printed("copycluster", cluster.slug, "--replace-names", "--at", write_moment(at))
    assert "node NODE-01" in text
    assert "AMS" not in text
    assert engine_from_setup(text).origin == at


@pytest.mark.parametrize(
    ("arguments", "why"),
    [
        (["nowhere"], "There is no cluster named nowhere"),
        (["ams", "--at", "yesterday"], "not a date and time"),
        (["ams", "--at", "2001-01-01T00:00"], "does not contain this moment"),
        (["ams", "--at", "2099-01-01T00:00"], "does not contain this moment"),
    ],
)
def test_a_mistake_is_named(cluster, arguments, why):
    with pytest.raises(CommandError, match=why):
        printed("copycluster", *arguments)
