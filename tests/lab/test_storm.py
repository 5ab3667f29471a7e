"""A storm on the real cluster: seeded sequences of what the pages offer, while live migrations fail, probes are slow,
and a colleague types commands and shuts nodes down. The console has the account of the manual. After each step, libvirt
on the nodes says what is true.

STORM_SEEDS (such as 3,7) and STORM_STEPS select other sequences. STORM_CHECKOUT names the folder of another version of
the console, which then takes the same storm.
"""

import itertools
import os
import random
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.lab.cluster.plan import HOSTS
from tests.lab.conftest import add_lab
from tests.lab.lab_cluster import PAUSE_SECONDS, Lab
from tests.lab.storm import account, rules, weather, world
from tests.lab.storm.pages import Pages
from tests.lab.storm.steps import Step, Steps
from tests.lab.storm.truth import Truth, first_member, read_truth
from tests.support.console_process import Console

pytestmark = [pytest.mark.lab, pytest.mark.timeout(3600)]

SEEDS = [int(seed) for seed in os.environ.get("STORM_SEEDS", "1,2,3,4,5,6,7,8").split(",")]
STEPS = int(os.environ.get("STORM_STEPS", "25"))
QUIET_SECONDS = 3  # the console acts within this time after a change of the cluster, if it does
CATCHES_UP_SECONDS = 30


@pytest.fixture
def check_configuration() -> None:
    """Replace the check after each test: the storm removes its machines only at its end, where `lab` checks."""


@pytest.fixture(scope="module")
def pages(lab: Lab, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pages]:
    # The script for the account installs the agent, so it has to run before the weather wraps that.
    with Console(tmp_path_factory.mktemp("storm")) as console, account.prepared(lab), weather.changeable(lab):
        if checkout := os.environ.get("STORM_CHECKOUT"):
            console.tree = Path(checkout)
            for command in (("migrate", "--verbosity", "0"), ("collectstatic", "--no-input"), ("firststart",)):
                console.manage(*command)
        else:
            console.prepare()
        try:
            world.build(lab)
            add_lab(lab, console.serve(), account.NAME)
            made = Pages(console)
            world.protect(lab, made)
            yield made
            world.heal(lab, made)
        finally:
            world.remove(lab)


class Storm:
    """Takes steps, and collects the violations with the step after which they were seen."""

    def __init__(self, lab: Lab, pages: Pages) -> None:
        self._lab, self._pages = lab, pages
        self.truth = self._quiet_truth()
        self.violations: list[str] = []
        self._count, self._shown = 0, set()

    def take(self, step_of: Callable[[Truth], Step | None]) -> None:
        before, began = self.truth, time.monotonic()
        if (step := step_of(before)) is None:
            return
        self.truth, self._count = self._quiet_truth(), self._count + 1
        print(f"{self._count:3} {step.text} ({time.monotonic() - began:.0f} s) {self.truth.nodes}", flush=True)
        shown = self._wrongly_shown()
        for violation in (*rules.harm(step, before, self.truth), *sorted(shown - self._shown)):
            print(f"    VIOLATION {violation}", flush=True)
            self.violations.append(f"step {self._count} ({step.text}): {violation}")
        self._shown = shown

    def _quiet_truth(self) -> Truth:
        """Wait until neither Pacemaker nor the console has changed anything for some seconds."""
        last, since = "", time.monotonic()
        while time.monotonic() - since < QUIET_SECONDS:
            node = first_member(self._lab)
            quiet = "crm_resource --wait -T 200 >/dev/null 2>&1; cibadmin --query --no-children"
            if (version := self._lab.run("exec", node, "sh", "-c", quiet, exit_codes=(0, 102))) != last:
                last, since = version, time.monotonic()
            time.sleep(1)
        return read_truth(self._lab, world.VOLUMES)

    def _wrongly_shown(self) -> set[str]:
        """Return what the console still shows wrongly after it has had time to catch up."""
        end = time.monotonic() + CATCHES_UP_SECONDS
        while True:
            machines = self._pages.items("machines")
            wrong = set(rules.wrong_states(machines, self.truth))
            if wrong <= self._shown or time.monotonic() > end:
                return wrong | set(rules.lost_disks(machines))
            time.sleep(PAUSE_SECONDS)


def begin(lab: Lab, pages: Pages, seed: int) -> tuple[Storm, Steps]:
    world.heal(lab, pages)
    lab.wait_until(lambda: not any(rules.lost_disks(pages.items("machines"))))
    return Storm(lab, pages), Steps(lab, pages, random.Random(seed))


@pytest.mark.parametrize("seed", SEEDS)
def test_no_step_does_harm_that_it_has_not_announced(lab: Lab, pages: Pages, seed: int) -> None:
    print(f"\nseed {seed}")
    storm, steps = begin(lab, pages, seed)
    steps.set_weather(weather.FAILING_MIGRATIONS, on=seed % 2 == 1)
    steps.set_weather(weather.SLOW_PROBES, on=seed % 3 != 0)
    for _ in range(STEPS):
        storm.take(steps.take)
    assert not storm.violations, "\n".join(storm.violations)


def test_all_machines_return_after_a_shutdown_of_the_cluster(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    running = set(storm.truth.nodes)
    storm.take(steps.shut_down_and_start)
    assert not storm.violations, "\n".join(storm.violations)
    assert set(storm.truth.nodes) == running
    assert [operation["status"] for operation in pages.items("operations")[:2]] == ["succeeded"] * 2


def test_an_added_machine_continues_when_its_node_shuts_down(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    storm.take(lambda truth: steps.stop_service(truth.nodes[world.ADDED][0], "pacemaker"))
    assert not storm.violations, "\n".join(storm.violations)


def test_all_machines_continue_when_they_leave_a_node_together(lab: Lab, pages: Pages) -> None:
    """Some have to wait for their turn, so their volumes must stay mounted for long."""
    storm, steps = begin(lab, pages, 0)
    for action, node in itertools.product(("pause-drain", "resume"), ("node1", "node2")):
        storm.take(lambda _, action=action, node=node: steps.request(action, "node", node))
    assert set(storm.truth.machines_on("node3")) >= set(world.MACHINES)  # other tests may have added theirs
    storm.take(lambda _: steps.type_for_volume("refresh", world.PROTECTED))
    storm.take(lambda _: steps.stop_service("node3", "pacemaker"))
    assert not storm.violations, "\n".join(storm.violations)


def test_a_machine_is_added_without_a_restart_while_its_former_node_has_no_pacemaker(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    (former,) = storm.truth.nodes["web"]
    storm.take(lambda _: steps.request("live-migrate-best", "vm", "web"))
    storm.take(lambda _: steps.stop_service(former, "pacemaker"))
    storm.take(lambda truth: steps.remove_and_add("web", truth))
    assert not storm.violations, "\n".join(storm.violations)
    assert [operation["status"] for operation in pages.items("operations")[:2]] == ["succeeded"] * 2


def test_a_new_offline_action_does_not_restart_a_machine_that_pacemaker_has_only_found(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    storm.take(lambda truth: steps.remove_and_add("db", truth))
    storm.take(lambda _: steps.request("set-offline-action", "vm", "db", action="3"))
    storm.take(lambda _: steps.request("live-migrate-best", "vm", "db"))
    storm.take(lambda _: steps.request("set-offline-action", "vm", "db", action="2"))
    assert not storm.violations, "\n".join(storm.violations)
    assert pages.items("operations")[0]["status"] == "succeeded"


def test_a_machine_that_was_made_by_hand_is_tied_to_its_volume_by_a_repair(lab: Lab, pages: Pages) -> None:
    def warnings() -> list[str]:
        return [warning["code"] for warning in pages.call(f"machines/{world.FOREIGN}")["warnings"]]

    storm, steps = begin(lab, pages, 0)
    assert warnings() == []
    world.typed(lab, "cibadmin", "--modify", "--xml-text", f'<rsc_order id="{world.FOREIGN}-after" kind="Optional"/>')
    lab.wait_until(lambda: warnings() == ["not-tied-to-volumes"])
    storm.take(lambda _: steps.request("repair-machine", "vm", world.FOREIGN))
    assert warnings() == []
    storm.take(lambda truth: steps.stop_service(truth.nodes[world.FOREIGN][0], "corosync"))
    assert not storm.violations, "\n".join(storm.violations)


def test_a_clean_up_with_a_slow_probe_spares_the_machine_that_stopped_a_drain(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    (node,) = storm.truth.nodes["web"]
    for kind in (weather.FAILING_MIGRATIONS, weather.SLOW_PROBES):
        steps.set_weather(kind, on=True)
    storm.take(lambda _: steps.request("pause-drain", "node", node))
    for machine in [name for name, nodes in storm.truth.nodes.items() if node in nodes]:
        storm.take(lambda _, machine=machine: steps.request("clean-up", "vm", machine))
    assert not storm.violations, "\n".join(storm.violations)
    assert storm.truth.nodes["web"] == (node,)
    steps.set_weather(weather.FAILING_MIGRATIONS, on=False)
    storm.take(lambda _: steps.request("pause-drain", "node", node))
    assert not storm.violations, "\n".join(storm.violations)
    assert pages.call(f"nodes/{node}")["drain"] == "drained"


def test_a_blocked_machine_is_cleaned_up_while_its_former_node_has_no_pacemaker(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    storm.take(lambda truth: steps.stop_service(truth.nodes["web"][0], "pacemaker"))
    steps.set_weather(weather.FAILING_MIGRATIONS, on=True)
    storm.take(lambda truth: steps.request("pause-drain", "node", truth.nodes["web"][0]))
    storm.take(lambda _: steps.request("clean-up", "vm", "web"))
    assert not storm.violations, "\n".join(storm.violations)
    assert pages.items("operations")[0]["status"] == "succeeded"


def test_a_machine_that_could_not_return_to_its_former_node_is_cleaned_up_without_a_restart(
    lab: Lab, pages: Pages
) -> None:
    storm, steps = begin(lab, pages, 0)
    (former,) = storm.truth.nodes[world.ADDED]
    storm.take(lambda _: steps.request("live-migrate-best", "vm", world.ADDED))
    steps.set_weather(weather.FAILING_MIGRATIONS, on=True)
    storm.take(lambda _: steps.request("live-migrate", "vm", world.ADDED, target=former))
    storm.take(lambda _: steps.request("clean-up", "vm", world.ADDED))
    assert not storm.violations, "\n".join(storm.violations)
    assert [operation["status"] for operation in pages.items("operations")[:2]] == ["succeeded", "failed"]


def test_a_machine_that_crashes_after_a_failed_migration_is_restarted(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    steps.set_weather(weather.FAILING_MIGRATIONS, on=True)
    storm.take(lambda _: steps.request("live-migrate-best", "vm", "web"))
    storm.take(lambda truth: steps.crash("web", truth))
    assert not storm.violations, "\n".join(storm.violations)
    lab.wait_until(lambda: bool(lab.runs("web", *HOSTS)))


def test_owners_that_exclude_the_node_of_a_machine_stay_only_if_it_migrates(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    (source,) = storm.truth.nodes["web"]
    target = next(node for node in HOSTS if node != source)
    for fails, status, node in ((True, "failed", source), (False, "succeeded", target)):
        steps.set_weather(weather.FAILING_MIGRATIONS, on=fails)
        storm.take(lambda _: steps.request("set-possible-owners", "resource", "web", possible_owners=[target]))
        assert not storm.violations, "\n".join(storm.violations)
        assert (pages.items("operations")[0]["status"], storm.truth.nodes["web"]) == (status, (node,))
        assert world.is_barred(lab, "web", source) is not fails


def test_a_shutdown_after_a_failed_migration_turns_no_machine_off(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    steps.set_weather(weather.FAILING_MIGRATIONS, on=True)
    storm.take(lambda _: steps.request("live-migrate-best", "vm", "web"))
    storm.take(lambda truth: steps.stop_service(truth.nodes["web"][0], "pacemaker"))
    assert not storm.violations, "\n".join(storm.violations)


def test_the_cluster_service_keeps_running_for_a_machine_without_another_node(lab: Lab, pages: Pages) -> None:
    storm, steps = begin(lab, pages, 0)
    (node,) = storm.truth.nodes["db"]
    storm.take(lambda _: steps.request("set-possible-owners", "resource", "db", possible_owners=[node]))
    storm.take(lambda _: steps.request("stop-node", "node", node))
    assert not storm.violations, "\n".join(storm.violations)
    assert list(storm.truth.nodes["db"]) == [node]
