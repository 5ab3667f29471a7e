"""One table of good, odd and bad values goes through each editor. All give the same value, or the same reason."""

from typing import NamedTuple

import pytest
from django.db import transaction

from clustermgr.bulk.presenters.settings_sheet import columns
from clustermgr.bulk.worker import BulkWorker
from clusters.domain.actions.registry import spec_of
from clusters.domain.commands.role_settings import OF_THE_ROLE
from clusters.domain.events.narration import RECORDED_FIELDS
from clusters.domain.times.comparison.fields import COMPARED
from tests.bulk.editors import EDITORS, MEDIUM, Editors
from tests.bulk.office import Office
from vms.api.tasks.settings_body import ChangedSettings
from vms.api.tasks.settings_values import MachineSettings
from vms.domain.commands import SetMachine
from vms.domain.setting_specs import SPECS
from vms.domain.shared_settings import SHARED, is_same
from vms.presenters.machine_settings import BY_NAME
from vms.words import settings as dialog

KINDS = SIMULATOR, WINDOWS, PACEMAKER = ("simulator", "windows", "pacemaker")
HYPER_V = (SIMULATOR, WINDOWS)
NODE = "(last node)"


class Case(NamedTuple):
    """Without `stored`, it is refused. A wrong choice has no `reason`, because lists do not offer it."""

    setting: str
    typed: str
    stored: str | None = None
    reason: str = ""
    kinds: tuple[str, ...] = KINDS


CASES = [
    Case("memory_mb", "12", "12288"),
    Case("memory_mb", "16 GB", "16384"),
    Case("memory_mb", "1,5", "1536"),
    Case("memory_mb", "4097 MB", "4097", kinds=(PACEMAKER,)),
    Case("memory_mb", "4097 MB", reason="Hyper-V needs memory in steps of 2 MB", kinds=HYPER_V),
    Case("memory_mb", "16384", reason="Enter at most 12288 GB."),
    Case("memory_mb", "99 TB", reason="Enter at most 12288 GB."),
    Case("memory_mb", "12 MB", reason="Enter at least 32 MB."),
    Case("memory_mb", "0", reason="Enter at least 32 MB."),
    Case("memory_min_mb", "1", "1024"),
    Case("memory_min_mb", "12 MB", reason="Enter at least 32 MB."),
    Case("memory_max_mb", "6", "6144"),
    Case("memory_max_mb", "99 TB", reason="Enter at most 12288 GB."),
    Case("cpus", "7", "7"),
    Case("cpus", "0", reason="Enter a whole number from 1 to 2048."),
    Case("cpus", "5000", reason="Enter a whole number from 1 to 2048."),
    Case("processor_compatibility", "on", "on", kinds=(WINDOWS,)),
    Case("processor_compatibility", "on", kinds=(SIMULATOR, PACEMAKER)),
    Case("dvd", MEDIUM, MEDIUM),
    Case("dvd", "missing.iso"),
    Case("boot_order", "network,disk,dvd", "network,disk,dvd"),
    Case("boot_order", "floppy"),
    Case("secure_boot", "windows", "windows", kinds=HYPER_V),
    Case("secure_boot", "maybe"),
    Case("switch", "DMZ", "DMZ"),
    Case("switch", "Nowhere"),
    Case("vlan", "20", "20", kinds=HYPER_V),
    Case("vlan", "5000", reason="Enter a whole number from 1 to 4094.", kinds=HYPER_V),
    Case("protected_network", "LAN", "LAN", kinds=(WINDOWS,)),
    Case("monitor_heartbeat", "off", "off", kinds=HYPER_V),
    Case("monitor_applications", "off", "off", kinds=HYPER_V),
    Case("monitored_services", "Spooler, DNS", "Spooler,DNS", kinds=(SIMULATOR,)),
    Case("monitored_services", "Spooler", kinds=(WINDOWS,)),
    Case("offline_action", "2", "2"),
    Case("offline_action", "7"),
    Case("start_action", "always", "always", kinds=HYPER_V),
    Case("start_delay_s", "2 min", "120", kinds=(WINDOWS,)),
    Case("start_delay_s", "1000000000", reason="Enter a whole number from 0 to 999999999.", kinds=(WINDOWS,)),
    Case("stop_action", "shut-down", "shut-down", kinds=HYPER_V),
    Case("tags", "b, a ,B", "a,b"),
    Case("tags", "x" * 51),
    Case("notes", "=1+1; <b>", "=1+1; <b>"),
    Case("notes", "x" * 12_000, reason="Enter at most 10000 characters."),
    Case("priority", "1000", "1000"),
    Case("priority", "1500"),
    Case("preferred_owners", NODE, NODE),
    Case("preferred_owners", "nowhere"),
    Case("possible_owners", NODE, NODE),
    Case("anti_affinity", "web, db", "web,db"),
    Case("apart_always", "web", "web", kinds=(PACEMAKER,)),
    Case("failover_threshold", "3", "3"),
    Case("failover_threshold", "-4"),
    Case("failover_period_h", "12", "12", kinds=HYPER_V),
    Case("failover_period_h", "1194", reason="Enter a whole number from 0 to 1193.", kinds=HYPER_V),
    Case("retry_period_s", "10 min", "600", kinds=(PACEMAKER,)),
    Case("failback", "on", "on", kinds=HYPER_V),
    Case("failback_from_h", "22", "22", kinds=HYPER_V),
    Case("failback_to_h", "24", reason="Enter a whole number from 0 to 23.", kinds=HYPER_V),
]


def _cases():
    for number, case in enumerate(CASES):
        for kind in case.kinds:
            is_main = (kind == case.kinds[0] and number % 6 == 0) or case.setting == "memory_mb"
            level = () if (number, kind) == (0, SIMULATOR) else pytest.mark.slow if is_main else pytest.mark.thorough
            yield pytest.param(case, kind, marks=level, id=f"{case.setting} {case.typed[:10]} {kind}")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("case", "kind"), list(_cases()))
def test_each_editor_gives_the_same_value_or_reason(db, monkeypatch, case, kind):
    is_dynamic = case.setting in ("memory_min_mb", "memory_max_mb")
    editors = Editors(
        Office(monkeypatch), kind, **({"memory_min_mb": 512, "memory_max_mb": 4096} if is_dynamic else {})
    )
    node, name = list(editors.nodes.items())[-1]
    results = {}
    for editor in EDITORS:
        with transaction.atomic():
            editors.office.worker = BulkWorker("a-test")
            answer = editor(editors, case.setting, case.typed.replace(NODE, name))
            if answer is not None:
                results[editor.__name__] = editors.requested(case.setting), answer
            transaction.set_rollback(True)
    if case.stored is None:
        assert not [name for name, (values, answer) in results.items() if values or case.reason not in answer]
    else:
        assert {"form", "file", "dialog"} < results.keys()
        wanted = case.stored.replace(NODE, node)
        assert not [name for name, (values, _) in results.items() if not _is_stored(case.setting, values, wanted)]


def _is_stored(setting, values, wanted):
    read = SHARED[setting].kind.understood if setting in ("tags", "anti_affinity") else str
    return len(values) == 1 and is_same(setting, read(next(iter(values))), wanted)


def test_each_setting_has_a_case():
    assert {case.setting for case in CASES} == SHARED.keys()


@pytest.mark.slow
def test_a_wrong_stored_value_can_be_corrected(db, monkeypatch):
    editors = Editors(Office(monkeypatch), SIMULATOR, memory_mb=12)
    editors.dialog("memory_mb", "4")
    assert editors.requested("memory_mb") == {"4096"}


@pytest.mark.parametrize("row", [row for row in SPECS if row.topic], ids=lambda row: row.name)
def test_no_editor_and_no_history_lacks_a_setting(row):
    name = row.name
    assert name in RECORDED_FIELDS["vm"]
    assert name in COMPARED["vm"]
    assert name in spec_of(SetMachine).side_effects
    assert BY_NAME[name].field in dialog.FIELDS
    assert name in MachineSettings.__annotations__
    assert name in ChangedSettings.model_fields or name == "firmware"  # fixed when the machine is created
    assert not row.in_bulk or (name in SHARED and name in columns("vm"))


def test_the_comparison_and_the_csv_file_have_each_setting_of_roles():
    assert set(OF_THE_ROLE) <= COMPARED["role"].keys() & set(columns("role"))
