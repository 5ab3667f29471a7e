"""The setting that keeps a guest running when a live migration of the console fails. Pure.

By default, Pacemaker then stops the guest and starts it again. With `on-fail=block` it leaves the guest alone, but
neither restarts it after a crash nor waits for it before a volume is unmounted. So the setting has a lease. It is a
default for all migrations, because a change of owners or rules can move any machine.
"""

from datetime import datetime
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import format_time, parse_bool
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.failure_policy import BLOCK_PREFIX, can_be_blocked
from clustermgr.backends.pacemaker.state.moves import lease_end
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.staying_roles import roles_on


def label_of(own: str) -> str:
    """Return the id of the setting of the console whose keys begin with `own`."""
    return f"{BLOCK_PREFIX}{own}migrations"


def is_written(label: str, cib: Cib) -> bool:
    return f"{label}-until" in cib.expiries


def is_useful(view: View) -> bool:
    """Return whether the setting would apply to any resource."""
    members = (member.id for unit in view.monitor.units for member in unit.members)
    migratable = (member for member in members if parse_bool(view.cib.meta(member, "allow-migrate").lower()))
    return any(can_be_blocked(member, view.cib) for member in migratable)


def is_dangerous(view: View) -> bool:
    """Return whether a node is about to unmount its volumes while roles run there. The console empties a node first,
    so somebody else has stopped it or put it in standby."""
    leaving = (node for node in view.monitor.nodes if node.online and (node.shutdown or node.standby))
    present = (member for node in leaving for unit in roles_on(node.id, view) for member in unit.members)
    return any(member.managed or member.blocked for member in present)


def write(label: str, now: datetime) -> Argv:
    configuration = Element("configuration")
    values = SubElement(
        SubElement(configuration, "op_defaults"), "meta_attributes", id=label, score=overrides.STRONGEST
    )
    rule = SubElement(values, "rule", {"id": f"{label}-rule", "score": overrides.STRONGEST, "boolean-op": "and"})
    SubElement(rule, "op_expression", id=f"{label}-operation", name="migrate_to")
    SubElement(rule, "date_expression", id=f"{label}-until", operation="lt", end=format_time(lease_end(now)))
    SubElement(values, "nvpair", id=f"{label}-on-fail", name="on-fail", value="block")
    return overrides.merge(configuration)


def delete(label: str) -> Argv:
    return ("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", f"//op_defaults/*[@id='{label}']")
