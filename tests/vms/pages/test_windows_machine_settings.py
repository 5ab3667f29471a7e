"""The settings of a machine on a real Windows cluster: the form asks only what Hyper-V can use."""

from dataclasses import replace
from html import unescape

import pytest
from django.urls import reverse

from clusters.domain.items import key_of
from clusters.models import Operation
from clusters.operations import services
from tests.support import sample_windows
from tests.support.form_fields import Fields
from tests.support.responses import text
from tests.support.sample_windows import IDS, READ_MACHINE, UNREAD_MACHINE
from tests.vms.pages.test_machine_settings import requested
from vms.domain.commands import SetMachine
from vms.domain.hardware import Firmware, NetworkAdapter
from vms.domain.items import Power, VirtualMachine

ROLE = IDS[READ_MACHINE]
PAGE, CHANGES = (f"{reverse(name, args=['ams'])}?kind=role&key={ROLE}" for name in ("properties", "properties-changes"))
OFF = {"power": Power.OFF, "has_tpm": False, "firmware": Firmware.UEFI}


@pytest.fixture
def cluster(db):
    return services.add_cluster("ams", "hv-ams", "windows")


def form(browser, cluster, **fields):
    store(cluster, **fields)
    return Fields(text(browser.get(PAGE))).values


def store(cluster, **fields):
    state = sample_windows.state(read_only=False)
    machine = replace(state.find(VirtualMachine, ROLE), **fields)
    sample_windows.store(cluster, state.with_changes([(key_of(machine), machine)]), with_incident=False)


def test_a_running_machine_is_promised_nothing_for_its_next_start(alice, cluster):
    entered = form(alice, cluster) | {"cpus": "12"}
    assert not entered.keys() & {"services", "vlan-a"}  # the adapter is a trunk
    summary = text(alice.post(CHANGES, entered))
    assert "Only while the virtual machine is off" in summary
    assert "next start" not in summary
    assert "only while the virtual machine is off: processors" in text(alice.post(PAGE, entered))
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_the_options_of_hyper_v_become_one_command(alice, cluster):
    entered = form(alice, cluster, **OFF)
    entered["processor_compatibility"] = "off"
    entered |= {
        "has_tpm": "on", "start_delay_s": "30", "mac-a": " 02-15-5d-00-00-01", f"integration-{b'VSS'.hex()}": "on",
        "start_monitoring": "Spooler; W32Time, ", "stop_monitoring": "DNS",
    }  # fmt: skip
    assert "Confirm this to turn on the TPM." in text(alice.post(PAGE, entered))
    entered["tpm_confirmed"] = "on"
    warned = alice.post(PAGE, entered)
    assert "To accept this, apply the changes again." in warned.text
    alice.post(PAGE, Fields(warned.text).values)
    assert requested() == SetMachine(
        ROLE, (("processor_compatibility", "off"), ("has_tpm", "on"), ("start_delay_s", "30")),
        macs=(("a", "02-15-5d-00-00-01"),), integration_services=(("VSS", "on"),),
        monitored=(("Spooler", "on"), ("W32Time", "on"), ("DNS", "off")),
    )  # fmt: skip


@pytest.mark.slow
def test_what_is_read_after_the_page_was_opened_is_not_overwritten(alice, cluster):
    unread = {"has_tpm": None, "processor_compatibility": None, "integration_services": ()}
    entered = form(alice, cluster, adapters=(NetworkAdapter("a", "Production"),), **unread)
    store(cluster, firmware=Firmware.UEFI, adapters=(NetworkAdapter("a", "DMZ", vlan=7), NetworkAdapter("b", "DMZ")))
    alice.post(PAGE, entered | {"notes": "new", "switch-a": "Production"})
    assert requested() == SetMachine(ROLE, (("notes", "new"),))


def test_the_dialog_gets_its_fields_when_the_settings_are_read(alice, cluster):
    store(cluster)
    unread = PAGE.replace(ROLE, IDS[UNREAD_MACHINE])
    poll = unescape(alice.get(unread).text).partition(f'hx-get="{unread}&waiting"')[2].partition(">")[0]
    assert '"X-Requested-With": "live"' in poll  # or the open dialog would keep the session from ending
    assert alice.get(f"{unread}&waiting").status_code == 204
    assert "notes" in Fields(alice.get(f"{PAGE}&waiting").text).values


@pytest.mark.slow
def test_changes_are_not_dropped_when_the_settings_are_no_longer_known(alice, cluster):
    entered = form(alice, cluster) | {"notes": "new", "priority": "1000"}
    store(cluster, dvd=None)
    answer = alice.post(PAGE, entered)
    assert (answer.status_code, "have not been read yet" in answer.text) == (409, True)
    assert not Operation.objects.exists()
