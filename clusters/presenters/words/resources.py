"""Texts about a resource: what it runs or provides, and what it depends on."""

from collections.abc import Mapping

from django.utils.translation import gettext as _

from clusters.domain.items import Resource
from clusters.presenters.words import values


def type_text(resource: Resource) -> str:
    """Return the type of a resource with what it runs or provides, unless its name already says that, and whether it
    has its own Resource Monitor."""
    word = values.word(values.RESOURCE_TYPES, resource.type)
    text = word if not resource.setting or resource.setting in resource.name else f"{word}: {resource.setting}"
    return _("%(type)s (separate Resource Monitor)") % {"type": text} if resource.separate_monitor else text


def dependency_text(resource: Resource, names: Mapping[str, str]) -> str:
    """Return what the resource depends on, as FCM writes it: "A AND (B OR C)"."""
    all_of, any_of = (
        [names.get(identity, identity) for identity in ids] for ids in (resource.depends_on, resource.depends_on_any)
    )
    if not any_of:
        return ", ".join(all_of)
    alternatives = f" {_('OR')} ".join(any_of)
    return f" {_('AND')} ".join([*all_of, f"({alternatives})"]) if all_of else alternatives
