# Resources, their types and their dependencies.

Register-Enumeration ClusterResourceState @{
    Unknown = -1; Inherited = 0; Initializing = 1; Online = 2; Offline = 3; Failed = 4
    Pending = 128; OnlinePending = 129; OfflinePending = 130
}

$ResourceTypeNames = @{ disk = 'Physical Disk'; 'ip-address' = 'IP Address'; other = 'Unknown' }

function Get-ResourceTypeName([string]$Type) {
    if ($Type.Contains(' ')) { return $Type }  # as Windows has it
    if (-not $ResourceTypeNames[$Type]) {
        $ResourceTypeNames[$Type] = (ConvertTo-Pascal $Type) -creplace '(?<=[a-z])(?=[A-Z])', ' '
    }
    $ResourceTypeNames[$Type]
}

# The cluster is only in the row, so that the same type of two clusters is equal.
function New-ResourceType($Cluster, [string]$Type) {
    $name = Get-ResourceTypeName $Type
    ConvertTo-Item type $null @{ id = $name; name = $name; cluster = $Cluster }
}

function Get-AddedResource($Item, [string]$Field) {
    foreach ($row in Get-AddedResourceRow $Item.Cluster) {
        if ($row[$Field] -ceq $Item.Key) { ConvertTo-Item resource $Item.Cluster $row }
    }
}

function Get-ResourceOfGroup($Group) {
    if (-not $Group.Data.stands_for) { Find-Related resource $Group role }
    if ($CoreGroupNames.ContainsKey($Group.Data.type)) { Get-AddedResource $Group role }
}

# For a machine, Microsoft's command returns one resource, and not also its configuration and disks.
function Get-ResourceOfMachine($Machine) {
    $isOnlyMachine = $ReplacesMicrosoft -or $Bound['VMId']
    Find-Related resource $Machine role | Where-Object { -not $isOnlyMachine -or $_.Data.type -eq 'virtual-machine' }
}

function Test-ResourceInMaintenance($Resource) {
    if ($Resource.Data.type -ne 'physical-disk') { return $false }
    if ((Get-Backend $Resource.Cluster) -ne 'simulator') { return }  # Windows reports it only for shared volumes
    $disk = Get-Row "$($Resource.Cluster.Address())/disks" | Where-Object { $_.id -ceq $Resource.Key }
    if ($disk) { $disk.state -eq 'maintenance' }
}

function Test-CoreResource($Resource) {
    if ((Get-GroupOfResource $Resource).Data.type -ne 'core') { return $false }
    if ($Resource.Data.stands_for) { $true }  # of the others in that group, it is not known
}

Register-Kind resource @{
    Type = 'Microsoft.FailoverClusters.PowerShell.ClusterResource'
    List = 'resources'
    MoreRows = { param($Cluster) Get-AddedResourceRow $Cluster }
    Show = 'Name', 'State', 'OwnerGroup', 'ResourceType'
    From = @{
        node = { param($Node) @(Find-Related resource $Node node) + @(Get-AddedResource $Node owner) }
        role = { Get-ResourceOfGroup @args }
        vm = { Get-ResourceOfMachine @args }
        type = { param($Type) Find-Item resource $Type.Cluster | Where-Object { $_.ResourceType -eq $Type } }
    }
    Properties = [ordered]@{
        State = @{ Field = 'state'; Enum = 'ClusterResourceState'; IsPlain = $true }
        OwnerGroup = @{ Field = 'role'; Link = 'role'; IsPlain = $true }
        ResourceType = @{ Get = { param($Item) New-ResourceType $Item.Cluster $Item.Data.type }; IsPlain = $true }
        OwnerNode = @{ Field = 'owner'; Link = 'node'; IsPlain = $true }
        IsCoreResource = @{ Get = { Test-CoreResource @args } }
        MaintenanceMode = @{ Get = { Test-ResourceInMaintenance @args } }
        SeparateMonitor = @{ Field = 'separate_monitor' }
        RestartAction = New-PolicyProperty restart_action set-policies
        RestartThreshold = New-PolicyProperty restart_threshold set-policies
        RestartPeriod = New-PolicyProperty restart_period_s set-policies
        RestartDelay = New-PolicyProperty restart_delay_ms set-policies
        RetryPeriodOnFailure = New-PolicyProperty retry_period_s set-policies
        PendingTimeout = New-PolicyProperty pending_timeout_s set-policies
        LooksAlivePollInterval = New-PolicyProperty looks_alive_ms set-policies
        IsAlivePollInterval = New-PolicyProperty is_alive_ms
    }
    Missing = @(
        'Characteristics', 'DeadlockTimeout', 'Description', 'EmbeddedFailureAction', 'IsNetworkClassResource'
        'IsStorageClassResource', 'LastOperationStatusCode', 'MonitorProcessId', 'PersistentState'
        'ResourceSpecificData1', 'ResourceSpecificData2', 'ResourceSpecificStatus', 'StatusInformation'
    )
}

Register-Kind type @{
    Type = 'Microsoft.FailoverClusters.PowerShell.ClusterResourceType'
    Show = 'Name', 'DisplayName'
    Properties = [ordered]@{ Cluster = @{ Field = 'cluster' }; DisplayName = @{ Field = 'name' } }
    Missing = @(
        'AdminExtensions', 'Characteristics', 'DeadlockTimeout', 'Description', 'DllName', 'DumpLogQuery', 'DumpPolicy'
        'DumpServices', 'EnabledEventLogs', 'IsAlivePollInterval', 'LooksAlivePollInterval', 'MaximumMonitors'
        'PendingTimeout', 'WprProfiles', 'WprStartAfter'
    )
}

Register-Kind dependency @{
    Type = 'Microsoft.FailoverClusters.PowerShell.ClusterResourceDependency'
    Show = 'Resource', 'DependencyExpression'
    Properties = [ordered]@{ Resource = @{ Field = 'resource' }; DependencyExpression = @{ Field = 'expression' } }
}
