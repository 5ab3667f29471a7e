<#
.SYNOPSIS
Records this failover cluster in one file, which Cluster Console opens as a simulated copy.

.DESCRIPTION
Run it on one node, as an administrator, in Windows PowerShell 5.1:

    powershell -ExecutionPolicy Bypass -File Export-ClusterRecording.ps1

The script only reads, installs nothing, and sends the file nowhere. It reads the other nodes with PowerShell remoting.
In the console, open the file with Add cluster > From a file.

Names, paths, ids, addresses and free text are replaced. Numbers, VLAN ids, times, versions, subnet masks, drive letters,
resource types, error codes and punctuation stay, and so does whether an address is private. Read the file before you send it.

The exit code is 0 if every read has succeeded, 2 if the file lacks something, and 1 if no file was written.

.PARAMETER Path
The new file. An existing file is never overwritten.

.PARAMETER KeepNames
Replaces nothing. The file then also contains notes, command lines and the texts of events. Keep it within your organisation.

.PARAMETER Credential
The account for the other nodes, if they do not accept yours.

.PARAMETER TimeoutSeconds
How long to wait for the cluster, and then for its nodes and disks. The file lacks what takes longer.
#>
#Requires -Version 5.1
[CmdletBinding()]
param(
    [string]$Path = ('cluster-recording-{0:yyyyMMdd-HHmmss}.json' -f (Get-Date)),
    [switch]$KeepNames,
    [pscredential]$Credential,
    [ValidateRange(1, 86400)][int]$TimeoutSeconds = 600
)
Set-StrictMode -Off
$ErrorActionPreference = 'Stop'
if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
    throw 'A policy restricts this script to constrained language. It cannot record there, even if it is signed. Install a signed endpoint, and use the recording of the self-test.'
}

# `make recorder` writes this file from clustermgr/backends/windows/recorder. Make changes there.

$rules = @{
    Format = 1
    MaxLogRows = 100
    Forms = @(
        @{Columns = @('nodes.Id', 'StatusInformation', 'ResourceSpecificData1', 'LastOperationStatusCode', 'IPv6PrefixLengths', 'Size', 'FreeSpace', 'TotalSize', 'FileSize', 'SizeOfSystemFiles', 'MemoryUsage', 'MemoryCapacity', 'MemoryStartup', 'MemoryMinimum', 'MemoryMaximum', 'UpTime', 'OperationalStatus', 'ReadBytesPersec', 'WriteBytesPersec', 'BytesReceivedPersec', 'BytesSentPersec', 'Timestamp_Sys100NS'); Pattern = '\A(?:-?[0-9]{1,20})\z'}
        @{Columns = @('members.Id', 'AllocatedSize', 'FootprintOnPool', 'BytesProcessed', 'BytesTotal'); Pattern = '\A(?:[0-9]{1,20})\z'}
        @{Columns = @('ResiliencySettingName'); Pattern = '\A(?:Simple|Mirror|Parity)\z'}
        @{Columns = @('Time', 'CreationTime', 'LastReplicationTime', 'TestTime', 'cluster.Value'); Pattern = '\A(?:[0-9]{4}-[0-9][0-9]-[0-9][0-9]T[0-9][0-9]:[0-9][0-9]:[0-9][0-9](\.[0-9]+)?(Z|[+-][0-9][0-9]:[0-9][0-9]))\z'}
        @{Columns = @('PowerShell', 'IntegrationServicesVersion'); Pattern = '\A(?:[0-9]{1,2}\.[0-9]{1,2}(\.[0-9]{1,6}){0,2})\z'}
        @{Columns = @('cluster.Name', 'problems.Table', 'log.Names', 'EventProperty', 'FaultState'); Pattern = '\A(?:[A-Za-z][A-Za-z0-9_]{0,63})\z'}
        @{Columns = @('replication.Mode', 'replication.State'); Pattern = '\A(?:Primary|Replica|TestReplica|ExtendedReplica|ReadyForInitialReplication|InitialReplicationInProgress|WaitingForInitialReplication|Replicating|PreparedForFailover|FailedOverWaitingCompletion|FailedOver|Suspended|Error|WaitingForStartResynchronize|Resynchronizing|ResynchronizeSuspended|RecoveryInProgress|FailbackInProgress|FailbackComplete|WaitingForUpdateCompletion|UpdateError|FiredrillInProgress)\z'}
        @{Columns = @('AddressMask'); Pattern = '\A(?:(255\.){0,3}(0|128|192|224|240|248|252|254|255)(\.0){0,3})\z'}
        @{Columns = @('FileSystem'); Pattern = '\A(?:(?i)(CSVFS_)?(NTFS|ReFS)|CSVFS|FAT(32)?|RAW|Unknown)\z'}
        @{Columns = @('ErrorId'); Pattern = '\A(?:(HRESULT 0x[0-9A-Fa-f]{8}|[A-Za-z]{1,80})(,(Microsoft(\.[A-Za-z]+)+|[A-Z][a-z]+-[A-Za-z]+))?)\z'}
        @{Columns = @('resources.Type', 'types.Name', 'types.DisplayName'); Pattern = '\A(?:Cloud Witness|Cross Cluster Dependency Orchestrator|ClusterAwareUpdatingResource|DFS Replicated Folder|DHCP Service|Disjoint IPv[46] Address|Distributed (File System|Network Name|Transaction Coordinator)|File Server|File Share Witness|Generic (Application|Script|Service)|Health Service|IP Address|IPv6 (Tunnel )?Address|iSCSI Target Server|Microsoft iSNS|MSMQ(Triggers)?|Nat|Network File System|Network Name|Physical Disk|Provider Address|Scale Out File Server|SDDC Management|SQL Server( Agent| Availability Group)?|Storage (Pool|Policies|QoS Policy Manager|Replica)|Task Scheduler|Virtual Machine( Configuration| Cluster WMI| Replication (Broker|Coordinator))?|WINS Service)\z'}
        @{Columns = @('DllName'); Pattern = '\A(?:(?i)(clusres2?|vmclusres|mqclus|mqtgclus|nfsres|wtclusres|wvrres|healthres|sddcres)\.dll)\z'}
        @{Columns = @('parts.Kind'); Pattern = '\A(?:VM(DvdDrive|FloppyDiskDrive|Processor|AssignableDevice|GpuPartitionAdapter))\z'}
        @{Columns = @('processors.Manufacturer'); Pattern = '\A(?:GenuineIntel|AuthenticAMD)\z'}
        @{Columns = @('processors.Description'); Pattern = '\A(?:(Intel|AMD)64 Family [0-9]{1,3} Model [0-9]{1,3} Stepping [0-9]{1,3})\z'}
        @{Columns = @('processors.Name'); Pattern = '\A(?:(?i)(Intel\(R\) Xeon\(R\)|AMD EPYC) [A-Z0-9 @.+-]{1,50})\z'}
        @{Columns = @('freememory.Name'); Pattern = '\A(?:System Balancer|_Total)\z'}
        @{Columns = @('boot.Device'); Pattern = '\A(?:Disk|Dvd|Network)\z'}
        @{Columns = @('SecureBootTemplate'); Pattern = '\A(?:MicrosoftWindows|MicrosoftUEFICertificateAuthority|OpenSourceShieldedVM)\z'}
        @{Columns = @('Provider'); Pattern = '\A(?:Microsoft-Windows-(FailoverClustering|Hyper-V-(High-Availability|VMMS)))\z'}
    )
    NumericProperties = @('DumpPolicy', 'S2DCacheMetadataReserveBytes')
    CodeName = '\A(?:(?i).*(Code|Status|State|Reason|Count|Result|Type|Action|Threshold|Period|Duration)|Error)\z'
    Code = '\A(?:-?[0-9]{1,20}|(%%)[0-9]{1,10}|0x[0-9A-Fa-f]{1,16}|(Cluster(Group|Resource|Node))?(Online|Offline|Failed|Pending|PartialOnline|Up|Down|Paused|Joining)(Pending|CallIssued|DueToProvider|SavingCheckpoints)?|ProcessingFailure|WaitingTo(Terminate|ComeOnline|GoOffline)|Terminating|DelayRestartingResource|CannotComeOnlineOnThisNode)\z'
    FreeTexts = @('Category', 'Description', 'ErrorDescription', 'FaultingObjectDescription', 'FaultingObjectLocation', 'GuestOperatingSystem', 'Keywords', 'Location', 'Message', 'Notes', 'PhysicalLocation', 'Reason', 'RecommendedActions', 'SerialNumber')
    Sentence = ' [^ ,;]+ [^ ,;]+ [^ ]'
    Token = '(?<structure>^(?:Site|Rack|Chassis|Node|Microsoft):|(?:^|(?<=\?[\\-]))[A-Z]:(?=[\\-]|$)(?:[\\-]ClusterStorage(?=[\\-]|$))?|\.(?:a?vhdx?|vhds|iso)$|(?<=[\])] )(?:and|or)(?= [\[(])|(?<=\\)(?:[0-9]{1,2}\\)+D$|^MSCluster_[A-Z]+\.Name=|^_Total$)|(?<guid>[0-9A-F]{8}(?:-[0-9A-F]{4}){3}-[0-9A-F]{12})|(?<address>[0-9]{1,3}(?:\.[0-9]{1,3}){3}|(?:[0-9A-F]{0,4}:){2,7}[0-9A-F]{0,4})(?![^\t\n\r -/:-@\[-`{-~])|(?<word>[^\t\n\r -/:-@\[-`{-~]+)'
    Word = '[^\t\n\r -/:-@\[-`{-~]+'
    PublicGuids = @('00000000-0000-0000-0000-000000000000', '2497f4de-e9fa-4204-80e4-4b75c46419c0', '2a34b1c2-fd73-4043-8a5b-dd2159bc743f', '5ced1297-4598-4915-a5fc-ad21bb4d02a4', '6c09bb55-d683-4da0-8931-c9bf705f6480', '83f8638b-8dca-4152-9eda-2ca8b33039b4', '84eaae65-2f2e-45f5-9bb5-0e857dc8eb47', '9f8233ac-be49-4c79-8ee3-e7e1985b2077')
    Ranges = @(
        @{Address = '0.0.0.0'; Size = 32}
        @{Address = '10.0.0.0'; Size = 8}
        @{Address = '127.0.0.0'; Size = 8}
        @{Address = '169.254.0.0'; Size = 16}
        @{Address = '172.16.0.0'; Size = 12}
        @{Address = '192.168.0.0'; Size = 16}
        @{Address = '::'; Size = 128}
        @{Address = 'fc00::'; Size = 7}
        @{Address = 'fe80::'; Size = 64}
    )
}

# Runs in jobs, on this node and on the others, because a dead disk can hold up a read for ever.
$reader = {
    param([string]$Plan, [string]$Node)
    $null = New-Module -Name WsfcRecorder -ScriptBlock {
Set-StrictMode -Version 2

$ErrorActionPreference = 'Stop'

Import-Module CimCmdlets, FailoverClusters, Hyper-V -ErrorAction Ignore

$script:Version = 5

$script:GroupColumns = 'Id', 'Name', 'State', 'OwnerNode', 'GroupType', 'StatusInformation', 'Priority', 'PersistentState',
    'AutoFailbackType', 'FailbackWindowStart', 'FailbackWindowEnd', 'FailoverThreshold', 'FailoverPeriod', 'AntiAffinityClassNames'

$script:ResourceColumns = 'Id', 'Name', 'State', 'Type', 'OwnerGroup', 'OwnerNode', 'StatusInformation', 'IsClusterSharedVolume',
    'ResourceSpecificData1', 'LastOperationStatusCode', 'EmbeddedFailureAction', 'RestartAction', 'RestartThreshold',
    'RestartPeriod', 'RestartDelay', 'RetryPeriodOnFailure', 'PendingTimeout', 'LooksAlivePollInterval', 'IsAlivePollInterval',
    'SeparateMonitor'

$script:ParameterColumns = 'Id', 'VmID', 'OfflineAction', 'CheckHeartbeat', 'Setting', 'DefaultMoveType'

$script:MachineColumns = 'Name', 'ElementName', 'EnabledState', 'Heartbeat', 'HostComputerSystemName', 'NumberOfProcessors',
    'MemoryUsage', 'ProcessorLoad', 'UpTime', 'GuestOperatingSystem', 'CreationTime', 'Notes', 'OperationalStatus',
    'HealthState', 'ApplicationHealth', 'ReplicationState', 'ReplicationHealth', 'ReplicationMode', 'MemoryAvailable'

$script:Settings = @{
    'IP Address' = 'Address'
    'IPv6 Address' = 'Address'
    'Network Name' = 'Name'
    'Generic Application' = 'CommandLine'
    'Generic Script' = 'ScriptFilePath'
    'Generic Service' = 'ServiceName'
    'File Share Witness' = 'SharePath'
}

$script:Changeable = @{
    Cluster = 'AutoAssignNodeSite', 'AutoBalancerLevel', 'AutoBalancerMode', 'BlockCacheSize', 'ClusterEnforcedAntiAffinity',
        'ClusterGroupWaitDelay', 'ClusterLogLevel', 'ClusterLogSize', 'CrossSiteDelay', 'CrossSiteThreshold', 'CrossSubnetDelay',
        'CrossSubnetThreshold', 'CsvBalancer', 'DrainOnShutdown', 'DynamicQuorum', 'HangRecoveryAction',
        'LowerQuorumPriorityNodeId', 'MaximumParallelMigrations', 'MinimumNeverPreemptPriority', 'MinimumPreemptorPriority',
        'PreferredSite', 'QuarantineDuration', 'QuarantineThreshold', 'ResiliencyDefaultPeriod', 'ResiliencyLevel',
        'SameSubnetDelay', 'SameSubnetThreshold', 'SetSMBBandwidthLimit', 'SMBBandwidthLimitFactor'
    Node = @('NodeWeight')
    Group = 'AntiAffinityClassNames', 'AutoFailbackType', 'FailbackWindowEnd', 'FailbackWindowStart', 'FailoverPeriod',
        'FailoverThreshold', 'Name', 'Priority'
    Resource = 'EmbeddedFailureAction', 'IsAlivePollInterval', 'LooksAlivePollInterval', 'Name', 'PendingTimeout', 'RestartAction',
        'RestartDelay', 'RestartPeriod', 'RestartThreshold', 'RetryPeriodOnFailure', 'SeparateMonitor'
    Network = 'AutoMetric', 'Metric', 'Name', 'Role'
}

function ConvertTo-WsfcText {
    # Half a surrogate pair, U+FFFE or U+FFFF make the client lose a whole reply. A guest can put them into its own data.
    param([string]$Text)
    $Text -creplace '[\uFFFE\uFFFF]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]', [string][char]0xFFFD
}

function Write-WsfcChunk {
    param([string]$Table, [string[]]$Columns, $Rows)
    $chunk = [ordered]@{ table = $Table; columns = $Columns; rows = $Rows }
    ConvertTo-WsfcText (ConvertTo-Json -InputObject $chunk -Compress -Depth 5)
}

function Write-WsfcTable {
    # Turns the objects of the pipeline into one table. This loop runs for each value of each object: a function call in
    # it would take longer than everything else together.
    [CmdletBinding()]
    param(
        [Parameter(Mandatory = $true)][string]$Table,
        [Parameter(Mandatory = $true)][string[]]$Columns,
        [Parameter(ValueFromPipeline = $true)]$InputObject
    )
    begin {
        Set-StrictMode -Off  # a property that this Windows lacks is $null
        $rows = [System.Collections.Generic.List[object]]::new()
        $written = $false
    }
    process {
        if ($null -eq $InputObject) { return }
        $row = [object[]]::new($Columns.Count)
        for ($i = 0; $i -lt $row.Count; $i++) {
            $value = $InputObject.($Columns[$i])
            if ($value -is [enum]) { $value = $value.value__ }
            if ($null -eq $value -or $value -is [string] -or $value -is [uint32] -or $value -is [bool]) { $row[$i] = $value }
            elseif ($value -is [uint64]) { $row[$i] = [string]$value }
            elseif ($value -is [datetime]) { $row[$i] = $value.ToUniversalTime().ToString('o') }
            elseif ($value -is [System.Collections.IEnumerable]) { $row[$i] = [string[]]@($value) }
            elseif ($value.GetType().IsPrimitive) { $row[$i] = $value }
            else { $row[$i] = [string]$value }
        }
        $rows.Add($row)
        if ($rows.Count -eq 200) {
            Write-WsfcChunk $Table $Columns $rows.ToArray()
            $rows.Clear()
            $written = $true
        }
    }
    end {
        if ($rows.Count -or -not $written) { Write-WsfcChunk $Table $Columns $rows.ToArray() }
    }
}

function Write-WsfcClass {
    # Writes all instances of a WMI class as a table. It asks for those columns that the class has on this Windows,
    # because a query with one unknown column fails. It never asks for all: the private ones take 8 to 19 ms a resource.
    # -Optional: some versions of Windows lack this class. Others miss only for a while, after the start of a node.
    # -Seconds: a time limit. 0 is that of Windows.
    param([string]$Table, [string]$Class, [string[]]$Columns, [switch]$Optional, [string]$Namespace = 'root/MSCluster',
        [string]$Where, [int]$Seconds)
    try {
        $declared = (Get-CimClass -Namespace $Namespace -ClassName $Class -ErrorAction Stop).CimClassProperties
    } catch {
        # not found, invalid namespace, invalid class
        if (-not $Optional -or $_.FullyQualifiedErrorId -notmatch '^HRESULT 0x800410(02|0E|10)') { throw }
        Write-WsfcChunk $Table $Columns $null
        return
    }
    $known = @($declared | ForEach-Object { $_.Name })
    $query = 'SELECT {0} FROM {1} {2}' -f (@($Columns | Where-Object { $known -contains $_ }) -join ','), $Class, $Where
    Get-CimInstance -Namespace $Namespace -Query $query -OperationTimeoutSec $Seconds -ErrorAction Stop |
        Write-WsfcTable -Table $Table -Columns $Columns
}

function Write-WsfcBegin {
    [pscustomobject]@{
        Time = [datetime]::UtcNow; Node = $env:COMPUTERNAME; PowerShell = [string]$PSVersionTable.PSVersion; Module = $script:Version
    } | Write-WsfcTable -Table begin -Columns Time, Node, PowerShell, Module
}

function Write-WsfcAnswer {
    # Runs the blocks, one for each table. An error does not stop the others: it becomes a row of the table "problems".
    param([System.Collections.IDictionary]$Blocks)
    $problems = [System.Collections.Generic.List[object]]::new()
    foreach ($table in $Blocks.Keys) {
        # 2>&1: also errors that do not end the block
        & { try { & $Blocks[$table] } catch { $_ } } 2>&1 | ForEach-Object {
            if ($_ -isnot [System.Management.Automation.ErrorRecord]) { return $_ }
            $problems.Add([pscustomobject]@{ Table = $table; ErrorId = $_.FullyQualifiedErrorId; Message = $_.Exception.Message })
        }
    }
    $problems | Write-WsfcTable -Table problems -Columns Table, ErrorId, Message
    [pscustomobject]@{ Time = [datetime]::UtcNow } | Write-WsfcTable -Table end -Columns Time
}

$script:Registry = [Microsoft.Win32.Registry]

$script:Database = 'HKEY_LOCAL_MACHINE\Cluster'

function Get-WsfcResourceId {
    $resources = $script:Registry::LocalMachine.OpenSubKey('Cluster\Resources')
    if ($null -eq $resources) {
        Stop-WsfcCall ClusterEndpointNotRegistered ResourceUnavailable $null 'The Cluster service does not run on this node.'
    }
    $resources.GetSubKeyNames()
    $resources.Close()
}

function Get-WsfcParameter {
    # For thousands of resources, a function for each value would take half the time of a snapshot.
    param([string[]]$ResourceId)
    $registry = $script:Registry
    foreach ($id in $ResourceId) {
        $key = "$script:Database\Resources\$id"
        $type = [string]$registry::GetValue($key, 'Type', '')
        if ($type -eq 'Virtual Machine') {
            [pscustomobject]@{
                Id = $id
                VmID = $registry::GetValue("$key\Parameters", 'VmID', $null)
                OfflineAction = $registry::GetValue("$key\Parameters", 'OfflineAction', $null)
                CheckHeartbeat = $registry::GetValue("$key\Parameters", 'CheckHeartbeat', $null)
                DefaultMoveType = $registry::GetValue("$key\Parameters", 'DefaultMoveType', $null)
            }
        } elseif ($script:Settings.ContainsKey($type)) {
            [pscustomobject]@{ Id = $id; Setting = $registry::GetValue("$key\Parameters", $script:Settings[$type], $null) }
        }
    }
}

function Get-WsfcDisk {
    # One row for each partition, or one for a disk without any. WMI joins the classes: their keys are not documented.
    # Windows cannot read a disk that is offline: such a row has only the id.
    Set-StrictMode -Off
    $query = "SELECT Id,Name,OwnerNode FROM MSCluster_Resource WHERE Type='Physical Disk'"
    foreach ($resource in Get-CimInstance -Namespace root/MSCluster -Query $query -ErrorAction Stop) {
        $options = @{ InputObject = $resource; ErrorAction = 'SilentlyContinue' }
        $disk = @(Get-CimAssociatedInstance @options -ResultClassName MSCluster_Disk)[0]
        $partitions = @(Get-CimAssociatedInstance @options -ResultClassName MSCluster_DiskPartition)
        if ($partitions.Count -eq 0) { $partitions = @($null) }
        foreach ($partition in $partitions) {
            [pscustomobject]@{
                ResourceId = $resource.Id; OwnerNode = $resource.OwnerNode
                Number = $disk.Number; Size = $disk.Size
                Path = $partition.Path; FileSystem = $partition.FileSystem
                TotalSize = $partition.TotalSize; FreeSpace = $partition.FreeSpace
            }
        }
    }
}

function Get-WsfcVolume {
    # An offline volume has no SharedVolumeInfo, but it is still a row.
    Set-StrictMode -Off
    $query = 'SELECT Name,VolumeName,BackupState FROM MSCluster_ClusterSharedVolume'
    try { $backups = @(Get-CimInstance -Namespace root/MSCluster -Query $query -OperationTimeoutSec 10 -ErrorAction Stop) }
    catch { $backups = @() }  # BackupState is then unknown
    foreach ($volume in Get-ClusterSharedVolume -ErrorAction Stop) {
        $infos = @($volume.SharedVolumeInfo)
        if ($infos.Count -eq 0) { $infos = @($null) }
        foreach ($info in $infos) {
            $names = @($info.FriendlyVolumeName, $info.Partition.Name | Where-Object { $_ } | ForEach-Object { $_.TrimEnd('\') })
            $backup = $null
            foreach ($one in $backups) {
                if ($names -contains "$($one.Name)".TrimEnd('\') -or $names -contains "$($one.VolumeName)".TrimEnd('\')) { $backup = $one }
            }
            [pscustomobject]@{
                Id = $volume.Id; Name = $volume.Name; State = $volume.State; OwnerNode = $volume.OwnerNode.Name
                Path = $info.FriendlyVolumeName; FaultState = $info.FaultState; MaintenanceMode = $info.MaintenanceMode
                RedirectedAccess = $info.RedirectedAccess; FileSystem = $info.Partition.FileSystem
                Size = $info.Partition.Size; FreeSpace = $info.Partition.FreeSpace; BackupState = $backup.BackupState
            }
        }
    }
}

function Get-WsfcRole {
    # Names are keys: WMI finds these roles at once.
    param([string[]]$Name)
    foreach ($one in $Name) {
        $text = $one.Replace('\', '\\').Replace("'", "\'")
        Get-CimInstance -Namespace root/MSCluster -Query "SELECT * FROM MSCluster_ResourceGroup WHERE Name='$text'" -ErrorAction Stop
    }
}

function Get-WsfcResourceOf {
    param($Role)
    foreach ($one in $Role) {
        Get-CimAssociatedInstance -InputObject $one -ResultClassName MSCluster_Resource -ErrorAction Stop
    }
}

function Get-WsfcMove {
    # The machines that Windows moves, copies or merges at this moment. With names of roles: the machines of these roles,
    # moving or not.
    param([string[]]$Group)
    Set-StrictMode -Off  # a machine whose parameters cannot be read has $null there
    # The upper half of ResourceSpecificData1 is what Windows does with the machine, from 32768 on. The lowest byte is the percentage.
    $resources = if ($Group.Count) {
        Get-WsfcResourceOf @(Get-WsfcRole $Group) | Where-Object { $_.Type -eq 'Virtual Machine' }
    } else {
        $query = "SELECT Id,OwnerGroup,OwnerNode,State,ResourceSpecificData1 FROM MSCluster_Resource WHERE Type='Virtual Machine'"
        Get-CimInstance -Namespace root/MSCluster -Query $query -ErrorAction Stop |
            Where-Object { $_.ResourceSpecificData1 -ge 32768 * 4294967296 }
    }
    foreach ($resource in $resources) {
        $values = @{}
        # 8 ms a machine: only for live migrations (32774), not for the hundreds that wait while a node is drained
        if ($Group.Count -or $resource.ResourceSpecificData1 -ge 32774 * 4294967296) {
            try {
                Get-WsfcObject -Kind Resource -Id $resource.Id | Get-ClusterParameter -ErrorAction Stop |
                    ForEach-Object { $values[$_.Name] = $_.Value }
            } catch { }  # a machine can be deleted at any time: the others are still read
        }
        [pscustomobject]@{
            Id = $resource.Id; OwnerGroup = $resource.OwnerGroup; OwnerNode = $resource.OwnerNode; State = $resource.State
            ResourceSpecificData1 = $resource.ResourceSpecificData1; MigrationState = $values['MigrationState']
            MigrationProgress = $values['MigrationProgress']; MigrationFailureReason = $values['MigrationFailureReason']
        }
    }
}

function Write-WsfcOwner {
    # The possible owners of these virtual machines; $null stands for all nodes. Each resource needs a call, and there may be
    # thousands: so this begins with any machine and ends after some seconds. The console keeps what earlier calls have found.
    param([object[]]$Role, [int]$Seconds)
    Set-StrictMode -Off
    $nodes = @(Get-ClusterNode -ErrorAction Stop).Count
    $first = [System.Random]::new().Next($Role.Count)
    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    $rows = for ($i = 0; $i -lt $Role.Count -and $watch.Elapsed.TotalSeconds -lt $Seconds; $i++) {
        $one = $Role[($first + $i) % $Role.Count]
        try {
            # All resources of a machine, or none
            $found = @($one | Get-ClusterResource -ErrorAction Stop | ForEach-Object {
                $names = @(($_ | FailoverClusters\Get-ClusterOwnerNode -ErrorAction Stop).OwnerNodes | ForEach-Object { $_.Name })
                $row = [pscustomobject]@{ ResourceId = $_.Id; GroupId = $one.Id; PossibleOwners = $null }
                if ($names.Count -and $names.Count -lt $nodes) { $row.PossibleOwners = $names }
                $row
            })
            $found
        } catch { }  # a machine can be deleted at any time: the others are still read
    }
    $rows | Where-Object { $_ } | Sort-Object ResourceId | Write-WsfcTable -Table owners -Columns ResourceId, GroupId, PossibleOwners
}

function Write-WsfcGroup {
    # These roles, with their resources, parameters and machines, in the same tables as in a snapshot.
    param([string[]]$Name)
    Set-StrictMode -Off  # only the parameters of machines have a VmID
    $roles = @(Get-WsfcRole $Name)
    $resources = @(Get-WsfcResourceOf $roles)
    $parameters = @(Get-WsfcParameter @($resources | ForEach-Object { $_.Id }))
    $roles | Write-WsfcTable -Table groups -Columns $script:GroupColumns
    $resources | Write-WsfcTable -Table resources -Columns $script:ResourceColumns
    $parameters | Write-WsfcTable -Table parameters -Columns $script:ParameterColumns
    $ids = @($parameters | Where-Object { $_.VmID } | ForEach-Object { ConvertTo-WsfcId $_.VmID })
    Write-WsfcAnswer ([ordered]@{
        machines = {
            if ($ids.Count -eq 0) { return Write-WsfcChunk machines $script:MachineColumns @() }
            # WMI refuses queries with very many conditions: then all machines
            $where = if ($ids.Count -le 50) { "WHERE Name='$($ids -join "' OR Name='")'" }
            Write-WsfcClass machines Msvm_SummaryInformation $script:MachineColumns -Namespace root/HyperVCluster/v2 -Optional `
                -Where $where -Seconds 10  # a node that hangs must not hold up the others
        }
        owners = {
            # Not for the hundreds that start after the failure of a node
            $few = @($roles | Where-Object { $roles.Count -le 5 -and [int]$_.GroupType -eq 111 })
            Write-WsfcOwner @($few | ForEach-Object { try { Get-WsfcObject -Kind Group -Id $_.Id } catch { } }) -Seconds 2
        }
    })
}

function Get-WsfcSnapshot {
    # A dead disk can hold up the part Storage for minutes, and a node that hangs the part Machines: read each with a call
    # of its own. A machine that Machines lacks is not off, but unknown: ask its node for LocalMachines, which has the same
    # table. Moves are the machines that Windows moves, copies or merges at this moment. Roles takes long, and changes rarely.
    # Jobs are those of the Hyper-V of this node. Load is what its machines have read, written, received and sent until now,
    # and the present use of each processor.
    # -Group: only the roles with these names, for example after an event, with their resources and machines. A role that is
    # missing is deleted, but not a machine: see above. With -Part Moves, only what becomes of the moves of these roles.
    [CmdletBinding()]
    param(
        [ValidateSet('Cluster', 'Roles', 'Storage', 'Machines', 'LocalMachines', 'Moves', 'Jobs', 'Load')]
        [string[]]$Part = @('Cluster', 'Storage', 'Machines'),
        [string[]]$Group = @()
    )
    $ErrorActionPreference = 'Stop'
    Write-WsfcBegin
    if ($Group.Count -and $Part -notcontains 'Moves') { Write-WsfcGroup $Group; return }
    $blocks = [ordered]@{}
    if ($Part -contains 'Cluster') {
        # Everything here is needed: an error ends the snapshot.
        (Get-Cluster -ErrorAction Stop).PSObject.Properties | Where-Object { $_.TypeNameOfValue -ne 'System.Byte[]' } | ForEach-Object {
            [pscustomobject]@{ Name = $_.Name; Value = $_.Value; CanChange = $script:Changeable['Cluster'] -contains $_.Name }
        } | Write-WsfcTable -Table cluster -Columns Name, Value, CanChange
        Write-WsfcClass nodes MSCluster_Node Id, Name, State, NodeDrainStatus, StatusInformation, NodeWeight, DynamicWeight,
            BuildNumber, DrainErrorCode, FaultDomain, NodeInstanceID, NodeFailbackStatus
        Write-WsfcClass networks MSCluster_Network Id, Name, State, Role, Address, AddressMask, Metric, AutoMetric,
            IPv6Addresses, IPv6PrefixLengths
        Write-WsfcClass interfaces MSCluster_NetworkInterface Id, Name, State, Node, Network, Address, Adapter
        Write-WsfcClass groups MSCluster_ResourceGroup $script:GroupColumns
        Write-WsfcClass resources MSCluster_Resource $script:ResourceColumns
        Get-WsfcParameter (Get-WsfcResourceId) | Write-WsfcTable -Table parameters -Columns $script:ParameterColumns
        # The rest is useful without these.
        $blocks.quorum = {
            Set-StrictMode -Off  # without a witness, QuorumResource is $null
            Get-ClusterQuorum -ErrorAction Stop | ForEach-Object {
                [pscustomobject]@{ Type = $_.QuorumType; ResourceId = $_.QuorumResource.Id }
            } | Write-WsfcTable -Table quorum -Columns Type, ResourceId
        }
        $blocks.migration = {
            $key = "$script:Database\ResourceTypes\Virtual Machine\Parameters"
            [pscustomobject]@{
                Order = $script:Registry::GetValue($key, 'MigrationNetworkOrder', $null)
                Excluded = $script:Registry::GetValue($key, 'MigrationExcludeNetworks', $null)
                MoveTypeThreshold = $script:Registry::GetValue($key, 'MoveTypeThreshold', $null)
            } | Write-WsfcTable -Table migration -Columns Order, Excluded, MoveTypeThreshold
        }
        $blocks.sites = { Write-WsfcClass sites MSCluster_FaultDomain Id, Name, Type, Description, Location -Optional }
        $blocks.sets = {
            Write-WsfcClass sets MSCluster_GroupSet Name, GroupNames, ProviderNames, StartupDelay, StartupCount,
                StartupDelayTrigger -Optional
        }
        $blocks.rules = { Write-WsfcClass rules MSCluster_AffinityRule Name, RuleType, Enabled, Groups, SoftAntiAffinity -Optional }
    }
    if ($Part -contains 'Roles') {
        $blocks.preferred = {
            Get-CimInstance -Namespace root/MSCluster -Query 'SELECT * FROM MSCluster_ResourceGroupToPreferredNode' -ErrorAction Stop |
                ForEach-Object { [pscustomobject]@{ Group = $_.GroupComponent.Name; Node = $_.PartComponent.Name } } |
                Write-WsfcTable -Table preferred -Columns Group, Node
        }
        $blocks.types = {
            Write-WsfcClass types MSCluster_ResourceType Name, DisplayName, DllName, LooksAlivePollInterval, IsAlivePollInterval
        }
        $blocks.dependencies = {
            # Not for thousands of machines (111), and not for groups that are no roles: temporary ones, shared volumes, storage
            # pools. An endpoint limits two of these cmdlets, but not with the name of their module.
            Set-StrictMode -Off
            Get-ClusterGroup -ErrorAction Stop | Where-Object { 3, 4, 5, 111 -notcontains [int]$_.GroupType } |
                Get-ClusterResource -ErrorAction Stop |
                ForEach-Object {
                    $dependency = $_ | FailoverClusters\Get-ClusterResourceDependency -ErrorAction Stop
                    $possible = $_ | FailoverClusters\Get-ClusterOwnerNode -ErrorAction Stop
                    [pscustomobject]@{
                        ResourceId = $_.Id; Expression = $dependency.DependencyExpression
                        PossibleOwners = @($possible.OwnerNodes | ForEach-Object { $_.Name })
                    }
                } | Write-WsfcTable -Table dependencies -Columns ResourceId, Expression, PossibleOwners
        }
        $blocks.owners = {
            Write-WsfcOwner @(Get-ClusterGroup -ErrorAction Stop | Where-Object { [int]$_.GroupType -eq 111 }) -Seconds 20
        }
    }
    if ($Part -contains 'Storage') {
        $blocks.disks = {
            Get-WsfcDisk |
                Write-WsfcTable -Table disks -Columns ResourceId, Number, Size, Path, FileSystem, TotalSize, FreeSpace
        }
        $blocks.volumes = {
            Get-WsfcVolume | Write-WsfcTable -Table volumes -Columns Id, Name, State, OwnerNode, Path, FaultState,
                MaintenanceMode, RedirectedAccess, FileSystem, Size, FreeSpace, BackupState
        }
        $blocks.access = {
            Get-ClusterSharedVolumeState -ErrorAction Stop |
                Write-WsfcTable -Table access -Columns Name, Node, StateInfo, FileSystemRedirectedIOReason, BlockRedirectedIOReason
        }
        $blocks.available = { Write-WsfcClass available MSCluster_AvailableDisk Id, Name, Number, Size, ConnectedNodes }
    }
    if ($Part -contains 'Machines') {
        $blocks.machines = {
            Write-WsfcClass machines Msvm_SummaryInformation $script:MachineColumns -Namespace root/HyperVCluster/v2 -Optional
        }
    }
    if ($Part -contains 'LocalMachines') {
        $blocks.machines = { Write-WsfcLocalMachine }
    }
    if ($Part -contains 'Moves') {
        $blocks.moves = {
            Get-WsfcMove $Group | Write-WsfcTable -Table moves -Columns Id, OwnerGroup, OwnerNode, State, ResourceSpecificData1,
                MigrationState, MigrationProgress, MigrationFailureReason
        }
    }
    if ($Part -contains 'Jobs') {
        $blocks.jobs = {
            Set-StrictMode -Off  # the classes of jobs have different columns
            Get-WsfcJob | ForEach-Object {
                $machine = $_.VirtualSystemName
                if (-not $machine) {
                    $options = @{ Association = 'Msvm_AffectedJobElement'; ResultClassName = 'Msvm_ComputerSystem' }
                    $machine = @(Get-CimAssociatedInstance -InputObject $_ @options -ErrorAction SilentlyContinue)[0].Name
                }
                [pscustomobject]@{
                    Id = $_.InstanceID; VMId = $machine; JobType = $_.JobType; JobState = $_.JobState; PercentComplete = $_.PercentComplete
                    Cancellable = $_.Cancellable; ErrorCode = $_.ErrorCode; ErrorDescription = $_.ErrorDescription
                }
            } | Write-WsfcTable -Table jobs -Columns Id, VMId, JobType, JobState, PercentComplete, Cancellable, ErrorCode, ErrorDescription
        }
    }
    if ($Part -contains 'Load') {
        # In spite of their names, the columns of raw data are sums.
        $source = @{ Namespace = 'root/cimv2'; Optional = $true }
        $blocks.diskload = {
            Write-WsfcClass diskload Win32_PerfRawData_Counters_HyperVVirtualStorageDevice Name, ReadBytesPersec, WriteBytesPersec,
                Timestamp_Sys100NS @source
        }
        $blocks.networkload = {
            Write-WsfcClass networkload Win32_PerfRawData_NvspNicStats_HyperVVirtualNetworkAdapter Name, BytesReceivedPersec,
                BytesSentPersec, Timestamp_Sys100NS @source
        }
        $blocks.freememory = {
            Write-WsfcClass freememory Win32_PerfRawData_BalancerStats_HyperVDynamicMemoryBalancer Name, AvailableMemory @source
        }
        # SystemName is the id of a machine, or the name of this node. The cluster's namespace lacks this class.
        $blocks.processorload = {
            Write-WsfcClass processorload Msvm_Processor SystemName, LoadPercentage -Namespace root/virtualization/v2 -Optional -Seconds 10
        }
    }
    Write-WsfcAnswer $blocks
}

function ConvertTo-WsfcSummary {
    # A machine of Get-VM as a row of the table "machines". By names: the numbers of the cmdlets differ between versions.
    param($Machine)
    Set-StrictMode -Off
    $states = @{
        Running = 2; Off = 3; Stopping = 4; Saved = 6; Paused = 9; Starting = 10; Reset = 11; Saving = 32773; Pausing = 32776
        Resuming = 32777; FastSaved = 32779; FastSaving = 32780; ForceShutdown = 32781; ForceReboot = 32782; Hibernated = 32783
    }
    $state = [string]$Machine.State
    $beat = [string]$Machine.Heartbeat
    [pscustomobject]@{
        Name = $Machine.Id; ElementName = $Machine.Name; EnabledState = $states[$state.Replace('Critical', '')]
        HealthState = if ($state.Contains('Critical')) { 25 } else { 5 }
        Heartbeat = if ($beat.Contains('Ok')) { 2 } else { @{ Error = 6; NoContact = 12; LostCommunication = 13 }[$beat] }
        ApplicationHealth = @{ OkApplicationsHealthy = 2; OkApplicationsCritical = 32782 }[$beat]
        NumberOfProcessors = $Machine.ProcessorCount; ProcessorLoad = $Machine.CPUUsage
        MemoryUsage = if ($Machine.MemoryAssigned) { [uint64]($Machine.MemoryAssigned / 1MB) } else { $null }
        MemoryAvailable = if ($Machine.MemoryAssigned -and $Machine.MemoryDemand) {
            [int](100 - 100 * $Machine.MemoryDemand / $Machine.MemoryAssigned)
        } else { $null }
        UpTime = if ($null -ne $Machine.Uptime) { [uint64]$Machine.Uptime.TotalMilliseconds } else { $null }
        CreationTime = $Machine.CreationTime; Notes = $Machine.Notes
        OperationalStatus = @(foreach ($status in $Machine.OperationalStatus) { [int]$status })
        ReplicationMode = @{ None = 0; Primary = 1; Replica = 2; TestReplica = 3; ExtendedReplica = 4 }[[string]$Machine.ReplicationMode]
        ReplicationHealth = @{ Normal = 1; Warning = 2; Critical = 3 }[[string]$Machine.ReplicationHealth]
    }
}

function Write-WsfcLocalMachine {
    # The table "machines" of this node, or of one machine. Get-VM is slower, so it is asked only if WMI fails or finds nothing.
    param([string]$Where, [object[]]$Machine)
    $failure = $null
    try {
        $texts = @(Write-WsfcClass machines Msvm_SummaryInformation $script:MachineColumns -Namespace root/virtualization/v2 -Where $Where)
        if ($texts[0].Contains('"rows":[[')) { return $texts }
    } catch { $failure = $_ }
    $found = @()
    try { $found = @(if ($Where) { $Machine } else { Get-VM -ErrorAction Stop }) } catch { if (-not $failure) { throw } }
    if ($failure -and $found.Count -eq 0) { throw $failure }  # without rights, Get-VM only finds nothing
    $found | ForEach-Object { ConvertTo-WsfcSummary $_ } | Write-WsfcTable -Table machines -Columns $script:MachineColumns
}

function Get-WsfcJob {
    # What takes Hyper-V long: 5 and 50 merge disks, 62 exports a machine, and those from 300 on move machines or their disks.
    # It keeps a job for five minutes after its end.
    Set-StrictMode -Off
    Get-CimInstance -Namespace root/virtualization/v2 -Query 'SELECT * FROM CIM_ConcreteJob' -ErrorAction Stop |
        Where-Object { 5, 50, 62 -contains $_.JobType -or $_.JobType -ge 300 }
}

function Get-WsfcChain {
    # A disk, and the files that it continues: those of its checkpoints, and the parents of a differencing disk.
    param([string]$Path)
    for ($i = 0; $Path -and $i -lt 100; $i++) {
        # The path is a pattern. Get-VHD removes backticks only from one with wildcards, so [[] stands for a bracket.
        $disk = Get-VHD -Path $Path.Replace('[', '[[]').Replace('`', '[``]') -ErrorAction Continue
        $Path = if ($disk) { $disk.ParentPath }
        $disk
    }
}

function Get-WsfcParent {
    # Each disk of this node's machines, and each of its parents. A file on a share would need a second hop, and one that
    # guests share cannot be a differencing disk.
    Set-StrictMode -Off
    Get-VM -ErrorAction Continue | Get-VMHardDiskDrive -ErrorAction Continue | ForEach-Object {
        if ($_.SupportPersistentReservations) { [pscustomobject]@{ Path = $_.Path; ParentPath = '' } }
        elseif ($_.Path -match '^.:.*\.a?vhdx?\z') { Get-WsfcChain $_.Path }
    }
}

function Get-WsfcGuardianThumbprint {
    # The certificates that the key protector of a machine names. The key protector itself stays on the node.
    param($Machine)
    Set-StrictMode -Off
    $bytes = Hyper-V\Get-VMKeyProtector -VM $Machine -Confirm:$false -ErrorAction Stop
    Import-Module HgsClient -ErrorAction Ignore
    $protector = ConvertTo-HgsKeyProtector -Bytes $bytes -ErrorAction Stop
    $found = @(foreach ($guardian in @($protector.Owner) + @($protector.Guardians | Where-Object { $_ })) {
        [string]$guardian.SigningCertificate.Thumbprint
        [string]$guardian.EncryptionCertificate.Thumbprint
    })
    if ($found -notcontains '') { $found }
}

function Write-WsfcProtector {
    # Whether these machines have a TPM, and its certificates. One query finds those without one. Each of the others needs
    # three calls: so this begins with any machine, and leaves out the rest after some seconds.
    param([object[]]$Machine, [int]$Seconds)
    Set-StrictMode -Off
    $enabled = @{}
    if ($Machine.Count -gt 1) {
        $query = 'SELECT InstanceID,TpmEnabled FROM Msvm_SecuritySettingData'
        try {
            Get-CimInstance -Namespace root/virtualization/v2 -Query $query -ErrorAction Stop |
                ForEach-Object { $enabled[$_.InstanceID.Split('\')[0]] = $_.TpmEnabled }
        } catch { }  # then each machine is asked
    }
    $rows = [System.Collections.Generic.List[object]]::new()
    $first = [System.Random]::new().Next($Machine.Count)
    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    for ($i = 0; $i -lt $Machine.Count; $i++) {
        $one = $Machine[($first + $i) % $Machine.Count]
        $row = [pscustomobject]@{ VMId = $one.Id; TpmEnabled = $false; Thumbprints = $null }
        if ($one.Generation -ne 1 -and $enabled["Microsoft:$($one.Id)"] -ne $false) {
            if ($watch.Elapsed.TotalSeconds -ge $Seconds) { continue }
            try { $row.TpmEnabled = (Get-VMSecurity -VM $one -ErrorAction Stop).TpmEnabled }
            catch [System.Management.Automation.CommandNotFoundException] { }  # 2012 R2
            catch { $row.TpmEnabled = $null; $_ }
            if ($row.TpmEnabled) { try { $row.Thumbprints = @(Get-WsfcGuardianThumbprint $one) } catch { $_ } }
        }
        $rows.Add($row)
    }
    $rows | Sort-Object VMId | Write-WsfcTable -Table protectors -Columns VMId, TpmEnabled, Thumbprints
}

$script:CertificateStore = [System.Security.Cryptography.X509Certificates.X509Store]

function Get-WsfcTpmCertificate {
    # The store exists only on nodes that have had a TPM. An endpoint may lack the drive Cert:.
    $name = 'Shielded VM Local Certificates'
    $key = $script:Registry::LocalMachine.OpenSubKey("SOFTWARE\Microsoft\SystemCertificates\$name")
    if ($null -eq $key) { return }
    $key.Close()
    $store = $script:CertificateStore::new($name, [System.Security.Cryptography.X509Certificates.StoreLocation]::LocalMachine)
    $store.Open('ReadOnly, OpenExistingOnly')
    try { $store.Certificates } finally { $store.Close() }
}

function Get-WsfcHostPart {
    # The parts of these machines that can depend on this node, with the nouns of their cmdlets. One query for each kind,
    # because the cmdlets need a call for each machine. Older versions of Windows lack some of the classes.
    param([object[]]$Machine)
    Set-StrictMode -Off
    $ids = @{}
    foreach ($one in $Machine) { $ids["Microsoft:$($one.Id)"] = $one.Id }
    $medium = "InstanceID,HostResource FROM Msvm_StorageAllocationSettingData WHERE ResourceSubType='Microsoft:Hyper-V:Virtual {0} Disk'"
    $queries = [ordered]@{
        VMDvdDrive = $medium -f 'CD/DVD'
        VMFloppyDiskDrive = $medium -f 'Floppy'
        VMProcessor = 'InstanceID FROM Msvm_ProcessorSettingData WHERE LimitProcessorFeatures=TRUE'
        VMAssignableDevice = 'InstanceID FROM Msvm_PciExpressSettingData'
        VMGpuPartitionAdapter = 'InstanceID FROM Msvm_GpuPartitionSettingData'
        VMRemoteFx3dVideoAdapter = 'InstanceID FROM Msvm_Synthetic3DDisplayControllerSettingData'
        VMFibreChannelHba = 'InstanceID FROM Msvm_SyntheticFcPortSettingData'
        VMPmemController = "InstanceID FROM Msvm_ResourceAllocationSettingData WHERE ResourceSubType='Microsoft:Hyper-V:Persistent Memory Controller'"
    }
    foreach ($kind in $queries.Keys) {
        try { $found = @(Get-CimInstance -Namespace root/virtualization/v2 -Query "SELECT $($queries[$kind])" -ErrorAction Stop) }
        catch { if ($_.FullyQualifiedErrorId -match '^HRESULT 0x80041010') { continue } else { throw } }
        foreach ($part in $found) {
            $id = $ids[$part.InstanceID.Split('\')[0]]  # checkpoints have other ids
            if ($id) { [pscustomobject]@{ VMId = $id; Kind = $kind; Path = @($part.HostResource)[0] } }
        }
    }
}

function Get-WsfcMachine {
    # The machines of this node, clustered or not, and what it offers to new ones. With -Id: one machine, with details
    # that take long to read. With -Id and -Files: only the files of its disks, because a dead disk can hold that up.
    # -Files alone: the parents of all disks. -Id and -Monitored: the services that the cluster monitors; only the guest knows them.
    [CmdletBinding()]
    param([string]$Id, [switch]$Files, [switch]$Monitored)
    $ErrorActionPreference = 'Stop'
    $server = Get-VMHost -ErrorAction Stop  # fails without rights. Get-VM only finds nothing then
    Write-WsfcBegin
    $machines = [System.Collections.Generic.List[object]]::new()
    $where = ''
    if ($Id) {
        $machines.Add((Get-WsfcObject -Kind Machine -Id $Id))
        $where = "WHERE Name='$($machines[0].Id)'"
    }
    if ($Monitored) {
        Write-WsfcAnswer @{
            monitored = {
                FailoverClusters\Get-ClusterVMMonitoredItem -VMId $machines[0].Id -ErrorAction Stop |
                    Write-WsfcTable -Table monitored -Columns Name
            }
        }
        return
    }
    if ($Files -and -not $Id) {
        Write-WsfcAnswer @{ parents = { Get-WsfcParent | Write-WsfcTable -Table parents -Columns Path, ParentPath } }
        return
    }
    if ($Files) {
        Write-WsfcAnswer @{
            files = {
                $machines | Get-VMHardDiskDrive -ErrorAction Stop | Where-Object { $_.Path -match '\.a?vhd' } |
                    ForEach-Object { Get-WsfcChain $_.Path } |
                    Write-WsfcTable -Table files -Columns Path, Size, FileSize, VhdType, ParentPath
            }
        }
        return
    }
    # "Continue", because a machine can leave this node at any time: the others are still read.
    $blocks = [ordered]@{
        machines = { Write-WsfcLocalMachine $where $machines.ToArray() }
        hardware = {
            if (-not $Id) { Get-VM -ErrorAction Continue | ForEach-Object { $machines.Add($_) } }
            $machines | Write-WsfcTable -Table hardware -Columns Id, Name, IsClustered, Generation, Path, DynamicMemoryEnabled,
                MemoryStartup, MemoryMinimum, MemoryMaximum, ParentSnapshotId, AutomaticStartAction, AutomaticStartDelay,
                AutomaticStopAction, IntegrationServicesVersion, SnapshotFileLocation
        }
        drives = {
            $machines | Get-VMHardDiskDrive -ErrorAction Continue |
                Write-WsfcTable -Table drives -Columns VMId, Id, Path, ControllerType, ControllerNumber, ControllerLocation
        }
        adapters = {
            Set-StrictMode -Off  # an adapter that cannot be read completely
            $machines | Get-VMNetworkAdapter -ErrorAction Continue | ForEach-Object {
                [pscustomobject]@{
                    VMId = $_.VMId; Id = $_.Id; Name = $_.Name; SwitchName = $_.SwitchName; MacAddress = $_.MacAddress
                    ClusterMonitored = $_.ClusterMonitored; DynamicMacAddressEnabled = $_.DynamicMacAddressEnabled
                    IPAddresses = $_.IPAddresses; VlanMode = $_.VlanSetting.OperationMode; VlanId = $_.VlanSetting.AccessVlanId
                }
            } | Write-WsfcTable -Table adapters -Columns VMId, Id, Name, SwitchName, MacAddress, ClusterMonitored,
                DynamicMacAddressEnabled, IPAddresses, VlanMode, VlanId
        }
        parts = { Get-WsfcHostPart $machines.ToArray() | Write-WsfcTable -Table parts -Columns VMId, Kind, Path }
        protectors = { Write-WsfcProtector $machines.ToArray() -Seconds 20 }
        guests = {
            # The names that running guests report. Each item is an object in XML, with a Name and its Data.
            $path = "/INSTANCE[PROPERTY[@NAME='Name']/VALUE='FullyQualifiedDomainName']/PROPERTY[@NAME='Data']"
            $query = 'SELECT SystemName,GuestIntrinsicExchangeItems FROM Msvm_KvpExchangeComponent ' + $where.Replace('Name', 'SystemName')
            Get-CimInstance -Namespace root/virtualization/v2 -Query $query -ErrorAction Stop | ForEach-Object {
                $name = $null
                foreach ($item in $_.GuestIntrinsicExchangeItems) {
                    try { $node = ([xml]$item).SelectSingleNode($path) } catch { continue }  # a guest can write anything
                    if ($node) { $name = $node.InnerText }
                }
                [pscustomobject]@{ VMId = $_.SystemName; ComputerName = $name }
            } | Write-WsfcTable -Table guests -Columns VMId, ComputerName
        }
        checkpoints = {
            $machines | Get-VMSnapshot -ErrorAction Continue | ForEach-Object {
                [pscustomobject]@{
                    VMId = $_.VMId; Id = $_.Id; Name = $_.Name; ParentSnapshotId = $_.ParentSnapshotId; CreationTime = $_.CreationTime
                    SizeOfSystemFiles = if ($Id) { $_.SizeOfSystemFiles }  # Hyper-V has to look at the files
                    SnapshotType = $_.SnapshotType
                }
            } | Write-WsfcTable -Table checkpoints -Columns VMId, Id, Name, ParentSnapshotId, CreationTime, SizeOfSystemFiles, SnapshotType
        }
    }
    if ($Id) {
        $blocks.dvds = {
            $machines | Get-VMDvdDrive -ErrorAction Stop |
                Write-WsfcTable -Table dvds -Columns VMId, Id, Path, ControllerNumber, ControllerLocation
        }
        $blocks.services = {
            $machines | Get-VMIntegrationService -ErrorAction Stop |
                Write-WsfcTable -Table services -Columns Id, Name, Enabled, PrimaryOperationalStatus
        }
        $blocks.options = {
            Set-StrictMode -Off  # only generation 2 has firmware and security
            $processor = Get-VMProcessor -VM $machines[0] -ErrorAction Stop
            if ($machines[0].Generation -eq 2) {
                $firmware = Get-VMFirmware -VM $machines[0] -ErrorAction Stop
                try { $security = Get-VMSecurity -VM $machines[0] -ErrorAction Stop }
                catch [System.Management.Automation.CommandNotFoundException] { }  # 2012 R2
            }
            [pscustomobject]@{
                CompatibilityForMigrationEnabled = $processor.CompatibilityForMigrationEnabled; SecureBoot = $firmware.SecureBoot
                SecureBootTemplate = $firmware.SecureBootTemplate; TpmEnabled = $security.TpmEnabled; Shielded = $security.Shielded
            } | Write-WsfcTable -Table options -Columns CompatibilityForMigrationEnabled, SecureBoot, SecureBootTemplate, TpmEnabled, Shielded
        }
        $blocks.boot = {
            # In the words of Set-WsfcBootOrder. A source without a device is a boot loader on a disk.
            $sources = if ($machines[0].Generation -eq 2) {
                (Get-VMFirmware -VM $machines[0] -ErrorAction Stop).BootOrder |
                    ForEach-Object { if ($_.Device) { $_.Device.GetType().Name } else { 'HardDiskDrive' } }
            } else {
                (Get-VMBios -VM $machines[0] -ErrorAction Stop).StartupOrder
            }
            $kinds = switch -Regex ($sources) { '^(HardDiskDrive|IDE)' { 'Disk' } '^(DvdDrive|CD)' { 'Dvd' } 'NetworkAdapter' { 'Network' } }
            $order = [ordered]@{}
            foreach ($kind in $kinds) { $order[$kind] = $true }  # the first of each kind counts
            $order.Keys | ForEach-Object { [pscustomobject]@{ Device = $_ } } | Write-WsfcTable -Table boot -Columns Device
        }
    } else {
        $blocks.host = { $server | Write-WsfcTable -Table host -Columns LogicalProcessorCount, MemoryCapacity, MaximumVirtualMachineMigrations }
        $blocks.computer = {
            Get-CimInstance -ClassName Win32_ComputerSystem -ErrorAction Stop |
                Write-WsfcTable -Table computer -Columns Manufacturer, Model, PartOfDomain
        }
        $blocks.processors = { Write-WsfcClass processors Win32_Processor Manufacturer, Name, Description -Namespace root/cimv2 }
        $blocks.system = {
            Get-CimInstance -ClassName Win32_OperatingSystem -ErrorAction Stop |
                Write-WsfcTable -Table system -Columns Caption, OperatingSystemSKU, OSLanguage
        }
        $blocks.switches = { Get-VMSwitch -ErrorAction Stop | Write-WsfcTable -Table switches -Columns Name, SwitchType }
        $blocks.certificates = { Get-WsfcTpmCertificate | Write-WsfcTable -Table certificates -Columns Thumbprint, HasPrivateKey }
        $blocks.shares = {
            $where = "WHERE ScopeName<>'*' AND Special=FALSE"  # those of clustered file servers
            Write-WsfcClass shares MSFT_SmbShare Name, Path, ScopeName -Namespace root/Microsoft/Windows/SMB -Where $where
        }
    }
    Write-WsfcAnswer $blocks
}

function Get-WsfcLog {
    # The events of a log that follow the one with the number -After, oldest first, at most -Max.
    [CmdletBinding()]
    param(
        [Parameter(Mandatory = $true)]
        [ValidateSet('System', 'Microsoft-Windows-FailoverClustering/Operational',
            'Microsoft-Windows-Hyper-V-High-Availability-Admin', 'Microsoft-Windows-Hyper-V-VMMS-Admin')]
        [string]$Log,
        [long]$After = 0,
        [ValidateRange(1, 5000)][int]$Max = 1000,
        [int]$Hours = 24
    )
    $ErrorActionPreference = 'Stop'
    $newest = Get-WinEvent -LogName $Log -MaxEvents 1 -ErrorAction SilentlyContinue
    if ($newest -and $newest.RecordId -lt $After) { $After = 0 }  # Windows has begun a new log
    $conditions = "EventRecordID > $After and TimeCreated[timediff(@SystemTime) <= $(3600000 * $Hours)]"
    if ($Log -eq 'System') { $conditions += " and Provider[@Name='Microsoft-Windows-FailoverClustering']" }
    $query = @{ LogName = $Log; FilterXPath = "*[System[$conditions]]"; MaxEvents = $Max; Oldest = $true }
    Get-WinEvent @query -ErrorAction SilentlyContinue -ErrorVariable problems |
        ForEach-Object {
            # The data of an event have names such as NodeName, which are not translated. They are behind the first part, "System".
            $data = @(try { ([xml]$_.ToXml()).SelectNodes('/*/*[position() > 1]//*[not(*)]') } catch { })
            [pscustomobject]@{
                RecordId = $_.RecordId; Time = $_.TimeCreated; Id = $_.Id; Level = $_.Level; Provider = $_.ProviderName
                Computer = $_.MachineName; Message = $_.Message; Values = @($data | ForEach-Object { $_.InnerText })
                Names = @($data | ForEach-Object { if ($_.GetAttribute('Name')) { $_.GetAttribute('Name') } else { $_.LocalName } })
                Category = $_.TaskDisplayName; Keywords = $_.KeywordsDisplayNames
            }
        } | Write-WsfcTable -Table log -Columns RecordId, Time, Id, Level, Provider, Computer, Message, Names, Values, Category, Keywords
    # There are also errors if nothing is new, and for each event that Windows cannot describe: it has no Message.
    foreach ($problem in $problems) {
        if ($problem.FullyQualifiedErrorId -match '^(NoMatchingLogsFound|LogInfoUnavailable),') { throw $problem }
    }
}

function Get-WsfcStorageClass {
    param([string]$Class)
    Get-CimInstance -Namespace root/Microsoft/Windows/Storage -Query "SELECT * FROM $Class" -ErrorAction Stop
}

function ConvertTo-WsfcStorageId {
    # An ObjectId names the subsystem first, and ends with the GUID of the object.
    param([string]$ObjectId)
    if ($ObjectId -cmatch '\{([0-9A-Fa-f-]{36})\}"?\z') { $Matches[1] } else { $ObjectId }
}

function ConvertTo-WsfcStorageRow {
    # Once the module Storage is loaded, it covers the numbers of WMI with words.
    param($Instance, [string]$ParentId)
    $row = @{}
    foreach ($property in $Instance.CimInstanceProperties) { $row[$property.Name] = $property.Value }
    $row['Id'] = ConvertTo-WsfcStorageId $row['ObjectId']
    $row['ParentId'] = $ParentId
    $row['Instance'] = $Instance
    $row
}

function Get-WsfcClusteredPool {
    Get-WsfcStorageClass MSFT_StoragePool | ForEach-Object { ConvertTo-WsfcStorageRow $_ } |
        Where-Object { $_['IsClustered'] -and -not $_['IsPrimordial'] }
}

function Get-WsfcStorageChild {
    param($Parents, [string]$Class)
    foreach ($parent in $Parents) {
        Get-CimAssociatedInstance -InputObject $parent['Instance'] -ResultClassName $Class -ErrorAction Stop |
            ForEach-Object { ConvertTo-WsfcStorageRow $_ $parent['Id'] }
    }
}

function Get-WsfcPhysicalDisk {
    # A lost disk is connected to no node, and one in a shared enclosure to several.
    $names = @{}
    foreach ($node in Get-WsfcStorageClass MSFT_StorageNode) { $names[$node.ObjectId] = $node.Name.Split('.')[0] }
    $connected = @{}
    foreach ($link in Get-WsfcStorageClass MSFT_StorageNodeToPhysicalDisk) {
        if (-not $link.IsPhysicallyConnected) { continue }
        $connected[(ConvertTo-WsfcStorageId $link.PhysicalDisk.ObjectId)] += @($names[$link.StorageNode.ObjectId])
    }
    foreach ($disk in Get-WsfcStorageChild @(Get-WsfcClusteredPool) MSFT_PhysicalDisk) {
        $disk['Nodes'] = $connected[$disk['Id']]
        $disk
    }
}

function Get-WsfcStorageFault {
    try { Get-HealthFault -ErrorAction Stop } catch [System.Management.Automation.CommandNotFoundException] {
        Import-Module Storage -ErrorAction Stop  # Windows Server 2016
        Get-WsfcStorageChild @(Get-WsfcClusteredPool) MSFT_StorageSubSystem | ForEach-Object { $_['Instance'] } |
            Debug-StorageSubSystem -ErrorAction Stop
    }
}

function Get-WsfcScaleUnit {
    Import-Module Storage -ErrorAction Stop
    Get-StorageFaultDomain -Type StorageScaleUnit -ErrorAction Stop
}

function Get-WsfcPool {
    # Pools, virtual disks and repairs. -Disks: physical disks and faults instead, which can take minutes on a node that has
    # just started. Health holds only while the nodes have the states in the table "members".
    # -Units: the scale units instead, for the self-test. Storage maintenance mode finds them in the same way.
    [CmdletBinding()]
    param([switch]$Disks, [switch]$Units)
    $ErrorActionPreference = 'Stop'
    Write-WsfcBegin
    Write-WsfcClass members MSCluster_Node Id, State
    $blocks = [ordered]@{}
    if ($Units) {
        $blocks.units = { Get-WsfcScaleUnit | Write-WsfcTable -Table units -Columns FriendlyName }
        return Write-WsfcAnswer $blocks
    }
    if ($Disks) {
        $blocks.physical = {
            Get-WsfcPhysicalDisk | Write-WsfcTable -Table physical -Columns Id, ParentId, FriendlyName, SerialNumber, HealthStatus,
                OperationalStatus, Size, MediaType, Usage, PhysicalLocation, Nodes
        }
        $blocks.faults = {
            Set-StrictMode -Off  # only Storage Spaces Direct has the Health Service
            if (-not (Get-Cluster -ErrorAction Stop).S2DEnabled) { return }
            Get-WsfcStorageFault | Write-WsfcTable -Table faults -Columns Reason, RecommendedActions,
                FaultingObjectDescription, FaultingObjectLocation
        }
        return Write-WsfcAnswer $blocks
    }
    $storage = @{ Pools = @(); Spaces = @() }
    $layout = 'ResiliencySettingName', 'NumberOfDataCopies', 'PhysicalDiskRedundancy', 'FaultDomainAwareness'
    $blocks.pools = {
        $storage.Pools = @(Get-WsfcClusteredPool)
        $storage.Pools | Write-WsfcTable -Table pools -Columns Id, FriendlyName, HealthStatus, OperationalStatus, Size,
            AllocatedSize, IsReadOnly
    }
    $blocks.spaces = {
        $storage.Spaces = @(Get-WsfcStorageChild $storage.Pools MSFT_VirtualDisk)
        $own = 'Id', 'ParentId', 'FriendlyName', 'HealthStatus', 'OperationalStatus', 'DetachedReason', 'Size', 'FootprintOnPool'
        $storage.Spaces | Write-WsfcTable -Table spaces -Columns ($own + $layout)
    }
    $blocks.tiers = {
        Get-WsfcStorageChild @($storage.Spaces | Where-Object { -not $_['ResiliencySettingName'] }) MSFT_StorageTier |
            Write-WsfcTable -Table tiers -Columns (@('ParentId') + $layout)
    }
    $blocks.repairs = {
        Get-WsfcStorageClass MSFT_StorageJob | ForEach-Object { ConvertTo-WsfcStorageRow $_ } |
            Write-WsfcTable -Table repairs -Columns Id, Name, JobState, BytesProcessed, BytesTotal
    }
    $blocks.pooled = {
        $query = "SELECT Id,Type FROM MSCluster_Resource WHERE Type='Physical Disk' OR Type='Storage Pool'"
        Get-CimInstance -Namespace root/MSCluster -Query $query -ErrorAction Stop | ForEach-Object {
            $name = if ($_.Type -eq 'Storage Pool') { 'PoolId' } else { 'VirtualDiskId' }
            @{ ResourceId = $_.Id; Id = $script:Registry::GetValue("$script:Database\Resources\$($_.Id)\Parameters", $name, $null) }
        } | Write-WsfcTable -Table pooled -Columns ResourceId, Id
    }
    Write-WsfcAnswer $blocks
}

function ConvertTo-WsfcReplicationRow {
    # With the names of states: the numbers of the cmdlets are not those of WMI.
    param($Replication)
    Set-StrictMode -Off
    $test = $Replication.TestVirtualMachine
    $row = @{
        VMId = $Replication.VMId; Mode = [string]$Replication.ReplicationMode; State = [string]$Replication.ReplicationState
        IsExtended = [string]$Replication.ReplicationRelationshipType -eq 'Extended'
        FrequencySec = $Replication.ReplicationFrequencySec; LastReplicationTime = $Replication.LastReplicationTime
        PrimaryServer = $Replication.PrimaryServerName; ReplicaServer = $Replication.ReplicaServerName
        TestVMId = $test.Id; TestVMName = $test.Name
    }
    if ($test) {
        try {
            $machine = Get-WsfcObject -Kind Machine -Id $Replication.VMId
            $row.TestTime = @(Measure-VMReplication -VM $machine -ErrorAction Stop)[0].LastTestFailoverInitiatedTime
        } catch { }  # the time is then unknown
    }
    $row
}

function Get-WsfcReplication {
    # The replications of the machines of this node, or of one machine.
    [CmdletBinding()]
    param([string]$Id)
    $ErrorActionPreference = 'Stop'
    Write-WsfcBegin
    $only = @{}
    $where = ''
    if ($Id) {
        $only['VM'] = Get-WsfcObject -Kind Machine -Id $Id
        $where = "WHERE Name='$($only['VM'].Id)'"
    }
    Write-WsfcAnswer ([ordered]@{
        machines = { Write-WsfcLocalMachine $where $only['VM'] }
        replication = {
            Get-VMReplication @only -ErrorAction Continue | ForEach-Object { ConvertTo-WsfcReplicationRow $_ } |
                Write-WsfcTable -Table replication -Columns VMId, Mode, State, IsExtended, FrequencySec, LastReplicationTime,
                    PrimaryServer, ReplicaServer, TestVMId, TestVMName, TestTime
        }
    })
}

function Stop-WsfcCall {
    param([string]$ErrorId, [string]$Category, $Target, [string]$Message)
    $exception = [System.Exception]::new((ConvertTo-WsfcText $Message))
    throw [System.Management.Automation.ErrorRecord]::new($exception, $ErrorId, $Category, $Target)
}

function ConvertTo-WsfcId {
    # Windows writes GUIDs with and without braces, in small and in capital letters. Some ids are no GUIDs.
    param([string]$Id)
    $guid = [guid]::Empty
    if ([guid]::TryParse($Id, [ref]$guid)) { $guid.ToString() } else { $Id }
}

function Find-WsfcObject {
    # All objects of a kind. With -Directly only those that the cmdlet finds at once: a cluster has thousands of groups.
    param([string]$Kind, [string]$Id, [switch]$Directly)
    if ($Directly) {
        switch ($Kind) {
            'Group' {
                $name = $script:Registry::GetValue("$script:Database\Groups\$Id", 'Name', $null)
                Get-ClusterGroup -Name $name -ErrorAction Stop
            }
            'Resource' {
                $name = $script:Registry::GetValue("$script:Database\Resources\$Id", 'Name', $null)
                Get-ClusterResource -Name $name -ErrorAction Stop
            }
            'Machine' { Get-VM -Id $Id -ErrorAction Stop }
            'Checkpoint' { Get-VMSnapshot -Id $Id -ErrorAction Stop }
        }
        return
    }
    switch ($Kind) {
        'Cluster' { Get-Cluster -ErrorAction Stop }
        'Node' { Get-ClusterNode -ErrorAction Stop }
        'Group' { Get-ClusterGroup -ErrorAction Stop }
        'Resource' { Get-ClusterResource -ErrorAction Stop }
        'ResourceType' { Get-ClusterResourceType -ErrorAction Stop }
        'Network' { Get-ClusterNetwork -ErrorAction Stop }
        'Volume' { Get-ClusterSharedVolume -ErrorAction Stop }
        'AvailableDisk' { Get-ClusterAvailableDisk -ErrorAction Stop }
        'GroupSet' { Get-ClusterGroupSet -ErrorAction Stop }
        'AffinityRule' { Get-ClusterAffinityRule -ErrorAction Stop }
        'Machine' {
            $null = Get-VMHost -ErrorAction Stop  # fails without rights. Get-VM only finds nothing then
            Get-VM -ErrorAction Stop
        }
        'Checkpoint' { Find-WsfcObject Machine | Get-VMSnapshot -ErrorAction Stop }
        'Device' {
            # Microsoft:<id of the machine>\<more>
            if ($Id -cmatch '^Microsoft:([0-9A-Fa-f-]{36})\\') {
                $machine = Get-WsfcObject -Kind Machine -Id $Matches[1]
                Get-VMHardDiskDrive -VM $machine -ErrorAction Stop
                Get-VMDvdDrive -VM $machine -ErrorAction Stop
                Get-VMNetworkAdapter -VM $machine -ErrorAction Stop
                Get-VMIntegrationService -VM $machine -ErrorAction Stop
            }
        }
    }
}

function Get-WsfcObject {
    # The one live object with this id, for the next cmdlet of the pipeline. Otherwise the pipeline ends here: a cmdlet
    # takes an empty id for no filter, and a name with a star for a pattern.
    [CmdletBinding()]
    param(
        [Parameter(Mandatory = $true)]
        [ValidateSet('Cluster', 'Node', 'Group', 'Resource', 'ResourceType', 'Network', 'Volume', 'Machine', 'Checkpoint',
            'Device', 'AvailableDisk', 'GroupSet', 'AffinityRule')]
        [string]$Kind,
        [Parameter(Mandatory = $true)][AllowEmptyString()][string]$Id
    )
    $ErrorActionPreference = 'Stop'
    $wanted = ConvertTo-WsfcId $Id
    if ($wanted.Trim() -eq '' -or $wanted -eq [string][guid]::Empty) {
        Stop-WsfcCall WsfcIdInvalid InvalidArgument $Id "'$Id' is not an id."
    }
    $property = if ('ResourceType', 'GroupSet', 'AffinityRule' -contains $Kind) { 'Name' } else { 'Id' }
    $same = {
        # A property that Windows cannot read is $null, without an error: that must not look like "not found"
        if ($null -eq $_.$property) { Stop-WsfcCall WsfcIdUnreadable ReadError $Id "Windows returned a $Kind without an id." }
        (ConvertTo-WsfcId $_.$property) -eq $wanted
    }
    try { $found = @(Find-WsfcObject $Kind $wanted -Directly | Where-Object $same) } catch { $found = @() }
    if ($found.Count -eq 0) { $found = @(Find-WsfcObject $Kind $wanted | Where-Object $same) }
    if ($found.Count -eq 1) { return $found[0] }
    if ($found.Count -gt 1) {
        Stop-WsfcCall WsfcObjectAmbiguous InvalidResult $Id "$($found.Count) objects of the kind $Kind have the id '$Id'."
    }
    if ('Machine', 'Checkpoint', 'Device' -contains $Kind) {
        # Not the same as deleted: a machine can move to another node at any time
        Stop-WsfcCall WsfcNotOnThisNode ResourceUnavailable $Id "This node has no $Kind with the id '$Id'."
    }
    Stop-WsfcCall WsfcObjectNotFound ObjectNotFound $Id "There is no $Kind with the id '$Id'."
}
    }

$plans = @{
    first = @(
        @{Part = 'Cluster'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Cluster')}}
    )
    cluster = @(
        @{Part = 'Roles'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Roles')}}
        @{Part = 'Storage'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Storage')}}
        @{Part = 'Machines'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Machines')}}
        @{Part = 'Moves'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Moves')}}
    )
    pools = @(
        @{Part = 'Pools'; Log = ''; Command = 'Get-WsfcPool'; Parameters = @{}}
        @{Part = 'PoolDisks'; Log = ''; Command = 'Get-WsfcPool'; Parameters = @{Disks = $true}}
    )
    node = @(
        @{Part = 'Host'; Log = ''; Command = 'Get-WsfcMachine'; Parameters = @{}}
        @{Part = 'LocalMachines'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('LocalMachines')}}
        @{Part = 'Jobs'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Jobs')}}
        @{Part = 'Load'; Log = ''; Command = 'Get-WsfcSnapshot'; Parameters = @{Part = @('Load')}}
        @{Part = 'Log'; Log = 'System'; Command = 'Get-WsfcLog'; Parameters = @{Log = 'System'; After = 0}}
        @{Part = 'Log'; Log = 'Microsoft-Windows-FailoverClustering/Operational'; Command = 'Get-WsfcLog'; Parameters = @{Log = 'Microsoft-Windows-FailoverClustering/Operational'; After = 0}}
        @{Part = 'Log'; Log = 'Microsoft-Windows-Hyper-V-High-Availability-Admin'; Command = 'Get-WsfcLog'; Parameters = @{Log = 'Microsoft-Windows-Hyper-V-High-Availability-Admin'; After = 0}}
        @{Part = 'Log'; Log = 'Microsoft-Windows-Hyper-V-VMMS-Admin'; Command = 'Get-WsfcLog'; Parameters = @{Log = 'Microsoft-Windows-Hyper-V-VMMS-Admin'; After = 0}}
    )
    replication = @(
        @{Part = 'Replication'; Log = ''; Command = 'Get-WsfcReplication'; Parameters = @{}}
    )
    machine = @(
        @{Part = 'Machine'; Log = ''; Command = 'Get-WsfcMachine'; Parameters = @{Id = ''}}
        @{Part = 'MachineFiles'; Log = ''; Command = 'Get-WsfcMachine'; Parameters = @{Id = ''; Files = $true}}
    )
}

function Invoke-Read {
    # Returns one call of the recording, with its tables as texts.
    param([hashtable]$Read, [string]$Machine)
    $call = @{ Part = $Read.Part; Log = $Read.Log; Machine = $Machine; Node = $Node; IsOfNode = ($Plan -eq 'node'); Texts = @() }
    $parameters = $Read.Parameters.Clone()
    if ($Machine) { $parameters.Id = $Machine }
    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    try {
        $call.Texts = [string[]]@(& $Read.Command @parameters)
    } catch {
        $call.HasFailed = $true
        $call.ErrorId = $_.FullyQualifiedErrorId
        $call.Message = $_.Exception.Message
    }
    $call.At = [datetime]::UtcNow.ToString('o')
    $call.Seconds = [Math]::Round($watch.Elapsed.TotalSeconds, 3)
    $call
}

function Get-Column {
    # Returns the values of a column. With -If, only of the rows in which that column is true.
    param([hashtable]$Call, [string]$Table, [string]$Column, [string]$If)
    foreach ($text in $Call.Texts) {
        $chunk = ConvertFrom-Json -InputObject $text
        if ($chunk.table -ne $Table) { continue }
        foreach ($row in $chunk.rows) {
            if (-not $If -or $row[$chunk.columns.IndexOf($If)]) { $row[$chunk.columns.IndexOf($Column)] }
        }
    }
}

$done = @{}
foreach ($read in $plans[$Plan]) {
    $done[$read.Part] = Invoke-Read $read
    $done[$read.Part]
}
if ($Plan -eq 'node') {
    $sample = @(Get-Column $done['Host'] hardware Id IsClustered)
    if ($sample.Count) { foreach ($read in $plans['machine']) { Invoke-Read $read $sample[0] } }
    if (@(Get-Column $done['LocalMachines'] machines Name ReplicationMode).Count) { Invoke-Read $plans['replication'][0] }
}
if ($Plan -eq 'cluster') {
    # The module reads possible owners for only 20 seconds, and begins at another machine each time.
    $again = $done['Roles']
    for ($i = 0; $i -lt 8 -and $again.Seconds -ge 20; $i++) {
        $again = Invoke-Read ($plans['cluster'] | Where-Object { $_.Part -eq 'Roles' })
        $again
    }
}
}

# ---- Replacing IP addresses: those of one subnet stay in one subnet -------------------------------------------------

# Whether a bit is inverted, by the size of the address and the bits before it. Chosen at random, and stored nowhere.
$inversions = @{}
$random = [System.Security.Cryptography.RandomNumberGenerator]::Create()

function ConvertTo-Bit {
    # Returns an address as a text of zeros and ones, or '' if it is no address.
    param([string]$Text)
    $address = $null
    if (-not [ipaddress]::TryParse($Text, [ref]$address)) { return '' }
    @(foreach ($byte in $address.GetAddressBytes()) { [Convert]::ToString($byte, 2).PadLeft(8, '0') }) -join ''
}

function Add-Inversion {
    param([string]$Address, [int]$From, [int]$Until, [int]$Inversion)
    $bits = ConvertTo-Bit $Address
    for ($i = $From; $i -lt $Until -and $i -lt $bits.Length; $i++) {
        $inversions["$($bits.Length)/" + $bits.Substring(0, $i)] = $Inversion
    }
}

function Initialize-Address {
    # Private addresses stay private, but never the same. The address of a network keeps the zeros at its end.
    param([object[]]$Networks)
    foreach ($range in $rules.Ranges) { Add-Inversion $range.Address $range.Size ($range.Size + 1) 1 }
    foreach ($range in $rules.Ranges) { Add-Inversion $range.Address 0 $range.Size 0 }
    foreach ($network in $Networks) {
        $mask = ConvertTo-Bit $network.AddressMask
        if ($mask.Contains('1')) { Add-Inversion $network.Address ($mask.LastIndexOf('1') + 1) 32 0 }
        for ($i = 0; $i -lt $network.IPv6Addresses.Count -and $i -lt $network.IPv6PrefixLengths.Count; $i++) {
            $size = $network.IPv6PrefixLengths[$i] -as [int]
            if ($size) { Add-Inversion $network.IPv6Addresses[$i] $size 128 0 }
        }
    }
}

function Hide-Address {
    # Returns '' for a text that is no address.
    param([string]$Text)
    $bits = ConvertTo-Bit $Text
    if (-not $bits) { return '' }
    $chance = [byte[]]::new($bits.Length)
    $random.GetBytes($chance)
    $bytes = [ipaddress]::Parse($Text).GetAddressBytes()
    for ($i = 0; $i -lt $bits.Length; $i++) {
        $prefix = "$($bits.Length)/" + $bits.Substring(0, $i)
        if (-not $inversions.ContainsKey($prefix)) { $inversions[$prefix] = $chance[$i] % 2 }
        if ($inversions[$prefix]) { $bytes[$i -shr 3] = $bytes[$i -shr 3] -bxor (128 -shr ($i % 8)) }
    }
    [ipaddress]::new($bytes).ToString()
}

# ---- Replacing names: a text stays only if it has the form that its column allows -----------------------------------

# Unlike @{}, these tables distinguish capital letters, and do not depend on the language of the server.
$pseudonyms = [hashtable]::new()
$replacedNames = [hashtable]::new()
$forms = [hashtable]::new()
foreach ($form in $rules.Forms) {
    foreach ($column in $form.Columns) { $forms[$column] = [regex]::new($form.Pattern, 'CultureInvariant') }
}
$token = [regex]::new($rules.Token, 'IgnoreCase, CultureInvariant')
$codeName = [regex]::new($rules.CodeName, 'CultureInvariant')

function Get-Pseudonym {
    param([string]$Form, [string]$Original)
    $key = "$Form $Original"
    if (-not $pseudonyms.ContainsKey($key)) { $pseudonyms[$key] = $Form -f ($pseudonyms.Count + 1) }
    $pseudonyms[$key]
}

function Hide-Word {
    param([string]$Word)
    $small = $Word.ToLowerInvariant()
    $pseudonym = Get-Pseudonym 'x{0}' $small
    if ($Word.Equals($small)) { $pseudonym } else { $pseudonym.ToUpperInvariant() }
}

function Hide-Token {
    param($Found)
    $text = $Found.Value
    $small = $text.ToLowerInvariant()
    if ($Found.Groups['word'].Success) { return Hide-Word $text }
    if ($Found.Groups['structure'].Success -or $rules.PublicGuids -contains $small) { return $text }
    if ($Found.Groups['guid'].Success) {
        $pseudonym = Get-Pseudonym '{0:x8}-aaaa-4aaa-8aaa-{0:x12}' $small
        if ($text -cmatch '[A-F]' -and $text -cnotmatch '[a-f]') { return $pseudonym.ToUpperInvariant() }
        return $pseudonym
    }
    $address = Hide-Address $text
    if (-not $address) { return [regex]::Replace($text, $rules.Word, { Hide-Word $args[0].Value }) }  # a time, for example
    $pseudonyms["address $text"] = $address
    $address
}

function Hide-Name {
    # Replaces each word, GUID and address. Punctuation stays, so that a path still begins with that of its volume.
    param([string]$Text)
    if ($KeepNames) { return $Text }
    if (-not $replacedNames.ContainsKey($Text)) { $replacedNames[$Text] = $token.Replace($Text, { Hide-Token $args[0] }) }
    $replacedNames[$Text]
}

function Hide-Text {
    # -Name: that of the property of the cluster, or of the value of the event.
    param([string]$Table, [string]$Column, [string]$Text, [string]$Name)
    if ($Table -eq 'log' -and $Column -eq 'Values') {
        if ($codeName.IsMatch($Name) -and $Text -cmatch $rules.Code) { return $Text }
        if ($Text -cmatch $rules.Sentence -and -not $replacedNames.ContainsKey($Text)) { $Column = 'Message' }
    } elseif ($Table -eq 'cluster' -and $Column -eq 'Value') {
        if ($rules.NumericProperties -contains $Name -and $Text -cmatch '\A[0-9]+\z') { return $Text }
        if ($Name -eq 'Description') { $Column = 'Description' }
    }
    $form = $forms["$Table.$Column"]
    if (-not $form) { $form = $forms[$Column] }
    if ($Text.Length -eq 0 -or ($form -and $form.IsMatch($Text))) { return $Text }
    # A setting with blanks is a command line, which can contain a password.
    if ($rules.FreeTexts -contains $Column -or ($Column -eq 'Setting' -and $Text.Contains(' '))) { return Get-Pseudonym 'text{0}' $Text }
    if ($Column -ne 'MacAddress') { return Hide-Name $Text }
    if ($Text -cmatch '\A0+\z') { $Text } else { Get-Pseudonym '02{0:X10}' ($Text.ToLowerInvariant()) }
}

# ---- The file: JSON with a line for each row, so that a person can check it -----------------------------------------
# Lists are joined here, because ConvertTo-Json of 5.1 writes some of them as objects.

function Get-Row {
    param([hashtable]$Call, [string]$Table)
    foreach ($chunk in $Call.Tables) {
        if ($chunk.table -ne $Table) { continue }
        foreach ($values in $chunk.rows) {
            $row = @{}
            for ($i = 0; $i -lt $values.Count; $i++) { $row[$chunk.columns[$i]] = $values[$i] }
            $row
        }
    }
}

function Format-Text {
    param([string]$Text)
    '"' + [regex]::Replace($Text.Replace('\', '\\'), '["\x00-\x1f]', { '\u{0:x4}' -f [int]$args[0].Value[0] }) + '"'
}

function Format-Value {
    # Every text of a table passes here. A value of an unexpected type is left out.
    param([string]$Table, [string]$Column, $Value, $Name)
    if ($Value -is [datetime]) { $Value = $Value.ToUniversalTime().ToString('o') }  # PowerShell 7 reads times in JSON
    if ($Value -is [string]) {
        if (-not $KeepNames) { $Value = Hide-Text $Table $Column $Value "$Name" }
        return Format-Text $Value
    }
    if ($Value -is [ValueType]) { return "$Value".ToLowerInvariant() }
    if ($Value -isnot [array]) { return 'null' }
    $names = @($Name)
    $members = for ($i = 0; $i -lt $Value.Count; $i++) { Format-Value $Table $Column $Value[$i] $names[$i] }
    '[' + ($members -join ', ') + ']'
}

function Format-Chunk {
    param([string]$Table, [string[]]$Columns, $Rows)
    $head = '{"table": "' + $Table + '", "columns": ["' + ($Columns -join '", "') + '"], "rows": '
    if ($null -eq $Rows) { return $head + 'null}' }
    $nameColumn = if ($Table -eq 'log') { 'Names' } else { 'Name' }
    $nameIndex = [array]::IndexOf($Columns, $nameColumn)
    $lines = foreach ($row in $Rows) {
        $name = $null
        if ($nameIndex -ge 0) { $name = $row[$nameIndex] }
        $cells = for ($i = 0; $i -lt $Columns.Count; $i++) {
            $value = $row[$i]
            # Most values are numbers, and a call for each would take minutes in a large cluster.
            if ($value -is [int] -or $value -is [long]) { "$value" } else { Format-Value $Table $Columns[$i] $value $name }
        }
        "`r`n[" + ($cells -join ', ') + ']'
    }
    $head + '[' + ($lines -join ',') + ']}'
}

function Format-Reply {
    param([hashtable]$Call)
    if ($Call.Log -and $Call.Tables.Count) {
        $events = [System.Collections.Generic.List[object]]::new()
        foreach ($chunk in $Call.Tables) { foreach ($row in $chunk.rows) { $events.Add($row) } }
        $events.RemoveRange(0, [Math]::Max($events.Count - $rules.MaxLogRows, 0))
        return Format-Chunk log $Call.Tables[0].columns $events
    }
    foreach ($chunk in $Call.Tables) { Format-Chunk $chunk.table $chunk.columns $chunk.rows }
}

function Format-Call {
    param([hashtable]$Call)
    $node = Format-Text (Hide-Name $Call.Node)
    $asked = if ($Call.IsOfNode) { $node } else { '""' }
    $machine = Format-Text (Hide-Name $Call.Machine)
    $read = '{{"part": "{0}", "node": {1}, "groups": [], "machine": {2}, "log": "{3}"}}' -f $Call.Part, $asked, $machine, $Call.Log
    $failure = 'null'
    if ($Call.HasFailed) {
        $id = if ($forms['ErrorId'].IsMatch([string]$Call.ErrorId)) { $Call.ErrorId } else { '' }
        $failure = '{"id": ' + (Format-Text $id) + '}'
    }
    $head = '{{"read": {0}, "node": {1}, "at": "{2}", "seconds": {3}, "error": {4}' -f $read, $node, $Call.At, "$($Call.Seconds)", $failure
    $head + ', "tables": [' + "`r`n" + (@(Format-Reply $Call) -join ",`r`n") + ']}'
}

function Write-Recording {
    param([string]$File, $Calls)
    $names = if ($KeepNames) { 'kept' } else { 'replaced' }
    $texts = @(foreach ($call in $Calls) { Format-Call $call })
    $text = '{"format": ' + $rules.Format + ', "names": "' + $names + '", "calls": [' + "`r`n" + ($texts -join ",`r`n") + ']}'
    $stream = [System.IO.File]::Open($File, [System.IO.FileMode]::CreateNew)
    $writer = [System.IO.StreamWriter]::new($stream, [System.Text.Encoding]::UTF8)
    try { $writer.WriteLine($text) } finally { $writer.Close() }
}

# ---- The recording --------------------------------------------------------------------------------------------------

function Start-Visit {
    param([string]$Plan, [string]$Node)
    $visit = @{ Plan = $Plan; Node = $Node; Job = $null; Failure = $null }
    $options = @{ ScriptBlock = $reader; ArgumentList = @($Plan, $Node) }
    try {
        # Windows shortens the name of this computer to 15 characters.
        if ($Node.Substring(0, [Math]::Min($Node.Length, 15)) -eq $env:COMPUTERNAME) {
            $visit.Job = Start-Job @options
        } else {
            if ($Credential) { $options.Credential = $Credential }
            $visit.Job = Invoke-Command @options -ComputerName $Node -AsJob
        }
        $jobs.Add($visit.Job)
    } catch { $visit.Failure = $_ }
    $visit
}

function Receive-Visit {
    # Adds the reads that have ended to $calls, and what has failed to $failures.
    param([hashtable]$Visit)
    $errors = @($Visit.Failure | Where-Object { $_ })
    $isLate = $Visit.Job -and 'Completed', 'Failed' -notcontains [string]$Visit.Job.State
    $replies = @(if ($Visit.Job) { Receive-Job -Job $Visit.Job -ErrorAction SilentlyContinue -ErrorVariable errors })
    foreach ($call in $replies) {
        $call.Tables = @(foreach ($text in $call.Texts) { ConvertFrom-Json -InputObject $text })
        $calls.Add($call)
        if ($call.HasFailed) { $failures.Add("$($Visit.Node), $($call.Part) $($call.Log)".Trim() + ": $($call.Message)") }
        foreach ($row in Get-Row $call problems) { $failures.Add("$($Visit.Node), $($row.Table): $($row.Message)") }
    }
    if ($isLate) {
        $failures.Add("$($Visit.Node) has not finished within $TimeoutSeconds seconds. Check its disks, or raise -TimeoutSeconds.")
    } elseif ($errors.Count -or -not $replies.Count) {
        $failures.Add("$($Visit.Node) could not be read. Check WinRM and your rights there, or use -Credential. $errors")
    }
}

function Write-ProcessorUse {
    # Both figures of Hyper-V for the share of a node that its machines use. The file has them for each machine.
    param([string]$Node)
    $of = @{}
    foreach ($call in $calls) { if ($call.IsOfNode -and $call.Node -eq $Node) { $of[$call.Part] = $call } }
    if (-not ($of['Host'] -and $of['LocalMachines'] -and $of['Load'])) { return }
    $count = @(Get-Row $of['Host'] host)[0].LogicalProcessorCount
    $running = @(Get-Row $of['LocalMachines'] machines | Where-Object { $_.EnabledState -eq 2 })
    if (-not $count -or -not $running.Count) { return }
    $ids = @($running | ForEach-Object { $_.Name })
    $processors = @(Get-Row $of['Load'] processorload | Where-Object { $ids -contains $_.SystemName })
    $coarse = $busy = 0
    foreach ($row in $running) { $coarse += $row.ProcessorLoad }
    foreach ($row in $processors) { $busy += $row.LoadPercentage }
    $exact = if ($processors.Count) { [Math]::Round($busy / $count) } else { '?' }
    Write-Host "Virtual machines use $coarse % of $Node according to ProcessorLoad, and $exact % according to LoadPercentage."
}

function Wait-Visit {
    param([hashtable[]]$Visits)
    if ($jobs.Count) { $null = Wait-Job -Job $jobs.ToArray() -Timeout $TimeoutSeconds }
    foreach ($visit in $Visits) { Receive-Visit $visit }
}

$file = $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($Path)
if (Test-Path -LiteralPath $file) { throw "$file already exists. Choose another file with -Path." }
if (-not [System.IO.Directory]::Exists([System.IO.Path]::GetDirectoryName($file))) {
    throw "The folder of $file does not exist. Choose another file with -Path."
}
$jobs = [System.Collections.Generic.List[object]]::new()
$calls = [System.Collections.Generic.List[object]]::new()
$failures = [System.Collections.Generic.List[string]]::new()
try {
    Write-Host 'Reading the cluster...'
    Wait-Visit (Start-Visit first $env:COMPUTERNAME)
    $nodes = @(if ($calls.Count) { Get-Row $calls[0] nodes })
    if (-not $nodes.Count) {
        throw "The cluster cannot be read. Run the script as an administrator, on a node whose Cluster service runs. $failures"
    }
    $running = @($nodes | Where-Object { $_.State -ne 1 })  # 1: down
    Write-Host "Reading the disks, and $($running.Count) of $($nodes.Count) nodes. Nodes that are down are left out..."
    $visits = @(Start-Visit cluster $env:COMPUTERNAME) + @($running | ForEach-Object { Start-Visit node $_.Name })
    if (Get-Row $calls[0] resources | Where-Object { $_.Type -eq 'Storage Pool' }) { $visits += Start-Visit pools $env:COMPUTERNAME }
    Wait-Visit $visits

    Write-Host 'Writing the file...'
    Initialize-Address @(Get-Row $calls[0] networks)
    Write-Recording $file $calls
    foreach ($node in $running) { Write-ProcessorUse $node.Name }
    foreach ($failure in $failures) { Write-Warning $failure }
    Write-Host "The recording is in $file. Open it in Cluster Console with Add cluster > From a file."
    if ($KeepNames) { Write-Host 'The file contains real names, notes and events. Keep it within your organisation.' }
    else { Write-Host 'Names are replaced; -KeepNames keeps them. Read the file before you send it.' }
} finally {
    # Only now, because stopping a job that hangs can take minutes.
    foreach ($job in $jobs) { Remove-Job -Job $job -Force -ErrorAction SilentlyContinue }
}
if ($failures.Count) { exit 2 }
exit 0
