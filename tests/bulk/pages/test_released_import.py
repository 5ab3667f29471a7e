"""A program for 1.3.0 imports a CSV file as that version did."""

import pytest

from clustermgr.bulk.admin import sheets
from clustermgr.bulk.models import BulkEdit
from clusters.domain import codec
from clusters.models import Operation
from tests.bulk.office import MACHINES, ROLES, hidden_fields, text_of
from vms.domain.commands import SetMachine

IMPORT = f"{MACHINES}import/"
WITH_VLAN = "Name,Notes,VLAN\nVM-0001,x,120"
RECORDED = {
    WITH_VLAN: {"notes": "x"},
    "Name,Notes,Virtual switch\nVM-0001,x,-": {"notes": "x"},
    "Name,Notes,Priority\nVM-0001,x,P2": {"notes": "x"},
    "Name,Notes\nVM-0001,unknown": {"notes": "unknown"},
    "Name,Notes,Priority\nVM-0001,x,High": {"notes": "x"},
    "Name,Notes,VLAN,VLAN\nVM-0001,x,1,2": {"notes": "x"},
    "Name,Notes\nVM-0001,x,y": {"notes": "x"},
    "Name,Notes\nVM-0001,'=1": {"notes": "=1"},
    'Name,Notes\nVM-0001,"a,\'-2"': {"notes": "a,'-2"},
    'Name,Notes\nVM-0001,"a\r\nb <&>"': {"notes": "a\nb <&>"},
    "Name,Tags\nVM-0001,-": {"tags": "-"},
    "Name,Notes,Memory\nVM-0001,x,": {"notes": "x"},
    "Name,Notes,Memory\nVM-0001,x,-": {},
    "Name,VLAN\nVM-0001,120": {},
}
"""By file: the values that commit 80b4ba48 requests, in both ways."""


def post_text(office, text):
    return {"text": text, "agreed": "1", "token": "t"}


def upload_first(office, text):
    return hidden_fields(office.upload(text))


def commands():
    return list(Operation.objects.order_by("pk").values_list("command", flat=True))


def setting(values):
    return codec.encode(SetMachine("VM-0001", tuple(values.items())))


@pytest.mark.slow_variants
@pytest.mark.parametrize("way", [post_text, upload_first])
@pytest.mark.parametrize("text", RECORDED)
def test_a_file_has_the_recorded_result_also_if_the_request_is_repeated(office, text, way):
    fields = way(office, text)
    assert not commands()
    statuses = {office.client.post(IMPORT, fields).status_code for _ in range(2)}
    if values := RECORDED[text]:
        assert (statuses, commands()) == ({302}, [setting(values)])
    else:
        assert (statuses, commands()) == ({200}, [])


def test_the_edit_keeps_the_key_and_the_file_name_of_its_preview(office):
    fields = upload_first(office, WITH_VLAN)
    result = office.client.post(MACHINES, fields, follow=True)
    assert BulkEdit.objects.values_list("key", "source").get() == (fields["edit"], "sizes.csv")
    assert "These columns are ignored: VLAN." in text_of(result)


def test_a_preview_with_the_same_token_does_not_add_its_columns(office):
    office.client.post(IMPORT, {"text": WITH_VLAN, "token": "t"})
    office.client.post(IMPORT, post_text(office, WITH_VLAN))
    assert commands() == [setting({"notes": "x"})]


def test_without_the_text_only_the_button_changes_other_settings(office, monkeypatch):
    monkeypatch.setattr(sheets, "MAX_HIDDEN_BYTES", 10)
    preview = office.client.post(IMPORT, upload_first(office, WITH_VLAN) | {"agreed": "1"})
    assert not commands()
    office.apply(preview)
    assert office.machine("VM-0001").adapters[0].vlan == 120


@pytest.mark.slow
def test_the_hidden_fields_of_a_refused_file_do_not_confirm_the_next_file(office):
    office.upload(WITH_VLAN, **upload_first(office, "Name,Priority\nVM-0001,P2"))
    assert not commands()


@pytest.mark.slow
def test_the_value_in_effect_does_not_withdraw_a_pending_change(office):
    cpus = office.machine("VM-0001").cpus
    office.apply(office.preview("VM-0001", cpus=("set", "7")))
    office.client.post(IMPORT, post_text(office, f"Name,Processors,Notes\nVM-0001,{cpus}.0,x"))
    assert commands()[-1] == setting({"notes": "x"})


@pytest.mark.slow
def test_the_placeholders_in_the_file_of_a_result_change_nothing(office):
    result = office.apply(office.upload("Name,Notes,Tags\nVM-0001,x,\nVM-0002,,y"))
    before = commands()
    raw = office.client.get(f"{result.request['PATH_INFO']}lines/?format=csv").content
    assert b"unchanged" in raw
    assert office.upload(raw, agreed="1").status_code == 302
    assert commands() == before


@pytest.mark.slow
def test_the_cluster_of_an_upload_is_kept(office):
    other = office.add("B").cluster
    office.client.post(IMPORT, hidden_fields(office.upload(WITH_VLAN, cluster=other.pk)))
    assert Operation.objects.get().cluster == other


@pytest.mark.slow
def test_the_import_of_roles_reads_all_columns(office):
    office.client.post(f"{ROLES}import/", post_text(office, "Name,Preferred owners\nVM-0001,A-HV02"))
    assert dict(commands()[0]["values"]) == {"preferred_owners": "A-HV02"}


def test_response_and_result_name_the_ignored_columns(office):
    response = office.client.post(IMPORT, post_text(office, 'Name,Notes,VLAN,"Größe, neu"\nVM-0001,x,120,3'))
    assert (response.status_code, response["Ignored-Columns"]) == (302, "VLAN, Gr%C3%B6%C3%9Fe%2C neu")
    remark = "These columns are ignored: VLAN, Größe, neu. A script must send confirm=1 to import all settings."
    assert remark in text_of(office.client.get(response.url))
