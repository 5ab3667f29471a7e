"""An import applies the cells that were edited after the export, and only to the cluster of the file."""

import re
from html import unescape
from random import Random

import pytest

from clusters.models import Change, Cluster, StoredState
from clusters.models.cluster import COPY_SAMPLE
from tests.bulk.office import MACHINES, ROLES, edited, hidden_fields, lines_of, planned, text_of
from vms.domain.items import OfflineAction

NAMES = [f"VM-000{number}" for number in range(1, 5)]
TEXTS = [
    "",
    "007",
    "3-4",
    "-",
    "unknown",
    "#N/A",
    "'s avonds",
    "=1,\n-2",
    "a,'=b",
    "café 🙂",
    ' "x";\r\ny ',
    "WAAR",
    "?",
]
VALUES = {
    "notes": TEXTS,
    "tags": [(), ("007",), ("3-4",), ("a;b", "Köln"), ("-",), ("1", "2")],
    "anti_affinity": [(), ("1e5",), ("web", "db")],
    "preferred_owners": [(), ("A-HV02", "A-HV01")],
    "priority": [0, 1000, 1500, 2000],
    "offline_action": list(OfflineAction),
    "memory_mb": [1026, 1536, 2048],
    "failover_threshold": [None, 0, 7],
    "pending": [(), (("cpus", "7"),)],
}
EDITS = [
    ("Notes", "0612345678", "notes", "0612345678"),
    ("Tags", "'008", "tags", "008"),
    ("Startup priority", "High", "priority", "3000"),
    ("Preferred owners", "a-hv03", "preferred_owners", "A-HV03"),
    ("Memory", "3", "memory_mb", "3072"),
]
PAGE_ROLES = "/clusters/a/sheets/role.csv?editable=1"


def change_anything(office, random, spared=None):
    for name in NAMES:
        fields = (field for field in random.sample(sorted(VALUES), 5) if (name, field) != spared)
        office.change(name, **{field: random.choice(VALUES[field]) for field in fields})


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(1, 25))])
def test_only_the_edited_cell_counts_whatever_others_have_changed(office, seed):
    random = Random(seed)
    office.change("VM-0003", priority=2000)  # the sample has the value that an edit enters
    change_anything(office, random)
    addresses = (f"{MACHINES}export/?editable=1", f"{ROLES}export/?editable=1", PAGE_ROLES)
    files = [office.export(address, accept_language=random.choice(["en", "nl", "de"])) for address in addresses]
    file = office.export()
    name, (heading, cell, setting, value) = random.choice(NAMES), EDITS[seed % len(EDITS)]
    change_anything(office, random, spared=(name, setting))
    for text in files:
        raw = text.removeprefix("\ufeff").encode(random.choice(["utf-8", "ascii", "cp1252"]), "replace")
        assert planned(office.upload(raw)) == {}
    assert planned(office.upload(edited(file, name, **{heading: cell}))) == {name: {setting: value}}


@pytest.mark.thorough
def test_a_cell_that_both_have_changed_is_a_conflict_until_the_user_decides(office):
    office.change("VM-0001", notes="first")
    file = edited(edited(office.export(), "VM-0001", Notes="mine", Tags="x"), "VM-0002", Notes="same")
    office.change("VM-0001", notes="theirs")
    office.change("VM-0002", notes="same")
    preview = office.upload(file)
    assert "VM-0001 Notes first theirs mine" in text_of(preview)
    decided = office.client.post(f"/admin/clusters/bulkedit/{hidden_fields(preview)['edit']}/use-file/", follow=True)
    assert planned(decided) == {"VM-0001": {"notes": "mine", "tags": "x"}}
    assert "Nothing would change." in text_of(office.confirm(preview))  # in another tab
    office.apply(decided)
    assert office.machine("VM-0001").notes == "mine"


@pytest.mark.slow
def test_without_the_history_a_changed_machine_needs_acceptance(office):
    file = edited(office.export(), "VM-0001", Notes="mine")
    for model in (Change, StoredState):
        model.objects.all().delete()
    assert "no longer known" not in text_of(office.upload(file))
    office.change("VM-0002", notes="theirs")
    preview = office.upload(file)
    assert "The exported values of some lines are no longer known." in text_of(preview)
    assert "Accept each consequence." in text_of(office.confirm(preview, accepts=False))


def test_a_line_follows_its_machine_and_not_its_name(office):
    file = edited(office.export(), "VM-0001", Notes="mine")
    engine = office.clusters["A"].engine
    engine.change(office.machine("VM-0001"), name="old")
    engine.change(office.machine("VM-0002"), name="VM-0001")
    office.observe()
    assert [line.role for line in lines_of(office.upload(file)) if line.changes] == ["VM-0001"]


def test_an_emptied_cell_removes_the_exported_value(office):
    office.change("VM-0001", preferred_owners=("A-HV01",))
    file = edited(office.export(), "VM-0001", Preferred_owners="", Memory="")
    assert "–" not in file
    preview = office.upload(file)
    assert planned(preview) == {"VM-0001": {"preferred_owners": ""}}
    assert "ignored for settings that need a value: Memory." in text_of(preview)


@pytest.mark.thorough
def test_copied_lines_and_a_second_import_are_explained(office):
    file = office.export()
    assert "has the export ID of VM-0001" in text_of(office.upload(edited(file, "VM-0001", Name="VM-0002")))
    twice = edited(file, "VM-0001", Notes="one") + file.splitlines()[1]
    assert not [line for line in lines_of(office.upload(twice)) if line.changes]
    assert "changed since the export" not in text_of(office.upload(file))
    office.apply(office.upload(edited(file, "VM-0001", Notes="wrong")))
    assert "To correct an earlier import, undo it" in text_of(office.upload(file))


@pytest.mark.thorough
def test_damaged_cells_are_refused_with_their_line(office):
    office.change("VM-0002", tags=("Köln",))
    file = office.export()
    for cell in ("#N/A", "#N/B", "#NV", "#WERT!", "#DIV/0!", "#NAAM?", "Err:502", "System.Object[]"):
        page = text_of(office.upload(edited(file, "VM-0002", Tags=cell)))
        assert f"Line 3 (VM-0002) is refused. Tags: “{cell}” is an error" in page
    assert "“K?ln” has lost characters" in text_of(office.upload(edited(file, "VM-0002", Tags="K?ln, web")))
    assert "export ID is damaged" in text_of(office.upload(edited(file, "VM-0002", Export_ID="2027")))
    assert planned(office.upload(edited(file, "VM-0002", Tags="#web"))) == {"VM-0002": {"tags": "#web"}}


def test_the_plain_export_survives_ascii(office):
    file = office.export(f"{MACHINES}export/").removeprefix("\ufeff")
    assert ("–" in file, "Export ID" in file) == (True, False)
    preview = office.upload(b"#TYPE System.Management.Automation.PSCustomObject\r\n" + file.encode("ascii", "replace"))
    assert planned(preview) == {}
    assert "not used" not in text_of(preview)


@pytest.mark.slow
def test_the_buttons_give_the_separator_of_the_reader(office):
    for page in (MACHINES, "/admin/", "/clusters/a/roles/"):
        address = unescape(re.search(r'href="([^"]+(export/|role.csv)[^"]*)"', office.client.get(page).text)[1])
        assert ";Export ID" in office.export(address, accept_language="de-DE,en;q=0.5")
        assert ",Export ID" in office.export(address, accept_language="en-GB")
    assert "Cluster,Name" in office.export(f"{MACHINES}export/", accept_language="de")
    office.client.cookies["separator"] = "comma"
    assert ",Export ID" in office.export(accept_language="de")


@pytest.mark.slow
def test_a_file_reaches_another_cluster_only_by_an_explicit_choice(office):
    real, copy = office.clusters["A"].cluster, office.add("B").cluster
    old, new = (office.export(f"/clusters/b/sheets/role.csv{query}") for query in ("", "?editable=1"))
    Cluster.objects.filter(pk=copy.pk).update(options={"sample": COPY_SAMPLE})
    file = edited(new, "VM-0001", Priority="No Auto Start")

    def reached(answer):
        return [line.consequences.part.row.cluster for line in answer.context["preview"].clusters]

    preview = office.upload(file)
    assert reached(preview) == [copy]
    assert preview.context["list_href"] == f"{MACHINES}?cluster__id__exact={copy.pk}"
    assert "It belongs to B, not to A." in text_of(office.upload(file, cluster=real.pk))
    assert "It belongs to B, not to A." in text_of(office.upload(edited(file, "VM-0001", Cluster="A")))
    assert "may belong to a copy" in text_of(office.upload(old))
    assert "It belongs to A, not to B." in text_of(office.upload("Cluster,Name,Notes\nA,VM-0001,x", cluster=copy.pk))
    chosen = office.upload(file, cluster=real.pk, others="apply")
    assert (reached(chosen), planned(chosen)) == ([real], {"VM-0001": {"priority": "0"}})
    Cluster.objects.filter(pk=copy.pk).update(instance="other")
    assert "a cluster that does not exist here" in text_of(office.upload(file))
