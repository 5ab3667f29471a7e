"""The options of corosync's votequorum as properties of the cluster. Pure.

The running program is queried first, because some options switch on others.
"""

from clustermgr.backends.pacemaker.parsing.node_views import View

PREFIX = "quorum."
"""Distinguishes these properties from those of Pacemaker."""
FLAGS = {
    "2Node": "two_node",
    "WaitForAll": "wait_for_all",
    "LastManStanding": "last_man_standing",
    "AutoTieBreaker": "auto_tie_breaker",
    "AllowDownscale": "allow_downscale",
}
"""Flags in the output of `corosync-quorumtool`, with the options in corosync.conf that set them."""


def properties(view: View) -> dict[str, str]:
    """Return all known options. Without permission for both sources there are none."""
    active = {option: str(int(flag in view.votes.flags)) for flag, option in FLAGS.items()} if view.votes else {}
    return {f"{PREFIX}{name}": value for name, value in {**view.quorum_options, **active}.items()}
