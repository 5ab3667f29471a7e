"""The measures of an object, each with its curves: processor, memory, storage and network.

A measure that the cluster does not report is left out.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.contract.backend import Reading
from clusters.domain.items import Node, Role
from clusters.presenters.details import curves
from clusters.presenters.details.curves import Values
from clusters.presenters.details.sizes import lacks_memory, memory_amount, memory_text, processor_count
from clusters.presenters.words import values
from clusters.presenters.words.rates import MBIT, network_rate, requests_rate, storage_rate

LOW_STORAGE = 10
LOW_NETWORK = 100
"""The lowest maximum of the scales, in MB/s and Mbit/s: a few small transfers must not look like a load."""


@dataclass(frozen=True, slots=True)
class Lane:
    """One measure. `line`, `second_line` and `area` are paths, and `description` is for screen readers.

    `detail` is a second line below the value. `top` is the end of the scale, which is a limit if `is_limited`.
    """

    label: str
    value: str
    hint: str
    top: str
    is_limited: bool
    line: str
    area: str
    second_line: str
    description: str
    detail: str = ""


def lanes(
    item: Role | Node, cpus: int | None, latest: Reading, means: Sequence[Reading], missing: str
) -> Iterator[Lane]:
    """Yield the measures that are known in this time. `missing` is shown if the latest value is unknown."""
    cpu = [reading.cpu for reading in means]
    memory = [reading.memory_mb for reading in means]
    read = [reading.read_mb_s for reading in means]
    written = [reading.written_mb_s for reading in means]
    received = [_mbit(mean.received_mb_s) for mean in means]
    sent = [_mbit(mean.sent_mb_s) for mean in means]

    def now(word: Callable[[float], str], value: float | None, hint: str, size: str = "") -> tuple[str, str]:
        return (missing, size) if value is None else (word(value), hint)

    if _is_known(cpu):
        present = now(values.percentage, latest.cpu, _processors(cpus), processor_count(cpus))
        yield _limited(_("Processor"), present, cpu, 100, values.percentage)
    if _is_known(memory):
        present = now(_memory, latest.memory_mb, _assigned(item, latest), memory_text(item))
        lane = _limited(_("Memory"), present, memory, item.memory_mb or 0, _memory)
        yield replace(lane, top=memory_amount(item)) if item.memory_mb else lane
    if _is_known(read):
        present = now(storage_rate, latest.read_mb_s, _storage_hint(latest))
        lane = _rates(_("Storage"), present, (read, written), LOW_STORAGE, storage_rate)
        yield lane if latest.requests_s is None else replace(lane, detail=requests_rate(latest.requests_s))
    if _is_known(received):
        present = now(network_rate, _mbit(latest.received_mb_s), _network_hint(latest))
        yield _rates(_("Network"), present, (received, sent), LOW_NETWORK, network_rate)


def _limited(label: str, now: tuple[str, str], means: Values, limit: int, word: Callable[[float], str]) -> Lane:
    """Return a measure that cannot exceed a limit."""
    value, hint = now
    maximum = limit or max(mean for mean in means if mean is not None) or 1
    line = curves.line(means, maximum)
    area = curves.area(means, maximum)
    description = f"{label}: {f'{value} {hint}'.strip()}; {curves.range_text(means, word)}"
    return Lane(
        label=label,
        value=value,
        hint=hint,
        top=word(maximum),
        is_limited=bool(limit),
        line=line,
        area=area,
        second_line="",
        description=description,
    )


def _rates(
    label: str, now: tuple[str, str], means: tuple[Values, Values], lowest: int, word: Callable[[float], str]
) -> Lane:
    """Return a measure of both directions, with a scale that fits."""
    (value, hint) = now
    (first, second) = means
    maximum = scale(max([lowest, *(mean for mean in (*first, *second) if mean is not None)]))
    lines = curves.line(first, maximum), curves.area(first, maximum), curves.line(second, maximum)
    description = f"{label}: {f'{value} {hint}'.strip()}; {curves.range_text(first, word)}"
    return Lane(label, value, hint, word(maximum), False, *lines, description)


def scale(highest: float) -> float:
    """Return the end of a scale for this value: 1, 2 or 5 with zeros."""
    end = 1.0
    while end * 10 <= highest:
        end *= 10
    return next(end * step for step in (1, 2, 5, 10) if end * step >= highest)


def _is_known(means: Values) -> bool:
    return any(mean is not None for mean in means)


def _memory(megabytes: float) -> str:
    return values.memory(round(megabytes))


def _mbit(megabytes: float | None) -> float | None:
    return None if megabytes is None else MBIT * megabytes


def _processors(cpus: int | None) -> str:
    """Return what a percentage refers to."""
    if cpus is None:
        return _("of its processors")
    return ngettext("of %(count)s processor", "of %(count)s processors", cpus) % {"count": cpus}


def _assigned(item: Role | Node, latest: Reading) -> str:
    if item.memory_mb is None:
        return ""
    amount = {"amount": memory_amount(item)}
    if lacks_memory(item, latest):
        return _("needed, but only %(amount)s assigned") % amount
    return _("needed, %(amount)s assigned") % amount if isinstance(item, Role) else _("in use, of %(amount)s") % amount


def _storage_hint(latest: Reading) -> str:
    if latest.written_mb_s is None:
        return _("read")
    return _("read, %(amount)s written") % {"amount": storage_rate(latest.written_mb_s)}


def _network_hint(latest: Reading) -> str:
    sent = _mbit(latest.sent_mb_s)
    return _("received") if sent is None else _("received, %(amount)s sent") % {"amount": network_rate(sent)}
