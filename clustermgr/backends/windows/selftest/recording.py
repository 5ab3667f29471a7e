"""The recording of a self-test: a JSON file with everything that the cluster replied, without its names."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import asdict
from typing import Any

from clustermgr.backends.windows.remoting.errors import CallRefused, RemotingError
from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.backends.windows.selftest.anonymising.harmless_values import is_harmless
from clustermgr.backends.windows.selftest.measurements import MeasuredCall, Measurements, Subscription, Visit
from clustermgr.backends.windows.tables import Table
from clusters.contract.self_tests import SelfTestSection

FORMAT = 1
Json = Mapping[str, Any]


def recording(measurements: Measurements, sections: Iterable[SelfTestSection], anonymiser: Anonymiser) -> str:
    """Return the text of the file. Messages appear only with their codes, because their parameters contain names."""
    settings = measurements.settings
    name = anonymiser.pseudonyms.name
    content = {
        "format": FORMAT,
        "connection": {
            "authentication": settings.authentication,
            "https": settings.is_https,
            "endpoint": bool(settings.endpoint),
        },
        "results": [
            [name(section.node), finding.check, finding.verdict, finding.message.code]
            for section in sections
            for finding in section.findings
        ],
        "sessions": [_session(visit, anonymiser) for visit in measurements.visits],
        "subscription": _subscription(measurements.subscription, anonymiser),
        "calls": [_call(node, call, anonymiser) for node, call in measurements.calls()],
    }
    return _in_lines(content) + "\n"


def _session(visit: Visit, anonymiser: Anonymiser) -> Json:
    return {
        "node": anonymiser.pseudonyms.name(visit.node),
        "seconds": _rounded(visit.open_s),
        "powershell": visit.powershell if is_harmless("begin", "PowerShell", visit.powershell) else "",
        "error": _error(visit.error),
    }


def _subscription(subscription: Subscription, anonymiser: Anonymiser) -> Json:
    return {
        "first_beat_seconds": _rounded(subscription.first_beat_s),
        "seconds": _rounded(subscription.listened_s),
        "count": subscription.count,
        "error": _error(subscription.error),
        "tables": _tables(subscription.tables, anonymiser),
    }


def _call(node: str, call: MeasuredCall, anonymiser: Anonymiser) -> Json:
    return {
        "read": asdict(anonymiser.read(call.read)),
        "node": anonymiser.pseudonyms.name(node),
        "at": call.at.isoformat(timespec="milliseconds"),
        "seconds": _rounded(call.seconds),
        "error": _error(call.error),
        "tables": _tables(call.tables.values(), anonymiser),
    }


def _tables(tables: Iterable[Table], anonymiser: Anonymiser) -> list[Json]:
    anonymous = map(anonymiser.table, tables)
    return [{"table": table.name, "columns": table.columns, "rows": table.values} for table in anonymous]


def _error(error: RemotingError | None) -> Json | None:
    if isinstance(error, CallRefused):
        error_id = error.error_id if is_harmless("problems", "ErrorId", error.error_id) else ""
        return {"code": error.message.code, "id": error_id, "win32": error.win32}
    return {"code": error.message.code} if error else None


def _rounded(seconds: float | None) -> float | None:
    return None if seconds is None else round(seconds, 3)


def _in_lines(value: Any) -> str:
    """Return JSON with a line for each row, so that a person can check the file before passing it on."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{json.dumps(name)}: {_in_lines(member)}" for name, member in value.items()) + "}"
    if isinstance(value, list) and value:
        lines = (_in_lines(member) if isinstance(member, dict) else json.dumps(member) for member in value)
        return "[\n" + ",\n".join(lines) + "]"
    return json.dumps(value)
