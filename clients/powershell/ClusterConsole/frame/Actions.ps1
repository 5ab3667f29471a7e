# Requests actions, for commands and for assignments.

# The cluster as the object of an action.
function New-ClusterTarget($Cluster) {
    New-Reference cluster $Cluster self $Cluster.Name
}

function Get-DefaultReason([string]$Script) {
    "PowerShell on $([Environment]::MachineName) $([IO.Path]::GetFileName($Script))".Trim()
}

function New-ActionRequest($Items, [string]$Action, $Answers, [string]$Reason) {
    $cluster = $Items[0].Cluster
    $body = @{ reason = $Reason }
    if ($Action -eq 'new-machine') {
        $address = "$($cluster.Address())/machines"
    } else {
        $address = "$($cluster.Address())/actions/$Action"
        $body.kind = $Items[0].Kind
        $body.objects = [string[]]@($Items.Key)
    }
    foreach ($name in $Answers.psbase.Keys) { $body[$name] = $Answers[$name] }
    if ($body.target -is [string]) { $body.target = Resolve-NodeName $cluster $body.target }
    @{ Action = $Action; Address = $address; Body = $body; Cluster = $cluster; Items = $Items }
}

# Requests one action for one object, and waits for its end. It throws unless the action succeeds.
function Request-Action($Item, [string]$Action, $Answers = @{}) {
    if ($Item.Kind -eq 'cluster' -and -not $Item.Cluster) { $Item = New-ClusterTarget $Item }
    Complete-Request (New-ActionRequest @($Item) $Action $Answers (Get-DefaultReason))
}

function Complete-Request($Request) {
    $answer = Invoke-Api $Request.Address $Request.Body $Request.Method
    foreach ($one in $answer.refused) { throw New-Failure $one.code $one.detail $one.remedy $one.object }
    $operations = @(foreach ($row in $answer.operations) { ConvertTo-Item operation $Request.Cluster $row })
    Wait-Operation $operations -1
    foreach ($failure in $operations | ForEach-Object { Get-OperationFailure $_ }) { throw $failure }
}

# What the console expects of a request, line by line.
function Get-Forecast($Request) {
    $check = Invoke-Api "$($Request.Address)?check=yes" $Request.Body $Request.Method
    foreach ($one in $check.verdict) { "Safe: $($one.answer). $($one.reasons.detail) $($one.missing.detail)".Trim() }
    foreach ($one in $check.effects) { $one.detail }
    foreach ($one in $check.forecast) { $one.detail }
    foreach ($one in $check.changes) { "$($one.label): $($one.text)" }
    foreach ($one in $check.refused) { Format-Refusal "REFUSED: $($one.detail)" $one.remedy }
}

# Sends a request unless -WhatIf or -Confirm prevent it, and adds the answer to $Outcome.
function Send-Action($Cmdlet, $Bound, $Request, $Outcome) {
    $limits = @(@($Request.Body.accept) + $Bound['Accept'] | Where-Object { $_ })
    if ($limits.Count -and $Request.Address -match '/actions/[^/]+\z') {  # a form is never refused for its verdict
        $Request.Body.accept = [string[]]$limits.ToLowerInvariant()
    }
    $items = $Request.Items
    $names = if ($items.Count -gt 9) { "$($items.Count) objects" } else { $items -join ', ' }
    $lines = @("$($Request.Action) in $($Request.Cluster): $names")
    if ($WhatIfPreference -or $Bound['Confirm']) { $lines += @(Get-Forecast $Request) -ne $null }
    $what = $lines -join "`n    "
    if (-not $Cmdlet.ShouldProcess($what, "$what`nContinue?", 'Confirm')) { return }

    $answer = Invoke-Api $Request.Address $Request.Body $Request.Method
    foreach ($one in $answer.refused) {
        $Outcome.Failures.Add((New-Failure $one.code $one.detail $one.remedy $one.object))
    }
    foreach ($row in $answer.operations) { $Outcome.Operations.Add((ConvertTo-Item operation $Request.Cluster $row)) }
    foreach ($item in $items) {
        if ($answer.refused.object -notcontains $item.Key) { $Outcome.Done.Add($item) }
    }
}

function Wait-Outcome($Outcome, [int]$Seconds, [scriptblock]$HasBegun) {
    if ($Seconds -ne 0) {
        Wait-Operation $Outcome.Operations $Seconds
    } elseif ($HasBegun) {
        # The console answers before the cluster acts. A script must not see the former DrainStatus after that
        Wait-Operation $Outcome.Operations -1 $HasBegun
    }
    foreach ($one in $Outcome.Operations) {
        $failure = Get-OperationFailure $one
        if ($failure) {
            $Outcome.Failures.Add($failure)
            [void]$Outcome.Done.RemoveAll({ $args[0].Key -eq $one.Data.object -and $args[0].Cluster -eq $one.Cluster })
        } elseif ($Seconds -ne 0 -and $one.Status -ne 'succeeded') {
            Write-Warning "$($one.Action) of $one goes on: operation $($one.Id) in $($one.Cluster)."
        }
    }
}

# The objects in their new state.
function Get-ChangedItem([string]$Kind, $Items) {
    if ($Kind -eq 'cluster') { return $Items | ForEach-Object { Get-CurrentCluster $_.Cluster } }
    foreach ($group in $Items | Group-Object { $_.Cluster.Key }) {
        $wanted = [Collections.Generic.HashSet[string]]::new([string[]]@($group.Group.Key))
        Find-Item $Kind $group.Group[0].Cluster $group.Group.Name | Where-Object { $wanted.Contains($_.Key) }
    }
}

# Of two actions, the second is for machines. Without a target, the server chooses the node of a move.
function Select-Action($Item, [string[]]$Action, $Answers, [scriptblock]$Choose) {
    if ($Choose) { return & $Choose $Item }
    $chosen = if ($Item.Kind -eq 'vm' -or $Item.Data.type -eq 'virtual-machine') { $Action[-1] } else { $Action[0] }
    $isMove = $Action[0] -match '^(move-role|(live|quick)-migrate)\z'
    if ($isMove -and -not $Answers['target']) { "$chosen-best" } else { $chosen }
}

function Write-IgnoredSwitch($Bound) {
    foreach ($name in $IgnoredSwitches) {
        if ($Bound.ContainsKey($name)) { Write-Warning "The console decides this itself: -$name has no effect." }
    }
}

# The work of a command that changes something.
function Invoke-Action {
    param(
        $Cmdlet, $Bound, $Piped, [string[]]$Kinds, [string[]]$Action, [int]$Seconds = -1, $Answers = @{},
        [switch]$Destroys, [scriptblock]$HasBegun, [scriptblock]$Choose,
        [ValidateSet('Objects', 'Operations', 'Nothing')][string]$Returns = 'Objects'
    )
    if ($Bound['Wait'] -is [int]) { $Seconds = $Bound['Wait'] }  # Suspend-ClusterNode has a switch
    foreach ($name in 'Node', 'TargetNode') {
        if ($Bound[$name] -and -not $Answers.ContainsKey('node')) { $Answers['target'] = $Bound[$name] }
    }
    if ($Bound['OnlyIfSafe']) { $Answers['only_if_safe'] = $true }
    $reason = if ($Bound['Reason']) { $Bound['Reason'] } else { Get-DefaultReason $Cmdlet.MyInvocation.ScriptName }
    $given = if ($Cmdlet.MyInvocation.ExpectingInput) { $Piped } else { $Bound['InputObject'] }
    $size = if ($Destroys) { 1 } else { 1000 }  # objects in one request

    Invoke-Guarded $Cmdlet $Bound {
        Write-IgnoredSwitch $Bound
        $AcceptsOldData = $true  # the server decides what may be done while a cluster does not answer
        Assert-ClearTarget $Bound $given $Kinds
        $outcome = @{
            Failures = $failures
            Operations = [Collections.Generic.List[object]]::new()
            Done = [Collections.Generic.List[object]]::new()
        }
        $groups = Get-Target $Cmdlet $Bound $given $Kinds $failures -Acts |
            Group-Object { "$($_.Cluster.Key) $($_.Kind) $(Select-Action $_ $Action $Answers $Choose)" }
        foreach ($group in $groups) {
            $chosen = $group.Name.Split(' ')[-1]
            for ($i = 0; $i -lt $group.Count; $i += $size) {
                try {
                    $items = @(@($group.Group)[$i..($i + $size - 1)])
                    $request = New-ActionRequest $items $chosen $Answers $reason
                    if ($Destroys) { $request.Body.confirm = $items[0].Name }
                    Send-Action $Cmdlet $Bound $request $outcome
                } catch { $failures.Add($_) }
            }
        }
        Wait-Outcome $outcome $Seconds $HasBegun
        $AcceptsOldData = $false
        if ($Returns -eq 'Operations') { $outcome.Operations }
        if ($Returns -eq 'Objects') { Get-ChangedItem $Kinds[0] $outcome.Done }
    }
}
