"""A change of settings says beforehand what the cluster then survives less."""

import pytest

from clusters.domain.commands import AddAffinityRule, SetResource, SetRole
from clusters.domain.editing.weakening import weakenings
from clusters.domain.items import Resource
from tests.clusters.domain.verdicts.small_cluster import GB, cluster, node, offer
from vms.domain.commands import SetMachine

STATE = cluster(
    Resource("vm", "vm", "web"), node("N1", cpus=64, memory_mb=256 * GB), offer("N1", switches=("LAN", "Test"))
)


def owners(text):
    return SetResource("vm", (("possible_owners", text),))


@pytest.mark.parametrize(("command", "codes"), [
    (owners("N1"), ["weaker-roles-stranded"]),
    (owners("N1,N2"), ["weaker-margin"]),
    (owners("N2,N3"), ["weaker-owner-not-possible"]),
    (owners("all"), []),
    (SetRole("web", (("priority", "1000"),)), []),
    (AddAffinityRule("apart", (("members", "web"),)), []),
    (SetMachine("web", (("cpus", "32"),)), ["weaker-roles-stranded"]),
    (SetMachine("web", (("memory_mb", str(128 * GB)),)), ["weaker-roles-stranded"]),
    (SetMachine("web", switches=(("nic", "Test"),)), ["weaker-roles-stranded"]),
    (SetMachine("web", (("cpus", "many"),)), []),
])  # fmt: skip
def test_a_change_names_what_gets_worse(command, codes):
    assert [message.code for message in weakenings([command], STATE)][:1] == codes


def test_a_loss_that_exists_already_is_not_blamed_on_the_change():
    pinned = cluster(Resource("vm", "vm", "web", possible_owners=("N1",)))
    assert weakenings([SetMachine("web", (("cpus", "32"),))], pinned) == ()
