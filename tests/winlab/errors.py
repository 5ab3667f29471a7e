"""The errors and warnings with which a node answers reads."""

from psrpcore.types import ErrorCategory

from tests.winlab.server.output import Error, binding_error, cluster_error, message

CIM = "Microsoft.Management.Infrastructure."
REMOTELY = (
    "If you are running Windows PowerShell remotely, note that some failover clustering cmdlets do not work remotely."
    " When possible, run the cmdlet locally and specify a remote computer as the target.",
    "Wenn Sie Windows PowerShell remote ausführen, funktionieren einige Failoverclustering-Cmdlets nicht.",
)


def remote_warning(german: bool) -> object:
    return message("Warning", REMOTELY[german])


def service_stopped(german: bool, command: str = "Get-Cluster") -> Error:
    text = (
        "The cluster service is not running.\r\nThere are no more endpoints available from the endpoint mapper",
        "Der Clusterdienst wird nicht ausgeführt.\r\nIn der Endpunktzuordnung sind keine weiteren Endpunkte verfügbar",
    )[german]
    error = cluster_error(command, 1753, text)
    error.error_id = error.error_id.replace(command, "ClusterEndpointNotRegistered", 1)
    error.category = ErrorCategory.ConnectionError
    return error


def cluster_denied(german: bool, command: str = "Get-Cluster") -> Error:
    text = (
        "You do not have administrative privileges on the cluster.\r\nAccess is denied",
        "Sie besitzen keine Administratorrechte für den Cluster.\r\nZugriff verweigert",
    )[german]
    return cluster_error(command, 5, text)


def hyperv_denied(german: bool) -> Error:
    text = (
        "You do not have the required permission to complete this task.",
        "Sie besitzen nicht die erforderliche Berechtigung für diese Aufgabe.",
    )[german]
    kind, category = "Microsoft.HyperV.PowerShell.", ErrorCategory.PermissionDenied
    error_id = f"AccessDenied,{kind}Commands.GetVMHost"
    return Error(text, error_id, category, "Get-VMHost", cause=f"{kind}VirtualizationException")


def log_denied(german: bool, log: str) -> Error:
    text = (
        f"Could not retrieve information about the {log} log. Error: Attempted to perform an unauthorized operation.",
        f"Informationen zum Protokoll {log} konnten nicht abgerufen werden. Fehler: Nicht autorisierter Vorgang.",
    )[german]
    error_id = "LogInfoUnavailable,Microsoft.PowerShell.Commands.GetWinEventCommand"
    return Error(text, error_id, command="Get-WinEvent", cause="System.Exception")


def wmi_denied(german: bool) -> Error:
    return _wmi(0x80041003, ("Access denied", "Zugriff verweigert")[german], ErrorCategory.PermissionDenied)


def wmi_failed(german: bool) -> Error:
    return _wmi(0x80041001, ("Generic failure", "Allgemeiner Fehler")[german], ErrorCategory.NotSpecified)


def no_service_process(german: bool) -> Error:
    text = ('Cannot find a process with the name "clussvc".', 'Es wurde kein Prozess "clussvc" gefunden.')[german]
    kind = "Microsoft.PowerShell.Commands."
    error_id = f"NoProcessFoundForGivenName,{kind}GetProcessCommand"
    return Error(
        text, error_id, ErrorCategory.ObjectNotFound, "Get-Process", "clussvc", f"{kind}ProcessCommandException"
    )


def of_module(error_id: str, text: str, target: str | None = None) -> Error:
    """Return an error of `Stop-WsfcCall`, whose texts are always English."""
    return Error(text, error_id, ErrorCategory.ResourceUnavailable, target=target, cause="System.Exception")


def unknown_command(name: str) -> Error:
    text = f"The term '{name}' is not recognized as the name of a cmdlet, function, script file, or operable program."
    return binding_error(name, "CommandNotFoundException", text)


def old_powershell(command: str) -> Error:
    """Before version 5, types have no `::new()`."""
    text = "Method invocation failed because [System.Collections.Generic.List`1] does not contain a method named 'new'."
    return Error(text, f"MethodNotFound,{command}", ErrorCategory.InvalidOperation)


def _wmi(code: int, text: str, category: ErrorCategory) -> Error:
    error_id = f"HRESULT 0x{code:08x},{CIM}CimCmdlets.GetCimInstanceCommand"
    return Error(text, error_id, category, "Get-CimInstance", cause=f"{CIM}CimException")
