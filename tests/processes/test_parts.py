"""Each process offers all parts of the console, and continues what another one has begun."""

import json
import re

import pytest
from websockets.exceptions import ConnectionClosed

from tests.processes.browsers import live_path
from tests.processes.callers import Caller
from tests.processes.conftest import GUARDED, PASSWORD, Company
from tests.processes.waiting import PATIENCE_SECONDS, wait_until
from tests.support.console_process import first_message

pytestmark = pytest.mark.processes

CLUSTER = f"clusters/{GUARDED}"
REFUSED = 4403


@pytest.fixture(params=[(0, 1, 2), (1, 2, 0), (2, 0, 1)], ids=lambda order: f"begun in {order[0]}")
def places(request: pytest.FixtureRequest) -> tuple[int, int, int]:
    return request.param


def signed_in(company: Company, name: str, places: tuple[int, int, int]) -> Caller:
    """Load the form from one process, and send it to another one."""
    person = Caller(company.site)
    assert person.at(places[0]).send("GET", "/accounts/login/").status_code == 200
    assert person.at(places[1]).form("/accounts/login/", username=name, password=PASSWORD).status_code == 302
    return person


def close_code(socket) -> int:
    """Read until the console closes the websocket."""
    try:
        while True:
            socket.recv(PATIENCE_SECONDS)
    except ConnectionClosed as closed:
        return closed.rcvd.code


def test_a_token_is_created_used_and_ended(company: Company, places: tuple[int, int, int]) -> None:
    first, second, third = places
    anna = signed_in(company, "anna", places)
    page = anna.at(first).form("/tokens/new/", name=f"token {first}", scope="read", days="1", all_clusters="yes")
    program = Caller(company.site, re.findall(r"ccon_[0-9a-f]{12}_[0-9a-f]{64}", page.text)[0])
    assert [program.at(place).api("me").status_code for place in places] == [200] * 3
    ((number,),) = company.site.postgresql.rows("SELECT id FROM clusters_apitoken WHERE name = %s", f"token {first}")
    stream = {"headers": {"Accept": "text/event-stream"}, "stream": True}
    with program.at(second).send("GET", f"/api/v1/{CLUSTER}/changes", **stream) as answer:
        lines = answer.iter_lines(chunk_size=None)
        assert b"event: position" in lines
        assert anna.at(third).form(f"/tokens/{number}/end/").status_code == 302
        assert b"event: end" in lines
    assert [program.at(place).api("me").status_code for place in places] == [401] * 3


def test_an_operation_is_requested_once_awaited_and_streamed(company: Company, places: tuple[int, int, int]) -> None:
    first, second, third = (company.script.at(place) for place in places)
    machines, label = first.read(f"{CLUSTER}/machines"), f"checkpoint {places[0]}"
    request = f"{CLUSTER}/actions/create-checkpoint", {"objects": [machines["items"][-1]["id"]], "label": label}, label
    (operation,) = first.api(*request).json()["operations"]
    assert [again["id"] for again in second.api(*request).json()["operations"]] == [operation["id"]]
    assert third.read(f"{CLUSTER}/operations/{operation['id']}?wait=60")["status"] == "succeeded"
    headers = {"Accept": "text/event-stream", "Last-Event-ID": machines["position"]}
    with second.send("GET", f"/api/v1/{CLUSTER}/changes?kind=operation", headers, stream=True) as answer:
        assert any(operation["id"].encode() in line for line in answer.iter_lines(chunk_size=None))


def test_a_request_is_approved_and_recorded(company: Company, places: tuple[int, int, int]) -> None:
    first, second, third = places
    script, ben = company.script, signed_in(company, "ben", places)
    name = script.items(f"{CLUSTER}/machines")[first]["name"]
    asked = script.at(first).api(f"{CLUSTER}/actions/turn-off", {"objects": [name], "confirm": name}).json()
    assert asked["code"] == "approval-required"
    key = asked["approval"]["id"]
    assert ben.at(second).form(f"/access/requests/{key}/approve").status_code == 302
    assert ben.at(first).form(f"/access/requests/{key}/approve").status_code == 409
    (operation,) = script.at(third).read(f"{CLUSTER}/approvals/{key}?wait=60")["operations"]
    assert script.at(first).read(f"{CLUSTER}/operations/{operation['id']}?wait=60")["status"] == "succeeded"
    entries = f"audit?event=approval-given&q={name}"
    wait_until(lambda: script.at(third).read(entries)["items"], "the approval is sealed")
    assert [len(script.at(place).read(entries)["items"]) for place in places] == [1] * 3


def test_a_screen_is_connected_shows_its_wall_and_is_revoked(company: Company, places: tuple[int, int, int]) -> None:
    first, second, third = places
    anna, screen, name = signed_in(company, "anna", places), Caller(company.site), f"screen {first}"
    assert screen.at(first).send("GET", "/wall/").status_code == 200
    code = "".join(re.findall(r"<span>(\w{3})</span>", screen.at(first).form("/wall/").text))
    assert anna.at(second).form("/walls/approve/", code=code, wall="room", name=name).status_code == 302
    assert screen.at(third).send("GET", "/wall/").headers["Location"] == "/wall/room/"
    wall = screen.at(first).send("GET", "/wall/room/").text
    ((number,),) = company.site.postgresql.rows("SELECT id FROM clusters_screen WHERE name = %s", name)
    with screen.at(third).websocket(live_path("/wall/room/")) as socket:
        socket.send(first_message(wall))
        assert 'id="at"' in socket.recv(PATIENCE_SECONDS)
        assert anna.at(second).form(f"/walls/revoke/?screen={number}", screen=str(number)).status_code == 302
        assert close_code(socket) == REFUSED


def test_a_ticket_for_the_screen_of_a_machine_is_valid_once(company: Company, places: tuple[int, int, int]) -> None:
    """A simulated machine has no screen to transfer: the process that accepts the ticket says so."""
    anna, role = signed_in(company, "anna", places), company.script.items(f"{CLUSTER}/machines")[-1]["id"]
    ticket = company.site.call(
        "tests.processes.population.issue_ticket", GUARDED, role, "anna", anna.cookies["sessionid"]
    )
    address = f"/screen/?cluster={GUARDED}&role={role}&ticket={ticket}"
    with anna.at(places[1]).websocket(address) as socket:
        assert "no real VM console" in json.loads(socket.recv(PATIENCE_SECONDS))["reason"]
    with anna.at(places[2]).websocket(address) as socket:
        assert close_code(socket) == REFUSED


def test_signing_out_closes_the_pages_in_another_process(company: Company, places: tuple[int, int, int]) -> None:
    anna, address = signed_in(company, "anna", places), f"/{CLUSTER}/nodes/?view=list"
    page = anna.at(places[0]).send("GET", address).text
    with anna.at(places[2]).websocket(live_path(address)) as socket:
        socket.send(first_message(page))
        assert 'id="at"' in socket.recv(PATIENCE_SECONDS)
        assert anna.at(places[1]).form("/accounts/logout/").status_code == 302
        assert close_code(socket) == REFUSED


def test_the_audit_log_of_all_processes_is_intact(company: Company) -> None:
    waiting = "SELECT id FROM clusters_auditentry WHERE number IS NULL"
    wait_until(lambda: not company.site.postgresql.rows(waiting), "all entries are sealed")
    assert re.search(r"is intact. Sealed entries: [1-9]", company.site.processes[1].manage("checkaudit"))
