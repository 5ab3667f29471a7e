"""What the lab knows of changing calls, besides the state of the simulator."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import count

from clusters.domain.state import State
from tests.winlab.guests.guest import Guest
from tests.winlab.server.output import Step
from vms.domain.items import Power, VirtualMachine


@dataclass(slots=True)
class CommandState:
    calls: list[tuple[str, list[Step]]] = field(default_factory=list)  # each changing pipeline, with its node

    # Tests change these at any time.
    refused: Mapping[str, int] = field(default_factory=dict)  # cmdlets and properties, with their Win32 code
    ignored: Collection[str] = ()  # cmdlets and properties that report no error, and change nothing
    open_files: Collection[str] = ()  # disks, and copies of disks, to which another program is writing
    locked_guests: Collection[str] = ()  # machines whose guests take only a forced shutdown
    fails_to_refresh: bool = False  # the cmdlets for drives make their change, and cannot tell the cluster
    has_full_controllers: bool = False  # no machine has a free place for a drive
    omits_codes: bool = False  # refusals of the cluster have the text of their Win32 code, but not the code
    migrates_only_on_owner: bool = False  # other nodes answer "access denied"

    # What Windows stores, and the simulator does not.
    folders: set[str] = field(default_factory=set)  # in small letters
    origins: dict[str, str | bytes] = field(default_factory=dict)  # by path: the source or content of a file
    used_mb: dict[str, int] = field(default_factory=dict)  # by path: the space of a file that no machine uses
    checkpoint_types: dict[str, str] = field(default_factory=dict)  # by machine, and by "machine checkpoint"
    writes: dict[str, int] = field(default_factory=dict)  # by machine, since the stamp of one of its disks was read
    key_protectors: set[str] = field(default_factory=set)  # the machines that have one
    guests: dict[str, Guest] = field(default_factory=dict)  # by the name of the machine, since its screen was used
    numbers: Iterator[int] = field(default_factory=count)

    def follow_writes(self, facts: State) -> None:
        for name in self.writes:
            machine = facts.find(VirtualMachine, name)
            self.writes[name] += machine is not None and machine.power is not Power.OFF

    def count(self, cmdlet: str) -> int:
        """Return how many of the changing pipelines contained the cmdlet, including the refused ones."""
        return sum(any(name == cmdlet for name, _ in steps) for _, steps in self.calls)
