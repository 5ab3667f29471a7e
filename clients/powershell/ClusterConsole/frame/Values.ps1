# From the values of the API to those of PowerShell.

# PowerShell 7.0 to 7.4 have read a time, others a text
function ConvertTo-Time($Value) {
    if ($Value) { ([DateTimeOffset]$Value).LocalDateTime }
}

# memory_mb becomes MemoryMb
function ConvertTo-Pascal([string]$Text) {
    [regex]::Replace($Text, '(^|[-_])(\w)', { $args[0].Groups[2].Value.ToUpperInvariant() })
}

# A word for which Microsoft has no member stays a text: it equals no member.
function ConvertTo-Enumeration([string]$Name, [string]$Word) {
    $enumeration = $EnumerationTable[$Name]
    if (-not $enumeration.Words.ContainsKey($Word)) {
        $enumeration.Words[$Word] = if ($Word -match '^-?\d+\z') { $Word } else { ConvertTo-Pascal $Word }
    }
    $text = $enumeration.Words[$Word]
    if ($enumeration.Members.Contains($text)) { return [enum]::Parse($enumeration.Class, $text, $true) }
    if ($text -match '^-?\d+\z') { return [enum]::ToObject($enumeration.Class, [int]$text) }
    $text
}

function Get-PropertyValue($Item, [hashtable]$Property) {
    if ($Property.Get) {
        $value = & $Property.Get $Item
    } else {
        $value = $Item.Data
        foreach ($field in $Property.Field.Split('.')) { $value = $value.$field }
    }
    if ($null -eq $value) {
        if ($Property.IsList -and $Property.Get) { return , @() }
        return $null
    }
    if ($Property.Enum) {
        $value = foreach ($word in $value) { ConvertTo-Enumeration $Property.Enum $word }
        if ($Property.IsPlain -and -not $ReplacesMicrosoft) { $value = "$value" }
    } elseif ($Property.Link) {
        $name = $Item.Data."$($Property.Field)_name"
        $value = foreach ($id in $value) { New-Link $Property.Link $Item.Cluster $id $name }
    } elseif ($Property.As -eq 'bytes') {
        $value = [long]$value * 1MB
    } elseif ($Property.As -eq 'time') {
        $value = ConvertTo-Time $value
    }
    if ($Property.IsList) { $value = @($value) }
    , $value
}
