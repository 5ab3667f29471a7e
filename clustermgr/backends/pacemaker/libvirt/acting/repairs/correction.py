"""What a correction of a virtual machine consists of."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt.acting.definition_files import write_definition
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.cib import Definition


@dataclass(frozen=True, slots=True)
class Situation:
    """What was observed of a machine: its definition file, the parameters of its resource in Pacemaker, and whether
    it lacks ties to its volumes."""

    domain: Domain
    parameters: Mapping[str, str]
    lacks_ties: bool = False
    resource: Definition | None = None
    could_migrate: bool = False  # if its resource allowed that
    migration_timeout_s: int | None = None  # the effective one, if it migrates or could


class Repair:
    """A repair in progress. Corrections change the definition `top`, and read the present run from `running`.

    `running` is None while the machine is off.
    """

    def __init__(
        self, machine: Machine, cluster: ManagedCluster, job: Job, top: Element, running: Element | None
    ) -> None:
        self.machine = machine
        self.cluster = cluster
        self.job = job
        self.top = top
        self.running = running
        self._stored = edits.write_definition(top)

    async def store(self) -> None:
        """Write the definition file if it has changed."""
        if (text := edits.write_definition(self.top)) != self._stored:
            await write_definition(self.machine, self.top, self.cluster)
            self._stored = text


@dataclass(frozen=True, slots=True)
class Correction:
    """`is_needed` is called at each observation, so it runs no programs. `apply` changes `repair.top`, which is then
    stored, or something else. After an interruption it is called again.

    `code` names the texts. Users see them before the repair, and after it.
    """

    code: str
    is_needed: Callable[[Situation], bool]
    apply: Callable[[Repair], Awaitable[None]]
