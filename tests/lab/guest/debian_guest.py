"""Looks at a Debian guest over its network, as its users do."""

import re
import signal
import subprocess
import time
from contextlib import contextmanager
from dataclasses import dataclass

from tests.lab.cluster.__main__ import beside_guests
from tests.lab.cluster.guest_network import LEASES
from tests.lab.cluster.plan import STATE

USER = "admin"
SSH = ("ssh", "-F", "none", "-i", str(STATE / "ssh/id"), "-l", USER, "-oBatchMode=yes", "-oIdentitiesOnly=yes",
       "-oStrictHostKeyChecking=no", "-oUserKnownHostsFile=/dev/null", "-oConnectTimeout=30")  # fmt: skip
MAX_SECONDS = 600  # for a boot without KVM, on a busy computer
# Waits for a new file, and then reads all of them from the disk.
CHECK_FILES = """
systemctl start scribe
count() { cat /srv/data/sums 2>/dev/null | wc -l; }
before=$(count)
while [ "$(count)" = "$before" ]; do sleep 0.5; done
cd /srv/data
cp sums /run/sums
sync
echo 1 >/proc/sys/vm/drop_caches
md5sum --quiet --strict --check /run/sums
cat /run/sums
"""
IDENTITY = """
hostname
ip -4 -brief address show scope global | grep -o '10[.][0-9.]*'
cat /etc/machine-id
cut -d ' ' -f 2 /etc/ssh/ssh_host_ed25519_key.pub
"""


@dataclass(frozen=True)
class Identity:
    name: str
    address: str
    machine_id: str
    host_key: str


@dataclass(frozen=True)
class Inside:
    """What a guest says about itself. `boot` changes with each boot, and `files` have the right checksums."""

    identity: Identity
    boot: str
    files: frozenset[str]


@dataclass(frozen=True)
class DebianGuest:
    mac: str

    @property
    def address(self):
        leases = (line.split() for line in LEASES.read_text().splitlines())
        return next((lease[2] for lease in leases if lease[1] == self.mac), "")

    def offered_addresses(self):
        """Return all addresses that the DHCP server has ever offered or given to this adapter."""
        return set(re.findall(rf"DHCP(?:OFFER|ACK)\S+ (\S+) {self.mac}", (STATE / "logs/dhcp.log").read_text()))

    def run(self, script):
        """Run a script as root, as soon as the guest can be reached."""
        end = time.monotonic() + MAX_SECONDS
        while not self.address or self._ssh("true").returncode:
            assert time.monotonic() < end, f"the guest does not answer at {self.address or 'any address'}"
            time.sleep(2)
        done = self._ssh("sudo sh -e", script)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def look(self):
        """Check that the guest writes files, and that all its files are right. It continues to write."""
        lines = self.run(f"{IDENTITY}cat /proc/sys/kernel/random/boot_id{CHECK_FILES}").splitlines()
        return Inside(Identity(*lines[:4]), lines[4], frozenset(lines[5:]))

    def clock_error(self):
        """Return by how many seconds the clock is wrong, at the moment at which its time arrives here."""
        with subprocess.Popen(beside_guests(*SSH, self.address, "date +%s.%N"), stdout=subprocess.PIPE) as ssh:
            return abs(float(ssh.stdout.readline()) - time.time())

    @contextmanager
    def pinged(self):
        """Ping the guest every second. Afterwards, the list says for each ping whether it was answered."""
        answered = []
        argv = beside_guests("busybox", "ping", self.address)
        with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as ping:
            try:
                yield answered
            finally:
                ping.send_signal(signal.SIGINT)
            output = ping.stdout.read()
        sent = int(re.search(r"(\d+) packets transmitted", output)[1])
        answered += [f"seq={number} " in output for number in range(sent)]

    def _ssh(self, command, text=""):
        argv = beside_guests(*SSH, self.address, command)
        return subprocess.run(argv, input=text, capture_output=True, text=True, timeout=MAX_SECONDS, check=False)
