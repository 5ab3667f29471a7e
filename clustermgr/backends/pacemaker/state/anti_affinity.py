"""Anti-affinity (P22, P23): roles that share a name run on different nodes. Pure.

Pacemaker only has constraints between two resources. So the names are stored as a meta attribute of each role, which
Pacemaker ignores, and each pair with a common name gets a constraint. If no other node is left, a preference is
ignored, and a strict rule keeps one role stopped. Constraints of other programs are shown with their id and never
changed.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.state.affinity_rules import PREFIX as RULE_PREFIX
from clustermgr.backends.pacemaker.state.constraint_programs import delete_constraint, write_constraints
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.text.name_lists import split_names
from clusters.domain.values.scores import INFINITY


@dataclass(frozen=True, slots=True)
class AntiAffinity:
    """A kind of anti-affinity: preferred or strict. `names` is the meta attribute with the names, separated by commas.
    Constraints have ids that begin with `label`, and the score `score`."""

    names: str
    label: str
    score: str
    strict: bool

    def read(self, role: str, cib: Cib) -> tuple[str, ...]:
        """Return the names of a role, and the ids of constraints of other programs with the same effect."""
        return (*self._names_of(role, cib), *self._constraints_of_others(role, cib))

    def write(self, role: str, value: str, cib: Cib) -> Iterator[tuple[str, ...]]:
        """Return the programs that write the setting. Names come first, so that the setting is known after an
        interruption."""
        others = self._constraints_of_others(role, cib)
        names = tuple(name for name in split_names(value) if name not in others)
        yield from self._write_names(role, ",".join(names), cib)
        pairs = {self._constraint_id(role, other): other for other in self._roles_with_common_name(role, names, cib)}
        # Old constraints go first: together with the new ones, they could leave a role without a node.
        obsolete = [identity for identity in self._own_constraints(role, cib) if identity not in pairs]
        yield from (delete_constraint("rsc_colocation", identity) for identity in obsolete)
        if pairs:
            constraints = Element("constraints")
            for identity, other in pairs.items():
                attributes = {"id": identity, "rsc": role, "with-rsc": other, "score": self.score}
                SubElement(constraints, "rsc_colocation", attributes)
            yield write_constraints(constraints)

    def _write_names(self, role: str, value: str, cib: Cib) -> Iterator[tuple[str, ...]]:
        """Return the program that writes the names. crm_resource only accepts ASCII, so others are written as XML."""
        setting = ("crm_resource", f"--resource={role}", "--meta")
        if value and value.isascii():
            yield (*setting, f"--set-parameter={self.names}", f"--parameter-value={value}")
            return
        yield (*setting, f"--delete-parameter={self.names}")
        if value:
            definition = cib.definitions.get(role)
            changed = Element(definition.kind if definition else "primitive", {"id": role})
            group = SubElement(changed, "meta_attributes", {"id": f"{role}-meta_attributes"})
            SubElement(group, "nvpair", {"id": f"{role}-{self.names}", "name": self.names, "value": value})
            text = tostring(changed, encoding="unicode")
            yield ("cibadmin", "--modify", "--allow-create", "--sync-call", "-o", "resources", "--xml-text", text)

    def is_written(self, role: str, value: str, cib: Cib) -> bool:
        """Return whether the configuration contains the setting."""
        names = tuple(name for name in split_names(value) if name not in self._constraints_of_others(role, cib))
        pairs = {self._constraint_id(role, other) for other in self._roles_with_common_name(role, names, cib)}
        return self._names_of(role, cib) == names and set(self._own_constraints(role, cib)) == pairs

    def conflict(self, role: str, value: str, cib: Cib) -> Message:
        """Return which constraint of another program prevents the setting, or NOTHING."""
        removed = [name for name in self._constraints_of_others(role, cib) if name not in split_names(value)]
        return say("colocation-of-others", constraint=removed[0]) if removed else NOTHING

    def _names_of(self, role: str, cib: Cib) -> tuple[str, ...]:
        definition = cib.definitions.get(role)
        return split_names(definition.meta.get(self.names, "")) if definition else ()

    def _roles_with_common_name(self, role: str, names: tuple[str, ...], cib: Cib) -> list[str]:
        return [other for other in cib.definitions if other != role and set(self._names_of(other, cib)) & set(names)]

    def _own_constraints(self, role: str, cib: Cib) -> list[str]:
        """Return the ids of the constraints that this setting created."""
        ids = (constraint.id for constraint in constraints_of([role], cib.constraints.colocations))
        return [identity for identity in ids if identity.startswith(self.label)]

    def _constraints_of_others(self, role: str, cib: Cib) -> tuple[str, ...]:
        """Return constraints of other programs on the role or its members."""
        colocations = cib.constraints.colocations
        definition = cib.definitions.get(role)
        # Primitives, such as virtual machines, have no members.
        searched = () if definition and definition.kind == "primitive" else colocations
        definitions = filter(None, map(cib.definitions.get, searched))
        members = [member.id for member in definitions if member.parent == role]
        pairs = (pair for pair in constraints_of([role, *members], colocations) if pair.score < 0)
        ids = (pair.id for pair in pairs if (pair.score <= -INFINITY) is self.strict)
        return tuple(name for name in ids if not name.startswith((PREFERRED.label, STRICT.label, RULE_PREFIX)))

    def _constraint_id(self, one: str, other: str) -> str:
        """Return the id of the constraint, independent of the order of the roles."""
        return self.label + "--".join(sorted((one, other)))


# The preference is stronger than the usual stickiness and preferred owners, but never keeps a role stopped.
PREFERRED = AntiAffinity("console-apart", "console-apart-", "-10000", strict=False)
STRICT = AntiAffinity("console-never-together", "console-never-together-", "-INFINITY", strict=True)
BY_SETTING = {"anti_affinity": PREFERRED, "apart_always": STRICT}
"""By the name of the setting."""
