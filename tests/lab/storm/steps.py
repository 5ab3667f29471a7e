"""Chooses and takes the steps of a storm. Each says what it has announced."""

import random
from collections.abc import Sequence
from dataclasses import dataclass, field

from tests.lab.cluster.plan import HOSTS
from tests.lab.lab_cluster import Lab
from tests.lab.storm import shutdowns, weather, world
from tests.lab.storm.pages import Pages
from tests.lab.storm.truth import Truth, read_truth

STOPS_ITS_MACHINE = {
    "stop-role", "take-offline", "save", "shut-down", "shut-down-forced", "turn-off", "stop-machine", "delete-machine",
    "quick-migrate", "quick-migrate-best", "move-machine", "move-machine-best", "move-role", "move-role-best",
    "apply-checkpoint",
}  # fmt: skip
RESTARTS_ITS_MACHINE = {"restart-machine"}
DELETES_FILES = {"delete-machine", "move-storage", "delete-saved-state", "delete-checkpoint"}
EMPTIES_A_NODE = {"pause-drain", "stop-node"}
WEIGHTS = {
    "pause-drain": 12, "stop-node": 9, "resume": 4, "resume-fail-back": 4, "start-node": 40, "clean-up": 4,
    "set-possible-owners": 25, "live-migrate": 4, "live-migrate-best": 4, "unmanage": 5, "manage": 8, "start-role": 8,
    "delete-machine": 4, "move-storage": 4, "node-maintenance-off": 12,
    "cluster-maintenance-off": 20, "resume-machine": 20,
    # A node that restarts loses the logs that the storm reads, and tests/lab/test_failures.py covers fencing.
    "fence": 0,
    # A step of its own shuts the cluster down and starts it again.
    "stop-cluster": 0,
    # A step of its own removes a machine and adds it again.
    "remove-machine": 0,
    # A paused guest ignores its power button, so that each later shutdown takes minutes.
    "pause-machine": 0,
}  # fmt: skip
"""Every other action that a menu offers has the weight 1."""
MONITOR_SECONDS = 12
MIN_NODES = 2  # for quorum


@dataclass
class Step:
    """What was done, the machines that it may stop or only restart, and those whose files it may delete."""

    text: str
    may_stop: set[str] = field(default_factory=set)
    may_restart: set[str] = field(default_factory=set)
    may_delete: set[str] = field(default_factory=set)


class Steps:
    """An administrator who presses what the console offers, and a colleague who types commands on a node."""

    def __init__(self, lab: Lab, pages: Pages, dice: random.Random) -> None:
        self._lab, self._pages, self._dice = lab, pages, dice
        self._last_machine = ""
        self._failed: list[tuple[str, Step]] = []

    def take(self, truth: Truth) -> Step:
        """Take one step. Choices that are not possible now are passed over."""
        ways = {
            self._use_menu: 14, self._follow_incident: 14, self._try_again: 1, self._type_command: 3,
            self._change_weather: 1, self._shut_down_node: 4, self._start_pacemaker: 1,
            self.shut_down_and_start: 1,
            self._remove_and_add: 1 if len(truth.members) == len(HOSTS) else 3,
        }  # fmt: skip
        while True:
            (way,) = self._dice.choices([*ways], [*ways.values()])
            if step := way(truth):
                return step

    def _use_menu(self, truth: Truth) -> Step | None:
        machine, volume = self._machine(world.MACHINES), self._dice.choice(world.VOLUMES)
        node = self._dice.choice([*HOSTS, *truth.nodes.get(machine, ()) * len(HOSTS)])
        objects = {("node", node): 14, ("vm", machine): 7, ("resource", machine): 4, ("role", f"{volume}-clone"): 1}
        objects["cluster", ""] = 1
        ((kind, name),) = self._dice.choices([*objects], [*objects.values()])
        offered = self._pages.offered(kind, name)
        weights = [WEIGHTS.get(action, 1) for action in offered]
        return self.request(self._dice.choices([*offered], weights)[0], kind, name) if any(weights) else None

    def _machine(self, machines: Sequence[str]) -> str:
        """Choose a machine. Troubles come together, so this is mostly the same one as last time."""
        if self._last_machine not in machines or self._dice.random() < 0.25:
            self._last_machine = self._dice.choice(machines)
        return self._last_machine

    def _follow_incident(self, truth: Truth) -> Step | None:
        steps = self._pages.next_steps()
        return self.request(*self._dice.choice(steps[:1] + steps)) if steps else None

    def _try_again(self, truth: Truth) -> Step | None:
        if not self._failed:
            return None
        operation, first = self._failed.pop()
        if first.text.startswith("stop-node") and not self._has_spare_vote():
            return None
        results = self._pages.results(self._pages.call(f"operations/{operation}/repeat", {}))
        text = f"again {first.text.rpartition(':')[0]}: {_outcome(results)}"
        return Step(text, first.may_stop, first.may_restart, first.may_delete)

    def request(self, action: str, kind: str, name: str, /, **given: object) -> Step | None:
        """Open the dialog of an action, and confirm it. Return None if it is not offered, or needs a typed answer."""
        offered = self._pages.offered(kind, name).get(action)
        answers = given or (self._answers(offered["questions"]) if offered else None)
        if offered is None or answers is None or (action == "stop-node" and not self._has_spare_vote()):
            return None
        body = answers | ({"kind": kind, "objects": [name]} if name else {})
        dialog = self._pages.call(f"actions/{action}?check=yes", body)
        typed = {"confirm": dialog["confirm"]} if dialog.get("confirm") else {}
        shown = (part for parts in ("reasons", "missing") for part in dialog.get("verdict", {}).get(parts, ()))
        limits = {part["limit"] for part in shown}
        if action in EMPTIES_A_NODE and any(role["effect"] == "stops" for role in dialog.get("roles") or ()):
            limits.discard("owners")
        accepted = {"accept": sorted(limits)}
        answer = self._pages.call(f"actions/{action}", body | typed | accepted)
        results = self._pages.results(answer)
        refusal = (answer.get("refused") or [answer])[0].get("code")
        step = Step(f"{action} {name} {answers or ''}: {_outcome(results) or refusal or 'unchanged'}")
        if results:
            _note_announcement(step, action, name, dialog)
        self._failed += [(result["id"], step) for result in results if result["status"] == "failed"]
        return step

    def _answers(self, questions: list[dict]) -> dict | None:
        answers = {}
        for question in questions:
            values = [option["value"] for option in question["options"] or () if option["possible"]]
            if values and question["type"] == "array":
                answers[question["name"]] = self._dice.sample(values, min(len(values), self._dice.choice([1, 1, 2])))
            elif values and (question["required"] or self._dice.random() < 0.2):
                answers[question["name"]] = self._dice.choice(values)
            elif question["required"]:
                return None
        return answers if answers or not any(question["options"] is None for question in questions) else None

    def _has_spare_vote(self) -> bool:
        return len(read_truth(self._lab, world.VOLUMES).members) > MIN_NODES

    def _shut_down_node(self, truth: Truth) -> Step | None:
        nodes = [node for node in shutdowns.nodes_that_can_leave(self._lab, truth) if truth.machines_on(node)]
        if not nodes:
            return None
        node = self._dice.choice(nodes)
        self._last_machine = self._dice.choice(truth.machines_on(node))
        return self.stop_service(node, self._dice.choice(["pacemaker", "pacemaker", "corosync"]))

    def stop_service(self, node: str, service: str) -> Step:
        """Stop Pacemaker as the shutdown of a node does, or Corosync after it. A machine whose live migration fails
        must come back on another node."""
        present = self._lab.run("exec", node, "virsh", "list", "--name").split()
        restarting = present if weather.is_on(self._lab, weather.FAILING_MIGRATIONS) else []
        self._lab.run("exec", node, "systemctl", "stop", service)
        return Step(f"typed: systemctl stop {service} on {node}", may_restart=frozenset(restarting))

    def _start_pacemaker(self, truth: Truth) -> Step | None:
        node = next((node for node in HOSTS if node not in truth.members), None)
        if node is None:
            return None
        self._lab.run("exec", node, "systemctl", "start", "pacemaker")
        self._lab.wait_until(lambda: self._pages.call(f"nodes/{node}")["state"] in ("up", "paused"))
        return Step(f"typed: systemctl start pacemaker on {node}")

    def shut_down_and_start(self, truth: Truth) -> Step | None:
        """Shut the whole cluster down, and start it again. A refused shutdown stops nothing, and after one that is
        carried out, nothing runs. Machines that cannot return to their node are named afterwards, and may stay off."""
        stopped = self.request("stop-cluster", "cluster", "")
        if stopped is None or "succeeded" not in stopped.text:
            return stopped and Step(stopped.text)
        left = read_truth(self._lab, world.VOLUMES)
        assert (left.nodes, left.members) == ({}, ())
        started = self.request("start-cluster", "cluster", "")
        assert started is not None
        assert "succeeded" in started.text, started.text
        barred = {name for name in truth.nodes if any(world.is_barred(self._lab, name, node) for node in HOSTS)}
        return Step(f"{stopped.text}; {started.text}", may_stop=barred, may_restart=set(truth.nodes))

    def _remove_and_add(self, truth: Truth) -> Step | None:
        return self.remove_and_add(self._machine(world.MACHINES), truth)

    def remove_and_add(self, machine: str, truth: Truth) -> Step | None:
        """Remove a machine from the cluster, and make it highly available again. Neither announces a stop."""
        query = ("crm_resource", f"--resource={machine}", "--get-parameter=config")
        config = self._lab.run("exec", truth.members[0], *query, exit_codes=tuple(range(256))).strip()
        removed = self.request("remove-machine", "vm", machine)
        if removed is None or "succeeded" not in removed.text:
            return removed and Step(removed.text)
        added = self.request("add-machine", "cluster", "", config=config)
        return Step(f"{removed.text}; {added.text if added else 'add-machine is not offered'}")

    def _type_command(self, truth: Truth) -> Step | None:
        if not truth.nodes:
            return None
        machine = self._machine(sorted(truth.nodes))
        verb = self._dice.choice(["refresh", "refresh", "cleanup", "unmanage", "manage", "crash", "crash"])
        if verb == "refresh" and self._dice.random() < 0.25:
            return self.type_for_volume(verb, self._dice.choice(world.VOLUMES))
        return self.crash(machine, truth) if verb == "crash" else self.type(verb, machine, truth)

    def crash(self, machine: str, truth: Truth) -> Step:
        """End a machine behind the back of Pacemaker, and wait for its next check, if it still makes one."""
        self._lab.run("exec", truth.nodes[machine][0], "sh", "-c", f"virsh destroy {machine}; sleep {MONITOR_SECONDS}")
        return Step(f"typed: virsh destroy {machine}", may_stop={machine})

    def type(self, verb: str, machine: str, truth: Truth) -> Step:
        """Type a command for a running machine. Whoever does so answers for possible owners that exclude its node, and
        for the record of an earlier migration that the command leaves: Pacemaker 2.1.5 then restarts the machine."""
        manage = ("--meta", "--set-parameter=is-managed", f"--parameter-value={verb == 'manage'}".lower())
        options = manage if verb.endswith("manage") else (f"--{verb}",)
        node = truth.nodes[machine][0]
        reached = {"refresh": truth.members, "cleanup": (node,)}.get(verb, HOSTS)
        leaves_record = not world.former_nodes(self._lab, machine) <= set(reached)
        self._lab.run("exec", node, "crm_resource", f"--resource={machine}", *options, exit_codes=tuple(range(256)))
        is_barred = node in truth.members and world.is_barred(self._lab, machine, node)
        return Step(
            f"typed: {verb} {machine}", {machine} if is_barred else set(), {machine} if leaves_record else set()
        )

    def type_for_volume(self, verb: str, volume: str) -> Step:
        """Let Pacemaker forget where a volume is mounted. The machines that depend on it must continue."""
        world.typed(self._lab, "crm_resource", f"--resource={volume}-clone", f"--{verb}")
        return Step(f"typed: {verb} {volume}")

    def _change_weather(self, truth: Truth) -> Step:
        kind = self._dice.choice([weather.FAILING_MIGRATIONS, weather.SLOW_PROBES])
        return self.set_weather(kind, self._dice.random() < 0.5)

    def set_weather(self, kind: str, on: bool) -> Step:
        weather.switch(self._lab, kind, on)
        return Step(f"{kind}: {'on' if on else 'off'}")


def _note_announcement(step: Step, action: str, name: str, dialog: dict) -> None:
    """Note what the dialog has announced. A node is emptied to keep its machines running, so none may stay off."""
    for role in dialog.get("roles") or ():
        if role["effect"] == "stops" and action not in EMPTIES_A_NODE:
            step.may_stop.add(role["id"])
        elif role["effect"] in ("restarts", "moves") and role["method"] != "live":
            step.may_restart.add(role["id"])
    if action in STOPS_ITS_MACHINE:
        step.may_stop.add(name)
    if action in RESTARTS_ITS_MACHINE:
        step.may_restart.add(name)
    if action in DELETES_FILES:
        step.may_delete.add(name)


def _outcome(results: list[dict]) -> str:
    return ", ".join(f"{result['status']} {result['code'] or ''}".strip() for result in results)
