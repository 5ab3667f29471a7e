"""The rules that hold after every step of a storm. Each function returns the violations, as sentences."""

from collections.abc import Iterator

from tests.lab.storm import world
from tests.lab.storm.steps import Step
from tests.lab.storm.truth import Truth

LOOKS_RUNNING = {"running", "move-blocked", "live-migrating", "queued"}
LOOKS_OFF = {"off", "saved", "failed"}


def harm(step: Step, before: Truth, after: Truth) -> Iterator[str]:
    """No guest has ended, and no disk or definition is gone, unless the dialog announced it."""
    for name in sorted(after.stopped_since(before) & set(world.MACHINES) - step.may_stop):
        if name not in after.nodes:
            yield f"stopped without an announcement: {name}"
        elif name not in step.may_restart:
            yield f"restarted without an announcement: {name}"
    for file in sorted(file for file in before.files - after.files if file.endswith((".qcow2", ".xml"))):
        if world.owner_of(file) not in step.may_delete:
            yield f"a file of another machine is gone: {file}"
        elif step.text.startswith("delete-machine") and file.startswith(world.PROTECTED):
            yield f"a file on the protected volume is gone: {file}"
    yield from (f"runs twice: {name}" for name, nodes in after.nodes.items() if len(nodes) > 1)


def wrong_states(machines: list[dict], truth: Truth) -> Iterator[str]:
    """The console shows what runs where. It may say that it does not know."""
    for machine in machines:
        name, status, nodes = machine["name"], machine["status"], truth.nodes.get(machine["name"], ())
        if not nodes and (status in LOOKS_RUNNING or machine["power"] == "running"):
            yield f"shown as {status}, but runs nowhere: {name}"
        elif nodes and (machine["power"] in LOOKS_OFF or status in ("off", "saved")):
            yield f"shown as {status} and {machine['power']}, but runs on {nodes[0]}: {name}"
        elif nodes and status in LOOKS_RUNNING and machine["owner_name"] not in nodes:
            yield f"shown on {machine['owner_name']}, but runs on {nodes[0]}: {name}"


def lost_disks(machines: list[dict]) -> Iterator[str]:
    """Every machine of the storm has a disk, also while nodes are paused."""
    for machine in machines:
        if machine["name"] in world.MACHINES and not machine["disks"]:
            yield f"shown without its disks: {machine['name']}"
