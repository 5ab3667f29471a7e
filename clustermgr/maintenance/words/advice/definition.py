"""The class Advice."""

from dataclasses import dataclass

from django.utils.functional import Promise


@dataclass(frozen=True, slots=True)
class Advice:
    """What a finding means for the cluster, and what to do about it.

    `action` is the name of an action that applies the remedy, `page` the URL name of a page where that is possible.
    """

    effect: Promise
    remedy: Promise
    action: str = ""
    page: str = ""
