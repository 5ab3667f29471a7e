"""Errors of the connection to the nodes of a Pacemaker cluster."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

CONNECTION_ERRORS = {
    "all-nodes-answer": lazy("All nodes respond: %(nodes)s."),
    "not-observed-yet": lazy("The console has not read this cluster yet. Try again in a few seconds."),
    "no-nodes-configured": lazy("No nodes are configured for this cluster. Add the nodes on the Connection page."),
    "address-unreadable": lazy(
        "The address of %(node)s is not valid: %(address)s. Enter a host name, and a port if needed."
    ),
    "options-missing": lazy("The address is incomplete. Missing: %(names)s."),
    "not-observed": lazy("The console did not observe this cluster at that time."),
    "no-view-with-quorum": lazy(
        "The nodes that respond have no quorum: %(nodes)s. They stop their roles. Check the other nodes and the "
        "network."
    ),
    "no-quorum-runs-nothing": lazy("No role is running on %(nodes)s. The other nodes may still run roles."),
    "no-quorum-still-runs": lazy("Still active on %(nodes)s: %(roles)s."),
    "no-quorum-demotes": lazy(
        "The nodes that respond have no quorum: %(nodes)s. They stop their roles, except for promotable ones, which "
        "continue without being promoted. Check the other nodes and the network."
    ),
    "no-quorum-fences": lazy(
        "The nodes that respond have no quorum: %(nodes)s. The cluster fences them. Check the other nodes and the "
        "network."
    ),
    "waits-for-all-nodes": lazy(
        "The cluster starts only when all nodes are online at the same time (wait_for_all). Online: %(nodes)s. Start "
        "the missing nodes: %(missing)s. If they are running, check the network."
    ),
    "no-coordinator-yet": lazy(
        "The nodes have not elected a coordinator yet, so it is unknown whether they have quorum: %(nodes)s. If "
        "this takes more than a few seconds, check the cluster network."
    ),
    "two-views-with-quorum": lazy(
        "Two parts of the cluster both claim to have quorum: %(nodes)s. The console trusts neither of them. Check "
        "the cluster network."
    ),
    "parts-without-quorum": lazy(
        "Separate parts of the cluster continue without quorum: %(nodes)s. Roles may be running twice, so the console "
        "trusts none of them. Check the cluster network."
    ),
    "view-older-than-seen": lazy(
        "%(node)s reports an older configuration than the console has already read, so the console does not use it."
    ),
    "cluster-service-stopped": lazy("Pacemaker is not running on %(node)s."),
    "libvirt-stopped": lazy("libvirt does not respond on %(node)s. Start it there."),
    "ssh-wrong-host-key": lazy(
        "The host key of %(node)s does not match the one in %(file)s. Compare the key on the machine itself before "
        "you accept it."
    ),
    "ssh-refused": lazy(
        "%(node)s refused the login of %(user)s. Add the public key that belongs to %(file)s to authorized_keys on "
        "that node."
    ),
    "ssh-no-forwarding": lazy(
        "The SSH server of %(node)s does not allow connections to its ports. Set AllowTcpForwarding to local in "
        "sshd_config, and remove no-port-forwarding and restrict from authorized_keys."
    ),
    "ssh-file": lazy(
        "The console cannot use %(file)s to connect to %(node)s. The console must be able to read this file, and a "
        "private key must not have a passphrase."
    ),
    "program-missing": lazy("The program %(program)s is not installed on %(node)s. Install it there."),
    "program-forbidden": lazy(
        "The console's account is not allowed to run %(program)s on %(node)s. Add the account to the group haclient."
    ),
    "acl-hides-configuration": lazy(
        "Pacemaker's access rules (ACLs) on %(node)s hide the configuration from the console's account. Give the "
        "account an ACL role that can read /cib."
    ),
    "acl-forbids-changes": lazy(
        "Pacemaker's access rules (ACLs) allow the console's account to read, but not to make changes (%(program)s "
        "on %(node)s). Give the account an ACL role with write permission, or use another account."
    ),
    "links-not-reported": lazy(
        "Corosync does not show the state of its links on %(nodes)s to the console's account. Make haclient the "
        "primary group of that account."
    ),
    "program-failed": lazy(
        "%(program)s failed on %(node)s with exit code %(exit)s: %(reason)s. Run the program there manually."
    ),
    "answer-unreadable": lazy(
        "The response of a node cannot be read. If this lasts, run the test on the Connection page."
    ),
    "node-not-lost": lazy("The cluster knows the state of %(node)s, so there is nothing to confirm."),
    "fencing-not-failed": lazy(
        "No attempt to fence %(node)s has failed since the node left the cluster. Wait until the cluster has "
        "fenced the node, or fence it yourself."
    ),
    "text-damages-configuration": lazy(
        'Pacemaker 2.1.5 to 2.1.7 cannot store the characters & < " after a character that is not ASCII: %(text)s. '
        "Leave these characters out."
    ),
    "name-not-ascii": lazy(
        "Pacemaker's programs accept only ASCII characters in names: %(name)s. Rename the object in the cluster "
        "configuration."
    ),
    "program-cut-off": lazy(
        "%(program)s was terminated on %(node)s before it reported its result. Check the cluster to see what was done."
    ),
    "ssh-no-terminal": lazy(
        "The SSH server of %(node)s gives the console no terminal, so this node cannot report changes, and the "
        "cluster is read every second. Allow it with PermitTTY, or with the option pty of the key."
    ),
    "too-few-sessions": lazy(
        "%(node)s does not allow enough simultaneous SSH sessions. Set MaxSessions to 10 or more in sshd_config on "
        "that node."
    ),
    "output-too-large": lazy(
        "The response of %(node)s is too large to be valid. Check the cluster programs on that node."
    ),
    "timed-out": lazy("%(node)s did not respond within %(seconds)s. Check the node and the network."),
    "unreachable": lazy("%(node)s cannot be reached: %(reason)s. Check the node and the network."),
}

SENTENCES = Sentences(CONNECTION_ERRORS)
