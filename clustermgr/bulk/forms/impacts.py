"""The hidden field of a preview. It has the impact that was shown, by the id of each cluster."""

import json
from collections.abc import Mapping

from clusters.domain.values.impact import Impact, impact_json, read_impact

IMPACTS = "impacts"


def field_value(impacts: Mapping[int, Impact]) -> str:
    written = {cluster: impact_json(impact) for cluster, impact in impacts.items() if impact.objects}
    return json.dumps(written, separators=(",", ":"))


def read_field(text: str) -> dict[int, Impact]:
    """A damaged field confirms nothing."""
    try:
        return {int(cluster): read_impact(written) for cluster, written in json.loads(text).items()}
    except AttributeError, RecursionError, ValueError:
        return {}
