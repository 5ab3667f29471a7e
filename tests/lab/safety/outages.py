"""Builds a small cluster in two ways, lets it meet an outage without a console, and restores the lab."""

import subprocess
from contextlib import contextmanager
from dataclasses import dataclass
from xml.etree.ElementTree import fromstring

from tests.lab.cluster import machines
from tests.lab.cluster.__main__ import ask, inside, volume
from tests.lab.cluster.files import FIRST_CIB, operations, pairs
from tests.lab.cluster.plan import HOSTS, VOLUME
from tests.lab.guest_console import Guest
from tests.lab.machines.test_machine_actions import do
from vms.domain.commands import AddMachine

STORAGE = "Compared"
HOMES = {"subject": "node1", "bystander": "node2"}
WITNESS = "node3"  # no outage begins there
KEY = "/root/.ssh/id_ed25519"
FATES = ("off", "killed and booted", "shut down and booted", "kept its memory")  # the worst comes first
LAB_PARAMETERS = {"migration_transport": "ssh", "migrate_options": "--unsafe"}  # libvirt takes the volumes for local


@dataclass(frozen=True)
class Outcome:
    subject: str
    bystander: str
    nodes_off: frozenset[str]

    def is_at_least(self, other):
        fates = ((self.subject, other.subject), (self.bystander, other.bystander))
        return all(FATES.index(one) >= FATES.index(its) for one, its in fates) and self.nodes_off <= other.nodes_off

    def __str__(self):
        return f"{self.subject} / {self.bystander} / off: {' '.join(sorted(self.nodes_off)) or 'none'}"


def configure(lab, xml):
    text = f"<configuration>{xml}</configuration>"
    lab.run("exec", WITNESS, "cibadmin", "--modify", "--allow-create", "-o", "configuration", "--xml-text", text)


async def build_with_the_console(lab, backend):
    for name in HOMES:
        await backend.observe("")
        await do(backend, f"add-{name}", AddMachine(f"{VOLUME}/{name}/{name}.xml"))
        for parameter, value in {**LAB_PARAMETERS, "state_dir": VOLUME}.items():
            lab.run("exec", WITNESS, "crm_resource", "-r", name, "-p", parameter, f"--parameter-value={value}")
    await backend.close()


def build_by_the_guide(lab):
    """VirtualDomain, in an unordered set after the storage. The start has a short timeout, which only saves time."""
    times = [("start", "0", "30s"), ("stop", "0", "90s"), ("monitor", "10s", "30s"), ("migrate_to", "0", "120s")]
    resources = ""
    for name in HOMES:
        parameters = {"config": f"{VOLUME}/{name}/{name}.xml", "hypervisor": "qemu:///system", **LAB_PARAMETERS}
        meta = {"allow-migrate": "true", "target-role": "Stopped"}
        resources += (
            f'<primitive id="{name}" class="ocf" provider="heartbeat" type="VirtualDomain">'
            f'<instance_attributes id="{name}-p">{pairs(f"{name}-p", parameters)}</instance_attributes>'
            f'<meta_attributes id="{name}-m">{pairs(f"{name}-m", meta)}</meta_attributes>'
            f"<operations>{operations(name, times)}</operations></primitive>"
        )
    members = "".join(f'<resource_ref id="{name}"/>' for name in HOMES)
    guests = f'<resource_set id="%s-guests" sequential="false">{members}</resource_set>'
    storage = f'<resource_set id="%s-storage"><resource_ref id="{STORAGE}-clone"/></resource_set>'
    order = f'<rsc_order id="order" kind="Mandatory">{storage % "order"}{guests % "order"}</rsc_order>'
    colocation = f'<rsc_colocation id="with" score="INFINITY">{guests % "with"}{storage % "with"}</rsc_colocation>'
    configure(lab, f"<resources>{resources}</resources><constraints>{order}{colocation}</constraints>")


def start_guests(lab):
    """Start each on its node. The second choice of the subject is the node of the bystander."""
    scores = [*((name, node, 50) for name, node in HOMES.items()), ("subject", "node2", 20)]
    wishes = (f'<rsc_location id="{name}-{node}" rsc="{name}" node="{node}" score="{n}"/>' for name, node, n in scores)
    configure(lab, f"<constraints>{''.join(wishes)}</constraints>")
    for name in HOMES:
        lab.run("exec", WITNESS, "crm_resource", "-r", name, "--meta", "-p", "target-role", "-v", "Started")
    lab.settle()
    for name, node in HOMES.items():
        assert lab.runs(name, *HOSTS) == [node]
        Guest(lab, name).wait_for_heartbeats()
    return {name: Guest(lab, name) for name in HOMES}


def outcome(lab, guests):
    """Wait until Pacemaker has noticed that node1 leaves, and has nothing left that it can do."""
    ordinary = "nodes/node[@name='node1'][@online='true'][@standby='false'][@shutdown='false']"
    lab.wait_until(lambda: fromstring(attempt(WITNESS, "crm_mon", "-1", "--output-as=xml")).find(ordinary) is None)  # noqa: S314
    for _ in range(2):  # a fenced node can take the quorum along
        attempt(WITNESS, "crm_resource", "--wait", "-T", "75")
    fates = {name: _fate(name, guest) for name, guest in guests.items()}
    return Outcome(**fates, nodes_off=frozenset(HOSTS) - set(nodes_on()))


def _fate(name, guest):
    running = [node for node in nodes_on() if attempt(node, "pgrep", "-f", f"guest={name},")]
    assert len(running) <= 1, f"{name} runs twice"
    if not running:
        return "off"
    guest.wait_for_heartbeats()
    output = guest.output()
    if not output.boots:
        return "kept its memory"
    return "shut down and booted" if output.buttons else "killed and booted"


def nodes_on():
    return [name for name, node in ask("status")["nodes"].items() if node["on"]]


def attempt(node, *argv):
    """Return the output of a program that may fail."""
    return subprocess.run(inside(node, *argv), capture_output=True, text=True, timeout=180, check=False).stdout


@contextmanager
def disposable_cluster(lab):
    """Add a volume and the files of the machines. Afterwards, boot all nodes with the former configuration."""
    before = lab.run("exec", WITNESS, "cibadmin", "--query", "-o", "configuration")
    lab.run("add-volume", STORAGE)
    for name in HOMES:
        machines.lay_out(volume(), name, machines.MEMORY_MB, "", STORAGE)
    try:
        yield
    finally:
        lab.run("exec", WITNESS, "cibadmin", "--replace", "--force", "-o", "configuration", "--xml-text", before)
        lab.wait_until(lambda: STORAGE not in lab.run("exec", WITNESS, "cat", FIRST_CIB))
        for verb in ("off", "on"):
            for node in HOSTS:
                ask(verb, host=node)
        for name in HOMES:
            machines.delete(volume(), name)
        lab.wait_until(has_formed)
        lab.settle()


def has_formed():
    report = attempt(WITNESS, "crm_mon", "-1", "--output-as=xml")
    return report.count('online="true"') == len(HOSTS) and 'pending="true"' not in report and 'quorum="true"' in report
