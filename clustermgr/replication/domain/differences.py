"""Compares a replica with its primary. Hyper-V copies the contents of the chosen disks, and no later setting."""

from collections import Counter
from collections.abc import Iterator

from clusters.domain.messages import say
from clusters.domain.verdicts.verdict import Limit, Verdict, no, remark, unknown
from vms.domain.items import VirtualMachine

ACCEPTED = "not-replicated"
"""Begins the tag with which somebody accepts that a disk is missing, such as that of a page file."""
LONGEST_TAG = 50


def differences(replica: VirtualMachine, primary: VirtualMachine) -> Iterator[Verdict]:
    """The hardware of the replica must be known."""
    if not primary.is_hardware_known:
        yield unknown(Limit.DATA, say("primary-disks-unread"))
        return
    tags = {tag.casefold() for tag in (*primary.tags, *replica.tags)}
    names = {disk.name.casefold(): disk.name for disk in primary.disks}
    for missing in _disks(primary) - _disks(replica):
        if (tag := accepting_tag(missing)) in tags:
            yield remark(say("replica-lacks-accepted-disk", name=names[missing]))
        else:
            yield no(Limit.STORAGE, say("replica-lacks-disk", name=names[missing], tag=tag))
    if _differ(replica.cpus, primary.cpus):
        yield remark(say("replica-has-other-processors", value=replica.cpus, usual=primary.cpus))
    own_mb, primary_mb = (machine.startup_mb or machine.memory_mb for machine in (replica, primary))
    if _differ(own_mb, primary_mb):
        yield remark(say("replica-has-other-memory", memory_mb=own_mb, needed_mb=primary_mb))


def accepting_tag(disk: str) -> str:
    words = "".join(letter if letter.isalnum() else " " for letter in disk.casefold()).split()
    return "-".join((ACCEPTED, *words))[:LONGEST_TAG]


def _disks(machine: VirtualMachine) -> Counter[str]:
    return Counter(disk.name.casefold() for disk in machine.disks)


def _differ(one: int | None, other: int | None) -> bool:
    return bool(one and other and one != other)
