"""The console as its users see it: menus, dialogs, lists and the next steps of incidents."""

import html
import json
import re
import urllib.error
import urllib.request
from http import HTTPStatus
from urllib.parse import parse_qs, urlencode

from tests.support.console_process import REQUEST_SECONDS, Console, Visitor

MAX_OPERATION_SECONDS = 240
WAIT_SECONDS = 10
NEXT_STEP = re.compile(r'hx-get="/clusters/lab/do/([\w-]+)\?([^"]*)"')


class Pages:
    """The API gives what menus and dialogs show. The next steps of incidents are read from their pages."""

    def __init__(self, console: Console) -> None:
        self._address = f"{console.address}/api/v1/clusters/lab"
        self._token = console.manage("createtoken", "storm", "--user", "admin", "--scope", "admin").split()[0]
        self._visitor = Visitor(console, "admin", console.password)

    def call(self, path: str, body: dict | None = None) -> dict:
        """Return the answer, also if it is a refusal. Fails after an error of the server."""
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self._address}/{path}", data, headers)  # noqa: S310 the test's own console
        try:
            with urllib.request.urlopen(request, timeout=REQUEST_SECONDS) as answer:  # noqa: S310
                return json.load(answer)
        except urllib.error.HTTPError as refusal:
            with refusal:
                if refusal.code == HTTPStatus.INTERNAL_SERVER_ERROR:
                    raise
                return json.load(refusal)

    def items(self, path: str) -> list[dict]:
        return self.call(path)["items"]

    def offered(self, kind: str, name: str) -> dict[str, dict]:
        """Return the actions that the menu of the object offers now, by name."""
        query = urlencode({"kind": kind, "object": name} if name else {})
        return {
            action["name"]: action for action in self.call(f"actions?{query}").get("items", ()) if action["possible"]
        }

    def next_steps(self) -> list[tuple[str, str, str]]:
        """Return action, kind and object of each button on the pages of the open incidents."""
        steps = []
        for incident in self.items("incidents?state=open"):
            page = self._visitor.get(f"/clusters/lab/incidents/{incident['id']}/")
            for action, query in NEXT_STEP.findall(page.partition('id="next-heading"')[2].partition("</section>")[0]):
                fields = parse_qs(html.unescape(query))
                steps.append((action, fields["kind"][0], fields["key"][0]))
        return steps

    def results(self, answer: dict) -> list[dict]:
        """Wait for the operations of an answer, and return them."""
        ids = [operation["id"] for operation in answer.get("operations", [answer] if "ended" in answer else [])]
        return [self._ended(identity) for identity in ids]

    def _ended(self, identity: str) -> dict:
        """An operation that says it waits for a volume gets it, as it would from its requester."""
        for _ in range(MAX_OPERATION_SECONDS // WAIT_SECONDS):
            if (operation := self.call(f"operations/{identity}?wait={WAIT_SECONDS}"))["ended"]:
                return operation
            if operation["code"] == "volume-not-mounted":
                self.call("actions/start-role", {"kind": "role", "objects": [f"{operation['params']['disk']}-clone"]})
        raise AssertionError(f"the operation has not ended: {operation}")
