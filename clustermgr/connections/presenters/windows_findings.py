"""The connection tests of Windows nodes: their titles, and the commands that help."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections.presenters.findings import Checks
from clusters.domain.messages import Message

TITLES = {
    "check-reach": lazy("Connection"),
    "check-certificate": lazy("Certificate"),
    "check-logon": lazy("Logon"),
    "check-powershell": lazy("PowerShell and the console's commands"),
    "check-cluster": lazy("Read the cluster"),
    "check-identity": lazy("Name and cluster of the node"),
    "check-hyper-v": lazy("Read virtual machines"),
    "check-logs": lazy("Read the event logs"),
    "check-clock": lazy("Clocks"),
    "check-edition": lazy("Edition of Windows"),
    "check-system-language": lazy("Language of Windows"),
    "check-domain": lazy("Domain or workgroup"),
    "check-vmm": lazy("Virtual Machine Manager"),
    "check-role": lazy("Rights for actions"),
    "check-added-once": lazy("Only one entry in the console"),
}
EXPLANATIONS = frozenset({"check-other-language"})
"""Messages of passed tests that get a paragraph."""
COMMANDS = {
    "check-winrm-stopped": "Start-Service WinRM; winrm enumerate winrm/config/listener",
    "check-https-missing": "winrm quickconfig -transport:https",
    "check-cluster-right-missing": "Grant-ClusterAccess -User {user} -ReadOnly",
    # By their numbers, because the names of these groups depend on the language of Windows.
    "check-hyper-v-right-missing": "Add-LocalGroupMember -SID S-1-5-32-578 -Member {user}",
    "check-logs-right-missing": "Add-LocalGroupMember -SID S-1-5-32-573 -Member {user}",
    "check-hyper-v-missing": "Install-WindowsFeature Hyper-V-PowerShell",
    "check-clock-fast": "w32tm /resync",
    "check-clock-slow": "w32tm /resync",
}
"""By message: the command that corrects the fault, in PowerShell on the node."""
QUOTES = str.maketrans({quote: quote * 2 for quote in "'‘’‚‛"})  # PowerShell ends a text at each of them


def _command(message: Message) -> str:
    user = dict(message.params).get("user", "").translate(QUOTES)
    return COMMANDS.get(message.code, "").format(user=f"'{user}'")


CHECKS = Checks(TITLES, _command, uses_powershell=True, explanations=EXPLANATIONS)
