# Windows has groups and resources for what the API lists elsewhere: the current host, the witness and unused disks.
# These rows stand for them. `stands_for` says for what.

$CoreGroupNames = @{ core = 'Cluster Group'; 'available-storage' = 'Available Storage' }
$CoreGroupPriorities = @{ core = 13000; 'available-storage' = 1000 }
$DiskHolders = @{ witness = 'core'; available = 'available-storage' }
$WitnessResourceTypes = @{ share = 'File Share Witness'; cloud = 'Cloud Witness' }

function Get-Backend($Cluster) {
    (Get-Data $Cluster).backend
}

function ConvertTo-ResourceState([string]$State) {
    if ('maintenance', 'redirected' -contains $State) { 'online' } else { $State }
}

function New-CoreGroupRow([string]$Type, [string[]]$States, $Owner, $OwnerName) {
    $distinct = @($States | ForEach-Object { ConvertTo-ResourceState $_ } | Sort-Object -Unique)
    $state = if ($distinct.Count -eq 1) { $distinct[0] } else { 'partial' }
    foreach ($worse in 'unknown', 'failed') {
        if ($distinct -contains $worse) { $state = $worse }
    }
    @{
        id = $CoreGroupNames[$Type]; name = $CoreGroupNames[$Type]; type = $Type; stands_for = $Type
        state = $state; owner = $Owner; owner_name = $OwnerName; preferred_owners = @(); anti_affinity = @()
        priority = $CoreGroupPriorities[$Type]
    }
}

function Get-AvailableDiskRow($Cluster) {
    Get-Row "$($Cluster.Address())/disks" | Where-Object { $_.use -eq 'available' }
}

# The groups that the cluster uses itself. A simulated cluster has no Available Storage while that is empty.
function Get-CoreGroupRow($Cluster) {
    $real = @(Get-Row "$($Cluster.Address())/roles" '&type=core,available-storage')
    $real
    if ((Get-Backend $Cluster) -ne 'simulator') { return }
    $info = Invoke-Api $Cluster.Address()
    if ($real.type -notcontains 'core' -and $info.current_host) {
        $own = if ($info.has_quorum) { 'online' } else { 'offline' }
        $witness = Get-Row "$($Cluster.Address())/witnesses" | Where-Object { $_.type -ne 'none' }
        $row = New-CoreGroupRow core (@($own, $witness.state) -ne $null) $info.current_host $info.current_host_name
        $row + @{ name_state = $own }
    }
    $disks = @(Get-AvailableDiskRow $Cluster)
    if ($real.type -notcontains 'available-storage' -and $disks.Count) {
        New-CoreGroupRow available-storage $disks.state $disks[0].owner $disks[0].owner_name
    }
}

function Get-AddedGroupRow($Cluster, [string]$Search) {
    if ($Search -and $CoreGroupNames.Values -notcontains $Search) { return }
    $WarningPreference = 'SilentlyContinue'  # the list itself has warned of old data
    if ((Get-Backend $Cluster) -eq 'simulator') { Get-CoreGroupRow $Cluster | Where-Object { $_.stands_for } }
}

function New-CoreResourceRow([string]$StandsFor, [string]$Type, $Row, $Holder) {
    $place = if ($Row.owner) { $Row } else { $Holder }
    @{
        id = $Row.id; name = $Row.name; type = $Type; stands_for = $StandsFor
        state = ConvertTo-ResourceState $Row.state
        role = $Holder.id; role_name = $Holder.name; owner = $place.owner; owner_name = $place.owner_name
    }
}

function Get-AddedResourceRow($Cluster) {
    $backend = Get-Backend $Cluster
    if ('simulator', 'windows' -notcontains $backend) { return }
    $WarningPreference = 'SilentlyContinue'
    $holders = @{}
    foreach ($row in Get-CoreGroupRow $Cluster) { $holders[$row.type] = $row }
    # In the simulator, these can run on every node, and depend on nothing
    $known = @{ possible_owners_known = $backend -eq 'simulator'; dependencies_known = $backend -eq 'simulator' }
    if ($holders.core.stands_for) {
        $row = @{ id = 'Cluster Name'; name = 'Cluster Name'; state = $holders.core.name_state }
        $known + (New-CoreResourceRow name network-name $row $holders.core)
    }
    foreach ($row in Get-Row "$($Cluster.Address())/disks") {
        $holder = $DiskHolders[$row.use]
        if ($holder) { $known + (New-CoreResourceRow disk physical-disk $row $holders[$holder]) }
    }
    foreach ($row in Get-Row "$($Cluster.Address())/witnesses") {
        $type = $WitnessResourceTypes[$row.type]
        if (-not $type) { continue }
        if ($backend -eq 'simulator') { $row.name = $type }
        $known + (New-CoreResourceRow witness $type $row $holders.core)
    }
}

# Under the module's own names, the lists are those of the API: an added object comes only if it is asked for.
function Select-Shown($Item, $Bound) {
    $isAsked = $Bound['Name'] -contains "$Item" -or $Bound['InputObject'].Data.stands_for
    if ($ReplacesMicrosoft -or $isAsked -or -not $Item.Data.stands_for) { $Item }
}

function Assert-Changeable($Item) {
    if ($Item.Data.stands_for) {
        throw New-Unsupported "The console cannot do this with $Item, which the cluster uses itself."
    }
}
