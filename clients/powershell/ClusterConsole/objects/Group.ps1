# Groups, which the console calls roles.

Register-Enumeration ClusterGroupState -Words @{ partial = 'PartialOnline' } -Members @{
    Unknown = -1; Online = 0; Offline = 1; Failed = 2; PartialOnline = 3; Pending = 4
}
Register-Enumeration GroupType -Words @{ core = 'Cluster'; other = 'Unknown' } -Members @{
    Cluster = 1; AvailableStorage = 2; Temporary = 3; ClusterSharedVolume = 4; ClusterStoragePool = 5
    FileServer = 100; PrintServer = 101; DhcpServer = 102; Dtc = 103; Msmq = 104; Wins = 105; StandAloneDfs = 106
    GenericApplication = 107; GenericService = 108; GenericScript = 109; IScsiNameService = 110; VirtualMachine = 111
    TsSessionBroker = 112; IScsiTarget = 113; ScaleOutFileServer = 114; VMReplicaBroker = 115; TaskScheduler = 116
    ClusterAwareUpdating = 117; ScaleoutCluster = 118; StorageReplica = 119; VirtualMachineReplicationCoordinator = 120
    InfrastructureFileServer = 122; CoreSddc = 123; UserManager = 124; Unknown = 9999
}

$MicrosoftGroupTypes = @{
    'message-queuing' = 'Msmq'; 'wins-server' = 'Wins'; 'dfs-namespace-server' = 'StandAloneDfs'
    'isns-server' = 'IScsiNameService'; 'connection-broker' = 'TsSessionBroker'
    'iscsi-target-server' = 'IScsiTarget'; 'replica-broker' = 'VMReplicaBroker'; 'cluster-set' = 'ScaleoutCluster'
    'replica-coordinator' = 'VirtualMachineReplicationCoordinator'; 'sddc-management' = 'CoreSddc'
}

function Get-GroupType($Group) {
    $type = "$($Group.Data.type)"
    if ($ReplacesMicrosoft -and $MicrosoftGroupTypes[$type]) { $MicrosoftGroupTypes[$type] } else { $type }
}

function Get-GroupOfNode($Node) {
    Find-Related role $Node node
    foreach ($row in Get-AddedGroupRow $Node.Cluster) {
        if ($row.owner -ceq $Node.Key) { ConvertTo-Item role $Node.Cluster $row }
    }
}

function Get-GroupOfResource($Resource) {
    $row = (Get-RecentList role $Resource.Cluster).Rows["$($Resource.Data.role)"]
    if (-not $row) { throw New-Failure 'no-such-role' "The console knows no group of $Resource." }
    ConvertTo-Item role $Resource.Cluster $row
}

Register-Kind role @{
    Type = 'Microsoft.FailoverClusters.PowerShell.ClusterGroup'
    List = 'roles'
    MoreRows = { Get-AddedGroupRow @args }
    Show = 'Name', 'OwnerNode', 'State', 'GroupType'
    From = @{ node = { Get-GroupOfNode @args }; resource = { Get-GroupOfResource @args } }
    Properties = [ordered]@{
        Name = @{ Set = { param($Item, $Value) Request-Setting $Item rename-role @{ role_name = "$Value" } } }
        OwnerNode = @{ Field = 'owner'; Link = 'node'; IsPlain = $true }
        State = @{ Field = 'state'; Enum = 'ClusterGroupState'; IsPlain = $true }
        GroupType = @{ Get = { Get-GroupType @args }; Enum = 'GroupType'; IsPlain = $true }
        Priority = @{
            Field = 'priority'
            IsPlain = $true
            Set = { param($Item, $Value) Set-Policy $Item $Value set-priority priority }
        }
        IsCoreGroup = @{ Get = { param($Item) $CoreGroupNames.ContainsKey($Item.Data.type) } }
        PersistentState = New-PolicyProperty persistent_online
        FailoverThreshold = New-PolicyProperty failover_threshold set-failover
        FailoverPeriod = New-PolicyProperty failover_period_h set-failover
        AutoFailbackType = New-PolicyProperty failback set-failover
        FailbackWindowStart = New-PolicyProperty failback_from_h set-failover
        FailbackWindowEnd = New-PolicyProperty failback_to_h set-failover
        AntiAffinityClassNames = @{
            Field = 'anti_affinity'
            IsList = $true
            Set = {
                param($Item, $Value)
                Request-Setting $Item set-anti-affinity @{ anti_affinity = [string[]]@($Value | Where-Object { "$_" }) }
            }
        }
    }
    Missing = @(
        'CCFEpoch', 'CCFEpochHigh', 'ColdStartSetting', 'DefaultOwner', 'Description', 'FaultDomain', 'GroupStartDelay'
        'LockedFromMoving', 'PlacementOptions', 'PreferredSite', 'ResiliencyPeriod', 'StatusInformation', 'UpdateDomain'
    )
}

Register-Kind owner-list @{
    Type = 'Microsoft.FailoverClusters.PowerShell.ClusterOwnerNodeList'
    Show = 'ClusterObject', 'OwnerNodes'
    Properties = [ordered]@{
        ClusterObject = @{ Field = 'object' }
        OwnerNodes = @{ Get = { param($Item) $Item.Data.nodes }; Link = 'node'; IsList = $true }
    }
}
