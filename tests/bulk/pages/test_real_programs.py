"""An export survives being opened and saved by LibreOffice and by PowerShell."""

import os
import subprocess

import pytest

from tests.bulk.office import planned

pytestmark = [pytest.mark.clients, pytest.mark.thorough]

TEXTS = (
    "007", "3-4", "0612345678", "1,5", "1.000", "1e5", "12:30", "5%", "€ 5", "(5)", "3 mei", "Okt 26", "WAAR", "wahr",
    "true", "=1+1", "-", "+31 20", "'s avonds", "#N/A", "Köln 🙂", "2026-01-02", "1/2", 'a "b"; c',
)  # fmt: skip


@pytest.fixture
def file(office, tmp_path, request):
    """The export in a language, with one edited cell. Somebody else changes another machine afterwards."""
    office.add("007", machines=len(TEXTS) + 1)
    for number, text in enumerate(TEXTS, start=1):
        office.change(f"VM-{number:04}", "007", notes=text, tags=tuple(text.split(",")))
    office.change("VM-0001", notes="two\r\n\tlines", memory_mb=1536)
    office.change("VM-0025", "007", tags=("to-edit",))
    path = tmp_path / "export.csv"
    path.write_bytes(office.export(accept_language=request.param).replace("to-edit", "edited").encode())
    office.change("VM-0001", "007", notes="theirs")
    return path


@pytest.mark.parametrize(
    ("file", "language_id", "locale"), [("nl", 1043, "nl_NL"), ("de", 1031, "de_DE")], indirect=["file"]
)
def test_libreoffice(office, file, language_id, locale):
    options = f"Text - txt - csv (StarCalc):59,34,76,1,,{language_id},false,true"  # it detects dates, as Excel does
    profile, saved = f"-env:UserInstallation={(file.parent / 'profile').as_uri()}", file.parent / "saved"
    control = file.with_name("control.csv")
    control.write_text("007;x")
    command = ["soffice", profile, "--headless", f"--infilter={options}", "--convert-to", f"csv:{options}"]
    environment = os.environ | {"LC_ALL": f"{locale}.UTF-8"}
    subprocess.run([*command, "--outdir", saved, file, control], check=True, timeout=300, env=environment)
    assert (saved / control.name).read_text() == "7;x\n"
    assert planned(office.upload((saved / file.name).read_bytes())) == {"VM-0025": {"tags": "edited"}}


@pytest.mark.parametrize(("file", "separator"), [("en", ","), ("nl", ";")], indirect=["file"])
def test_powershell_with_the_defaults_of_windows(office, file, separator):
    save = "Export-Csv saved.csv -Encoding ascii -IncludeTypeInformation"
    script = f"Import-Csv export.csv -Delimiter '{separator}' | {save}"
    subprocess.run(["pwsh", "-NoProfile", "-Command", script], cwd=file.parent, check=True, timeout=300)
    assert planned(office.upload(file.with_name("saved.csv").read_bytes())) == {"VM-0025": {"tags": "edited"}}
