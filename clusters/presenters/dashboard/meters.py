"""The meters for the memory and the storage of a cluster. Each is None if the cluster does not report its figures."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Disk, key_of
from clusters.domain.states import DiskState
from clusters.domain.values.utilization import Utilization
from clusters.domain.verdicts.totals import ClusterMemory, cluster_memory, memory_hosts, total_utilization
from clusters.models import Cluster
from clusters.presenters.dashboard.shares import Fullness, full_objects, present_volumes, share_of
from clusters.presenters.lists.summary import summarize
from clusters.presenters.words import values
from clusters.presenters.words.states import failed_volumes_text


def memory_fullness(cluster: Cluster) -> Fullness | None:
    summary = summarize(cluster)
    hosts = memory_hosts(summary.nodes)
    if not hosts:
        return None
    memory = cluster_memory(hosts)
    if memory is None:
        return Fullness(share_of(None), note=_("Not every node has reported its memory."))
    total = memory.total
    amount = _amount(total)
    if memory.nodes < len(hosts):
        text = ngettext("%(amount)s on %(count)s node", "%(amount)s on %(count)s nodes", memory.nodes)
        amount = text % {"amount": amount, "count": memory.nodes}
    share = share_of(total.percent)
    if not memory.reserve_mb:
        return Fullness(share, amount, _("No failover reserve"), _("No failover reserve"))
    margin = summary.quorum.margin
    lacks_reserve = margin.lacks_memory if margin else memory.spare_mb < 0
    with_reserve = min(100, round(100 * (total.used_mb + memory.reserve_mb) / total.all_mb))
    reserve = _("%(amount)s failover reserve") % {"amount": size(memory.reserve_mb)}
    spare = _spare(memory, lacks_reserve)
    share = share._replace(with_reserve=with_reserve, lacks_reserve=lacks_reserve)
    return Fullness(share, amount, f"{reserve} · {spare}", spare)


def storage_fullness(cluster: Cluster) -> Fullness | None:
    volumes = present_volumes(cluster)
    if not volumes:
        return None
    total, fullest = total_utilization([disk.space for disk in volumes]), volumes[0]
    if total is None or fullest.space is None:
        return Fullness(share_of(None), note=_unknown_volumes(volumes))
    figures = {"volume": fullest.name, "percent": round(fullest.space.percent)}
    return Fullness(share_of(total.percent), _amount(total), _("Fullest volume: %(volume)s, %(percent)s %%") % figures)


def fullest_volume(cluster: Cluster) -> Fullness | None:
    volumes = present_volumes(cluster)
    if not volumes:
        return None
    fullest = volumes[0]
    if fullest.space is None:
        return Fullness(share_of(None))
    share = share_of(fullest.space.percent, full_objects(cluster).get(key_of(fullest), ""))
    if volumes[-1].space is None:
        return Fullness(share._replace(text=f"≥ {share.text}"), brief=_unknown_volumes(volumes))
    return Fullness(share, brief=fullest.name)


def size(megabytes: int) -> str:
    """Return a known amount, which may be 0."""
    return values.size(megabytes) if megabytes else values.exact_memory(0)


def _amount(total: Utilization) -> str:
    return _("%(used)s of %(all)s") % {"used": size(total.used_mb), "all": size(total.all_mb)}


def _spare(memory: ClusterMemory, lacks_reserve: bool) -> str:
    if memory.spare_mb < 0:
        return _("%(amount)s short") % {"amount": size(-memory.spare_mb)}
    if lacks_reserve:
        return _("not every role would fit")
    return _("%(amount)s to spare") % {"amount": size(memory.spare_mb)}


def _unknown_volumes(volumes: Sequence[Disk]) -> str:
    if failed := [disk.name for disk in volumes if disk.state is DiskState.FAILED]:
        return failed_volumes_text(failed)
    count = sum(disk.space is None for disk in volumes)
    return ngettext("%(count)s volume is unknown", "%(count)s volumes are unknown", count) % {"count": count}
