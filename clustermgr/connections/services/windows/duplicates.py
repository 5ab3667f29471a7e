"""Recognizes a Windows cluster that is already in the console, by the id that Windows has given it."""

from collections.abc import Mapping
from typing import Any

from clustermgr.connections.services.drafts import WizardDraft
from clusters.domain.messages import NOTHING, Message, say
from clusters.models import Cluster


def added_already(draft: WizardDraft) -> Message:
    """Return under which other names the console has the cluster of this draft, or NOTHING."""
    identity = _identity(draft.options)
    others = Cluster.objects.filter(backend=draft.backend).exclude(slug=draft.changes)
    names = sorted(other.name for other in others if identity and _identity(other.options) == identity)
    return say("check-added-already", name=", ".join(names)) if names else NOTHING


def _identity(options: Mapping[str, Any]) -> str:
    return str(options.get("cluster_id") or "").strip("{}").lower()
