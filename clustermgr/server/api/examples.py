"""Adds examples and search words to the schema. The examples work on the demo in this order, and ccon shows them."""

from typing import Any

from clusters.domain.text.synonyms import SYNONYMS

DEMO = "amsterdam"
IN_CLUSTER = "/api/v1/clusters/{cluster}/"

EXAMPLES: dict[str, dict[str, object]] = {
    "get nodes": {},
    "get machines": {"node": ["AMS-HV02"]},
    "get roles": {"q": "SQL"},
    "get disks": {},
    "get events": {"q": "AMS-HV04"},
    "get incidents": {},
    "get operations": {},
    "get capacity": {},
    "get properties": {},
    "get history": {"about": "role/SQL-PROD-02"},
    "get readings": {"about": "node/AMS-HV02"},
    "get machine-readings": {"sort": ["-cpu_percent"]},
    "get failure-forecast/{node}": {"node": "AMS-HV02"},
    "get actions": {"kind": "vm", "object": "APP-PROD-01"},
    "post actions/pause-drain": {"objects": ["AMS-HV02"], "reason": "New firmware"},
    "post actions/restart-node": {"objects": ["AMS-HV02"], "only_if_safe": True},
    "post actions/resume-fail-back": {"objects": ["AMS-HV02"]},
    "post actions/pause": {"objects": ["AMS-HV05"]},
    "post actions/resume": {"objects": ["AMS-HV05"]},
    "post actions/live-migrate": {"objects": ["APP-PROD-01"], "target": "AMS-HV03"},
    "post actions/live-migrate-best": {"objects": ["VDI-01", "VDI-02"]},
    "post actions/quick-migrate": {"objects": ["APP-TEST-01"], "target": "AMS-HV05"},
    "post actions/move-role": {"objects": ["FS-CLUSTER01"], "target": "AMS-HV03"},
    "post actions/move-disk": {"objects": ["CSV-TEST-01"], "target": "AMS-HV05"},
    "post actions/move-storage": {"objects": ["PRINT-02"], "volume": "CSV-TEST-01"},
    "post actions/start-role": {"objects": ["LAB-01"]},
    "post actions/shut-down": {"objects": ["APP-TEST-02", "APP-TEST-03"]},
    "post actions/save": {"objects": ["APP-TEST-04"]},
    "post actions/turn-off": {"objects": ["APP-TEST-05"], "confirm": "APP-TEST-05"},
    "post actions/create-checkpoint": {"objects": ["APP-TEST-06"], "label": "Before the update"},
    "post actions/create-machine": {"machine": "WEB-13", "memory_mb": 8192, "cpus": 4, "size_mb": 81920},
    "post actions/set-machine": {"objects": ["APP-TEST-08"], "memory_mb": 4096, "cpus": 2},
    "post actions/clone-machine": {"objects": ["APP-TEST-08"], "clone_name": "APP-TEST-09"},
    "post actions/delete-machine": {"objects": ["APP-TEST-08"], "confirm": "APP-TEST-08"},
    "post actions/configure-machine": {"objects": ["WEB-PROD-01"], "tags": ["web", "shop"]},
    "post actions/set-priority": {"objects": ["MON-01"], "priority": "3000"},
    "post actions/set-preferred-owners": {"objects": ["MON-01"], "preferred_owners": ["AMS-HV01", "AMS-HV03"]},
    "post actions/set-cluster": {"property": "SameSubnetThreshold", "value": "25"},
    "post machines": {"name": "WEB-14", "memory_mb": 4096, "size_mb": 40960, "volume": "CSV-TEST-01"},
    "patch machines/{machine}/settings": {"machine": "MON-02", "notes": "Collects the metrics"},
    "post patching": {"at": "22:00", "method": "restart"},
    "post actions/break-power": {"objects": ["AMS-HV06"]},
    "post actions/heal-all": {},
}
"""By method and endpoint in the cluster: the values of parameters and fields."""


def add_examples(paths: dict[str, Any]) -> None:
    """Put each value beside its parameter, and the others into the example of the body."""
    for request, values in EXAMPLES.items():
        method, path = request.split()
        operation, left = paths[IN_CLUSTER + path][method], {"cluster": DEMO, **values}
        for parameter in operation["parameters"]:
            if parameter["name"] in left:
                parameter["example"] = left.pop(parameter["name"])
        if left or "requestBody" in operation:
            operation["requestBody"]["content"]["application/json"]["example"] = left


def add_search_words(paths: dict[str, Any]) -> None:
    """Give the actions the words with which the search finds them, so that clients can suggest them too."""
    for name, by_product in SYNONYMS.items():
        if methods := paths.get(f"{IN_CLUSTER}actions/{name}"):
            methods["post"]["x-search-words"] = sorted({word for words in by_product.values() for word in words})
