"""A real Prometheus reads two consoles with the configuration, rules and dashboard of docs/run/monitoring.md."""

import json
import subprocess
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

import pytest

from tests.server.test_monitoring_files import QUERIES, RULES
from tests.servers.proxy import printed
from tests.support.console_process import Console
from tests.support.free_ports import free_port

pytestmark = pytest.mark.servers

TOKEN = "a-token-for-prometheus"
WITHIN_SECONDS = 300  # only a fault takes so long, or a very busy computer

Ask = Callable[..., Any]


@pytest.fixture(autouse=True)
def token(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CLUSTERMGR_METRICS_TOKEN", TOKEN)


@pytest.fixture
def prometheus(token: None, consoles: tuple[Console, Console], tmp_path: Path) -> Iterator[Ask]:
    """Prometheus on loopback. Only the places of the files, the ports and the interval differ from the page."""
    (tmp_path / "clustermgr-token").write_text(TOKEN)
    (tmp_path / "clustermgr-alerts.yml").write_bytes(RULES.read_bytes())
    config = printed("rule_files:").replace("/etc/prometheus", str(tmp_path))
    config = config.replace("127.0.0.1:8000", consoles[1].address.removeprefix("http://"))
    (tmp_path / "prometheus.yml").write_text(f"global: {{scrape_interval: 5s, evaluation_interval: 1s}}\n{config}")
    port = free_port()
    files = [f"--config.file={tmp_path}/prometheus.yml", f"--storage.tsdb.path={tmp_path}/data"]

    def ask(path: str, **parameters: str) -> Any:
        address = f"http://127.0.0.1:{port}/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        with urllib.request.urlopen(address, timeout=WITHIN_SECONDS) as answer:
            return json.load(answer)["data"]

    with subprocess.Popen(["prometheus", *files, f"--web.listen-address=127.0.0.1:{port}"]) as server:
        try:
            _wait_until_ready(port)
            yield ask
        finally:
            server.terminate()


def _wait_until_ready(port: int) -> None:
    """Wait until Prometheus answers queries. Its port is open earlier: until then it answers with status 503."""
    until = time.monotonic() + WITHIN_SECONDS
    while True:
        try:
            urllib.request.urlopen(f"http://127.0.0.1:{port}/-/ready", timeout=WITHIN_SECONDS).close()
            return
        except OSError:  # not listening, or status 503
            assert time.monotonic() < until, "Prometheus does not become ready"
            time.sleep(0.1)


def test_prometheus_reads_the_console_and_answers_the_queries_of_the_dashboard(prometheus: Ask) -> None:
    def answers(query: str) -> bool:
        return bool(prometheus("query", query=query.replace("$cluster", ".*"))["result"])

    def targets() -> list[tuple[str, str]]:
        return [(target["health"], target["lastError"]) for target in prometheus("targets")["activeTargets"]]

    def rules() -> set[tuple[str, str | None]]:
        return {(rule["health"], rule.get("lastError")) for rule in prometheus("rules")["groups"][0]["rules"]}

    _wait_until(lambda: answers("increase(clustermgr_operations_total[1h])"), targets)  # two samples are there
    # On a busy computer, single readings may fail, and the first evaluation of the rules may be late.
    _wait_until(lambda: targets() == [("up", "")], targets)
    _wait_until(lambda: rules() == {("ok", None)}, rules)
    # The demo may not have migrated anything yet.
    always = [query for query in QUERIES if "blackout" not in query]
    _wait_until(lambda: all(map(answers, always)), lambda: [query for query in always if not answers(query)])


def _wait_until(is_met: Callable[[], bool], report: Callable[[], object]) -> None:
    """Wait until the condition is met. Fails with the report if it takes too long."""
    until = time.monotonic() + WITHIN_SECONDS
    while not is_met():
        assert time.monotonic() < until, report()
        time.sleep(0.5)


def test_all_processes_respond_with_the_same_metrics(token: None, consoles: tuple[Console, Console]) -> None:
    until = time.monotonic() + WITHIN_SECONDS
    while True:
        first, second = map(_metrics, consoles)
        # The simulated clusters change all the time: both must show the same moment once.
        if first == second and 'clustermgr_cluster_responding{cluster="amsterdam"} 1.0' in first:
            return
        assert time.monotonic() < until
        time.sleep(0.2)


def _metrics(console: Console) -> list[str]:
    with closing(HTTPConnection("127.0.0.1", console.port, timeout=WITHIN_SECONDS)) as connection:
        connection.request("GET", "/metrics", headers={"Authorization": f"Bearer {TOKEN}"})
        return [line for line in connection.getresponse().read().decode().splitlines() if "data_age" not in line]
