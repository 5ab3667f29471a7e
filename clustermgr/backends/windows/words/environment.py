"""What follows from the environment of a Windows cluster, and delegation."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

ENVIRONMENT = {
    "windows-language-constrained": lazy(
        "PowerShell on %(node)s runs the console's module in constrained language mode, in which it cannot work. App "
        "Control or AppLocker causes this, as on Azure Local. Sign the files of the JEA endpoint, allow the signer in "
        "a supplemental policy, and install and use that endpoint. An unsigned endpoint does not help."
    ),
    "windows-azure-local": lazy(
        "This cluster runs Azure Local, which supports only its own updates. The console therefore starts neither "
        "Windows Update nor Cluster-Aware Updating. Use Azure Update Manager or Start-SolutionUpdate."
    ),
    "windows-may-be-azure-local": lazy(
        "The console starts no updates, because this cluster may run Azure Local, which supports only its own. No "
        "node has reported its edition, and Azure Local uses the same kind of storage. Install the current JEA "
        "endpoint. Without an endpoint, give the account Remote Enable for the WMI namespace root\\cimv2."
    ),
    "check-edition-name": lazy("Edition: %(edition)s"),
    "check-edition-unknown": lazy(
        "A node does not report its edition, so the console may not recognize Azure Local, where Windows Update must "
        "not be used. Install the JEA endpoint again. Without an endpoint, give the account Remote Enable for the WMI "
        "namespace root\\cimv2."
    ),
    "check-in-domain": lazy("in a domain"),
    "check-workgroup": lazy(
        "The nodes are in a workgroup. Use NTLM, and a local account with the same password on every node. Windows "
        "refuses a local administrator unless LocalAccountTokenFilterPolicy is 1. Write the JEA endpoint with local "
        "groups ('.\\Readers') and without --account. Live migration needs Windows Server 2025."
    ),
    "check-english": lazy("in English"),
    "check-other-language": lazy(
        "The language of Windows is %(language)s. Its errors and some events appear in that language. The console "
        "may not recognize why a migration has failed, and Windows may refuse to create its validation report."
    ),
    "check-vmm-not-found": lazy("no sign of it"),
    "check-vmm-found": lazy(
        "Virtual Machine Manager manages virtual machines in this cluster. The console accepts the name of a machine "
        "for its role, and keeps the mark #CLUSTER-INVARIANT# in its notes. Virtual Machine Manager sees changes "
        "only after a refresh, and may move machines back. Create and delete its machines there."
    ),
    "hyperv-managed-by-vmm": lazy(
        "Virtual Machine Manager manages this virtual machine. Refresh the machine there after a change."
    ),
    "hyperv-vmm-notes-unread": lazy(
        "The console cannot read the current notes, so a change could remove the mark of Virtual Machine Manager. "
        "Change the description there."
    ),
    "check-added-already": lazy(
        "This cluster is already in the console as %(name)s. Each entry reads the nodes and sends alerts. The "
        "protections, approvals and patching runs of one do not hold back the other. Keep only one entry."
    ),
}

DELEGATION = {
    "second-hop-refused": lazy(
        "%(why)s The live migration may need a second hop to other servers. Give the JEA endpoint a gMSA, or without "
        "an endpoint, change the delegation on the Connection page."
    ),
    "windows-start-on-node": lazy(
        "%(why)s In a remote session, this start may need a second hop. Sign in to %(node)s as an administrator, and "
        "run: %(cmdlet)s"
    ),
    "windows-force-quorum-on-node": lazy(
        "%(why)s The Cluster service on %(node)s is stopped. In a remote session, forcing quorum may need a second "
        "hop. Make sure that the cluster runs on no other node. Then sign in to %(node)s as an administrator, and "
        "run: %(cmdlet)s"
    ),
    "delegation-not-with-endpoint": lazy(
        "The JEA endpoint runs commands under its own account, so delegation has no effect. Write the endpoint with "
        "--account, or connect without it."
    ),
    "delegation-needs-kerberos": lazy("The console logs on with NTLM. First change the authentication to Kerberos."),
    "delegation-needs-https": lazy(
        "The console sends the password only to nodes with a checked certificate. First change the protocol to HTTPS."
    ),
    "windows-credssp-failed": lazy(
        "CredSSP with %(node)s failed before the password was sent. Install the updates of Windows on "
        "the node, or turn off delegation on the Connection page."
    ),
}

SENTENCES = Sentences({**ENVIRONMENT, **DELEGATION})
