"""New machines get a suitable timeout and no block. The validation finds older ones, and those that have grown."""

from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Situation
from clustermgr.backends.pacemaker.libvirt.acting.repairs.table import needed
from clustermgr.backends.pacemaker.libvirt.definitions import add_command
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.maintenance.domain.validation.machines import need_no_repair
from clusters.domain.items import key_of
from tests.backends.pacemaker.pacemaker_programs import build_cib
from tests.backends.pacemaker.recordings import state
from vms.domain.items import VirtualMachine


@pytest.mark.parametrize(("memory_gb", "attribute", "repairs"), [
    (4, "", ()), (8, "", ()), (16, "", ("migration-timeout",)), (4, 'on-fail="block"', ("permanent-block",)),
])  # fmt: skip
def test_a_machine_that_was_created_with_4_gb(memory_gb, attribute, repairs):
    xml = add_command("web", {"migrate_options": "--auto-converge"}, True, False, 4096)[-1]
    resource = read_cib(build_cib(xml.replace('name="migrate_to"', f'name="migrate_to" {attribute}'))).definitions[
        "web"
    ]
    assert needed(Situation(Domain("web", memory_mb=memory_gb * 1024), resource.params, resource=resource)) == repairs


def test_the_validation_names_the_machine_with_the_permanent_block():
    machines = [VirtualMachine("vm1", "vm1", "vm1", repairs=("permanent-block",)), VirtualMachine("vm2", "vm2", "vm2")]
    cluster = state("healthy").with_changes((key_of(machine), machine) for machine in machines)
    message = next(need_no_repair(cluster, datetime.now(UTC))).message
    assert (message.code, dict(message.params)["roles"]) == ("found-permanent-block", "vm1")
