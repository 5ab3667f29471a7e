# Both sides of a replication, for the printed commands. Each change and each question is written as a line.
# The stubs refuse the states that the cmdlets of Hyper-V refuse, and ask where those ask.
$all = @{}
$unreachable = @()
$typed = 'yes'
foreach ($id in '1', '2', '3') {
    $both = @{ Id = $id; ReplicationState = 'Replicating'; Guest = 'answers'; Accepts = $true }
    $all["AMS $id"] = $both + @{ Site = 'AMS'; ComputerName = 'AMS-N1'; State = 'Running'; ReplicationMode = 'Primary' }
    $all["DR $id"] = $both + @{ Site = 'DR'; ComputerName = 'DR-N1'; State = 'Off'; ReplicationMode = 'Replica' }
}
function Write-Line($text) { [Console]::WriteLine($text) }
function Get-Partner($vm) { if ($vm.Site -eq 'AMS') { $all["DR $($vm.Id)"] } else { $all["AMS $($vm.Id)"] } }
function Read-Host($Prompt) { Write-Line 'ask'; $typed }
function Write-Warning($Message) { Write-Line "$Message" }
function Start-Sleep($Seconds) {
    foreach ($vm in $all.Values) {
        if ($vm.State -eq 'Stopping' -and $vm.Guest -ne 'hangs') { $vm.State = 'Off'; Write-Line "stop $($vm.Id)" }
    }
}

function Get-Cluster { @{ Name = $here } }
function Get-ClusterGroup([Parameter(Mandatory)]$VMId) {
    if (-not $all["$here $VMId"]) { throw 'No such role.' }
    @{ Id = $VMId; OwnerNode = @{ Name = "$here-N1" } }
}
filter Move-ClusterGroup($Node) { Write-Line "move $($_.Id) $Node" }
filter Start-ClusterGroup {
    $vm = $all["$here $($_.Id)"]
    $isReplica = $vm.ReplicationMode -eq 'Replica' -and $vm.ReplicationState -notlike 'FailedOver*'
    if ($isReplica -or $vm.ReplicationState -eq 'PreparedForFailover' -or $vm.LacksMemory) { throw 'Cannot start.' }
    if ($vm.State -eq 'Off') { $vm.State = 'Running'; Write-Line "start $($_.Id)" }
}

function Get-VM([Parameter(Mandatory)][string]$ComputerName, $Id, $Credential) {
    $site = $ComputerName.Split('-')[0]
    if ($site -ne $here -and $site -in $unreachable -and -not $Credential) { throw 'No access.' }
    if (-not $all["$site $Id"]) { throw 'No such machine.' }
    $all["$site $Id"]
}
function Get-VMReplication([Parameter(Mandatory)]$VM) {
    if ($VM.ReplicationMode -eq 'None') { throw 'Replication is not enabled.' }
    $primary, $replica = if ($VM.ReplicationMode -eq 'Primary') { $VM, (Get-Partner $VM) } else { (Get-Partner $VM), $VM }
    @{ TestVirtualMachine = $VM.Test; PrimaryServerName = $primary.ComputerName; CurrentReplicaServerName = $replica.ComputerName }
}
function Get-VMIntegrationService([Parameter(Mandatory)]$VM) {
    $status = if ($VM.State -eq 'Running' -and $VM.Guest -ne 'silent') { 'Ok' } else { 'NoContact' }
    @{ Id = "Microsoft:$($VM.Id)\84EAAE65-2F2E-45F5-9BB5-0E857DC8EB47"; Enabled = $true; PrimaryOperationalStatus = 'Ok' }
    @{ Id = "Microsoft:$($VM.Id)\9F8233AC-BE49-4C79-8EE3-E7E1985B2077"; Enabled = $VM.Guest -ne 'disabled'; PrimaryOperationalStatus = $status }
}

# Without a shutdown service, Stop-VM offers to turn the machine off. Enter and -Force accept that.
function Stop-VM($VM, [switch]$Force) {
    $isCut = $VM.Guest -in 'silent', 'disabled', 'vanishes' -or ($Force -and $VM.Guest -eq 'hangs')
    if (-not $isCut -and -not $Force -and $VM.Guest -ne 'answers') { throw 'The shutdown failed.' }
    $VM.State = 'Off'
    if ($isCut) { Write-Line "power cut $($VM.Id)" } else { Write-Line "stop $($VM.Id)" }
}
function Get-CimInstance([Parameter(Mandatory)]$ComputerName, [ValidateSet('root/virtualization/v2')]$Namespace, $Query) {
    if ($Query -notmatch "^SELECT \* FROM Msvm_ShutdownComponent WHERE SystemName = '(.+)'$") { throw 'Invalid query.' }
    Get-VM -ComputerName $ComputerName -Id $Matches[1] | Where-Object { $_.State -ne 'Off' -and $_.Guest -notin 'disabled', 'vanishes' }
}
filter Invoke-CimMethod([ValidateSet('InitiateShutdown')]$MethodName, $Arguments) {
    if ($_.Guest -eq 'silent') { return @{ ReturnValue = 32780 } }
    if ($_.Guest -eq 'locked' -and -not $Arguments.Force) { return @{ ReturnValue = 32781 } }
    if ($_.State -eq 'Stopping') { return @{ ReturnValue = 32782 } }
    $_.State = 'Stopping'
    @{ ReturnValue = 0 }
}

# Hyper-V does not look at the primary when a replica fails over.
function Start-VMFailover {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')] param([Parameter(Mandatory)]$VM, [switch]$Prepare)
    $mode, $states = if ($Prepare) { 'Primary', @('Replicating') }
    else { 'Replica', @('Replicating', 'Resynchronizing', 'Suspended', 'WaitingForUpdateCompletion') }
    if ($VM.ReplicationMode -ne $mode) { throw 'Wrong replication mode.' }
    if ($VM.ReplicationState -notin $states -or $VM.NeverReplicated) { throw 'Wrong replication state.' }
    if ($VM.State -ne 'Off') { throw 'Wrong state.' }
    if ($VM.Test) { throw 'A test failover is in progress.' }
    if (-not $PSCmdlet.ShouldProcess($VM.Id)) { return }
    $VM.ReplicationState = if ($Prepare) { 'PreparedForFailover' } else { 'FailedOverWaitingCompletion' }
    if ($Prepare) { Write-Line "prepare $($VM.Id)" } else { Write-Line "fail over $($VM.Id)" }
}
function Complete-VMFailover {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')] param([Parameter(Mandatory)]$VM)
    if (-not $PSCmdlet.ShouldProcess($VM.Id)) { return }
    if ($VM.ReplicationMode -ne 'Replica') { throw 'Wrong replication mode.' }
    if ($VM.ReplicationState -ne 'FailedOverWaitingCompletion') { throw 'Wrong replication state.' }
    $VM.ReplicationState = 'FailedOver'
    Write-Line "complete $($VM.Id)"
}
function Set-VMReplication {
    [CmdletBinding(SupportsShouldProcess)] param([Parameter(Mandatory)]$VM, [Parameter(Mandatory)][switch]$Reverse)
    $old = Get-Partner $VM
    if ($VM.ReplicationMode -ne 'Replica') { throw 'Wrong replication mode.' }
    if ($VM.ReplicationState -notlike 'FailedOver*') { throw 'Wrong replication state.' }
    if (-not $old.Accepts -or $old.State -ne 'Off') { throw 'The other side refuses.' }
    $VM.ReplicationMode, $VM.ReplicationState = 'Primary', 'Replicating'
    $old.ReplicationMode, $old.ReplicationState = 'Replica', 'Replicating'
    Write-Line "reverse $($VM.Id)"
}
