"""Instances of clones. Pure."""

from clustermgr.backends.pacemaker.parsing.monitor import Instance


def configured_id(instance: Instance) -> str:
    """Return the id in the configuration, without the number of the instance."""
    return instance.id.partition(":")[0]
