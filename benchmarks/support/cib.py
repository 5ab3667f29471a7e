"""Generates the configuration and status of a Pacemaker cluster of any size.

The machines are distributed evenly over the nodes. The status contains the probes of each machine on each node, which
Pacemaker runs before it starts a machine. In large clusters, they are most of the status.
"""

from collections.abc import Iterator

MACHINE = "ocf:heartbeat:VirtualDomain"
LAST_CHANGE = 1_795_000_000  # of all operations, in seconds since 1970
DIGEST = "f2317cad3d54cec5d7d7aa7d0bf35cf8"
NOT_RUNNING = 7


def cib(nodes: int, machines: int, probes: bool = True) -> str:
    """Return the XML document. Without `probes`, it contains only the operations of running machines."""
    return "".join(_document(nodes, machines, probes))


def with_operation(text: str, name: str, node: int, task: str, step: int, more: str = "") -> str:
    """Return the document after a successful operation. `step` counts these operations, from 1."""
    operation = _finished(name, task, node, 0).replace(f'call-id="{node}"', f'call-id="{1000 + step}" {more}')
    record = text.index(f'<lrm_resource id="{name}"', text.index(f'<node_state id="{node}"'))
    begin, end = text.index(">", record) + 1, text.index("</lrm_resource>", record)
    return text[:begin] + operation.replace(str(LAST_CHANGE), str(LAST_CHANGE + step)) + text[end:]


def _document(nodes: int, machines: int, probes: bool) -> Iterator[str]:
    yield (
        '<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="12" num_updates="4" admin_epoch="0" '
        'have-quorum="1" dc-uuid="1"><configuration><crm_config><cluster_property_set id="options">'
        '<nvpair id="options-fencing" name="stonith-enabled" value="true"/>'
        '<nvpair id="options-name" name="cluster-name" value="large"/>'
        '<nvpair id="options-version" name="dc-version" value="2.1.5"/>'
        '<nvpair id="options-stack" name="cluster-infrastructure" value="corosync"/>'
        "</cluster_property_set></crm_config>"
    )
    yield f"<nodes>{''.join(_node(number) for number in range(1, nodes + 1))}</nodes><resources>"
    yield '<primitive id="fencing" class="stonith" type="fence_ipmilan"/>'
    yield from (_machine(number) for number in range(machines))
    yield "</resources><constraints/></configuration><status>"
    for node in range(1, nodes + 1):
        yield from _status(node, nodes, machines, probes)
    yield "</status></cib>"


def _node(number: int) -> str:
    return f'<node id="{number}" uname="node{number}"/>'


def _machine(number: int) -> str:
    name = f"vm{number}"
    return (
        f'<primitive id="{name}" class="ocf" provider="heartbeat" type="VirtualDomain">'
        f'<instance_attributes id="{name}-params">'
        f'<nvpair id="{name}-config" name="config" value="/srv/{name}/{name}.xml"/></instance_attributes>'
        f'<meta_attributes id="{name}-meta"><nvpair id="{name}-live" name="allow-migrate" value="true"/>'
        f'</meta_attributes><operations><op id="{name}-watch" name="monitor" interval="10s" timeout="30s"/>'
        f'<op id="{name}-leave" name="migrate_to" interval="0" timeout="180s" on-fail="block"/></operations>'
        "</primitive>"
    )


def _status(node: int, nodes: int, machines: int, probes: bool) -> Iterator[str]:
    yield (
        f'<node_state id="{node}" uname="node{node}" in_ccm="true" crmd="online" crm-debug-origin="post_cache_update" '
        f'join="member" expected="member"><lrm id="{node}"><lrm_resources>'
    )
    for number in range(machines):
        runs_here = number % nodes + 1 == node
        if runs_here or probes:
            yield _history(f"vm{number}", node, runs_here)
    if node == 1:
        yield _resource("fencing", 'class="stonith" type="fence_ipmilan"', _finished("fencing", "start", node, 0))
    yield "</lrm_resources></lrm></node_state>"


def _history(name: str, node: int, runs_here: bool) -> str:
    operations = (
        _finished(name, "start", node, 0) + _monitor(name, node)
        if runs_here
        else _finished(name, "monitor", node, NOT_RUNNING)
    )
    return _resource(name, 'class="ocf" provider="heartbeat" type="VirtualDomain"', operations)


def _resource(name: str, agent: str, operations: str) -> str:
    return f'<lrm_resource id="{name}" {agent}>{operations}</lrm_resource>'


def _finished(name: str, task: str, node: int, code: int) -> str:
    return _operation(name, f"{name}_last_0", task, node, code, 0)


def _monitor(name: str, node: int) -> str:
    return _operation(name, f"{name}_monitor_10000", "monitor", node, 0, 10000)


def _operation(name: str, identity: str, task: str, node: int, code: int, interval: int) -> str:
    key = f"{name}_{task}_{interval}"
    return (
        f'<lrm_rsc_op id="{identity}" operation_key="{key}" operation="{task}" crm-debug-origin="build_active_RAs" '
        f'crm_feature_set="3.16.1" transition-key="4:1:{code}:{DIGEST}" '
        f'transition-magic="0:{code};4:1:{code}:{DIGEST}" '
        f'exit-reason="" on_node="node{node}" call-id="{node}" rc-code="{code}" op-status="0" interval="{interval}" '
        f'last-rc-change="{LAST_CHANGE}" exec-time="20" queue-time="0" op-digest="{DIGEST}"/>'
    )
