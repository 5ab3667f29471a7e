"""Sends the forms of a bulk edit as a browser does."""

import re

from clustermgr.bulk.worker import BulkWorker
from tests.support.form_fields import Fields

MACHINES = "/admin/vms/virtualmachine/"


def preview_of(client, action, rows):
    """Choose an action for these rows of the list of machines, and return the next page."""
    return client.post(MACHINES, {"action": action, "_selected_action": list(rows), "index": "0"}, follow=True)


def confirm_preview(client, preview):
    """Accept all consequences, let the worker send the edit, and return its page."""
    accepted = re.findall(r'name="accept" value="(\w+)"', preview.text)
    fields = Fields(preview.text).values | {"confirm": "1", "ask-reason": "maintenance", "accept": accepted}
    url = client.post(MACHINES, fields).url
    BulkWorker("a-test").step()
    return client.get(url)
