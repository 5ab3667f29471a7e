"""Functions of a role that check the paths of a cmdlet, and then call it.

An endpoint hides the file system from the cmdlets that a client calls, but not from those that a function calls.
"""

from collections.abc import Mapping, Sequence
from typing import Any

PATH = r"""(C:\\ClusterStorage|[D-Zd-z]:)(\\[^\\/:*?"<>|\x00-\x1f]*[^\\/:*?"<>|\x00-\x1f. ])+\z"""
PATTERNS: Mapping[str, str] = {"Path": PATH, "VHDPath": PATH, "FileShareWitness": r"\\\\.+"}
"""By parameter: the paths that it may get."""
PATH_CMDLETS: Mapping[str, str] = {
    "Add-VMDvdDrive": "Hyper-V",
    "Add-VMHardDiskDrive": "Hyper-V",
    "New-VHD": "Hyper-V",
    "New-VM": "Hyper-V",
    "Resize-VHD": "Hyper-V",
    "Set-ClusterQuorum": "FailoverClusters",
    "Set-VMDvdDrive": "Hyper-V",
}
"""With their modules. Not New-SmbShare: it passes its path to WMI as a text, and the role checks that. It is a function
itself, so it could replace a guard of the same name."""
TYPES: Mapping[type, str] = {bool: "switch", int: "long", str: "string"}
GUARD = r"""@{
    Name = '%(cmdlet)s'
    ScriptBlock = {
        [CmdletBinding(SupportsShouldProcess = $true)]
        param(%(parameters)s)
        process {
            $ErrorActionPreference = 'Stop'
            %(module)s\%(cmdlet)s @PSBoundParameters
        }
    }
}"""


def path_guard(cmdlet: str, parameters: Mapping[str, Sequence[Any]]) -> str:
    """Return the definition of the function. `parameters` has example values, and none for the piped object."""
    declared = ",\n            ".join(_declaration(name, values) for name, values in sorted(parameters.items()))
    return GUARD % {"cmdlet": cmdlet, "module": PATH_CMDLETS[cmdlet], "parameters": declared}


def _declaration(name: str, values: Sequence[Any]) -> str:
    if not values:
        return f"[Parameter(ValueFromPipeline = $true)]${name}"
    if name in PATTERNS:
        optional = "?" if None in values else ""
        return f"[ValidatePattern('^({PATTERNS[name]}){optional}$')][string]${name}"
    return f"[{TYPES[type(values[0])]}]${name}"
