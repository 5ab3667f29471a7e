"""Fixtures for the real cluster: its guests on their own nodes, connections to it, and the console in a browser."""

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Iterator

import pytest
import pytest_asyncio
from playwright.sync_api import Browser

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.options import transports
from clusters.contract.backend import Backend
from tests.lab.administrator import Administrator
from tests.lab.lab_cluster import PAUSE_SECONDS, Lab
from tests.support.chromium import CLICK_AT_ONCE
from tests.support.console_process import Console

TEST_TIMEOUT_SECONDS = 300
# The settings of a finished move are removed after three seconds, and later during other moves.
MAX_CLEANUP_SECONDS = 20
HOSTS = ("node1", "node2", "node3")
UNLIMITED = "8796093022207"  # libvirt's own default, MiB in a second
Closing = Callable[[Backend], None]
ALREADY_THERE = 108  # exit code of crm_resource: the resource is on that node already


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run browser tests last, because Playwright keeps an event loop that prevents others. Set a longer timeout, as
    the cluster can be slow on a busy computer."""
    for item in items:
        if item.get_closest_marker("lab") and not item.get_closest_marker("timeout"):
            item.add_marker(pytest.mark.timeout(TEST_TIMEOUT_SECONDS))
    items.sort(key=lambda item: "chromium" in getattr(item, "fixturenames", ()))


@pytest.fixture(autouse=True)
def check_configuration(request: pytest.FixtureRequest) -> Iterator[None]:
    """Check that each test restores the configuration of the cluster. A running console may need some time for that."""
    if not request.node.get_closest_marker("lab"):
        yield
        return
    lab: Lab = request.getfixturevalue("lab")
    before = lab.cib()
    yield
    differences = lab.changes_since(before, MAX_CLEANUP_SECONDS if "managing" in request.fixturenames else 0)
    assert not differences, "\n".join(["the test has changed the configuration:", *differences])


@pytest.fixture
def restored_settings(lab: Lab, reset_machines: dict[str, str]) -> Iterator[None]:
    """Restore the settings of machines after the test. Fails if the console has not removed its temporary settings."""
    sections = ("resources", "constraints")
    before = [lab.run("exec", "node1", "cibadmin", "--query", "-o", section) for section in sections]
    yield
    assert not remaining_settings(lab)
    for section, text in zip(sections, before, strict=True):
        lab.run("exec", "node1", "cibadmin", "--replace", "--sync-call", "-o", section, "--xml-text", text)
    lab.settle()


@pytest.fixture
def reset_machines(lab: Lab, machines: dict[str, str]) -> dict[str, str]:
    """Start the guests and move them to their own nodes, because an earlier test may have left them in any state."""
    lab.settle()
    for name in machines:
        for node in lab.runs(name, *HOSTS):  # QEMU keeps the speed limit after a migration
            lab.limit_migrations(name, node, UNLIMITED)
    for name, node in machines.items():
        if owner_node(lab, name) != node and not move_machine(lab, name, node):
            allow_machines(lab, node)
            lab.run("exec", "node1", "crm_resource", "--resource", name, "--meta", "--delete-parameter", "target-role")
            lab.run("exec", "node1", "crm_resource", "--resource", name, "--cleanup")
            assert move_machine(lab, name, node)
    if "cli-" in lab.constraints():
        for name in machines:
            lab.run("exec", "node1", "crm_resource", "--clear", "--resource", name)
        lab.settle()
    return machines


@pytest.fixture
def third(lab: Lab) -> Iterator[str]:
    """A third machine, which tests may remove from the cluster."""
    lab.run("add-vm", "vm3", "--node", "node3")
    yield "vm3"
    differences = remaining_settings(lab)  # before the machine is removed, because that removes them, too
    lab.run("rm-vm", "vm3")
    for verb in ("destroy", "undefine"):  # if the test has removed it from the cluster
        lab.run("exec", "node3", "virsh", verb, "vm3", exit_codes=(0, 1))
    assert not differences


def remaining_settings(lab: Lab) -> set[str]:
    """Return the temporary settings that the console has not removed in time."""
    end = time.monotonic() + MAX_CLEANUP_SECONDS
    while (found := lab.temporary_settings()) and time.monotonic() < end:
        time.sleep(PAUSE_SECONDS)
    return found


def move_machine(lab: Lab, name: str, node: str) -> bool:
    """Move the machine to the node. Return whether it runs there."""
    lab.run(
        "exec", "node1", "crm_resource", "--move", "--resource", name, "--node", node, exit_codes=(0, ALREADY_THERE)
    )
    lab.settle()
    return owner_node(lab, name) == node


def allow_machines(lab: Lab, node: str) -> None:
    """Remove all settings that keep machines away from the node."""
    for name in ("standby", "maintenance", "console-drained"):
        lab.run("exec", "node1", "crm_attribute", "--node", node, "--name", name, "--delete")
    bans = "//rsc_location[starts-with(@id,'console-pause-')]"
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", bans)


def owner_node(lab: Lab, name: str) -> str:
    """Return the node on which Pacemaker runs the guest, or ""."""
    output = lab.run("exec", "node1", "crm_resource", "--locate", "--resource", name).split()
    return output[output.index("on:") + 1] if "on:" in output else ""


@pytest.fixture
def repaired(lab: Lab) -> Iterator[None]:
    """Repair fencing and networks after the test, and wait until all hosts are members of the cluster."""
    yield
    lab.run("mend-fencing", "node1")
    lab.run("plug", "node1")
    lab.wait_until(lambda: all_joined(lab))
    lab.settle()


def all_joined(lab: Lab) -> bool:
    """Whether all hosts are members. Turns on node1 each time, because it may have been fenced again."""
    lab.run("power-on", "node1")
    output = lab.run("exec", "node2", "crm_mon", "-1", "--output-as=xml")
    return output.count('online="true"') == 3 and 'pending="true"' not in output


@pytest_asyncio.fixture
async def closing() -> AsyncIterator[Closing]:
    """Return a function that registers a backend. It is closed after the test, also if the test fails."""
    opened: list[Backend] = []

    def close_later(backend: Backend) -> None:
        opened.append(backend)

    yield close_later
    for backend in opened:
        await backend.close()


@pytest.fixture
def connect(lab: Lab, closing: Closing) -> Callable[[], Libvirt]:
    """Return a function that creates a backend like that of a new console."""

    def create() -> Libvirt:
        backend = Libvirt(Pacemaker(transports(lab.options()), "lab"))
        closing(backend)
        return backend

    return create


@pytest_asyncio.fixture
async def backend(lab: Lab, connect: Callable[[], Libvirt]) -> AsyncIterator[Libvirt]:
    """A backend that is connected to the cluster."""
    backend = connect()
    yield backend
    end = time.monotonic() + MAX_CLEANUP_SECONDS
    while lab.temporary_settings() and time.monotonic() < end:  # like a console, which keeps running after an operation
        await backend.observe("")
        await asyncio.sleep(PAUSE_SECONDS)


@pytest.fixture(scope="session")
def console(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Console]:
    """A console in its own process, to which the lab is not added yet."""
    with Console(tmp_path_factory.mktemp("console")).prepare().serve() as serving:
        yield serving


@pytest.fixture(scope="session")
def managing(lab: Lab, machines: dict[str, str], console: Console) -> Console:
    """The console, after an administrator has added the lab."""
    add_lab(lab, console)
    return console


def add_lab(lab: Lab, console: Console, user: str = "root") -> None:
    """Add the lab to a console, with actions allowed."""
    options = lab.options()
    nodes = [word for name, option in options["nodes"].items() for word in ("--node", f"{name}={option['host']}")]
    files = ("--key-file", options["key_file"], "--known-hosts-file", options["known_hosts_file"])
    console.manage("addcluster", "lab", "--acts", "--name", "Lab", "--user", user, *files, *nodes)


@pytest.fixture
def sign_in(chromium: Browser, console: Console) -> Iterator[Callable[[], Administrator]]:
    """Return a function that opens a page of a signed-in administrator. Fails if the server logs an error."""
    before = len(console.errors)
    context = chromium.new_context(base_url=console.address, viewport={"width": 1440, "height": 900})
    context.add_init_script(CLICK_AT_ONCE)
    context.new_page().goto("/accounts/login/")
    Administrator(context.pages[0]).signs_in(console.password)
    yield lambda: Administrator(context.new_page())
    context.close()
    assert not [line for line in console.errors[before:].splitlines() if " WARNING " not in line]


@pytest.fixture
def admin(managing: Console, sign_in: Callable[[], Administrator]) -> Administrator:
    """An administrator who uses the lab in a browser."""
    return sign_in()
