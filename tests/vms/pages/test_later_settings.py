"""What must hold for a setting that is added later."""

import pytest
from django.http import QueryDict

from tests.clusters.domain.verdicts.small_cluster import MACHINE, PACEMAKER, WEB, cluster
from vms.domain.commands import SetMachine
from vms.domain.settings import refusal
from vms.forms.dialog import page_posts
from vms.forms.settings import MachineSettingsForm


def test_the_released_form_resets_only_the_flags_that_it_knows(monkeypatch):
    monkeypatch.setattr(page_posts, "RELEASED_SETTINGS", page_posts.RELEASED_SETTINGS - {"monitor_heartbeat", "cpus"})
    posted = page_posts.as_from_dialog(MachineSettingsForm(cluster(), MACHINE, WEB), QueryDict("notes=new"))
    assert [posted.get(name) for name in ("monitor_applications", "monitor_heartbeat", "cpus")] == ["off", None, None]


@pytest.mark.parametrize("value", [("start_action", "always"), ("stop_action", "save"), ("secure_boot", "windows")])
def test_a_setting_that_libvirt_lacks_is_refused_before_it_is_sent(value):
    assert refusal(cluster(PACEMAKER), SetMachine("web", (value,))).code == "setting-not-with-pacemaker"
