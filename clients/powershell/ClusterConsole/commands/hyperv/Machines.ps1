# Machines, their hosts and their checkpoints, as in the module Hyper-V.

function Get-ConVM {
    <#
    .SYNOPSIS
    Returns the virtual machines of nodes, also those outside the cluster.
    .DESCRIPTION
    As in Hyper-V, it looks on this computer unless you add -ComputerName. -Cluster looks on all nodes. If this computer
    is not a node, an exact name or id is searched in the selected clusters.
    .PARAMETER Name
    Names, patterns, or the groups or resources of machines.
    .PARAMETER ComputerName
    Nodes. The name of a cluster means only its current host.
    .EXAMPLE
    Get-ConVM -ComputerName AMS-HV01 -Cluster amsterdam | Where-Object State -eq Running
    .EXAMPLE
    Get-ConClusterGroup WEB* -Cluster amsterdam | Get-ConVM
    #>
    [CmdletBinding(PositionalBinding = $false)]
    param(
        [Parameter(Position = 0, ValueFromPipeline)][Alias('VMName', 'ClusterObject')][ValidateNotNullOrEmpty()]
        [object[]]$Name = '*',
        [guid]$Id,
        [Alias('CimSession')][ValidateNotNullOrEmpty()][object[]]$ComputerName,
        [string[]]$Cluster
    )
    dynamicparam { New-Parameter -Without InputObject, Cluster }
    process {
        $machines = if ($PSBoundParameters.ContainsKey('Id')) { $Id } else { $Name }
        Read-Machine $PSCmdlet $PSBoundParameters $machines { $args[0] }
    }
}

function Get-ConVMHost {
    <#
    .SYNOPSIS
    Returns the processors and the memory of nodes.
    .PARAMETER ComputerName
    Nodes. Without them: this computer, or all nodes of -Cluster.
    .EXAMPLE
    Get-ConVMHost AMS-HV01 -Cluster amsterdam
    #>
    [CmdletBinding(PositionalBinding = $false)]
    param(
        [Parameter(Position = 0, ValueFromPipeline)][Alias('CimSession')][ValidateNotNullOrEmpty()]
        [object[]]$ComputerName
    )
    dynamicparam { New-Parameter -Without InputObject }
    process {
        Invoke-Guarded $PSCmdlet $PSBoundParameters {
            foreach ($place in Get-MachinePlace $Bound $failures $false) {
                if ($place.Kind -eq 'vm-host') {
                    $place
                } else {
                    Get-MachinePlace @{ ComputerName = @(Find-Item node $place) } $failures $false
                }
            }
        }
    }
}

function Select-NamedPart($Machine, $Parts, [string[]]$Names, [string]$What) {
    if (-not $Names) { return $Parts }
    foreach ($name in $Names) {
        if ($Parts.Name -contains $name -or (Test-Pattern $name)) { continue }
        throw New-Failure "no-such-$What" "$Machine has no $What $name." '' $name
    }
    $Parts | Where-Object { Test-Name $_.Name $Names }
}

function Get-ConVMSnapshot {
    <#
    .SYNOPSIS
    Returns the checkpoints of virtual machines.
    .PARAMETER VMName
    Names, patterns or machines.
    .PARAMETER ComputerName
    The nodes to look on. See Get-ConVM.
    .PARAMETER Name
    The name of a checkpoint, or a pattern.
    .PARAMETER SnapshotType
    Only this type. Replica includes AppConsistentReplica and SyncedReplica.
    .EXAMPLE
    Get-ConVMSnapshot * -Cluster amsterdam | Where-Object CreationTime -lt (Get-Date).AddDays(-7)
    #>
    [CmdletBinding(PositionalBinding = $false)]
    param(
        [Parameter(Position = 0, ValueFromPipeline)][Alias('VM')][ValidateNotNullOrEmpty()][object[]]$VMName,
        [Alias('CimSession')][ValidateNotNullOrEmpty()][object[]]$ComputerName,
        [Parameter(Position = 1)][ValidateNotNullOrEmpty()][string]$Name,
        [ValidateSet('Standard', 'Recovery', 'Replica')][string]$SnapshotType,
        $Id,
        $ParentOf,
        $ChildOf,
        [switch]$AllowOldData
    )
    dynamicparam { New-Parameter -Without InputObject, AllowOldData }
    process {
        Deny-Parameter $PSCmdlet $PSBoundParameters Id, ParentOf, ChildOf 'Filter by Id or ParentSnapshotId.'
        Read-Machine $PSCmdlet $PSBoundParameters $VMName {
            param($Machine)
            Select-NamedPart $Machine @(Get-MachinePart $Machine vm-checkpoint checkpoints) $Bound['Name'] checkpoint |
                ForEach-Object { Select-ByParameter $_ $Bound SnapshotType }
        }
    }
}
