# Nodes.

Register-Enumeration ClusterNodeState @{ Unknown = -1; Up = 0; Down = 1; Paused = 2; Joining = 3 } -Words @{
    isolated = 'Down'
    quarantined = 'Down'
}
Register-Enumeration ClusterNodeDrainStatus @{ NotInitiated = 0; InProgress = 1; Completed = 2; Failed = 3 } -Words @{
    none = 'NotInitiated'
    draining = 'InProgress'
    drained = 'Completed'
}
Register-Enumeration ClusterNodeStatusInformation @{
    Normal = 0; Isolated = 1; Quarantined = 2; DrainInProgress = 4; DrainCompleted = 8; DrainFailed = 16
    AvoidPlacement = 32; Unknown = [int]::MinValue
} -Words @{ none = 'Normal'; draining = 'DrainInProgress'; drained = 'DrainCompleted'; failed = 'DrainFailed' }

function Get-NodeStatus($Node) {
    if ('isolated', 'quarantined', 'unknown' -contains $Node.Data.state) { $Node.Data.state } else { $Node.Data.drain }
}

# The node that owns an object, or to which it belongs.
function Find-NodeOf($Item) {
    $fields = ([pscustomobject]$Item.Data).psobject.Properties.Name
    $field = @('owner', 'node' | Where-Object { $fields -contains $_ })[0]
    if (-not $field) { throw New-Failure 'wrong-object' "$Item is a $($Item.Kind), which has no node." '' "$Item" }
    Find-Item node $Item.Cluster | Where-Object { $_.Key -ceq $Item.Data.$field }
}

function Set-NodeWeight($Node, $Value) {
    if ($Value -is [bool]) { $Value = [int]$Value }
    Request-Action $Node set-vote @{ assigned_vote = "$Value" }
}

function Get-NodeState($Node) {
    if ($Node.Data.paused -and $Node.Data.state -eq 'up') { 'paused' } else { $Node.Data.state }
}

Register-Kind node @{
    Type = 'Microsoft.FailoverClusters.PowerShell.ClusterNode'
    List = 'nodes'
    Show = 'Name', 'State', 'DrainStatus', 'NodeWeight'
    From = @{ '*' = { Find-NodeOf @args } }
    Properties = [ordered]@{
        State = @{ Get = { Get-NodeState @args }; Enum = 'ClusterNodeState'; IsPlain = $true }
        DrainStatus = @{ Field = 'drain'; Enum = 'ClusterNodeDrainStatus'; IsPlain = $true }
        NodeWeight = @{ Field = 'assigned_vote'; Set = { Set-NodeWeight @args }; IsPlain = $true }
        DynamicWeight = @{ Field = 'current_vote'; IsPlain = $true }
        NodeName = @{ Field = 'name' }
        StatusInformation = @{ Get = { Get-NodeStatus @args }; Enum = 'ClusterNodeStatusInformation' }
        Model = @{ Field = 'hardware' }
    }
    Missing = -split '
        BuildNumber CSDVersion Description DetectedCloudPlatform DrainErrorCode DrainTarget FailbackErrorCode
        FailbackStatus FaultDomain MajorVersion Manufacturer MinorVersion NeedsPreventQuorum NodeHighestVersion
        NodeInstanceID NodeLowestVersion SerialNumber Type UniqueID'
}
