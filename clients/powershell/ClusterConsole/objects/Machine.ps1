# Virtual machines.

function Get-MachineUptime($Machine) {
    $row = $Machine.Data
    if ($row.started_at -and $row.power -eq 'running') { [datetime]::Now - (ConvertTo-Time $row.started_at) }
}

Register-Kind vm @{
    List = 'machines'
    Show = 'Name', 'State', 'OwnerNode', 'Uptime'
    From = @{ node = { param($Node) Find-Related vm $Node node } }
    Properties = [ordered]@{
        State = @{ Get = { ConvertTo-Pascal $args[0].Data.power }; IsPlain = $true }
        OwnerNode = @{ Field = 'owner'; Link = 'node'; IsPlain = $true }
        Uptime = @{ Get = { Get-MachineUptime @args }; IsPlain = $true }
        MemoryAssigned = @{ Field = 'memory_mb'; As = 'bytes'; IsPlain = $true }
        ProcessorCount = @{ Field = 'cpus'; IsPlain = $true }
        VMId = @{ Field = 'uuid'; IsPlain = $true }
        IPAddresses = @{ Field = 'ip_addresses'; IsPlain = $true }
        Notes = @{ Field = 'notes'; IsPlain = $true }
    }
}
