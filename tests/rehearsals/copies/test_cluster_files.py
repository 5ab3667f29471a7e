"""Adding a cluster from a file."""

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.utils import timezone

from clustermgr.rehearsals.domain.setup_files import MAX_BYTES
from clustermgr.rehearsals.services import copies, setup_files
from clustermgr.server import backend_table
from clustermgr.server.backend_table.setup_check import checked
from clusters.domain.items import Role
from clusters.models import Cluster, Copy
from clusters.operations.services import Refused
from clusters.presenters.words.sentences import sentence
from tests.rehearsals.copies.originals import SETUP, add_original, browser_of, start


@pytest.fixture
def in_process(monkeypatch):
    """Check files without the second that a new process needs."""

    async def call(function, raw, processor_s, timeout_s):
        return checked(raw)

    monkeypatch.setattr(setup_files, "call_with_low_priority", call)


def upload(browser, raw, name=""):
    return browser.post("/clusters/add/file/", {"file": SimpleUploadedFile("trial.txt", raw), "name": name})


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_is_read_as_editors_save_it(encoding):
    raw = f"\n# Größe\n\n{SETUP}\n\nvm last on=N3\n".replace("\n", "\r\n").encode(encoding)
    assert backend_table.run_scenario(checked(raw).setup).state.find(Role, "last").owner == "N3"


def test_only_the_first_block_is_used():
    assert checked(f"{SETUP}----\nok\n\nrun 9999d\nno 'scenario\n".encode()).setup == f"{SETUP}----\nok\n"


@pytest.mark.parametrize(
    ("raw", "reason"),
    [
        (b"\r\n\r\ncluster\r\nvm one memory=lots\r\n", "line 4"),
        (b"cluster\ninclude other.txt\n", "line 2"),
        (b"cluster\nvm caf\x81\n", "line 2: a letter is not in UTF-8"),
        (b"PK\x03\x04\0\0", "this is not text"),
        (b"# nothing\n", "cluster"),
        (b"cluster nodes=65\n", "64"),
    ],
)
def test_a_wrong_file_gets_its_reason(raw, reason):
    assert reason in sentence(checked(raw))


def test_the_limit_is_that_of_scenarios_and_needs_no_process(monkeypatch):
    monkeypatch.setattr(setup_files, "call_with_low_priority", None)
    with pytest.raises(Refused) as refused:
        setup_files.add_from_file(bytes(backend_table.MAX_BYTES + 1), "large.txt", None)
    assert (refused.value.message.code, MAX_BYTES) == ("setup-file-too-large", backend_table.MAX_BYTES)


@pytest.mark.thorough
@pytest.mark.django_db(transaction=True)
def test_a_downloaded_copy_is_loaded_again():
    setup, taken_at = copies.setup_of(add_original(timezone.now()))
    browser = browser_of(User.objects.create_superuser("root"))
    assert browser.post("/clusters/add/", {"backend": "file"}).headers["Location"] == "/clusters/add/file/"
    assert upload(browser, setup.encode("utf-16")).headers["Location"] == "/clusters/amsterdam-copy/"
    copy = Copy.objects.get()
    assert abs(copy.taken_at - taken_at).total_seconds() < 1
    assert (copy.original, copy.cluster.time_zone) == (None, "Europe/Amsterdam")
    assert start(copy.cluster).find(Role, "payroll").owner == "N1"
    assert "Copy of Amsterdam, taken on" in browser.get("/clusters/amsterdam-copy/").text


def test_the_page_shows_the_line_and_names_a_scenario_after_its_file(db, in_process):
    browser = browser_of(User.objects.create_superuser("root"))
    wrong = upload(browser, b"cluster\nvm <b> memory=<i>\n")
    assert (wrong.status_code, "line 2" in wrong.text, "<i>" in wrong.text) == (422, True, False)
    assert upload(browser, SETUP.encode()).headers["Location"] == "/clusters/trial/"
    assert "Copy from the file trial.txt" in browser.get("/clusters/trial/").text


@pytest.mark.thorough
def test_a_file_that_takes_too_long_is_refused(db, monkeypatch):
    monkeypatch.setattr(setup_files, "MAX_PROCESSOR_SECONDS", 3)
    lines = "".join(f"vm m{number} on=N1\n" for number in range(1_000_000))
    with pytest.raises(Refused) as refused:
        setup_files.add_from_file(f"cluster\n{lines}".encode(), "endless.txt", None)
    assert (refused.value.message.code, Cluster.objects.exists()) == ("setup-file-too-slow", False)


def test_addcluster_loads_a_file(db, in_process, tmp_path):
    (file := tmp_path / "trial.txt").write_text(SETUP)
    call_command("addcluster", "trial", "--file", file, "--name", "Trial")
    assert Cluster.objects.get(slug="trial", name="Trial").is_copy
    for arguments, reason in (
        (("trial", "--file", file), "already"),
        (("other", "--file", tmp_path / "missing.txt"), "cannot be read"),
        (("other", "--file", file, "--acts"), "--acts"),
    ):
        with pytest.raises(CommandError, match=reason):
            call_command("addcluster", *arguments)
