"""Schemathesis sends valid and invalid requests to each address: no answer is a 5xx, and each fits the schema.

`EXAMPLES=30` sends more than the default for each address. Actions get real objects, so that they are carried out.
Each alert address is replaced by a receiver of the test, so that the console sends nothing to a generated one.
"""

import os
import time
from collections import Counter

import pytest
import requests
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from clustermgr.alerts.services import signing
from tests.alerts.delivery.conftest import webhook  # noqa: F401 (fixture)

pytestmark = pytest.mark.clients

EXAMPLES = int(os.environ.get("EXAMPLES", "0"))
SHARE = 1 if EXAMPLES else 8
"""Without `EXAMPLES`, only every eighth action is tried. All have the same code."""
LISTS = {"node": "nodes", "role": "roles", "vm": "machines", "resource": "resources", "disk": "disks"}
LISTS |= {"network": "networks"}
REQUEST_SECONDS = 120


@pytest.fixture(scope="module")
def site(served, add_cluster):
    """A session with the token, the id of a cluster, and the ids of its objects by the address of their list."""
    slug = add_cluster(sample="sized", profile="2025", nodes=4, machines=12, began="2026-01-05T08:00+00:00")
    with requests.Session() as session:
        session.trust_env = False
        session.headers["Authorization"] = f"Bearer {served.token}"

        def get(path, **query):
            return session.get(f"{served.url}/api/v1/clusters/{slug}/{path}", params=query, timeout=REQUEST_SECONDS)

        deadline = time.monotonic() + REQUEST_SECONDS
        while not (nodes := get("nodes").json())["items"]:
            assert time.monotonic() < deadline, "the cluster was not observed"
            get("changes", since=nodes["position"], wait=1)
        yield session, slug, {name: [item["id"] for item in get(name).json()["items"]] for name in LISTS.values()}


@pytest.fixture
def receiver(served, site, webhook):  # noqa: F811
    """The URL for alert addresses. These are removed before it stops, because other tests use the console."""
    yield webhook.url
    session, path = site[0], f"{served.url}/api/v1/alert-addresses"
    for address in session.get(path, params={"limit": 1000}, timeout=REQUEST_SECONDS).json()["items"]:
        session.delete(f"{path}/{address['id']}", timeout=REQUEST_SECONDS).raise_for_status()


def use_own_receiver(case, url):
    """Let every alert address be a signed webhook to this URL. Other services can choose a server of their own."""
    if "/alert-addresses" in case.path and isinstance(case.body, dict) and "address" in case.body:
        case.body |= {"service": "signed", "address": url, "secret": signing.new_secret()}


def name_real_settings(case, slug, number):
    """Let most requests for settings of the console get past the look-up of names. Rules stay within the cluster."""
    if "/alert-rules/" in case.path and isinstance(case.body, dict):
        case.path_parameters["rule"], case.body["cluster"] = "volume-full", slug
    if number % 3 == 0:
        return
    for name, value in (("number", "1"), ("wall", "wall")):
        if name in (case.path_parameters or ()):
            case.path_parameters[name] = value
    if isinstance(case.body, dict) and case.path.split("/")[3] in ("alert-addresses", "walls", "rights"):
        real = {"cluster": slug, "clusters": [slug], "account": "admin", "language": "nl", "time_zone": "UTC"}
        case.body |= {name: value for name, value in real.items() if name in case.body}


def make_realistic(case, slug, ids, number):
    """Give the case the real cluster, often real objects, and no time to wait."""

    def one_of(name):
        return ids[name][number % len(ids[name])] if ids.get(name) else "1"

    for name in case.path_parameters or ():
        if name == "cluster" or (number % 3 and name in ("key", "machine", "disk", "network")):
            case.path_parameters[name] = slug if name == "cluster" else one_of(case.path.split("/")[5])
    for fields in (case.query, case.body):
        if isinstance(fields, dict) and ("wait" in fields or case.path.endswith("/wait")):
            fields["wait"] = 0
    if number % 3 and isinstance(case.body, dict):
        case.body.pop("impact", None)  # a random one is refused before anything else is read
        if "objects" in case.body:
            case.body["objects"] = [
                one_of(LISTS.get(str(case.body.get("kind")), "machines" if number % 2 else "nodes"))
            ]
        if "target" in case.body:
            case.body["target"] = one_of("nodes")


@pytest.mark.thorough
@pytest.mark.timeout(3600)
@pytest.mark.filterwarnings("ignore")  # of the tool
def test_no_request_causes_an_error_or_an_answer_outside_the_schema(served, site, receiver):
    import schemathesis
    from schemathesis import checks
    from schemathesis.specs.openapi import checks as openapi

    session, slug, ids = site
    schema = session.get(f"{served.url}/api/v1/openapi.json", timeout=REQUEST_SECONDS).json()
    for methods in schema["paths"].values():
        for details in methods.values():
            del details["security"]  # otherwise, many invalid requests would only lack the token
    operations = [result.ok() for result in schemathesis.openapi.from_dict(schema).get_all_operations()]
    operations.sort(key=lambda operation: operation.method.upper() == "DELETE")  # the others need the objects
    wanted = [checks.not_a_server_error, openapi.status_code_conformance, openapi.content_type_conformance]
    wanted.append(openapi.response_schema_conformance)
    statuses, failures = Counter(), {}
    for place, operation in enumerate(operations):
        if "/actions/" in operation.path and place % SHARE:
            continue
        modes = st.one_of([operation.as_strategy(generation_mode=mode) for mode in schemathesis.GenerationMode])

        @settings(max_examples=EXAMPLES or 3, phases=[Phase.generate], suppress_health_check=list(HealthCheck))
        @given(modes, st.integers(0, 1000))
        def send(case, number):
            make_realistic(case, slug, ids, number)
            name_real_settings(case, slug, number)
            use_own_receiver(case, receiver)
            headers = {"Authorization": session.headers["Authorization"], "Accept": "application/json"}
            response = case.call(served.url, session=session, headers=headers, timeout=REQUEST_SECONDS)
            statuses[response.status_code] += 1
            is_partial = isinstance(case.query, dict) and "fields" in case.query and response.status_code == 200
            case.validate_response(response, checks=wanted[:-1] if is_partial else wanted)  # it lacks required fields

        try:
            send()
        except (Exception, BaseExceptionGroup) as failure:
            failures[operation.label] = str(failure)[:600]
    print(dict(statuses))
    assert not failures
    assert statuses[200]
    assert not statuses[401]
