"""Why a Windows cluster or one of its nodes cannot be read, and what to do."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

CONNECTION = {
    "windows-option-invalid": lazy(
        "The option %(option)s of this cluster has the invalid value “%(value)s”. Correct it on the Connection page."
    ),
    "windows-name-unknown": lazy(
        "The name %(host)s of %(node)s is not known on the console's server. Add it to DNS, or give the node "
        "another address."
    ),
    "windows-winrm-stopped": lazy(
        "%(node)s refuses connections on port %(port)s of %(host)s. The WinRM service is stopped, or has no listener "
        "on this port. On the node, run Start-Service WinRM, then winrm enumerate winrm/config/listener."
    ),
    "windows-no-response": lazy(
        "%(node)s does not respond on port %(port)s of %(host)s. Check that the server runs, and that no firewall "
        "blocks the port."
    ),
    "windows-not-winrm": lazy(
        "Port %(port)s of %(node)s responds with the HTTP status %(status)s, and not like WinRM. Check the port, and "
        "whether it uses HTTP or HTTPS."
    ),
    "windows-connection-lost": lazy("The connection to %(node)s was lost. Check that the node runs, and its network."),
    "windows-too-many-sessions-of-endpoint": lazy(
        "The quota %(quota)s of the JEA endpoint is reached on %(node)s. Wait five minutes, or raise it in %(path)s "
        "and restart WinRM."
    ),
    "windows-too-many-sessions": lazy(
        "%(user)s has reached a limit for sessions on %(node)s. Wait five minutes, or raise MaxShellsPerUser in the "
        "settings of WinRM."
    ),
}

CERTIFICATES = {
    "windows-tls-failed": lazy(
        "No encrypted connection to port %(port)s of %(node)s is possible. Check that the port uses HTTPS with TLS 1.2 "
        "or later."
    ),
    "windows-certificate-untrusted": lazy(
        "No known authority has signed the certificate of %(node)s. Compare its fingerprint with that on the node, "
        "and confirm it."
    ),
    "windows-certificate-expired": lazy(
        "The certificate of %(node)s has expired, or is not valid yet. Renew it, and assign it to the HTTPS listener "
        "of WinRM."
    ),
    "windows-certificate-other-name": lazy(
        "The certificate of %(node)s is not for the name %(host)s. Use a name that the certificate contains, or "
        "confirm its fingerprint."
    ),
    "windows-certificate-changed": lazy(
        "The certificate of %(node)s has changed. The console sent nothing. If it was renewed, compare the new one on "
        "the node and confirm it on the Connection page. Otherwise, someone may be intercepting the connection."
    ),
}

ACCOUNT = {
    "windows-password-refused": lazy(
        "Windows refused the account %(user)s. Probably the password is wrong or has expired, or the account is "
        "locked. Nodes also refuse while they start, without trust in the domain, with NTLM turned off, or if the "
        "token filter restricts a local account. Members of Protected Users cannot use NTLM, and need Kerberos. To "
        "avoid a lockout, the console waits at least an hour. To try sooner, enter the password again."
    ),
    "windows-refuses-after-restart": lazy(
        "%(node)s has restarted, but the console cannot sign in there. Correct this before you restart another node. "
        "%(why)s"
    ),
    "windows-logon-refused": lazy(
        "%(name)s refused the logon of %(user)s, so data from there may be outdated. This is usual for a few minutes "
        "after a restart, and the console tries again. If it lasts, check the trust in the domain "
        "(Test-ComputerSecureChannel), whether NTLM is turned off, the token filter for local accounts "
        "(LocalAccountTokenFilterPolicy), and the password. Members of Protected Users cannot use NTLM, and need "
        "Kerberos."
    ),
    "windows-method-not-offered": lazy(
        "WinRM on %(node)s accepts neither NTLM nor Kerberos. Allow Negotiate in the settings of its service."
    ),
    "windows-access-denied": lazy(
        "%(user)s may not open a session on %(node)s. Add the account to a group of the JEA endpoint, or without an "
        "endpoint to the group Remote Management Users on the node."
    ),
    "windows-right-missing": lazy(
        "%(user)s lacks a right on %(node)s. The test on the Connection page names it. Windows says: %(reason)s"
    ),
    "windows-kerberos-not-installed": lazy(
        "Kerberos is not installed on the console's server. Install gcc and libkrb5-dev, then the Python package "
        "pypsrp[kerberos] in the console's environment, and restart the console. Or use NTLM."
    ),
    "windows-kerberos-name-unknown": lazy(
        "The domain does not know %(node)s by the name %(host)s. Kerberos needs the full DNS name of the node, not an "
        "IP address or an alias."
    ),
    "windows-kerberos-ticket-refused": lazy(
        "The domain accepted the password, but %(node)s refused the Kerberos ticket. Check that the name %(host)s "
        "belongs to this node, that its clock is correct, and that the account may sign in to it."
    ),
    "windows-kerberos-failed": lazy(
        "Kerberos failed for %(node)s. On the console's server, check /etc/krb5.conf, the clock, and the connection "
        "to a domain controller."
    ),
}

POWERSHELL = {
    "windows-pypsrp-changed": lazy(
        "The console does not connect, because it cannot check certificates and logons with the installed version of "
        "pypsrp (%(reason)s). Install an earlier version of pypsrp, or upgrade the console."
    ),
    "windows-powershell-old": lazy(
        "%(node)s has Windows PowerShell %(version)s, and the console needs 5.1. Install Windows Management Framework "
        "5.1 (KB3191564) on the node."
    ),
    "windows-endpoint-missing": lazy(
        "%(node)s has no PowerShell endpoint %(endpoint)s. Run install.ps1 of the endpoint on the node, or connect "
        "without an endpoint."
    ),
    "windows-module-old": lazy("The JEA endpoint on %(node)s is too old for this console. Install the endpoint again."),
    "windows-module-refused": lazy(
        "PowerShell on %(node)s does not load the console's module (%(reason)s). A policy may forbid scripts. Install "
        "the JEA endpoint instead."
    ),
    "windows-command-missing": lazy(
        "%(node)s does not have the command %(command)s. Install the PowerShell modules for Failover Clustering and "
        "Hyper-V on the node, and the JEA endpoint again if you use one."
    ),
    "windows-cluster-service-stopped": lazy(
        "The Cluster service does not run on %(node)s. Start it with Start-Service ClusSvc, or use another node."
    ),
    "windows-call-refused": lazy("%(node)s refused a request of the console: %(reason)s"),
    "windows-call-too-slow": lazy(
        "%(node)s did not complete a request within %(seconds)s. A failed disk or another node may delay it."
    ),
    "windows-reply-unreadable": lazy(
        "The console cannot read a reply of %(node)s. If this lasts, run the test on the Connection page."
    ),
}

OBSERVING = {
    "windows-still-reading": lazy("The console is still reading the cluster."),
    "windows-all-read": lazy("The cluster and all its running nodes were read."),
    "windows-no-node-responds": lazy("No node of the cluster responds. Check the network and the servers."),
    "windows-no-node-usable": lazy("The cluster cannot be read from any node. %(why)s"),
    "windows-node-in-other-cluster": lazy(  # in stored outages
        "%(node)s is a member of another cluster. Correct or remove its address on the Connection page."
    ),
    "windows-node-without-address": lazy("The console has no address for %(node)s. Add one on the Connection page."),
    "windows-read-incomplete": lazy("%(node)s could not read everything: %(reason)s"),  # in stored outages
    "windows-storage-outdated": lazy("The data of disks and volumes may be outdated. %(why)s"),
    "windows-machines-outdated": lazy("The data of virtual machines may be outdated. %(why)s"),
    "windows-settings-outdated": lazy("Some settings of the cluster and its roles may be outdated. %(why)s"),
    "windows-node-outdated": lazy("The events of %(node)s and the details of its machines may be outdated. %(why)s"),
}

SENTENCES = Sentences({**CONNECTION, **CERTIFICATES, **ACCOUNT, **POWERSHELL, **OBSERVING})
