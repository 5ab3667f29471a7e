# Operations: the console's records of requested actions.

Register-Kind operation @{
    List = 'operations'
    Show = 'Name', 'Action', 'Status', 'Progress'
    IsOwnRecord = $true
    From = @{ '*' = { param($Item) Find-Item operation $Item.Cluster $Item.Name } }
    Properties = [ordered]@{
        Action = @{ Field = 'action'; IsPlain = $true }
        Status = @{ Field = 'status'; IsPlain = $true }
        Progress = @{ Field = 'progress'; IsPlain = $true }
        Message = @{ Field = 'detail'; IsPlain = $true }
        StartTime = @{ Field = 'requested_at'; As = 'time'; IsPlain = $true }
        EndTime = @{ Field = 'ended_at'; As = 'time'; IsPlain = $true }
    }
}
