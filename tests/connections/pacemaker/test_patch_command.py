"""The patch command of a cluster on the page Connection."""

import html

from django.contrib.admin.models import LogEntry
from django.test import Client

from clusters.models import Cluster
from clusters.operations import services


def test_a_superuser_sets_and_removes_the_patch_command(superuser: Client, real_cluster: Cluster) -> None:
    address, command = "/clusters/lab/connection/patch-command/", "sudo /usr/local/sbin/patch-node"
    assert superuser.post(address, {"patch_command": f" {command} "}).status_code == 302
    real_cluster.refresh_from_db()
    assert real_cluster.options["patch_command"] == command
    assert f'value="{command}"' in superuser.get("/clusters/lab/connection/").content.decode()
    assert LogEntry.objects.get().change_message == "patch_command"  # the value may be a secret
    superuser.post(address, {"patch_command": command})
    assert LogEntry.objects.count() == 1
    superuser.post(address, {"patch_command": ""})
    real_cluster.refresh_from_db()
    assert "patch_command" not in real_cluster.options


def test_a_command_for_a_shell_is_refused_and_stays_in_the_field(superuser: Client, real_cluster: Cluster) -> None:
    entered = "apt-get update && apt-get upgrade"
    page = superuser.post("/clusters/lab/connection/patch-command/", {"patch_command": entered}).content.decode()
    assert "without &amp;&amp;." in page
    assert f'value="{html.escape(entered)}"' in page
    real_cluster.refresh_from_db()
    assert "patch_command" not in real_cluster.options


def test_a_simulated_cluster_has_no_setting_for_the_patch_command(superuser: Client, db: None) -> None:
    services.add_cluster("demo", "Demo", "simulator")
    assert "Save patch command" not in superuser.get("/clusters/demo/connection/").content.decode()
    answer = superuser.post("/clusters/demo/connection/patch-command/", {"patch_command": "/opt/patch"})
    assert answer.status_code == 404
