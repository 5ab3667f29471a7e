"""Reads the fencing topology: the devices that Pacemaker uses for a node, instead of all that can fence it. Pure."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from clustermgr.backends.pacemaker.parsing.document import Element


@dataclass(frozen=True, slots=True)
class FencingLevel:
    """All its `devices` must succeed. It selects nodes by name, by a pattern, or by the value of an attribute."""

    devices: tuple[str, ...]
    target: str = ""
    pattern: str = ""
    attribute: str = ""
    value: str = ""

    def applies_to(self, node: str, attributes: Mapping[str, str]) -> bool:
        if self.attribute:
            return attributes.get(self.attribute) == self.value
        if not self.pattern:
            return self.target.casefold() == node.casefold()
        try:
            return re.search(self.pattern, node) is not None
        except re.error:
            return False


def read_fencing_levels(configuration: Element) -> Iterator[FencingLevel]:
    for level in configuration.iterfind("fencing-topology/fencing-level"):
        yield FencingLevel(
            devices=tuple(level.get("devices", "").replace(",", " ").split()),
            target=level.get("target", ""),
            pattern=level.get("target-pattern", ""),
            attribute=level.get("target-attribute", ""),
            value=level.get("target-value", ""),
        )
