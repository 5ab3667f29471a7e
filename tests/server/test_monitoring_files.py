"""The dashboard and the alert rules of docs/monitoring load, and use only metrics that exist."""

import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from clustermgr.server.metrics.definitions import AGE, CONSOLE_FAULTS, OF_CLUSTERS, OF_ROLES, PROCESSES
from clustermgr.server.metrics.nodes_and_volumes import OF_NODES_AND_VOLUMES
from tests.support.source_code import ROOT

FOLDER = ROOT / "docs/monitoring"
RULES = FOLDER / "alerts.yml"
DASHBOARD = json.loads((FOLDER / "dashboard.json").read_text(encoding="utf-8"))
QUERIES = [target["expr"] for panel in DASHBOARD["panels"] for target in panel["targets"]]
METRICS = {metric.name: {"cluster", *metric.labels} for metric in (AGE, *OF_CLUSTERS, *OF_NODES_AND_VOLUMES, *OF_ROLES)}
METRICS |= {metric.name: set(metric.labels) for metric in (PROCESSES, CONSOLE_FAULTS)}

needs_promtool = pytest.mark.skipif(not shutil.which("promtool"), reason="the Debian package prometheus is missing")


def promtool(*arguments: str | Path) -> str:
    """Return the output of promtool. Fails if it finds an error."""
    done = subprocess.run(["promtool", *arguments], capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.parametrize("text", [*QUERIES, RULES.read_text(encoding="utf-8")])
def test_queries_name_existing_metrics_and_labels(text: str) -> None:
    assert set(re.findall(r"\bclustermgr_\w+", text)) <= set(METRICS)
    for name, selector in re.findall(r"\b(clustermgr_\w+)\{([^}]*)\}", text):
        assert set(re.findall(r"(\w+)\s*[=!]~?", selector)) <= METRICS[name]


def test_every_metric_is_documented() -> None:
    page = (ROOT / "docs/reference/metrics.md").read_text(encoding="utf-8")
    assert set(re.findall(r"`(clustermgr_\w+)`", page)) == set(METRICS)


def test_the_panels_of_the_dashboard_do_not_overlap() -> None:
    places = [panel["gridPos"] for panel in DASHBOARD["panels"]]
    cells = [
        (x, y) for at in places for x in range(at["x"], at["x"] + at["w"]) for y in range(at["y"], at["y"] + at["h"])
    ]
    assert len(cells) == len(set(cells))
    assert max(x for x, _y in cells) < 24
    assert len({panel["id"] for panel in DASHBOARD["panels"]}) == len(places)


@needs_promtool
def test_prometheus_accepts_the_rules_and_the_queries_of_the_dashboard(tmp_path: Path) -> None:
    promtool("check", "rules", RULES)
    queries = [query.replace("$cluster", ".*") for query in QUERIES]
    rules = [{"record": f"query_{number}", "expr": query} for number, query in enumerate(queries)]
    recorded = tmp_path / "queries.json"  # JSON is also YAML
    recorded.write_text(json.dumps({"groups": [{"name": "dashboard", "rules": rules}]}))
    promtool("check", "rules", recorded)


HEALTHY = {
    'clustermgr_console_faults{part="alerts"}': "0x60",
    'up{job="clustermgr"}': "1x60",
    'clustermgr_cluster_responding{cluster="ams"}': "1x60",
    'clustermgr_incidents{cluster="ams", level="warning"}': "0x50 1x10",
    'clustermgr_quorum{cluster="ams"}': "1x60",
    'clustermgr_quorum_margin{cluster="ams"}': "2x60",
    'clustermgr_node_up{cluster="ams", name="HV01"}': "1x60",
    'clustermgr_volume_failed{cluster="ams", name="CSV-01", use="csv"}': "0x60",
    'clustermgr_volume_size_bytes{cluster="ams", name="CSV-01", use="csv"}': "100x60",
    'clustermgr_volume_free_bytes{cluster="ams", name="CSV-01", use="csv"}': "11x60",
    'clustermgr_roles{cluster="ams", state="failed"}': "0x60",
    'clustermgr_pool_healthy{cluster="ams", name="S2D"}': "1x30 0x30",
    'clustermgr_replications{cluster="ams", state="too-old"}': "0x60",
    'clustermgr_patching_missed{cluster="ams"}': "0x60",
    'clustermgr_operations_total{cluster="ams", result="failed"}': "7x60",
    'clustermgr_operations_total{cluster="ams", result="succeeded"}': "7+1x60",
    'clustermgr_live_migrations_total{cluster="ams"}': "0+1x60",
    'clustermgr_live_migration_blackout_seconds_total{cluster="ams"}': "0+0.2x60",
}
FAULTS = {
    "ClusterConsoleFault": {'clustermgr_console_faults{part="alerts"}': "1x60"},
    "ClusterConsoleDown": {'up{job="clustermgr"}': "0x60"},
    "ClusterNotResponding": {'clustermgr_cluster_responding{cluster="ams"}': "0x60"},
    "ClusterIncident": {'clustermgr_incidents{cluster="ams", level="warning"}': "1x60"},
    "ClusterWithoutQuorum": {'clustermgr_quorum{cluster="ams"}': "0x60"},
    "ClusterQuorumAtRisk": {'clustermgr_quorum_margin{cluster="ams"}': "0x60"},
    "ClusterNodeDown": {'clustermgr_node_up{cluster="ams", name="HV01"}': "0x60"},
    "ClusterVolumeFailed": {'clustermgr_volume_failed{cluster="ams", name="CSV-01", use="csv"}': "1x60"},
    "ClusterVolumeAlmostFull": {'clustermgr_volume_free_bytes{cluster="ams", name="CSV-01", use="csv"}': "9x60"},
    "ClusterPoolUnhealthy": {'clustermgr_pool_healthy{cluster="ams", name="S2D"}': "0x60"},
    "ClusterReplicationUnhealthy": {'clustermgr_replications{cluster="ams", state="too-old"}': "1x60"},
    "ClusterPatchingMissed": {'clustermgr_patching_missed{cluster="ams"}': "1x60"},
    "ClusterRoleFailed": {'clustermgr_roles{cluster="ams", state="failed"}': "2x60"},
    "ClusterOperationFailed": {'clustermgr_operations_total{cluster="ams", result="failed"}': "0x52 1x8"},
    "ClusterLongBlackout": {'clustermgr_live_migration_blackout_seconds_total{cluster="ams"}': "0+30x60"},
}


def test_every_rule_is_tested() -> None:
    assert set(re.findall(r"alert: (\w+)", RULES.read_text(encoding="utf-8"))) == set(FAULTS)


@pytest.mark.thorough
@needs_promtool
def test_each_fault_causes_its_own_alert_and_a_healthy_cluster_none(tmp_path: Path) -> None:
    """`ALERTS` is a time series that Prometheus records itself. There is one value a minute."""
    tests = [
        {
            "interval": "1m",
            "input_series": [{"series": series, "values": values} for series, values in {**HEALTHY, **fault}.items()],
            "promql_expr_test": [
                {
                    "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
                    "eval_time": "59m",
                    "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1}] if alert else [],
                }
            ],
        }
        for alert, fault in {"": {}, **FAULTS}.items()
    ]
    file = tmp_path / "tests.json"
    file.write_text(json.dumps({"rule_files": [str(RULES)], "evaluation_interval": "1m", "tests": tests}))
    promtool("test", "rules", file)
