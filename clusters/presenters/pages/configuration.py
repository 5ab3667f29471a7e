"""The tab Properties of a cluster: its properties, and how many objects are protected."""

from django.utils.translation import gettext as _

from clusters.domain.state import State
from clusters.domain.versions.properties import has_effect
from clusters.presenters.lists.facts import Fact, Facts, Note
from clusters.presenters.page_urls import page_url
from clusters.presenters.protections import protected_objects_text
from clusters.presenters.words.names import names_of
from clusters.presenters.words.references import field_with_names


def protection_note(slug: str, state: State) -> Note | None:
    """Return the line that leads to the protected objects; None without any."""
    text = protected_objects_text(state)
    return Note("", text, "", page_url("protections", slug), _("Show protected objects")) if text else None


def present_properties(state: State) -> Facts:
    """Return the properties of the cluster in two columns."""
    info = state.cluster
    names = names_of(state)
    facts = tuple(
        Fact(
            name,
            field_with_names(name, value, names) or "–",
            hint="" if has_effect(info, name) else _("not simulated"),
        )
        for name, value in info.properties
    )
    half = (len(facts) + 1) // 2
    return Facts((facts[:half], facts[half:]))
