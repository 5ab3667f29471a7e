"""Makes live migrations fail and probes slow, by a script that the nodes run in front of the resource agent."""

from collections.abc import Iterator
from contextlib import contextmanager

from tests.lab.cluster.files import AGENT
from tests.lab.cluster.plan import HOSTS, VOLUME
from tests.lab.lab_cluster import Lab

FAILING_MIGRATIONS, SLOW_PROBES = "failing-migrations", "slow-probes"
PROBE_SECONDS = 6
# libvirt takes the lab's volumes for local folders, so it refuses a live migration without --unsafe.
SCRIPT = f"""#!/bin/sh
export OCF_RESKEY_migrate_options=--unsafe
[ -e {VOLUME}/{FAILING_MIGRATIONS} ] && OCF_RESKEY_migrate_options=
[ "$1 $OCF_RESKEY_CRM_meta_interval" = "monitor 0" ] && [ -e {VOLUME}/{SLOW_PROBES} ] && sleep {PROBE_SECONDS}
exec /usr/local/lib/VirtualMachine "$@"
"""
INSTALL = 'cp "$1" /usr/local/lib/ && printf %s "$2" >"$1.new" && chmod +x "$1.new" && mv "$1.new" "$1"'


@contextmanager
def changeable(lab: Lab) -> Iterator[None]:
    """Put the script on all nodes, and remove it afterwards."""
    for node in HOSTS:
        lab.run("exec", node, "sh", "-c", INSTALL, "install", AGENT, SCRIPT)
    try:
        yield
    finally:
        clear(lab)
        for node in HOSTS:
            lab.run("exec", node, "mv", "/usr/local/lib/VirtualMachine", AGENT)


def switch(lab: Lab, kind: str, on: bool) -> None:
    assert not on or kind in lab.run("exec", "node1", "cat", AGENT), "the script in front of the agent is gone"
    lab.run("exec", "node1", *(("touch",) if on else ("rm", "-f")), f"{VOLUME}/{kind}")


def is_on(lab: Lab, kind: str) -> bool:
    return kind in lab.run("exec", "node1", "ls", VOLUME).split()


def clear(lab: Lab) -> None:
    for kind in (FAILING_MIGRATIONS, SLOW_PROBES):
        switch(lab, kind, on=False)
