"""One run of a module: its cluster, its time limit, and what it has changed so far."""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from typing import Any

from ansible.module_utils.basic import AnsibleModule, env_fallback

from .api import Api, Failure, Json, given, sentence

CONNECTION = {
    "url": {"required": True, "fallback": (env_fallback, ["CCON_URL"])},
    "token": {"required": True, "no_log": True, "fallback": (env_fallback, ["CCON_TOKEN"])},
    "cluster": {"required": True, "fallback": (env_fallback, ["CCON_CLUSTER"])},
    "ca_path": {"type": "path"},
    "allow_http": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 3600},
    "wait_for_approval": {"type": "bool", "default": False},
}
MAX_WAIT_S = 25  # of one request; proxies end longer ones
POLL_S = 1.0


def run(work: Callable[[Task], Json], arguments: Json, **rules: Any) -> None:
    """Run a module. Its result says what was changed, also if a later step fails."""
    module = AnsibleModule({**CONNECTION, **arguments}, supports_check_mode=True, **rules)
    result: Json = {"changed": False, "operations": []}
    try:
        result.update(work(Task(module, result)))
    except Failure as failure:
        module.fail_json(str(failure), **{**result, **failure.fields})
    module.exit_json(**result)


class Task:
    """Reads and changes one cluster. All methods raise Failure."""

    def __init__(self, module: AnsibleModule, result: Json) -> None:
        self.params: Json = module.params
        self.is_check: bool = module.check_mode
        self.result = result
        self.warn: Callable[[str], None] = module.warn
        self._shows_diff: bool = module._diff
        self._api = Api(*(self.params[name] for name in ("url", "token", "ca_path", "allow_http")))
        self._cluster = "clusters", self.params["cluster"].strip()
        self._ends_at = time.monotonic() + self.params["timeout"]

    def values(self, *names: str) -> Json:
        """Return those of these options that the task has."""
        return given({name: self.params[name] for name in names})

    def get(self, *path: str, **query: Any) -> Json:
        return self._api.get(*self._cluster, *path, **query)

    def require_current_data(self) -> None:
        """Fail if the console has only old data, from which a task must not conclude that nothing is to be done."""
        if self.get()["stale"]:
            raise Failure("The console has no current data of this cluster. Check its page Connection.", code="stale")

    def show_state(self, name: str, before: str, after: str) -> None:
        """Add the change of an object's state to what --diff prints."""
        if before != after:
            self._show(before_header=name, after_header=name, before=f"state: {before}\n", after=f"state: {after}\n")

    def _show(self, **diff: str) -> None:
        if self._shows_diff:
            self.result.setdefault("diff", []).append(diff)

    def act(self, action: str, objects: list[str] | None, wait: bool = True, **answers: Any) -> Json:
        body = {"objects": objects, "accept": self.params["accept"] or None, **answers}
        return self.change("POST", ("actions", action), given(body), wait)

    def change(self, method: str, path: tuple[str, ...], body: Json, wait: bool = True) -> Json:
        """Request a change, and wait for it. In check mode, only ask whether it is needed and possible."""
        body, check = {**self.values("reason"), **body}, "yes" if self.is_check else None
        try:
            answer = self._api.send(method, (*self._cluster, *path), body, check=check)
        except Failure as failure:
            if "approval" not in failure.fields:
                raise
            if not self.params["wait_for_approval"]:
                raise Failure(f"{failure} To wait for the decision, set wait_for_approval.", **failure.fields) from None
            answer = self._after_approval(failure.fields["approval"])
        self.result["changed"] |= answer["changed"]
        self.result["operations"] += answer.get("operations", [])
        for name in ("effects", "forecast", "changes"):
            if name in answer:
                self.result[name] = [*self.result.get(name, []), *answer[name]]
        if answer["changed"]:
            request = " ".join((path[-1], *body.get("objects", ())))
            self._show(prepared="\n".join(_described(answer, request)) + "\n")
        if answer.get("verdict"):
            self.result["verdict"] = answer["verdict"]
        if wait:
            _require_success(self.wait_for(answer.get("operations", [])))
        if refused := answer.get("refused"):
            text = " ".join(f"{refusal['object']}: {sentence(refusal)}" for refusal in refused)
            raise Failure(text, code=refused[0]["code"], refused=refused)
        return answer

    def _after_approval(self, approval: Json) -> Json:
        """Wait for the decision of a second person. Return what the request would have answered without approval."""
        self.result["approval"] = approval
        while not approval["ended"]:
            left_s = self._ends_at - time.monotonic()
            if left_s <= 0:
                raise self._late(f"The request {approval['id']} still waits for approval in the console.")
            wait_s = min(MAX_WAIT_S, math.ceil(left_s))
            approval = self.result["approval"] = self.get("approvals", approval["id"], wait=wait_s)
        if approval["status"] not in ("approved", "skipped"):
            raise Failure(f"{approval['title']}: {approval['detail']}", code=f"approval-{approval['status']}")
        refused = [{"object": one["name"], "code": "left-out", "detail": one["detail"]} for one in approval["left_out"]]
        return {"changed": True, "operations": approval["operations"], "refused": refused, "unchanged": []}

    def wait_for(self, operations: list[Json]) -> list[Json]:
        """Return the operations when all have ended. The result of the task has their latest state."""
        while running := [operation["id"] for operation in operations if not operation["ended"]]:
            left_s = self._ends_at - time.monotonic()
            body = {"ids": running, "wait": max(0, min(MAX_WAIT_S, math.ceil(left_s)))}
            answer = self._api.send("POST", (*self._cluster, "operations", "wait"), body)
            latest = {operation["id"]: operation for operation in answer["items"]}
            operations = [latest.get(operation["id"], operation) for operation in operations]
            self.result["operations"] = [latest.get(known["id"], known) for known in self.result["operations"]]
            if left_s <= 0 and not answer["ended"]:
                raise self._late(f"These operations continue in the console: {', '.join(running)}.")
        return operations

    def pause(self, why: str, seconds: float = POLL_S) -> None:
        """Wait a moment before the cluster is read again. Fail with this sentence if the time is over."""
        if time.monotonic() >= self._ends_at:
            raise self._late(why)
        time.sleep(max(0, min(seconds, self._ends_at - time.monotonic())))

    def _late(self, why: str) -> Failure:
        return Failure(f"The time limit of {self.params['timeout']} s has passed. {why}", code="timeout")


def _described(answer: Json, request: str) -> list[str]:
    """Return a change in the console's words. The values of the request are left out: they can be passwords."""
    if changes := answer.get("changes"):
        return [f"{one['label']}: {one['text']}{' (at the next start)' * one['at_next_start']}" for one in changes]
    if operations := answer.get("operations"):
        return [" → ".join(filter(None, (f"{one['title']}: {one['name']}", one["target_name"]))) for one in operations]
    return [f"Would request: {request}", *map(sentence, (*answer.get("effects", ()), *answer.get("forecast", ())))]


def _require_success(operations: list[Json]) -> None:
    if failed := [operation for operation in operations if operation["status"] != "succeeded"]:
        texts = (
            f"{one['name']}: operation {one['id']} has the status {one['status']}. {sentence(one)}" for one in failed
        )
        raise Failure(" ".join(texts).strip(), code=failed[0]["code"] or failed[0]["status"])
