"""A simulated cluster with its controller, a person who uses its pages, and a second one who approves."""

import re
from dataclasses import dataclass

from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from clustermgr.bulk.presenters.parts import edit_url
from clustermgr.bulk.worker import BulkWorker
from clusters.models import Approval, ApprovalRule, BulkEdit
from tests.bulk.office import MACHINES, hidden_fields
from tests.history.observed_cluster import ObservedCluster
from tests.impacts.drawing import cluster_of
from tests.support.form_fields import Fields
from vms.models import VirtualMachine as StoredMachine

CLUSTER = (
    "cluster profile=2022 nodes=3 memory=64g witness=disk AutoBalancerMode=0",
    "csv vol1 on=N1",
    "csv vol2 on=N2",
    "vm web on=N1 csv=vol1 memory=8g offline=shut-down",
    "vm app on=N1 csv=vol1 memory=8g",
    "vm test on=N2 csv=vol2 memory=1g priority=low",
)


@dataclass
class OpenForm:
    url: str
    fields: dict
    text: str


class Console(ObservedCluster):
    def __init__(self, monkeypatch):
        super().__init__(cluster_of(*CLUSTER), monkeypatch)
        self.worker = BulkWorker("a-test")
        self.approver = Client()
        self.approver.force_login(User.objects.create_superuser("approver"))

    def dialog(self, action, kind, *keys, **answers):
        url = f"{self.path}do/{action}?kind={kind}"
        shown = self.client.get(url + "".join(f"&key={key}" for key in keys))
        return OpenForm(url, Fields(shown.text).values | answers, shown.text)

    def settings(self, role, **entered):
        """Return the form as it comes back with its warning."""
        url = f"{self.path}properties/?kind=role&key={role}"
        warned = self.client.post(url, Fields(self.client.get(url).text).values | entered)
        assert warned.status_code == 422
        return OpenForm(url, Fields(warned.text).values, warned.text)

    def bulk_action(self, action, *names):
        ids = list(StoredMachine.objects.filter(name__in=names).values_list("pk", flat=True))
        chosen = {"action": action, "_selected_action": ids, "index": "0"}
        return self.preview(self.client.post(MACHINES, chosen, follow=True))

    def csv_file(self, text):
        file = SimpleUploadedFile("sizes.csv", text.encode())
        return self.preview(self.client.post(f"{MACHINES}import/", {"file": file}, follow=True))

    def preview(self, shown):
        ticks = re.findall(r'name="accept" value="(\w+)"', shown.text)
        fields = hidden_fields(shown) | {"confirm": "1", "ask-reason": "a reason", "accept": ticks}
        return OpenForm(MACHINES, fields, shown.text)

    def bulk_page(self):
        return self.client.get(edit_url(BulkEdit.objects.latest("pk").key))

    def confirm(self, form):
        answer = self.client.post(form.url, form.fields)
        self.worker.step()
        return answer

    def require_approval(self):
        ApprovalRule.objects.create(cluster=self.cluster, level="interrupts")

    def approve(self):
        url = f"/access/requests/{Approval.objects.latest('pk').key}/approve"
        return self.approver.post(url, Fields(self.approver.get(url).text).values)

    def change_outside(self, command):
        """The console's next observation is the first one that has the result."""
        key = f"outside-{len(self.engine.tasks)}"
        self.engine.submit(key, command)
        while self.engine.is_open(key):
            self.engine.run_until(self.engine.now + 1_000)
        assert self.engine.tasks[key].phase == "succeeded"

    def finish(self):
        for seconds in (0, 0, 1, 90, 1):
            self.advance(seconds)
        self.worker.step()
