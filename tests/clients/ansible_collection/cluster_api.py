"""Reads a cluster through the API, to see what Ansible has done to it."""

import json
import time
from dataclasses import dataclass
from urllib.request import ProxyHandler, Request, build_opener

MAX_SECONDS = 300


@dataclass(frozen=True)
class ClusterApi:
    url: str
    token: str
    id: str

    def send(self, path: str, body: dict | None = None, method: str | None = None) -> dict:
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        address = f"{self.url}/api/v1/clusters/{self.id}/{path}".rstrip("/")
        data = None if body is None else json.dumps(body).encode()
        request = Request(address, data, headers, method=method)  # noqa: S310
        with build_opener(ProxyHandler({})).open(request, timeout=MAX_SECONDS) as answer:
            return json.load(answer)

    def items(self, kind: str) -> list[dict]:
        return self.send(kind)["items"]

    def set_clock(self, speed: int) -> None:
        """Return when the console shows the speed. Before that, it would take the former speed for no change."""
        for operation in self.send("actions/set-clock", {"speed": str(speed)})["operations"]:
            end = time.monotonic() + MAX_SECONDS
            while not self.send(f"operations/{operation['id']}?wait=30")["ended"]:
                assert time.monotonic() < end, "the clock was not set"

    def lose_node(self, name: str) -> None:
        """Cut the power of a simulated node, and return when the console shows it as down."""
        self.send("actions/break-power", {"objects": [name]})
        end = time.monotonic() + MAX_SECONDS
        while self.send(f"nodes/{name}")["state"] != "down":
            assert time.monotonic() < end, "the node did not fail"
            time.sleep(0.1)

    def owners(self) -> dict[str, tuple[str, str]]:
        """Return the node and the state of each machine."""
        return {machine["name"]: (machine["owner_name"], machine["power"]) for machine in self.items("machines")}

    def wait_until_observed(self) -> None:
        end = time.monotonic() + MAX_SECONDS
        while self.send("")["stale"] or not self.owners():
            assert time.monotonic() < end, "the cluster was not observed"
            time.sleep(0.1)
