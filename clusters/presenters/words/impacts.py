"""How roles are interrupted, and how a request differs from what was confirmed."""

from collections.abc import Callable

from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.values.impact import Down
from clusters.domain.values.registries import Registry
from clusters.presenters.words.fields import field_word
from clusters.presenters.words.references import field_with_names
from clusters.presenters.words.sentences import Sentences

RETURNING = {
    Down.PAUSED: lazy("Pause, resume"),
    Down.SHUT_DOWN: lazy("Shutdown, restart"),
    Down.FORCED: lazy("Forced shutdown, restart"),
    Down.POWER_CUT: lazy("Power cut, restart"),
    Down.UNKNOWN: lazy("Interrupted in an unknown way"),
}
LOST = {
    Down.PAUSED: lazy("Saved or paused, stays unavailable"),
    Down.SHUT_DOWN: lazy("Shutdown, stays offline"),
    Down.FORCED: lazy("Forced shutdown, stays offline"),
    Down.POWER_CUT: lazy("Power cut, stays offline"),
    Down.UNKNOWN: lazy("Stopped in an unknown way, stays offline"),
}
SETTING_TEXTS: Registry[str, Callable[[str], str]] = Registry()
"""By setting: the function that writes one of its values. `vms` adds those of virtual machines."""


def interruption_text(down: Down, *, is_lost: bool = False) -> str:
    return str(LOST[down] if is_lost else RETURNING[down])


def _interruption(parameter: str) -> str:
    grade, _space, lost = parameter.partition(" ")
    if not grade.isdecimal():
        return _("No interruption")
    return interruption_text(Down(int(grade)), is_lost=bool(lost))


def _value(parameter: str) -> str:
    setting, _sign, text = parameter.partition("=")
    if text and setting in SETTING_TEXTS:
        return SETTING_TEXTS[setting](text)
    return field_with_names(setting, text, {}) or "–"


def _setting(name: str) -> str:
    return capfirst(field_word(name))


SENTENCES = Sentences(
    {
        "more-than-confirmed": lazy("This is not carried out, because it would do more than was confirmed. %(why)s"),
        "interruption-is-worse": lazy("%(names)s: “%(now)s” instead of “%(confirmed)s”."),
        "any-role-can-stop": lazy("Any role of the cluster can be interrupted."),
        "about-objects": lazy("%(names)s: %(why)s"),
        "cause-loses-disk": lazy("Loses a disk while it runs"),
        "cause-guest-too-slow": lazy("The guest does not shut down in time"),
        "cause-is-no-machine": lazy("Only virtual machines can migrate"),
        "cause-preempted": lazy("Makes room for other roles"),
        "cause-depends-on": lazy("Depends on %(role)s"),
        "cause-failback": lazy("Failback to a preferred owner, without live migration"),
        "value-has-changed": lazy(
            "%(setting)s: the value has changed from “%(confirmed)s” to “%(now)s”, and would be overwritten."
        ),
        "value-is-unread": lazy("%(setting)s: the current value has not been read, and may have changed."),
    },
    {
        ("interruption-is-worse", "now"): _interruption,
        ("interruption-is-worse", "confirmed"): _interruption,
        ("value-has-changed", "setting"): _setting,
        ("value-has-changed", "confirmed"): _value,
        ("value-has-changed", "now"): _value,
        ("value-is-unread", "setting"): _setting,
    },
)
