# Clusters.

Register-Enumeration ClusterResiliencyLevel @{ Default = 0; IsolateOnSpecialHeartbeat = 1; AlwaysIsolate = 2 }

$ClusterSettings = -split '
    AutoAssignNodeSite AutoBalancerLevel AutoBalancerMode BlockCacheSize ClusterEnforcedAntiAffinity
    ClusterFunctionalLevel ClusterGroupWaitDelay ClusterLogLevel ClusterLogSize CrossSiteDelay CrossSiteThreshold
    CrossSubnetDelay CrossSubnetThreshold CsvBalancer DrainOnShutdown DynamicQuorum HangRecoveryAction
    LowerQuorumPriorityNodeId MaximumParallelMigrations MaximumVirtualMachineMigrations MinimumNeverPreemptPriority
    MinimumPreemptorPriority MoveTypeThreshold PreferredSite QuarantineDuration QuarantineThreshold
    ResiliencyDefaultPeriod ResiliencyLevel RootMemoryReserved SMBBandwidthLimitFactor SameSubnetDelay
    SameSubnetThreshold SetSMBBandwidthLimit SharedVolumesRoot WitnessDynamicWeight'

function Get-FreshClusterData($Cluster) {
    Assert-Fresh $Cluster.Data $Cluster.Address()
    $Cluster.Data
}

function Set-ClusterSetting($Cluster, $Value, [string]$Name) {
    if ($Value -is [enum] -or $Value -is [bool]) { $Value = [int]$Value }
    Request-Action $Cluster set-cluster @{ property = $Name; value = "$Value" }
}

$ClusterProperties = [ordered]@{
    Name = @{ Set = { param($Cluster, $Value) Request-Action $Cluster rename-cluster @{ cluster_name = "$Value" } } }
    State = @{ Get = { ConvertTo-Pascal $args[0].Data.state }; IsPlain = $true }
    HasQuorum = @{ Field = 'has_quorum'; IsPlain = $true }
    FixQuorum = @{ Get = { foreach ($isForced in (Get-FreshClusterData $args[0]).quorum.forced) { [int]$isForced } } }
}
foreach ($settingName in $ClusterSettings) {
    $ClusterProperties[$settingName] = @{
        Setting = $settingName
        Get = { (Get-FreshClusterData $args[0]).properties.($Property.Setting) }
        Set = { Set-ClusterSetting @args -Name $Property.Setting }
    }
}
$ClusterProperties.ResiliencyLevel.Enum = 'ClusterResiliencyLevel'

Register-Kind cluster @{
    Type = 'Microsoft.FailoverClusters.PowerShell.Cluster'
    Rows = { Get-Row clusters }
    Show = 'Name', 'State', 'HasQuorum'
    Properties = $ClusterProperties
    Missing = -split '
        AcceleratedNetworkingEnabled AcceleratedNetworkingNodeReserve AddEvictDelay AdministrativeAccessPoint
        BackupInProgress ClusSvcDataPartitionMounted ClusSvcHangTimeout ClusSvcRegroupOpeningTimeout
        ClusSvcRegroupPruningTimeout ClusSvcRegroupStageTimeout ClusSvcRegroupTickInMilliseconds ClusterUpgradeVersion
        CsvTimeToWait DatabaseReadWriteMode DefaultNetworkRole Description DetectManagedEvents
        DetectManagedEventsThreshold DetectedCloudPlatform Domain DpcWatchdogProfileCumulativeDpcThreshold
        DpcWatchdogProfileSingleDpcThreshold DumpPolicy EnableSharedVolumes EnabledEventLogs GlobalWprSessionConfig
        GroupDependencyTimeout IgnorePersistentStateOnStartup LogResourceControls MessageBufferLength
        NetftIPSecEnabled PlacementOptions PlumbAllCrossSubnetRoutes PreventQuorum QuorumArbitrationTimeMax
        RecentEventsResetTime RequestReplyTimeout RolloutAudience RouteHistoryLength S2DBusTypes S2DCacheBehavior
        S2DCacheDesiredState S2DCacheMetadataReserveBytes S2DCachePageSizeKBytes S2DEnabled S2DIOLatencyThreshold
        S2DOptimizations SecurityLevel SecurityLevelForStorage SharedVolumeBlockCacheSizeInMB
        SharedVolumeCompatibleFilters SharedVolumeIncompatibleFilters SharedVolumeSecurityDescriptor
        SharedVolumeVssWriterOperationTimeout ShutdownTimeoutInMinutes UseClientAccessNetworksForSharedVolumes
        UseRdmaForStorage WitnessDatabaseWriteTimeout WitnessRestartInterval WprSessionCoolOffTime WprSessionCount'
}
