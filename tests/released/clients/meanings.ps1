# Prints the result of each script whose meaning differs between the released modules. test_meanings.py starts this.
param([string]$Cluster)
$ErrorActionPreference = 'Stop'
$results = [ordered]@{}
function Add-Result([string]$Name, [scriptblock]$Script) {
    $results[$Name] = try { "$(& $Script)" } catch { 'throws' }
}
function Get-FirstRole { Get-ConClusterGroup VM-0001 }

$null = New-Module FailoverClusters {
    function Get-ClusterGroup { 'real' }
    function Get-ClusterAccess { 'real' }
} | Import-Module
$null = Connect-ClusterConsole -Cluster $Cluster
$null = Invoke-ConClusterAction create-role -NewRole Print -RoleType generic-service -Runs Spooler
Add-Result 'assign a name' { (Get-ConClusterGroup Print).Name = 'label'; Get-ConClusterGroup Prin*, labe* }
Add-Result 'assign a priority' { (Get-FirstRole).Priority = 1000; (Get-FirstRole).Priority }
Add-Result 'assign a size' {
    $machine = Get-ConClusterVirtualMachine VM-0001
    $machine.MemoryAssigned = 8
    $machine.MemoryAssigned
}
Add-Result 'assign to an owner' { $role = Get-FirstRole; $role.OwnerNode.Name = 'label'; $role.OwnerNode }
Add-Result 'first column' { (Get-ConClusterNode HV01 | ConvertTo-Csv -WarningAction Ignore)[0].Split(',')[0] }
Add-Result 'missing property' { (Get-ConClusterNode HV01).BuildNumber }
Add-Result 'object and name' { (Get-FirstRole | Start-ConClusterGroup -Name VM-0002).Count }

$null = Connect-ClusterConsole -Cluster $Cluster -ReplaceFailoverClusters
Add-Result 'state as key' { @{ Up = 'OK' }[(Get-ConClusterNode HV01).State] }
Add-Result 'text of a state as key' { @{ Up = 'OK' }["$((Get-ClusterNode HV01).State)"] }
Add-Result 'state in JSON' { Get-ClusterNode HV01 | Select-Object State | ConvertTo-Json -Compress }
Add-Result 'former owner' {
    $was = Move-ClusterVirtualMachineRole VM-0002 -Node HV02
    $null = Move-ClusterVirtualMachineRole VM-0002 -Node HV03
    $was.OwnerNode
}
Add-Result 'core group' { Get-ConClusterGroup Cluster* }
Add-Result 'assign a state' { $node = Get-ClusterNode HV01; $node.State = 'Down'; $node.State }
Add-Result 'name with module' { FailoverClusters\Get-ClusterGroup VM-0001 }
Add-Result 'other command' { Get-ClusterAccess }
Add-Result 'own function' { function Get-VMHost { 'own' }; Get-VMHost HV01 }
Add-Result 'own function with a released name' { function Get-ClusterNode { 'own' }; Get-ClusterNode HV01 }
$null = Connect-ClusterConsole
Add-Result 'no cluster chosen' { @(Get-Cluster).Count -gt 1 }
ConvertTo-Json $results -Compress
