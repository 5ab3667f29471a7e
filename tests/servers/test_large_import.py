"""The export of a cluster of the design size is edited and imported through the nginx site of the manual."""

import re
import resource
import time
from pathlib import Path

import pytest
import requests

from tests.bulk.office import MACHINES, edited, hidden_fields, text_of
from tests.servers.proxy import SECONDS, SITE, nginx
from tests.support.console_process import Console

pytestmark = [pytest.mark.servers, pytest.mark.thorough, pytest.mark.timeout(1200)]

MB = 1024**2
SET_UP = """
from django.utils import timezone
from clusters.models import Cluster
from clusters.operations.services import add_cluster
Cluster.objects.update(enabled=False)
options = {"sample": "sized", "began": str(timezone.now()), "profile": "2025", "nodes": 64, "machines": 8000}
add_cluster("large", "LARGE", "simulator", options)
"""


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    settings = {
        "CLUSTERMGR_HTTPS": "yes",
        "CLUSTERMGR_ALLOWED_HOSTS": "console.example.org",
        "DATABASE_URL": "",
        "REDIS_URL": "",
    }
    installed = Console(tmp_path_factory.mktemp("large"), **settings).prepare()
    installed.manage("shell", "-c", SET_UP)
    with installed.serve() as serving:
        yield serving
    assert "Traceback" not in installed.errors


@pytest.fixture
def send(console, tmp_path, monkeypatch, only_this_computer):
    """Sends a request of the administrator, who has opened the page of the import."""
    with nginx(tmp_path, SITE.replace(":8000", f":{console.port}")) as proxy, requests.Session() as session:
        monkeypatch.setenv("SSL_CERT_FILE", str(proxy.certificate))
        visitor = proxy.visitor("admin", console.password)
        visitor.get(f"{MACHINES}import/")
        session.cookies.update(visitor.cookies)
        session.headers.update({"Origin": visitor.address, "X-CSRFToken": visitor.cookies["csrftoken"]})

        def request(path, **body):
            method = "POST" if body else "GET"
            return session.request(method, visitor.address + path, verify=proxy.certificate, timeout=SECONDS, **body)

        yield request


def wait_for(send, path, words):
    for _ in range(SECONDS):
        if words in send(path).text:
            return
        time.sleep(1)
    pytest.fail(f"{path} does not say {words}")


def test_the_export_of_8000_machines_is_imported(send):
    def apply(file):
        preview = send(f"{MACHINES}import/", files={"file": ("a.csv", file.encode("utf-16"))})
        assert "Changes for 1 of 8000 virtual machines" in text_of(preview)
        result = send(MACHINES, data={**hidden_fields(preview), "confirm": "1"})
        wait_for(send, result.request.path_url, "Done: 1 of 1")

    wait_for(send, MACHINES, "VM-0001")
    file = send(f"{MACHINES}export/?editable=1").text
    assert len(file.encode("utf-16")) > 3 * MB
    apply(edited(file, "VM-0001", Notes="first"))
    apply(edited(file, "VM-8000", Notes="second"))
    assert re.findall(",(first|second),", send(f"{MACHINES}export/").text) == ["first", "second"]


def test_a_larger_file_gets_a_sentence_under_a_memory_cap(send, console):
    wait_for(send, MACHINES, "VM-0001")
    used = int(re.search(r"VmData:\s+(\d+)", Path(f"/proc/{console.server.pid}/status").read_text())[1]) * 1024
    resource.prlimit(console.server.pid, resource.RLIMIT_DATA, (used + 200 * MB, resource.RLIM_INFINITY))
    for size in (8 * MB + 1, 400 * MB):
        assert "The file is larger than 8 MB." in send(f"{MACHINES}import/", files={"file": b"x" * size}).text
    assert send(MACHINES).ok
