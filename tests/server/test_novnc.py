"""noVNC is installed from a registry of packages, checked, and reduced to what browsers need."""

import hashlib
import io
import tarfile
import threading
from base64 import b64encode
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from django.core.management import call_command

from clustermgr.server import novnc
from clustermgr.server.configuration import folders


def package(**files: str) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, text in files.items():
            member = tarfile.TarInfo(f"package/{name}")
            member.size = len(text)
            archive.addfile(member, io.BytesIO(text.encode()))
    return packed.getvalue()


PACKAGE = package(**{"core/rfb.js": "new", "vendor/pako/a.js": "a", "LICENSE.txt": "MPL", "docs/API.md": "x"})


@pytest.fixture
def registry(monkeypatch):
    """Start a registry on this computer, which is used without npm. Return the paths that are requested from it."""
    requested = []

    class Registry(BaseHTTPRequestHandler):
        def do_GET(self):
            requested.append(self.path)
            self.send_response(200)
            self.end_headers()
            self.wfile.write(PACKAGE)

        def log_message(self, *args):
            pass

    server = HTTPServer(("127.0.0.1", 0), Registry)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    monkeypatch.setenv("PATH", "")
    monkeypatch.setenv("NPM_CONFIG_REGISTRY", f"http://127.0.0.1:{server.server_port}/npm/")
    monkeypatch.setattr(novnc, "SHA512", b64encode(hashlib.sha512(PACKAGE).digest()).decode())
    yield requested
    server.shutdown()
    server.server_close()


def test_what_browsers_need_is_installed_from_the_chosen_registry(tmp_path, registry):
    (old := tmp_path / "novnc" / "core").mkdir(parents=True)
    (old / "removed.js").write_text("old")
    novnc.install(tmp_path)
    assert registry == [f"/npm/@novnc/novnc/-/novnc-{novnc.VERSION}.tgz"]
    files = {str(file.relative_to(tmp_path)) for file in tmp_path.rglob("*") if file.is_file()}
    assert files == {"novnc/core/rfb.js", "novnc/vendor/pako/a.js", "novnc/LICENSE.txt"}
    assert (tmp_path / "novnc/core/rfb.js").stat().st_mode & 0o444 == 0o444, "another user may run the console"


@pytest.mark.slow
def test_another_package_is_refused_and_the_installed_one_stays(tmp_path, registry, monkeypatch):
    novnc.install(tmp_path)
    monkeypatch.setattr(novnc, "SHA512", b64encode(hashlib.sha512(b"other").digest()).decode())
    with pytest.raises(novnc.NotInstalled, match="checksum"):
        novnc.install(tmp_path)
    assert novnc.is_installed(tmp_path)


def test_without_a_network_the_set_up_continues_and_names_the_command(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("PATH", "")
    monkeypatch.setenv("NPM_CONFIG_REGISTRY", "http://127.0.0.1:9")
    monkeypatch.setattr(folders, "files", lambda: tmp_path)
    (tmp_path / "static").mkdir()
    call_command("installnovnc")
    assert "run the command installnovnc" in capsys.readouterr().err
