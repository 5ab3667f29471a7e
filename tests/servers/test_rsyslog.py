"""Debian's rsyslog receives every entry of the audit log over TLS, also after it was away."""

import os
import shutil
import signal
import socket
import subprocess
import time
from contextlib import suppress
from io import StringIO

import pytest
from cryptography.hazmat.primitives import serialization
from django.core.management import call_command

from clustermgr.auditlog.domain.formats import link_in
from clustermgr.auditlog.forms import ReceiverForm
from clustermgr.auditlog.services import connections, delivery, sealing
from clusters.models import AuditReceiver
from tests.auditlog.stored import write
from tests.support.free_ports import free_port
from tests.winlab.server.certificates import PEM, authority, certificate

PROGRAM = shutil.which("rsyslogd", path=f"{os.environ.get('PATH', '')}:/usr/sbin")
pytestmark = [
    pytest.mark.servers,
    pytest.mark.django_db,
    pytest.mark.skipif(PROGRAM is None, reason="needs the Debian packages rsyslog and rsyslog-gnutls"),
]

CONFIGURATION = """
global(workDirectory="{folder}" defaultNetstreamDriverCAFile="{folder}/ca.pem"
       defaultNetstreamDriverCertFile="{folder}/server.pem" defaultNetstreamDriverKeyFile="{folder}/server.key")
module(load="imtcp" streamDriver.name="gtls" streamDriver.mode="1" streamDriver.authMode="{mode}")
input(type="imtcp" address="127.0.0.1" port="{port}" ruleset="audit")
template(name="parsed" type="string" string="%protocol-version% %syslogfacility% %app-name% %msgid% %msg%\\n")
ruleset(name="audit") {{ action(type="omfile" file="{folder}/audit.log" template="parsed") }}
*.* action(type="omfile" file="{folder}/own.log")
"""


def key_of(shown):
    return shown.key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()).decode()


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


class Rsyslog:
    """A server with its own folder, on loopback."""

    def __init__(self, folder):
        self.folder, self.port, self.authority, self.process = folder, free_port(), authority(), None
        own = certificate(["127.0.0.1"], self.authority)
        files = {"ca.pem": self.authority.pem, "server.pem": own.pem, "server.key": key_of(own), "audit.log": ""}
        for name, text in files.items():
            (folder / name).write_text(text)

    def start(self, mode="anon"):
        file = self.folder / "rsyslog.conf"
        file.write_text(CONFIGURATION.format(folder=self.folder, port=self.port, mode=mode))
        self.process = subprocess.Popen([PROGRAM, "-n", "-f", file, "-i", "NONE"])
        wait_until(self._listens)

    def _listens(self):
        assert self.process.poll() is None
        with suppress(OSError), socket.create_connection(("127.0.0.1", self.port)):
            return True
        return False

    def kill(self):
        self.process.kill()
        self.process.wait()

    def add(self, stored=None, **answers):
        usual = {"name": "rsyslog", "format": "syslog", "address": f"127.0.0.1:{self.port}", "with_earlier": True}
        form = ReceiverForm({**usual, "authority": self.authority.pem, **answers}, stored)
        assert form.is_valid(), form.errors
        form.save()

    def lines(self):
        return (self.folder / "audit.log").read_text().splitlines()

    def has_all(self):
        numbers = {link.number for line in self.lines() if " last-seal " not in line and (link := link_in(line))}
        return numbers == set(range(1, sealing.chain().last_number + 1))


@pytest.fixture
def rsyslog(tmp_path, settings):
    settings.CREDENTIAL_KEYS_FILE = tmp_path / "keys"
    server = Rsyslog(tmp_path)
    yield server
    if server.process:
        server.kill()


def deliver():
    """Deliver until nothing waits or an attempt fails, and return the failure."""
    while True:
        delivery.deliver(AuditReceiver.objects.get())
        receiver = AuditReceiver.objects.get()
        if receiver.failure or receiver.position == sealing.chain().last_number:
            return receiver.failure


@pytest.mark.parametrize(("form", "beginning"), [("syslog", '{"number":1,'), ("cef", "CEF:0|clustermgr|")])
def test_rsyslog_receives_every_entry_also_after_it_was_away(rsyslog, form, beginning):
    rsyslog.start()
    rsyslog.add(format=form)
    write(1100)
    assert not deliver()
    rsyslog.kill()
    write(20)
    assert deliver() == "unreachable"
    rsyslog.start()
    assert not deliver()
    wait_until(rsyslog.has_all)
    assert rsyslog.lines()[0].startswith(f"1 13 clustermgr setting-changed {beginning}")
    assert any(" last-seal " in line for line in rsyslog.lines())
    printed = StringIO()
    call_command("checkaudit", "--copy", rsyslog.folder / "audit.log", stdout=printed)
    assert "Sealed entries: 1121." in printed.getvalue()


@pytest.mark.parametrize("step", ["sendall", "unwrap"])
def test_entries_that_rsyslog_has_not_read_when_it_dies_are_sent_again(rsyslog, monkeypatch, step):
    """The write succeeds, because the system accepts the bytes for the stopped process."""
    rsyslog.start()
    rsyslog.add()
    write(5)
    sendall, unwrap = connections.ssl.SSLSocket.sendall, connections.ssl.SSLSocket.unwrap

    def unread(stream, content):
        rsyslog.process.send_signal(signal.SIGSTOP)
        os.waitpid(rsyslog.process.pid, os.WUNTRACED)
        sendall(stream, content)
        if step == "sendall":
            rsyslog.kill()

    with monkeypatch.context() as patch:
        patch.setattr("ssl.SSLSocket.sendall", unread)
        patch.setattr("ssl.SSLSocket.unwrap", lambda stream: (rsyslog.kill(), unwrap(stream)))
        assert deliver()
    assert (rsyslog.lines(), AuditReceiver.objects.get().position) == ([], 0)
    rsyslog.start()
    assert not deliver()
    wait_until(rsyslog.has_all)


def test_a_required_client_certificate_is_noticed_and_can_be_entered(rsyslog):
    rsyslog.start("x509/certvalid")
    rsyslog.add()
    write(3)
    assert deliver()
    own = certificate(["console.example.org"], rsyslog.authority)
    rsyslog.add(AuditReceiver.objects.get(), identity=own.pem + key_of(own))
    write(0)
    assert not deliver()
    wait_until(rsyslog.has_all)
