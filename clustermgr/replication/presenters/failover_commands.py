"""The PowerShell commands of a real failover. People run them, never the console.

A printed page gets old, so the commands look up node and state when they run. Each step is one statement that asks
once, continues past a machine that fails, and can be repeated. Machines are found by GUID, because cmdlets take names
for patterns.
"""

from collections.abc import Iterable
from textwrap import indent

from clusters.presenters.as_command.quoting import powershell_word

INVOKE_STEP = """function Invoke-Step($side, $question, $work, $list = $machines) {
    if (-not $isOn[$side]) { throw "Run this step on the $side cluster." }
    if ($question -and $ConfirmPreference -ne 'None') {
        $answer = Read-Host "$question Machines: $($list.Count). Type yes to continue"
        if ($answer -ne 'yes') { throw 'Nothing was changed.' }
    }
    $failures = @()
    foreach ($machine in $list) {
        try { $vm = Find-Machine $machine; & $work } catch { $failures += "$($machine.Name): $_" }
    }
    foreach ($failure in $failures) { Write-Warning $failure }
    if ($failures) { throw "This step failed for $($failures.Count) of $($list.Count) machines." }
}"""
FIND = """function Find-Machine($machine) {
    $role = Get-ClusterGroup -VMId $machine.Id
    Get-VM -ComputerName $role.OwnerNode.Name -Id $machine.Id
}
function Find-OtherSide($vm) {
    $link = @(Get-VMReplication -VM $vm)[0]
    $server = $link.PrimaryServerName
    if ($vm.ReplicationMode -eq 'Primary') { $server = $link.CurrentReplicaServerName }
    try { Get-VM -ComputerName $server -Id $vm.Id @otherSide }
    catch { throw "The machine cannot be read on $server. $_" }
}"""
# The name of the shutdown service depends on the language of the server, so it is found by its id.
CHECKS = """function Test-FailedOver($vm) {
    $vm.ReplicationMode -eq 'Primary' -or $vm.ReplicationState -like 'FailedOver*'
}
function Assert-NoTest($replica) {
    if ((Get-VMReplication -VM $replica).TestVirtualMachine | Where-Object { $_ }) {
        throw 'Stop the test failover first.'
    }
}
function Assert-Ready($primary, $replica) {
    $isSent = $primary.ReplicationState -eq 'PreparedForFailover' -or $replica.ReplicationMode -eq 'Primary'
    if ($isSent -and $primary.State -eq 'Off') { return }
    $found = "$($primary.ReplicationMode) $($primary.ReplicationState)"
    $found += ", $($replica.ReplicationMode) $($replica.ReplicationState)"
    if ($found -ne 'Primary Replicating, Replica Replicating') {
        throw "Both sides must be replicating, but they are: $found."
    }
    Assert-NoTest $replica
    if ($primary.State -eq 'Off') { return }
    $service = Get-VMIntegrationService -VM $primary | Where-Object { $_.Id -like '*9F8233AC-*' }
    if (-not $service.Enabled -or $service.PrimaryOperationalStatus -ne 'Ok') {
        throw 'The shutdown service does not answer. Sign in to the guest, and shut it down.'
    }
}
function Assert-PrimaryStopped($replica) {
    if ($replica.ReplicationMode -eq 'Primary') { return }
    $primary = Find-OtherSide $replica
    $cannotStart = $primary.ReplicationState -in 'PreparedForFailover', 'WaitingForInitialReplication'
    if ($primary.State -ne 'Off' -or -not $cannotStart) {
        throw 'The primary runs or can still start. Shut it down, and send the last changes.'
    }
}"""

# Not Stop-VM: if the guest does not answer, it offers to turn the machine off, and Enter accepts that.
# The results are: 0 done, 4096 started, 32782 a shutdown is already in progress.
SHUT_DOWN = """if ($vm.State -eq 'Off') { return }
$query = "SELECT * FROM Msvm_ShutdownComponent WHERE SystemName = '$($vm.Id)'"
$place = @{ ComputerName = $vm.ComputerName; Namespace = 'root/virtualization/v2' }
$request = @{ Force = $false; Reason = 'Planned failover' }
$result = Get-CimInstance @place -Query $query |
    Invoke-CimMethod -MethodName InitiateShutdown -Arguments $request
if ($result.ReturnValue -notin 0, 4096, 32782) {
    throw 'The guest refuses or does not answer. Sign in to the guest, and shut it down.'
}
for ($seconds = 0; (Find-Machine $machine).State -ne 'Off'; $seconds += 2) {
    if ($seconds -ge 600) { throw 'The guest has not shut down within 10 minutes.' }
    Start-Sleep -Seconds 2
}"""
SEND = """if ($vm.ReplicationMode -eq 'Replica' -and $vm.State -eq 'Off') { return }
if ($vm.ReplicationMode -ne 'Primary') { throw 'The machine is not a primary.' }
if ($vm.ReplicationState -ne 'PreparedForFailover') { Start-VMFailover -VM $vm -Prepare -Confirm:$false }"""
FAIL_OVER = """if (Test-FailedOver $vm) { return }
Assert-NoTest $vm
Start-VMFailover -VM $vm -Confirm:$false"""
REVERSE = "if ($vm.ReplicationMode -ne 'Primary') { Set-VMReplication -VM $vm -Reverse -Confirm:$false }"
START = """if (-not $machine.Start) { Write-Warning "$($machine.Name) stays off."; return }
$role = Get-ClusterGroup -VMId $machine.Id
if ($vm.State -eq 'Off' -and $machine.Node -and $machine.Node -ne $role.OwnerNode.Name) {
    try { $role | Move-ClusterGroup -Node $machine.Node } catch { Write-Warning $_ }
}
$role | Start-ClusterGroup"""
COMPLETE = """if ($vm.ReplicationState -ne 'FailedOverWaitingCompletion') { return }
if ($machine.Start -and $vm.State -ne 'Running') { throw 'The machine is not running. Its recovery points stay.' }
Complete-VMFailover -VM $vm -Confirm:$false"""
HAS_FAILED_OVER = "if (-not (Test-FailedOver $vm)) { throw 'The machine has not failed over.' }"
PRIMARY_STOPPED = "Assert-PrimaryStopped $vm"


def _step(side: str, question: str, *lines: str) -> str:
    body = indent("\n".join(lines), "    ")
    return f"Invoke-Step {side} '{question}' {{\n{body}\n}}"


def _one_statement(*statements: str) -> str:
    """Return a block that ends at its first error. Statements that are pasted one by one would all run."""
    body = indent("\n".join(statements), "    ")
    return f"& {{\n{body}\n}}"


COMMANDS = {
    "check": _step("replica", "", "Assert-Ready (Find-OtherSide $vm) $vm"),
    "shut-down": _one_statement(
        _step("primary", "", "Assert-Ready $vm (Find-OtherSide $vm)"),
        _step("primary", "Shut down the primaries?", SHUT_DOWN) + " $machines[($machines.Count - 1)..0]",
    ),
    "send": _step("primary", "Send the last changes?", SEND),
    "planned-fail-over": _step("replica", "Fail over to the replicas?", PRIMARY_STOPPED, FAIL_OVER),
    "reverse": _step("replica", "Reverse the replication?", HAS_FAILED_OVER, PRIMARY_STOPPED, REVERSE),
    "planned-start": _step("replica", "Start the machines?", HAS_FAILED_OVER, PRIMARY_STOPPED, START),
    "fail-over": _step("replica", "Are the primaries off, and do you want to fail over?", FAIL_OVER),
    "start": _step("replica", "Are the primaries off, and do you want to start the replicas?", HAS_FAILED_OVER, START),
    "complete": _step("replica", "Delete the other recovery points?", HAS_FAILED_OVER, COMPLETE),
}


def machine_line(name: str, guid: str, node: str, *, starts: bool) -> str:
    start = "$true" if starts else "$false"
    return f"    @{{ Name = {_text(name)}; Id = {_text(guid)}\n       Node = {_text(node)}; Start = {start} }}"


def preparation(primary: str | None, replica: str | None, machine_lines: Iterable[str]) -> str:
    """Return what all steps need. The name of one of the two clusters may be unknown."""
    return "\n".join((
        "$ErrorActionPreference = 'Stop'",
        "$cluster = (Get-Cluster).Name",
        f"$isOn = @{{ primary = {_is_on(primary, replica)}; replica = {_is_on(replica, primary)} }}",
        "$machines = @(", *machine_lines, ")",
        "$otherSide = @{}",
        INVOKE_STEP, FIND, CHECKS,
    ))  # fmt: skip


def _is_on(cluster: str | None, other: str | None) -> str:
    return f"$cluster -eq {_text(cluster)}" if cluster else f"$cluster -ne {_text(other or '')}"


def _text(text: str) -> str:
    """In an expression, a word without quotes would be run as a command."""
    word = powershell_word(text)
    return f"'{word}'" if word == text else word
