"""Which version of Windows Server a cluster has, whether it is simulated or real.

A real cluster has the version of its oldest node. `ClusterInfo.profile` is the name of that version, or the number of
its build if the console does not know it.
"""

from dataclasses import replace
from functools import lru_cache

from clusters.domain.items import ClusterInfo
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import DWORD_DIGITS, PROFILES, Profile

NAMES = {9600: "2012R2", 14393: "2016", 17763: "2019", 20348: "2022", 25398: "23H2", 26100: "2025"}
"""The known versions by the number of their build, the oldest first."""

_BUILDS = {name: build for build, name in NAMES.items()}


def is_windows(info: ClusterInfo) -> bool:
    """Return whether the cluster follows the rules of Windows, as a real or a simulated cluster."""
    return Trait.WINDOWS in info.traits or Trait.SIMULATED in info.traits


def windows_version(info: ClusterInfo) -> Profile | None:
    """Return the version of Windows whose rules the cluster follows; None if it is no Windows cluster."""
    if Trait.WINDOWS in info.traits:
        return _real_version(info.profile)
    return PROFILES.get(info.profile) if Trait.SIMULATED in info.traits else None


def version_of_build(build: int | None) -> tuple[str, Message]:
    """Return `ClusterInfo.profile` for the lowest build of the nodes, and a remark if the version is not known."""
    if not build or build < 0:
        return "", say("windows-version-missing", version=_rules_of(None).label)
    if build in NAMES:
        return NAMES[build], NOTHING
    return str(build), say("windows-version-unknown", build=build, version=_rules_of(build).label)


@lru_cache(maxsize=100)
def _real_version(text: str) -> Profile:
    if text in PROFILES:
        return PROFILES[text]
    if text in _BUILDS:
        return replace(_rules_of(_BUILDS[text]), label=f"Windows Server {text}")
    if text.isascii() and text.isdigit() and len(text) <= DWORD_DIGITS:
        return replace(_rules_of(int(text)), label=f"Windows Server build {text}")
    return replace(_rules_of(None), label="Windows Server")


def _rules_of(build: int | None) -> Profile:
    """Return the newest profile that is not newer than the build, or else the oldest. A version keeps the features of
    those before it."""
    known = [(number, PROFILES[name]) for number, name in NAMES.items() if name in PROFILES]
    earlier = [profile for number, profile in known if build is None or number <= build]
    return earlier[-1] if earlier else known[0][1]
