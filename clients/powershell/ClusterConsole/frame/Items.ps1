# Makes objects, reads their properties, and carries out assignments.

function New-EmptyItem([string]$Kind, $Cluster, [string]$Id, [string]$Name) {
    $definition = $KindTable[$Kind]
    if (-not $definition) { $definition = $KindTable['other'] }
    $item = $definition.Class::new()
    $item.Initialize($ItemOrigin, $Kind, $Cluster, $Id, $Name)
    if ($ReplacesMicrosoft -and $definition.Type) { $item.psobject.TypeNames.Add($definition.Type) }
    $item.psobject.TypeNames.Insert(0, "ClusterConsole.$Kind")
    $memory = $item.Memory()
    $memory.AcceptsOldData = $AcceptsOldData
    $memory.Follows = $ReplacesMicrosoft -and $definition.Type -and ($definition.List -or $definition.Rows)
    $item
}

# An object of which only the id is known. It loads its data when a script reads a property.
function New-Reference([string]$Kind, $Cluster, [string]$Id, [string]$Name) {
    if (-not $Name) { $Name = $Id }
    if ($Id) { New-EmptyItem $Kind $Cluster $Id $Name }
}

# A reference that looks its name up, if the API has not sent it.
function New-Link([string]$Kind, $Cluster, [string]$Id, [string]$Name) {
    if ($Id -and -not $Name -and (Test-Listed $Kind)) { $Name = (Get-RecentList $Kind $Cluster).Rows[$Id].name }
    New-Reference $Kind $Cluster $Id $Name
}

# The objects of one list share $Converted, because thousands of them have the same few states and owners.
function ConvertTo-Item([string]$Kind, $Cluster, $Row, $Converted = @{}) {
    $item = New-EmptyItem $Kind $Cluster $Row.id $Row.name
    $item.Data = $Row
    $values = $item.Memory().Values
    foreach ($property in $KindTable[$Kind].ReadAtOnce) {
        $word = if ($property.Value.Enum -or $property.Value.Link) { $Row."$($property.Value.Field)" }
        $key = "$($property.Key) $word"
        if (-not $word -or -not $Converted.ContainsKey($key)) {
            $Converted[$key] = Get-PropertyValue $item $property.Value
        }
        $values[$property.Key] = $Converted[$key]
    }
    $item
}

function Test-Listed([string]$Kind) {
    $KindTable[$Kind].List -or $KindTable[$Kind].Rows
}

# Data is recent for some seconds, and only until this session changes something.
function Test-Recent([datetime]$ReadAt, [double]$Seconds = 2) {
    $ReadAt -gt $Console.ChangedAt -and ([datetime]::UtcNow - $ReadAt).TotalSeconds -lt $Seconds
}

# The rows of a kind by their id. Objects share them, so that a loop over 8,000 roles does not ask 8,000 times.
function Get-RecentList([string]$Kind, $Cluster) {
    $key = "$Kind $($Cluster.Key) $AcceptsOldData"
    $list = if ($Console.Lists) { $Console.Lists[$key] }
    if ($list -and (Test-Recent $list.ReadAt $list.Seconds)) { return $list }
    $watch = [Diagnostics.Stopwatch]::StartNew()
    $rows = [hashtable]::new([StringComparer]::Ordinal)
    foreach ($row in Get-KindRow $Kind $Cluster) { $rows["$($row.id)"] = $row }
    $list = @{ Rows = $rows; ReadAt = [datetime]::UtcNow; Seconds = [Math]::Max(2.0, 3 * $watch.Elapsed.TotalSeconds) }
    $Console.Lists[$key] = $list
    $list
}

function Update-Item($Item) {
    $list = Get-RecentList $Item.Kind $Item.Cluster
    $row = $list.Rows[$Item.Key]
    if (-not $row) { throw New-Failure "no-such-$($Item.Kind)" "$Item no longer exists, or you may not see it." }
    $Item.Data = $row
    $memory = $Item.Memory()
    $memory.Name = $row.name
    $memory.ReadAt = $list.ReadAt
    $memory.Values.Clear()
}

function Get-Data($Item) {
    $memory = $Item.Memory()
    $isDue = $null -eq $Item.Data -or ($memory.Follows -and -not (Test-Recent $memory.ReadAt))
    if ($isDue -and (Test-Listed $Item.Kind)) { Update-Item $Item }
    $Item.Data
}

# For Item.cs: puts the value of a property into the object's memory, or returns an error.
function Read-Property($Item, [string]$Name) {
    try {
        $memory = $Item.Memory()
        $AcceptsOldData = $memory.AcceptsOldData
        [void](Get-Data $Item)
        if ($memory.Values.ContainsKey($Name)) { return }
        $property = $KindTable[$Item.Kind].Properties[$Name]
        $value = Get-PropertyValue $Item $property
        if ($null -eq $value -and -not $property.MayBeEmpty -and -not $property.IsPlain) {
            $value = New-Failure 'value-unknown' "The cluster does not report $Name of $Item."
        }
        $memory.Values[$Name] = $value
    } catch { $_ }
}

# For Item.cs: changes the cluster, or returns an error.
function Write-Property($Item, [string]$Name, $Value) {
    try {
        $property = if ($KindTable[$Item.Kind]) { $KindTable[$Item.Kind].Properties[$Name] }
        if (-not $property.Set) { return New-Failure 'read-only' "The console cannot change $Name of $Item." }
        if ($property.Enum) {
            $type = $EnumerationTable[$property.Enum].Class
            $Value = [Management.Automation.LanguagePrimitives]::ConvertTo($Value, $type)
        }
        if (Test-Listed $Item.Kind) { Update-Item $Item }  # an action may send other settings along
        [void](& $property.Set $Item $Value)
        if (Test-Listed $Item.Kind) { Update-Item $Item } else { $Item.Memory().Values[$Name] = $Value }
    } catch { $_ }
}
