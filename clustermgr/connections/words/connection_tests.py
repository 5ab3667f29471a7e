"""Connections to clusters: keys, host keys, the jump host, and results of connection tests."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.sentences import Sentences

OPTIONS = {
    "options-not-valid": lazy(
        "The stored options of this cluster are not valid for the backend %(backend)s: %(trouble)s. A superuser can "
        "correct them in the Django admin."
    ),
}

CREDENTIALS = {
    "credential-key-lost": lazy(
        "The stored SSH key cannot be read, because this console does not have the encryption key %(key)s. Restore "
        "the file credential-keys, or set a new SSH key on the Connection page."
    ),
    "credential-damaged": lazy(
        "The stored SSH key cannot be read, because it was changed or belongs to another cluster. Set a new SSH "
        "key on the Connection page."
    ),
    "credential-missing": lazy("No SSH key is stored under the name %(name)s. Set one on the Connection page."),
    "credential-keys-unreadable": lazy(
        "The encryption keys for stored credentials cannot be used: %(place)s. Each key must be 32 bytes in "
        "base64, and the console must be able to read and write the file."
    ),
}

PASSWORDS = {
    "password-blocked": lazy(
        "The stored password was refused. Tests do not use it until a node accepts it again, so that the account is "
        "not locked out. To try now, enter the password again on the Connection page."
    ),
    "password-key-lost": lazy(
        "The stored password cannot be read, because this console does not have the encryption key %(key)s. Restore "
        "the file credential-keys, or enter the password again on the Connection page."
    ),
    "password-damaged": lazy(
        "The stored password cannot be read, because it was changed or belongs to another cluster. Enter the "
        "password again on the Connection page."
    ),
    "password-missing": lazy("No password is stored for this cluster. Enter it on the Connection page."),
}

KEYS = {
    "key-unreadable": lazy(
        "This is not a private key. Paste the complete key, from BEGIN to END, as ssh-keygen created it."
    ),
    "key-passphrase-needed": lazy(
        "This key has a passphrase. Enter the passphrase too. It is used once and not stored."
    ),
    "key-passphrase-wrong": lazy("The passphrase does not match this key."),
}

SSH = {
    "ssh-host-key-changed": lazy(
        "The host key of %(node)s has changed. Confirmed: %(old)s. Received now: %(new)s. The console sent "
        "nothing. If the machine was reinstalled, compare the new key on the machine itself and confirm it on the "
        "Connection page. Otherwise, someone may be intercepting the connection."
    ),
    "ssh-host-key-unconfirmed": lazy(
        "The host key of %(node)s has not been confirmed yet. Compare and confirm it on the Connection page."
    ),
    "ssh-key-refused": lazy(
        "%(node)s refused the login of %(user)s. Add the console's public key to authorized_keys on that machine."
    ),
    "ssh-no-key": lazy("The console has no SSH key for %(node)s. Set one on the Connection page."),
    "ssh-agent": lazy(
        "The console cannot log in to %(node)s, because the SSH agent does not respond or has no keys. Start the "
        "console with SSH_AUTH_SOCK set, and load a key with ssh-add."
    ),
}

FINDINGS = {
    "check-versions": lazy("%(pacemaker)s; libvirt %(libvirt)s"),
    "account-shell": lazy(
        "The login shell of %(user)s on %(node)s changes the arguments or the output of programs, so some checks "
        "and actions fail. Give the account the shell /bin/sh."
    ),
    "account-root": lazy(
        "The console logs in as root on %(node)s. To read the cluster, an account in the group haclient is enough."
    ),
    "account-in-haclient": lazy(
        "%(user)s is in the group haclient on %(node)s. Unless the cluster's access rules (ACLs) restrict it, this "
        "account can change the cluster, which is as good as root access."
    ),
    "account-plain": lazy("%(user)s is a regular account on %(node)s and is not in the group haclient."),
    "check-name-not-reported": lazy("%(node)s does not report its name in the cluster. Check the name yourself."),
    "check-name-differs": lazy(
        "This machine is named %(own)s in the cluster, not %(node)s. Use the node names of the cluster."
    ),
    "check-not-members": lazy(
        "Not in this cluster: %(nodes)s. Use the node names of the cluster, and only nodes of one cluster."
    ),
    "check-nodes-left-out": lazy(
        "The cluster also has these nodes: %(nodes)s. Add them under Nodes, so that the console can connect to any "
        "node."
    ),
    "check-no-quorum": lazy(
        "%(node)s belongs to a part of the cluster without quorum. The console does not use its data."
    ),
    "check-guests": ngettext_lazy(
        "%(count)s virtual machine is defined on this node",
        "%(count)s virtual machines are defined on this node",
        "count",
    ),
    "check-migration-works": lazy("Live migrations can connect to %(nodes)s."),
    "check-migration-fails": lazy("Live migrations cannot connect to %(nodes)s. %(cause)s"),
    "check-migration-not-allowed": lazy(
        "The account may not run virsh as root on %(node)s, so live migrations were not tested. The script for a node "
        "tests them over SSH. In Help, see Live migrations under Pacemaker clusters."
    ),
    "migration-transport-unknown": lazy("%(transport)s is no transport for live migrations. Choose ssh, tls or tcp."),
    "tests-too-slow": lazy("The machines did not respond within %(seconds)s. Check the network, then test again."),
    "needs-no-connection": lazy("A simulated cluster needs no connection."),
    "tags-need-uuid": lazy("The console cannot keep tags for this virtual machine, because its UUID is unknown."),
    "cluster-read-only": lazy(
        "The console has read-only access to this cluster. An administrator of the console can allow actions on "
        "the Connection page."
    ),
}

SENTENCES = Sentences({**OPTIONS, **CREDENTIALS, **PASSWORDS, **KEYS, **SSH, **FINDINGS})
