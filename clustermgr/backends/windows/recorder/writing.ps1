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
