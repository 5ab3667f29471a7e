"""The admin says when it shows old data."""

from datetime import timedelta

from django.utils import timezone

from clusters.models import Source
from tests.bulk.office import MACHINES
from vms.models import VirtualMachine


def test_the_list_and_a_machine_name_a_cluster_that_is_not_read(office):
    machine = VirtualMachine.objects.first()
    warning = f"no current data of {machine.cluster.name}."
    for minutes, is_old in ((0, False), (2, True)):
        Source.objects.update(seen_at=timezone.now())
        Source.objects.filter(cluster=machine.cluster).update(seen_at=timezone.now() - timedelta(minutes=minutes))
        for url in (MACHINES, f"{MACHINES}{machine.pk}/change/"):
            assert (warning in office.client.get(url).text) is is_old
