"""One program that asks a node about any number of needs, and what its output says. Pure."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field

from clustermgr.backends.pacemaker.libvirt.readings.mounts import LOCAL_FILE_SYSTEMS, Mount, mount_of, read_mounts
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from vms.domain.hardware import NeedKind
from vms.domain.needs.rule import ABSENT, PRESENT, WRITTEN, Sighting, StartNeed

PATH_KINDS = WRITTEN | {NeedKind.DEFINITION, NeedKind.FILE, NeedKind.HOST_FILE}
LISTED_KINDS = (
    NeedKind.LINK,
    NeedKind.NETWORK,
    NeedKind.POOL,
    NeedKind.FILTER,
    NeedKind.SECRET,
    NeedKind.TPM_EMULATOR,
    NeedKind.NO_SNAPSHOTS,
)
SNAPSHOTS = StartNeed(NeedKind.NO_SNAPSHOTS, "all")
SWTPM = StartNeed(NeedKind.TPM_EMULATOR, "swtpm")
SHARING_SWTPM = StartNeed(NeedKind.TPM_EMULATOR, "cmdarg-migration")
"""The feature of swtpm 0.8 without which libvirt migrates no machine whose keys are on shared storage."""

# Each line of the input is a word and a name. Each part of the output ends with its exit code between two null bytes.
# A file is absent only if the account may search the nearest folder that exists.
SCRIPT = r"""
asked=$(cat)
part() { "$@" 2>/dev/null; printf '\0%s\0' "$?"; }
names() { printf '%s\n' "$asked" | sed -n "s/^$1 //p"; }
each() { word=$1; shift; names "$word" | xargs -r -d '\n' "$@"; }
libvirt() { virsh --readonly --quiet --connect qemu:///system "$@" </dev/null; }
listed() { [ -n "$(names "$1")" ] && shift && libvirt "$@"; }
absent() {
  names path | while IFS= read -r path; do
    nearest=$path
    while [ ! -e "${nearest:-/}" ]; do nearest=${nearest%/*}; done
    if [ "$nearest" != "$path" ] && [ -x "${nearest:-/}" ]; then printf '%s\n' "$path"; fi
  done
}
devices() {
  names path | while IFS= read -r path; do
    [ -b "$path" ] || continue
    number=$(printf %d:%d $(stat --dereference --format='0x%t 0x%T' -- "$path"))
    id=$(cd -P "/sys/dev/block/$number" && cat dm/uuid wwid device/wwid ../wwid ../device/wwid | head -n 1)
    printf '%s\t%s\n' "${id:-$kernel $number}" "$path"
  done
}
bridges() {
  names network | while IFS= read -r name; do
    libvirt net-dumpxml --network "$name" | sed -n "s/.*<\(bridge name\|interface dev\|pf dev\)='\([^']*\)'.*/\2/p" |
      while IFS= read -r link; do printf '%s\t%s\n' "$link" "$name"; done
  done
}
emulator() {
  if [ -n "$(names tpm-emulator)" ] && command -v swtpm; then swtpm socket --print-capabilities </dev/null; fi
}
kernel=$(cat /proc/sys/kernel/random/boot_id)
part printf %s "$kernel"
part each path realpath --canonicalize-missing --
part absent
part each path stat --dereference --printf='%s\t%n\n' --
part each definition sha256sum --
part devices
part bridges
part cat /proc/self/mountinfo
part sed -n 's/^ *\([^ :]*\):.*/\1/p' /proc/net/dev
part listed network net-list --name
part listed pool pool-list --name
part listed filter nwfilter-list
part listed secret secret-list
part emulator
part listed no-snapshots list --name --with-snapshot
"""
PROGRAM = ("sh", "-c", SCRIPT, "needs")
PARTS = SCRIPT.count("\npart ")


@dataclass(frozen=True, slots=True)
class NeedsReport:
    """What a node has. `real` says where the links in each path lead. A need without a sighting is unknown."""

    mounts: Mapping[str, Mount] = field(default_factory=dict)
    real: Mapping[str, str] = field(default_factory=dict)
    sightings: Mapping[StartNeed, Sighting] = field(default_factory=dict)
    with_snapshots: Collection[str] | None = None  # the names of running machines


def question(needs: Collection[StartNeed]) -> str:
    """Return the input of the program."""
    lines = [f"path {path}" for path in _paths(needs)]
    named = (need for need in needs if need.type in (NeedKind.DEFINITION, *LISTED_KINDS) and need.name.isprintable())
    return "\n".join([*lines, *sorted(f"{need.type} {need.name}" for need in named), ""])


def read_report(text: str, needs: Collection[StartNeed], nodes: Collection[str]) -> NeedsReport:
    """Read the output for these needs. `nodes` are the names of all nodes. Raises UnreadableOutput."""
    words = text.split("\0")
    if len(words) != 2 * PARTS + 1 or not words[0]:
        raise UnreadableOutput("the needs of machines")
    kernel, real, absent, sizes, digests, devices, bridges, mounts, *lists = words[:-1:2]
    paths = _paths(needs)
    targets = real.splitlines()
    files = _Files(
        read_mounts(mounts, kernel, nodes),
        dict(zip(paths, targets, strict=True)) if len(paths) == len(targets) else {},
        frozenset(absent.splitlines()),
        dict(_by_name(sizes, "\t")),
        dict(_by_name(digests, "  ")),
        dict(_by_name(devices, "\t")),
    )
    codes = words[1::2][-len(lists) :]
    listed = {
        kind: _names(kind, out) for kind, out, code in zip(LISTED_KINDS, lists, codes, strict=True) if code == "0"
    }
    if NeedKind.NETWORK in listed and NeedKind.LINK in listed:
        listed[NeedKind.NETWORK] -= {
            name for name, link in _by_name(bridges, "\t") if link not in listed[NeedKind.LINK]
        }
    with_snapshots = listed.pop(NeedKind.NO_SNAPSHOTS, None)
    sightings = {need: found for need in needs if need.type in PATH_KINDS and (found := files.sighting(need))}
    for need in needs:
        if need.type in listed:
            name = need.name.lower() if need.type is NeedKind.SECRET else need.name
            sightings[need] = PRESENT if name in listed[need.type] else ABSENT
    return NeedsReport(files.mounts, files.real, sightings, with_snapshots)


@dataclass(frozen=True, slots=True)
class _Files:
    mounts: Mapping[str, Mount]
    real: Mapping[str, str]
    absent: frozenset[str]
    sizes: Mapping[str, str]
    digests: Mapping[str, str]
    devices: Mapping[str, str]

    def sighting(self, need: StartNeed) -> Sighting | None:
        path = need.name
        if path in self.absent and need.type is not NeedKind.FIRMWARE_SETTINGS:  # libvirt creates those
            return ABSENT
        if need.type is NeedKind.HOST_FILE and path in self.sizes:
            return PRESENT
        if path in self.devices:
            return Sighting(self.devices[path])
        real = self.real.get(path, "")
        mount = mount_of(real, self.mounts) if real else None
        if mount and (need.type in WRITTEN or mount.is_shared):
            place = mount.identity + real.removeprefix(mount.folder)
            return Sighting(place, mount.type in LOCAL_FILE_SYSTEMS) if mount.is_writable else ABSENT
        content = {NeedKind.DEFINITION: self.digests, NeedKind.FILE: self.sizes}.get(need.type, {})
        return Sighting(content[path]) if path in content else None


def _paths(needs: Collection[StartNeed]) -> list[str]:
    paths = {need.name for need in needs if need.type in PATH_KINDS}
    return sorted(path for path in paths if path.startswith("/") and path.isprintable())


def _by_name(text: str, separator: str) -> Iterator[tuple[str, str]]:
    for line in text.splitlines():
        value, _, name = line.partition(separator)
        yield name, value


def _names(kind: NeedKind, text: str) -> set[str]:
    """A filter has a UUID before its name. A secret is named by its UUID, or by its usage after the type."""
    if kind is NeedKind.TPM_EMULATOR:
        return {need.name for need in (SWTPM, SHARING_SWTPM) if need.name in text}
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    if kind is NeedKind.SECRET:
        return {name.lower() for line in lines for name in line.split(maxsplit=2)[::2]}
    return {line.split(maxsplit=1)[-1] for line in lines} if kind is NeedKind.FILTER else set(lines)
