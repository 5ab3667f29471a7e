"""Reads the output of `cibadmin --query`: the configuration, and the last operations on each node. Pure."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.attributes import (
    CONSOLE_PREFIX,
    read_names_with_rule,
    read_numbers,
    read_own_values,
    read_values,
    resolve_references,
)
from clustermgr.backends.pacemaker.parsing.constraints import Constraints, read_aliases, read_constraints
from clustermgr.backends.pacemaker.parsing.default_timeouts import DefaultTimeout, read_default_timeouts
from clustermgr.backends.pacemaker.parsing.document import (
    Element,
    UnreadableOutput,
    bool_attribute,
    parse_epoch,
    parse_number,
    parse_seconds,
    parse_xml,
)
from clustermgr.backends.pacemaker.parsing.fencing_levels import FencingLevel, read_fencing_levels
from clustermgr.backends.pacemaker.parsing.lifetimes import read_expiries
from clustermgr.backends.pacemaker.parsing.locations import RESOURCE_TAGS, Location, read_locations
from clustermgr.backends.pacemaker.parsing.node_bans import STEERING_PREFIX, NodeBan, read_node_bans

Version = tuple[int, int, int]
RC_PENDING = 193  # exit code of an operation that has no result yet
NOT_INSTALLED = 7  # status of an operation whose agent is missing
EXCLUDING_CODES = frozenset({2, 3, 4, 5, 6})  # after these errors of agents, a node cannot run the resource
VOLATILE_ATTRIBUTES = frozenset({"num_updates", "have-quorum", "dc-uuid"})  # change without a new configuration


@dataclass(frozen=True, slots=True)
class Definition:
    """A configured resource, with the values that it inherits from its template. `Cib.meta` returns inherited meta
    attributes. `agent` has the format of crm_mon: "ocf:heartbeat:VirtualDomain"."""

    id: str
    agent: str
    params: dict[str, str]  # with those of its migrate_to operation
    meta: dict[str, str]
    on_fail: dict[str, str]  # operation -> configured reaction to its failure
    monitor_s: int | None
    parent: str = ""  # id of the group or clone that contains it
    kind: str = "primitive"
    stop_id: str = ""  # id of its own stop operation, if configured
    template_stop: dict[str, str] = field(default_factory=dict)  # else the attributes of its template's
    stop_timeout_s: int | None = None  # configured timeout of the stop operation
    template: str = ""  # id of its template
    meta_by_rule: frozenset[str] = frozenset()  # meta attributes with a rule
    utilization: dict[str, int | None] = field(default_factory=dict)  # required capacity of the node
    migration_id: str = ""  # id of its migrate_to operation, or of its template's
    migration_timeout_s: int | None = None
    monitor_ids: tuple[str, ...] = ()  # of its own monitor operations
    pauses: tuple[str, ...] = ()  # ids of the temporary sets that put it into maintenance


@dataclass(frozen=True, slots=True)
class ResourceOperation:
    """The last operation of its kind (`task`) on a node, from the CIB's status section. `rc` is RC_PENDING until it has
    ended."""

    resource: str
    node: str  # its name
    task: str
    rc: int | None
    call: int | None
    at: datetime | None
    source: str = ""  # source and target of a migration, as node names
    target: str = ""
    status: int | None = None  # how the executor ended the operation; see NOT_INSTALLED
    is_recurring: bool = False


@dataclass(frozen=True, slots=True)
class Stamp:
    """The attributes of the root element, which identify a version of the CIB. `configuration` are those that stay the
    same while only operations are recorded."""

    version: Version
    have_quorum: bool
    configuration: tuple[tuple[str, str], ...]
    rest: tuple[tuple[str, str], ...]

    @property
    def partition(self) -> tuple[tuple[str, str], ...]:
        """The attributes that all nodes with the same coordinator share. Without one, all attributes."""
        has_coordinator = bool(dict(self.rest).get("dc-uuid"))
        return self.configuration + tuple(pair for pair in self.rest if pair[0] != "num_updates" or not has_coordinator)


@dataclass(frozen=True, slots=True)
class Cib:
    version: Version
    name: str
    have_quorum: bool
    node_names: dict[str, str]  # id -> name
    definitions: dict[str, Definition] = field(default_factory=dict)
    locations: tuple[Location, ...] = ()
    operations: dict[str, tuple[ResourceOperation, ...]] = field(default_factory=dict)  # by resource
    excluding: dict[str, tuple[ResourceOperation, ...]] = field(default_factory=dict)  # those with EXCLUDING_CODES
    locations_by_resource: dict[str, tuple[Location, ...]] = field(default_factory=dict)  # the same locations
    defaults: dict[str, str] = field(default_factory=dict)  # default meta attributes of resources
    defaults_by_rule: frozenset[str] = frozenset()
    op_defaults: dict[str, str] = field(default_factory=dict)  # default attributes of operations
    op_defaults_by_rule: frozenset[str] = frozenset()
    default_timeouts: tuple[DefaultTimeout, ...] = ()
    attributes: dict[tuple[str, str], str] = field(default_factory=dict)  # permanent, by node id and name
    transient: dict[tuple[str, str], str] = field(default_factory=dict)  # the same, until the node restarts
    options: dict[str, str] = field(default_factory=dict)
    options_by_rule: frozenset[str] = frozenset()
    constraints: Constraints = field(default_factory=Constraints)
    capacity: dict[str, dict[str, int | None]] = field(default_factory=dict)  # utilization attributes by node id
    node_bans: tuple[NodeBan, ...] = ()  # not among the locations
    temporary: frozenset[str] = frozenset()  # ids of the console's temporary attribute sets, operations and options
    fencing_levels: tuple[FencingLevel, ...] = ()
    expiries: dict[str, datetime] = field(default_factory=dict)  # of temporary sets, by id of the date expression
    schema: str = ""  # such as "pacemaker-3.9"
    newcomers: frozenset[str] = frozenset()  # ids of the nodes on which Pacemaker has never joined this cluster

    def meta(self, resource: str, name: str) -> str:
        """Return a meta attribute: from the resource, its template, its group or clone, or the defaults; "" if not
        set."""
        values = (definition.meta[name] for definition in self._line(resource) if name in definition.meta)
        return next(values, self.defaults.get(name, ""))

    def is_by_rule(self, resource: str, name: str) -> bool:
        """Return whether a rule may set the meta attribute, so that only Pacemaker knows its value."""
        for definition in self._line(resource):
            if name in definition.meta_by_rule or name in definition.meta:
                return name in definition.meta_by_rule
        return name in self.defaults_by_rule

    def pauses(self, resource: str) -> list[str]:
        """Return the ids of the temporary sets that put the resource or its group into maintenance."""
        return [pause for definition in self._line(resource) for pause in definition.pauses]

    def _line(self, resource: str) -> Iterator[Definition]:
        """Return the elements from which a resource inherits meta attributes, nearest first."""
        definition = self.definitions.get(resource)
        for _ in range(5):  # a primitive in a group in a clone; the limit ends circular references
            if definition is None:
                break
            yield definition
            if template := self.definitions.get(definition.template):
                yield template
            definition = self.definitions.get(definition.parent)

    def locations_of(self, resource: str) -> tuple[Location, ...]:
        """Return the location constraints on a resource, also expired ones, without those on promoted instances."""
        locations = self.locations_by_resource.get(resource, ())
        return tuple(location for location in locations if not location.instance_role)

    def promotions_of(self, resource: str) -> tuple[Location, ...]:
        """Return the location constraints on promoted instances."""
        return tuple(location for location in self.locations_by_resource.get(resource, ()) if location.instance_role)

    def config_version(self) -> tuple[int, int]:
        """Return the part of the version that never decreases. num_updates starts again with the cluster."""
        return self.version[:2]


def read_stamp(text: str) -> Stamp:
    """Read the output of `cibadmin --query --no-children`. Raises UnreadableOutput."""
    return stamp_of(parse_xml(text, "cib"))


def stamp_of(top: Element) -> Stamp:
    """Return the stamp of a <cib> element. Raises UnreadableOutput."""
    permanent = {name: value for name, value in top.items() if name not in VOLATILE_ATTRIBUTES}
    return Stamp(
        _version(top),
        bool_attribute(top, "have-quorum") is True,
        tuple(sorted(permanent.items())),
        tuple(sorted((name, value) for name, value in top.items() if name in VOLATILE_ATTRIBUTES)),
    )


def with_status(cib: Cib, stamp: Stamp, text: str) -> Cib:
    """Return the configuration with a new <status> element. Raises UnreadableOutput."""
    top = parse_xml(text, "status")
    return with_operations(cib, stamp, top, tuple(_operations(top)))


def with_operations(cib: Cib, stamp: Stamp, status: Element, operations: Sequence[ResourceOperation]) -> Cib:
    """Return the configuration with these operations, and the node attributes of a <status> element."""
    return replace(
        cib,
        version=stamp.version,
        have_quorum=stamp.have_quorum,
        schema=dict(stamp.configuration).get("validate-with", ""),
        operations=_by_resource(operations),
        excluding=_by_resource(filter(_is_excluding, operations)),
        transient=_transient_attributes(status),
        newcomers=_newcomers(status),
    )


def read_configuration(text: str) -> Cib:
    """Read a <configuration> element as a CIB without version and status. Raises UnreadableOutput."""
    return read_cib(f'<cib admin_epoch="0" epoch="0" num_updates="0">{text}<status/></cib>')


def read_cib(text: str) -> Cib:
    """Read a CIB. Raises UnreadableOutput if it is incomplete."""
    top = parse_xml(text, "cib")
    status = top.find("status")
    configuration = top.find("configuration")
    if configuration is None or status is None:
        raise UnreadableOutput("no <configuration> or no <status>")
    resolve_references(configuration)
    crm_config = configuration.find("crm_config")
    options = read_values(crm_config, "cluster_property_set")
    defaults = configuration.find("rsc_defaults")
    op_defaults = configuration.find("op_defaults")
    aliases = read_aliases(configuration)
    locations = tuple(read_locations(top, aliases))
    operations = tuple(_operations(status))
    return Cib(
        version=_version(top),
        name=options.get("cluster-name", ""),
        have_quorum=bool_attribute(top, "have-quorum") is True,
        node_names={node.get("id", ""): node.get("uname", "") for node in _nodes(top)},
        definitions={definition.id: definition for definition in _definitions(top)},
        locations=locations,
        operations=_by_resource(operations),
        excluding=_by_resource(filter(_is_excluding, operations)),
        locations_by_resource=_by_resource(locations),
        defaults=read_values(defaults, "meta_attributes"),
        defaults_by_rule=read_names_with_rule(defaults, "meta_attributes"),
        op_defaults=read_values(op_defaults, "meta_attributes"),
        op_defaults_by_rule=read_names_with_rule(op_defaults, "meta_attributes"),
        default_timeouts=tuple(read_default_timeouts(op_defaults)),
        attributes=_attributes(top),
        transient=_transient_attributes(status),
        newcomers=_newcomers(status),
        options=options,
        options_by_rule=read_names_with_rule(crm_config, "cluster_property_set"),
        constraints=read_constraints(configuration, aliases),
        capacity={node.get("id", ""): read_numbers(node, "utilization") for node in _nodes(top)},
        node_bans=tuple(read_node_bans(configuration.find("constraints"))),
        temporary=frozenset(_temporary(top)),
        fencing_levels=tuple(read_fencing_levels(configuration)),
        expiries=read_expiries(configuration),
        schema=top.get("validate-with", ""),
    )


def _newcomers(status: Element) -> frozenset[str]:
    """Pacemaker records what it expects of a node when that first joins, and keeps it after a stop or a fencing."""
    known = status.iterfind("node_state[@in_ccm]")
    return frozenset(node.get("id", "") for node in known if "expected" not in node.attrib)


def _version(top: Element) -> Version:
    version = [parse_number(top.get(part)) for part in ("admin_epoch", "epoch", "num_updates")]
    if None in version:
        raise UnreadableOutput("no version")
    admin, main, updates = (part or 0 for part in version)
    return admin, main, updates


def _by_resource[F: (Location, ResourceOperation)](entries: Iterable[F]) -> dict[str, tuple[F, ...]]:
    groups: dict[str, list[F]] = {}
    for entry in entries:
        groups.setdefault(entry.resource, []).append(entry)
    return {resource: tuple(group) for resource, group in groups.items()}


def _nodes(top: Element) -> Iterator[Element]:
    return top.iterfind("configuration/nodes/node")


def _definitions(top: Element) -> Iterator[Definition]:
    resources = top.find("configuration/resources")
    if resources is None:
        return iter(())
    templates = {template.get("id", ""): template for template in resources.iterfind("template")}
    return _definitions_in(resources, "", templates)


def _definitions_in(container: Element, parent: str, templates: Mapping[str, Element]) -> Iterator[Definition]:
    """Return all resources with groups and clones, whose meta attributes their members inherit."""
    for element in container:
        if element.tag in RESOURCE_TAGS and element.get("id"):
            yield _definition(element, parent, templates.get(element.get("template", "")))
            yield from _definitions_in(element, element.get("id", ""), templates)


def _definition(element: Element, parent: str, template: Element | None) -> Definition:
    own = {op.get("name", ""): op for op in element.iterfind("operations/op")}
    template_ops = () if template is None else template.iterfind("operations/op")
    inherited = [op for op in template_ops if op.get("name") not in own]
    ops = [*element.iterfind("operations/op"), *inherited]
    migrate_to = next((op for op in ops if op.get("name") == "migrate_to"), None)
    migration = {} if migrate_to is None else _settings(migrate_to)
    return Definition(
        id=element.get("id", ""),
        agent=_agent(element) or ("" if template is None else _agent(template)),
        params=read_values(element, "instance_attributes", template) | read_values(migrate_to, "instance_attributes"),
        meta=read_own_values(element, "meta_attributes", template),
        on_fail={op.get("name", ""): op.get("on-fail", "") for op in ops if op.get("on-fail")},
        monitor_s=next((parse_seconds(op.get("interval")) for op in ops if op.get("name") == "monitor"), None),
        parent=parent,
        kind=element.tag,
        stop_id=own["stop"].get("id", "") if "stop" in own else "",
        template_stop=next((dict(op.items()) for op in inherited if op.get("name") == "stop"), {}),
        stop_timeout_s=next((parse_seconds(op.get("timeout")) for op in ops if op.get("name") == "stop"), None),
        template=element.get("template", ""),
        meta_by_rule=read_names_with_rule(element, "meta_attributes"),
        utilization=read_numbers(element, "utilization", template),
        migration_id=migration.get("id", ""),
        migration_timeout_s=parse_seconds(migration.get("timeout")),
        monitor_ids=tuple(op.get("id", "") for op in element.iterfind("operations/op[@name='monitor']")),
        pauses=tuple(_pauses(element)),
    )


def _pauses(resource: Element) -> Iterator[str]:
    for group in resource.iterfind("meta_attributes/nvpair[@name='maintenance']/.."):
        if group.get("id", "").startswith(CONSOLE_PREFIX):
            yield group.get("id", "")


def _settings(operation: Element) -> dict[str, str]:
    """Return the settings of an operation. Its XML attributes take precedence over its meta attributes."""
    return read_values(operation, "meta_attributes") | operation.attrib


def _agent(element: Element) -> str:
    return ":".join(part for part in (element.get("class"), element.get("provider"), element.get("type")) if part)


def _attributes(top: Element) -> dict[tuple[str, str], str]:
    return {
        (node.get("id", ""), name): value
        for node in _nodes(top)
        for name, value in read_values(node, "instance_attributes").items()
    }


def _transient_attributes(status: Element) -> dict[tuple[str, str], str]:
    return {
        (state.get("id", ""), name): value
        for state in status.iterfind("node_state")
        for attributes in state.iterfind("transient_attributes")
        for name, value in read_values(attributes, "instance_attributes").items()
    }


def _temporary(top: Element) -> Iterator[str]:
    options = "crm_config/cluster_property_set"
    for path in ("resources//meta_attributes", "resources//op", options, f"{options}/nvpair"):
        for element in top.iterfind(f"configuration/{path}"):
            if element.get("id", "").startswith(CONSOLE_PREFIX):
                yield element.get("id", "")
    constraints = (element.get("id", "") for element in top.iterfind("configuration/constraints/rsc_location"))
    yield from (identity for identity in constraints if identity.startswith(STEERING_PREFIX))


def _operations(status: Element) -> Iterator[ResourceOperation]:
    for state in status.iterfind("node_state"):
        for resource in state.iterfind("lrm/lrm_resources/lrm_resource"):
            yield from read_operations(resource, state.get("uname", ""))


def read_operations(resource: Element, node: str) -> Iterator[ResourceOperation]:
    """Return the operations in an <lrm_resource> element of the node with that name."""
    for op in resource.iterfind("lrm_rsc_op"):
        yield ResourceOperation(
            resource=resource.get("id", ""),
            node=op.get("on_node", node),
            task=op.get("operation", ""),
            rc=parse_number(op.get("rc-code")),
            call=parse_number(op.get("call-id")),
            at=parse_epoch(op.get("last-rc-change")),
            source=op.get("migrate_source", ""),
            target=op.get("migrate_target", ""),
            status=parse_number(op.get("op-status")),
            is_recurring=op.get("interval", "0") != "0",
        )


def _is_excluding(operation: ResourceOperation) -> bool:
    return operation.rc in EXCLUDING_CODES or operation.status == NOT_INSTALLED
