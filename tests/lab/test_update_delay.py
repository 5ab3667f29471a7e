"""How soon an open page shows manual changes on the real cluster."""

import time
from collections.abc import Iterator
from functools import partial
from statistics import median

import pytest

from tests.lab.administrator import Administrator
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab

ROUNDS = 5  # each makes a change and undoes it
MAX_DELAY_SECONDS = 10.0  # more than documented, because the computer may be busy
UNMANAGED = "Unmanaged: Pacemaker does not start or stop this resource"


@pytest.fixture
def restored_machine(lab: Lab, reset_machines: dict[str, str]) -> Iterator[None]:
    """Resume vm1 after the test, and let the cluster manage it."""
    yield
    lab.run("exec", "node1", "virsh", "resume", "vm1", exit_codes=(0, 1))
    lab.run("exec", "node1", "crm_resource", "--resource", "vm1", "--meta", "--delete-parameter", "is-managed")


def test_manual_changes_are_shown_on_the_open_page(lab: Lab, restored_machine: None, admin: Administrator) -> None:
    on_node1, meta = ("exec", "node1"), ("crm_resource", "--resource", "vm1", "--meta")
    kinds = {
        "hypervisor": (("virsh", "suspend", "vm1"), ("virsh", "resume", "vm1"), "Paused"),
        "configuration": (
            (*meta, "--set-parameter=is-managed", "--parameter-value=false"),
            (*meta, "--delete-parameter=is-managed"),
            UNMANAGED,
        ),
    }
    admin.opens("roles/")
    admin.sees("vm1", "Running")
    for kind, (there, back, words) in kinds.items():
        took = []
        for turn in range(2 * ROUNDS):
            # Vary the time between the change and the next regular observation.
            time.sleep(0.2 * (turn % 7))
            change, appears = (back, False) if turn % 2 else (there, True)
            took.append(admin.measures_delay("vm1", words, partial(lab.run, *on_node1, *change), appears=appears))
        delays = ", ".join(f"{seconds:.2f}" for seconds in took)
        print(f"{kind}: on the page after {median(took):.2f} s (median), {max(took):.2f} s at most: {delays}")
        assert max(took) < MAX_DELAY_SECONDS
