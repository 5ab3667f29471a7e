"""Simulated clusters with their controllers, the worker of bulk edits, and an administrator who uses the pages."""

import csv
import re
from datetime import timedelta
from html import unescape
from io import StringIO

from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.utils import timezone

from clustermgr.backends.simulator.machines import samples
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services import edits
from clustermgr.bulk.worker import BulkWorker
from clusters.models import Role as StoredRole
from clusters.operations import services
from tests.simulation.simulated_site import EVENING, SimulatedCluster
from tests.support import responses
from vms.domain.items import VirtualMachine
from vms.models import VirtualMachine as StoredMachine

MACHINES = "/admin/vms/virtualmachine/"
ROLES = "/admin/clusters/role/"


def text_of(answer):
    """Return what a person reads on the page."""
    content = answer.text.partition('id="content"')[2].partition('class="sprite"')[0] or answer.text
    return " ".join(unescape(re.sub(r"<[^>]*>", " ", content)).split())


def hidden_fields(answer):
    found = re.findall(r'<input type="hidden" name="([\w-]+)" value="([^"]*)"', answer.text)
    return {name: unescape(value) for name, value in found}


def lines_of(preview):
    parts = BulkEdit.objects.filter(key=hidden_fields(preview)["edit"])
    return [line for part in parts for line in edits.lines_of(part)]


def planned(preview):
    """Return the new values of each machine. No line may be refused."""
    assert "is refused" not in text_of(preview), text_of(preview)
    lines = lines_of(preview)
    assert not [line.refusal for line in lines if line.refusal]
    return {line.name: {one.setting: one.after for one in line.changes} for line in lines if line.changes}


def edited(text, name, **cells):
    """Return the file with other cells in the line of one machine. An underscore in a heading is a space."""
    separator = re.search("[,;]", text)[0]
    headings, *rows = csv.reader(StringIO(text.removeprefix("\ufeff"), newline=""), delimiter=separator)
    (row,) = (row for row in rows if name in row[:2])
    for heading, cell in cells.items():
        row[headings.index(heading.replace("_", " "))] = cell
    written = StringIO()
    csv.writer(written, delimiter=separator).writerows([headings, *rows])
    return written.getvalue()


class Office:
    def __init__(self, monkeypatch):
        self.now = EVENING
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        self.clusters = {}
        self.worker = BulkWorker("a-test")
        self.user = User.objects.create_superuser("root")
        self.client = Client()
        self.client.force_login(self.user)

    def add(self, name, *, nodes=3, machines=4, profile="2025"):
        options = {"sample": "sized", "began": str(self.now), "profile": profile, "nodes": nodes, "machines": machines}
        cluster = services.add_cluster(name.lower(), name, "simulator", options)
        self.clusters[name] = SimulatedCluster(
            cluster, samples.sized(self.now, name, profile, nodes, machines), timedelta()
        )
        self.clusters[name].observe(self.now)
        return self.clusters[name]

    def machine(self, name, cluster="A"):
        return self.clusters[cluster].engine.facts.find(VirtualMachine, name)

    def memory(self):
        """Return the memory of all machines in GB, as the clusters have it."""
        engines = {name: cluster.engine for name, cluster in self.clusters.items()}
        return {
            (name, vm.id): vm.memory_mb / 1024 for name, one in engines.items() for vm in one.facts.all(VirtualMachine)
        }

    def observe(self, seconds=2):
        self.now += timedelta(seconds=seconds)
        for cluster in self.clusters.values():
            cluster.observe(self.now)

    def work(self, seconds=2):
        """Let the worker and the controllers run until no edit is open."""
        for _ in range(60):
            self.worker.step()
            if not BulkEdit.objects.filter(idle_since=None).exists():
                return
            self.observe(seconds)
        raise AssertionError(f"the edit does not end: {list(BulkEdit.objects.values_list('counts'))}")

    def choose(self, action, *names, address=MACHINES):
        """Select these machines, or all, and return the next page."""
        rows = (StoredMachine if address == MACHINES else StoredRole).objects.filter(name__startswith="VM")
        ids = list((rows.filter(name__in=names) if names else rows).values_list("pk", flat=True))
        return self.client.post(address, {"action": action, "_selected_action": ids, "index": "0"}, follow=True)

    def preview(self, *names, address=MACHINES, **wishes):
        """Each wish is the chosen option, or that and the typed value."""
        fields = {**hidden_fields(self.choose("change-settings", *names, address=address)), "preview": "1"}
        for setting, wish in wishes.items():
            how, value = (wish, "") if isinstance(wish, str) else wish
            fields |= {f"how-{setting}": how, f"value-{setting}": value}
        return self.client.post(address, fields, follow=True)

    def export(self, address=f"{MACHINES}export/?editable=1", **headers):
        answer = self.client.get(address, headers=headers)
        return responses.text(answer) if answer.streaming else answer.content.decode()

    def change(self, name, cluster="A", **values):
        """Change a machine or its role outside the console."""
        engine = self.clusters[cluster].engine
        for field, value in values.items():
            for item in (engine.facts.find(VirtualMachine, name), engine.facts.role(name)):
                if hasattr(item, field):
                    engine.change(item, **{field: value})
        self.observe()

    def upload(self, raw, address=MACHINES, **fields):
        file = SimpleUploadedFile("sizes.csv", raw.encode() if isinstance(raw, str) else raw)
        return self.client.post(f"{address}import/", {"file": file, **fields})

    def confirm(self, preview, *, accepts=True, reason="a reason"):
        ticks = re.findall(r'name="accept" value="(\w+)"', preview.text) if accepts else []
        fields = {**hidden_fields(preview), "confirm": "1", "ask-reason": reason, "accept": ticks}
        return self.client.post(MACHINES, fields, follow=True)

    def apply(self, preview):
        """Confirm the preview, and return the result when all has ended."""
        address = self.confirm(preview).request["PATH_INFO"]
        self.work()
        return self.client.get(address)

    def press(self, result, button):
        return self.client.post(f"{result.request['PATH_INFO']}{button}/", follow=True)
