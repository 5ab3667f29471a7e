# The commands of the module FailoverClusters, for all clusters of the console. For Windows PowerShell 5.1 and PowerShell 7.
# Only ASCII in this file: 5.1 reads it in the code page of Windows.
using namespace System.Collections.Generic
using namespace System.Management.Automation
Set-StrictMode -Off  # answers may lack fields, and the strict mode of a session would hold here, too
Add-Type -AssemblyName System.Net.Http

class ClusterItem {  # like the objects of FailoverClusters, it turns into its name, and equals it
    [string]$Name; [string]$Id; [object]$Cluster
    hidden [string]$Kind; hidden [object]$Data  # Data: all that the server sent
    [string] ToString() { return $this.Name }
    [bool] Equals([object]$other) { return "$other" -eq $this.Name -and ($other -isnot [ClusterItem] -or "$($other.Cluster)" -eq "$($this.Cluster)") }
    [int] GetHashCode() { return $this.Name.ToUpperInvariant().GetHashCode() }
    [string] Address() { return "clusters/$([uri]::EscapeDataString($this.Id))" }
}

$Console = $null  # the connection
$Lists = @{ node = 'nodes'; role = 'roles'; vm = 'machines'; resource = 'resources'; operation = 'operations' }
$Properties = @{  # as in FailoverClusters and Hyper-V: name, conversion, field of the server
    cluster = 'State word state', 'HasQuorum same has_quorum'
    node = 'State word state', 'DrainStatus word drain', 'NodeWeight same assigned_vote', 'DynamicWeight same current_vote'
    role = 'OwnerNode node owner', 'State word state', 'GroupType word type', 'Priority same priority'
    resource = 'State word state', 'OwnerGroup role role', 'ResourceType type type', 'OwnerNode node owner'
    vm = 'State word power', 'OwnerNode node owner', 'Uptime since started_at', 'MemoryAssigned bytes memory_mb', 'ProcessorCount same cpus',
        'VMId same uuid', 'IPAddresses same ip_addresses', 'Notes same notes'
    operation = 'Action same action', 'Status same status', 'Progress same progress', 'Message same detail', 'StartTime time requested_at', 'EndTime time ended_at'
}
$Words = @{ partial = 'PartialOnline'; core = 'Cluster'; other = 'Unknown'; isolated = 'Down'; quarantined = 'Down'; none = 'NotInitiated'
    draining = 'InProgress'; drained = 'Completed'; disk = 'PhysicalDisk'; 'ip-address' = 'IPAddress' }
$Reserved = 'kind', 'objects', 'reason', 'confirm'  # what each action asks for
$Open = 'queued', 'waiting', 'running', 'cancelling'  # of an operation that has not ended
$AsText = if ((Get-Command ConvertFrom-Json).Parameters.ContainsKey('DateKind')) { @{ DateKind = 'String' } } else { @{} }  # or a name can become a time
$Ignored = 'AvoidPlacement', 'ChooseBestNode', 'ForceDrain', 'IgnoreAffinityRule', 'IgnoreLocked', 'RetryDrainOnFailure'

# Functions of a module do not see the preferences of the script that calls them: with $ErrorActionPreference = 'Stop', it would
# continue after a failed drain. Dot-source this where $Cmdlet and $Bound are those of the exported function.
$UsePreferences = {
    foreach ($name in 'ErrorAction', 'WhatIf', 'Confirm', 'Warning', 'Progress') {
        $value = $Cmdlet.SessionState.PSVariable.GetValue("${name}Preference")
        if (-not ($Bound.ContainsKey($name) -or $Bound.ContainsKey("${name}Action"))) { Set-Variable "${name}Preference" $value -WhatIf:$false -Confirm:$false }
    }
}

# ---- Requests. Private functions throw: call them inside "try", or -ErrorAction SilentlyContinue continues after a throw ----
function New-Failure([string]$Id, [string]$Text, [string]$Remedy, $Target) {
    $record = [ErrorRecord]::new([InvalidOperationException]::new($Text), $Id, $(if ($Id -match '^no(t-found|-such)') { 'ObjectNotFound' } else { 'InvalidOperation' }), $Target)
    $record.ErrorDetails = [ErrorDetails]::new("$Text $Remedy".Trim())
    $record
}
function Invoke-Api([string]$Address, $Body) {
    if ($null -eq $Console -and $env:CCON_URL -and $env:CCON_TOKEN) { [void](Connect-ClusterConsole) }
    if (-not $Console.Client) { throw New-Failure 'not-connected' 'There is no connection to a console.' 'Use Connect-ClusterConsole.' }
    $key = [guid]::NewGuid().ToString()  # with the same key, the server does nothing twice
    for ($try = 1; ; $try++) {
        $request = [System.Net.Http.HttpRequestMessage]::new($(if ($null -eq $Body) { 'GET' } else { 'POST' }), "$($Console.Uri)/api/v1/$Address")
        if ($null -ne $Body) {
            $request.Content = [System.Net.Http.StringContent]::new((ConvertTo-Json -InputObject $Body -Depth 5 -Compress), [System.Text.Encoding]::UTF8, 'application/json')
            $request.Headers.Add('Idempotency-Key', $key)
        }
        try {
            $task = $Console.Client.SendAsync($request)
            while (-not $task.Wait(200)) { }  # between two calls, Ctrl+C works
        } catch {
            $cause = $_.Exception.GetBaseException()
            if ($cause -is [System.Security.Authentication.AuthenticationException]) {
                throw New-Failure 'certificate-not-trusted' "This computer does not trust the certificate of $($Console.Uri)." 'Import the certificate of its authority, or use -Thumbprint.'
            }
            if ($try -lt 3) { Start-Sleep -Seconds $try; continue }
            throw New-Failure 'no-answer' "$($Console.Uri) does not answer: $($cause.Message)"
        }
        $status, $after = [int]$task.Result.StatusCode, $task.Result.Headers.RetryAfter
        if ((429, 503) -contains $status -and $after -and $try -lt 10) {
            $seconds = if ($after.Delta) { $after.Delta.TotalSeconds } else { ($after.Date - [DateTimeOffset]::UtcNow).TotalSeconds }
            if ($seconds -le 120) { Start-Sleep -Milliseconds ([Math]::Max(100.0, 1000 * $seconds)); continue }
        }
        # Not ReadAsStringAsync: without a charset in the answer, it guesses
        $answer = try { ConvertFrom-Json @AsText ([System.Text.Encoding]::UTF8.GetString($task.Result.Content.ReadAsByteArrayAsync().Result)) } catch { $null }
        if ($answer -and ($status -lt 300 -or $answer.refused)) { return $answer }
        if ($answer.code) { throw New-Failure $answer.code $answer.detail $answer.remedy $answer.field }
        throw New-Failure "http-$status" "$($Console.Uri) answers $status, but not as a console." "Check the address. $($task.Result.Headers.Location)"
    }
}
function Get-Row([string]$Address, [string]$Query) {
    $after = ''
    do {
        $page = Invoke-Api "${Address}?limit=1000$Query$after"
        if ($page.stale) { Write-Warning "The cluster does not answer. $Address is from $(ConvertTo-Time $page.observed_at)." }
        $page.items
        $after = "&after=$([uri]::EscapeDataString("$($page.next)"))"
    } while ($page.next)
}

# ---- Objects --------------------------------------------------------------------------------------------------------
function ConvertTo-Time($Value) { if ($Value) { ([DateTimeOffset]$Value).LocalDateTime } }  # PowerShell 7.0 to 7.4 have read a time, others a text
function ConvertTo-Pascal([string]$Text) { [regex]::Replace($Text, '(^|[-_])(\w)', { $args[0].Groups[2].Value.ToUpperInvariant() }) }  # memory_mb: MemoryMb
function New-Reference([string]$Kind, $Cluster, [string]$Id, [string]$Name) {
    if ($Id) { [ClusterItem]@{ Kind = $Kind; Cluster = $Cluster; Id = $Id; Name = $(if ($Name) { $Name } else { $Id }) } }
}
function ConvertTo-Item([string]$Kind, $Cluster, $Row) {
    $item = [ClusterItem]@{ Name = $Row.name; Id = $Row.id; Cluster = $Cluster; Kind = $Kind; Data = $Row }
    $item.psobject.TypeNames.Insert(0, "ClusterConsole.$Kind")
    foreach ($property in $Properties[$Kind]) {
        $name, $conversion, $field = $property.Split(' ')
        $value = $Row.$field
        if ('word', 'type' -contains $conversion -and -not $Words.ContainsKey("$value")) { $Words["$value"] = ConvertTo-Pascal $value }
        if ('word', 'type' -contains $conversion) { $value = $Words["$value"] }
        switch ($conversion) {
            'bytes' { if ($null -ne $value) { $value = [long]$value * 1MB } }
            'time' { $value = ConvertTo-Time $value }
            'since' { $value = if ($value -and $Row.power -eq 'running') { [datetime]::Now - (ConvertTo-Time $value) } }
            'type' { $value = New-Reference type $null ($value -creplace '(?<=[a-z])(?=[A-Z])|(?<=IP)', ' ') }  # Physical Disk
            { 'node', 'role' -contains $_ } { $value = New-Reference $conversion $Cluster $value $Row."${field}_name" }
        }
        $item.psobject.Properties.Add([PSNoteProperty]::new($name, $value))
    }
    if ($Row.paused -and $item.State -eq 'Up') { $item.State = 'Paused' }
    $item
}
function Get-ChosenCluster([string[]]$Name) {
    $Name = @($Name | Where-Object { $_ -and $_ -ne '.' })  # "." is this computer's cluster in FailoverClusters
    if (-not $Name.Count -and $Console.Chosen) { return $Console.Chosen }
    $all = @(Get-Row clusters | ForEach-Object { ConvertTo-Item cluster $null $_ })
    if (-not $Name.Count) { if ($all.Count -eq 1) { return $all }; throw New-Failure 'no-cluster-chosen' 'Which cluster?' "Use Select-Cluster or -Cluster: $($all -join ', ')." }
    foreach ($one in $Name) {
        $found = @($all | Where-Object { $_.Name -eq $one -or $_.Id -eq $one -or $_.Name -like $one })
        if ($found.Count) { $found } else { throw New-Failure 'no-such-cluster' "There is no cluster $one." "There are: $($all -join ', ')." $one }
    }
}
function Find-Item([string]$Kind, $Clusters, [string[]]$Name, [string]$Filter) {
    $patterns = @($Name | Where-Object { $_ -match '[*?[]' } | Where-Object { try { [void]('' -like $_); $true } catch { $false } })  # "a[" is only a name
    $exact = [HashSet[string]]::new([string[]]@($Name), [StringComparer]::OrdinalIgnoreCase)
    if ($Name.Count -eq 1 -and -not $patterns.Count -and $Name[0].Length -le 100) { $Filter += "&q=$([uri]::EscapeDataString($Name[0]))" }  # a shorter answer
    foreach ($cluster in $Clusters) {
        foreach ($row in Get-Row "$($cluster.Address())/$($Lists[$Kind])" $Filter) {
            if (-not $Name.Count -or $exact.Contains($row.name) -or @($patterns | Where-Object { $row.name -like $_ }).Count) { ConvertTo-Item $Kind $cluster $row }
        }
    }
}
function Get-Target($Cmdlet, $Bound, $Given, [string[]]$Kinds, $Failures, [switch]$Acts) {
    $names = @(@($Bound['Name']) + $Bound['Object'] -ne $null)
    $clusters = @()
    foreach ($one in @($Given) -ne $null) {
        if ($one -isnot [ClusterItem]) { $names += "$(if ($one.Name) { $one.Name } else { $one })" }
        elseif ($one.Kind -eq 'cluster') { $clusters += $one }
        elseif ($Kinds -contains $one.Kind -and $Acts -and $one.Data) { $one }
        elseif ($Kinds[0] -eq 'operation') { Find-Item operation $one.Cluster $one.Name }
        elseif ($Kinds -contains $one.Kind) { Find-Item $Kinds[0] $one.Cluster $one.Name | Where-Object { $_.Id -eq $one.Id } }
        elseif (-not $Acts -and ($one.Kind -eq 'node' -or $Kinds[0] -eq 'resource')) {  # as in FailoverClusters: the groups of a node
            Find-Item $Kinds[0] $one.Cluster @() "&$($one.Kind.Replace('vm', 'role'))=$([uri]::EscapeDataString($one.Id))"
        } else { $Failures.Add((New-Failure 'wrong-object' "$one is a $($one.Kind), not a $($Kinds -join ' or ')." '' $one.Name)) }
    }
    # Nothing in the pipeline means nothing to do, never everything
    if (-not $names.Count -and -not $clusters.Count -and ($Cmdlet.MyInvocation.ExpectingInput -or $Bound.ContainsKey('InputObject'))) { return }
    if (-not $clusters.Count) { $clusters = @(Get-ChosenCluster $Bound['Cluster']) }
    if (-not $Acts) { $found = @{}; Find-Item $Kinds[0] $clusters $names | ForEach-Object { $found[$_.Name] = $true; $_ } }
    elseif ($Kinds -contains 'cluster') { return $clusters | ForEach-Object { New-Reference cluster $_ self $_.Name } }
    elseif (-not $names.Count -and $Kinds -contains 'node') { $names = @([Environment]::MachineName) }  # as in FailoverClusters
    elseif (-not $names.Count) { throw New-Failure 'name-missing' "Which $($Kinds[0])?" 'Give a name, or objects in the pipeline.' }
    elseif (-not $Lists.ContainsKey($Kinds[0])) { return $names | ForEach-Object { New-Reference $Kinds[0] $clusters[0] $_ } }  # the server finds it
    if ($Acts) { $found = Find-Item $Kinds[0] $clusters $names | Group-Object Name -AsHashTable -AsString }
    foreach ($name in $names) {
        $named = @(if ($Acts -and $found) { $found[$name] | Where-Object { $_ } })
        $byId = @(if ($Acts -and $named.Count -ne 1) { Find-Item $Kinds[0] $clusters | Where-Object { $_.Id -ceq $name } })
        if ($named.Count -eq 1) { $named }
        elseif ($byId.Count -eq 1) { $byId }
        elseif ($named.Count) {
            $places = @($named | ForEach-Object { "$($_.Id) in $($_.Cluster)" }) -join ', '
            $Failures.Add((New-Failure 'name-not-unique' "Several objects are called ${name}: $places." 'Add -Cluster, or use the id.' $name))
        }
        elseif ($Acts -or (-not $found[$name] -and $name -notmatch '[*?[]')) {
            $Failures.Add((New-Failure "no-such-$($Kinds[0])" "There is no $($Kinds[0]) $name in $($clusters -join ', ')." '' $name))
        }
    }
}
function Read-Item($Cmdlet, $Bound, [string[]]$Kinds) {  # for the Get commands
    . $UsePreferences
    $failures = [List[object]]::new()
    try { Get-Target $Cmdlet $Bound $Bound['InputObject'] $Kinds $failures } catch { $failures.Add($_) }
    foreach ($failure in $failures) { $Cmdlet.WriteError($failure) }  # not inside "try": with "Stop", this throws
}

# ---- Actions --------------------------------------------------------------------------------------------------------
function Wait-Operation($Operations, [int]$Seconds, [scriptblock]$HasBegun) {  # -1: until the end, or until $HasBegun for the node of each
    $until = if ($Seconds -lt 0) { [datetime]::MaxValue } else { [datetime]::UtcNow.AddSeconds($Seconds) }
    while ([datetime]::UtcNow -lt $until) {
        $places = @(for ($i = 0; $i -lt $Operations.Count; $i++) { if ($Open -contains $Operations[$i].Status) { $i } })
        if ($HasBegun) { $places = @($places | Where-Object { -not (& $HasBegun (Get-NodeOf $Operations[$_]).Data) }) }
        if (-not $places.Count) { break }
        $one = $Operations[$places[0]]
        $percent = (100 * ($Operations.Count - $places.Count) + $one.Progress) / $Operations.Count
        Write-Progress "$($one.Action) in $($one.Cluster)" "$one, operation $($one.Id): $($one.Status)" -PercentComplete $percent
        $places = @($places | Where-Object { $Operations[$_].Cluster.Id -eq $one.Cluster.Id })[0..999]
        $left = [int][Math]::Ceiling([Math]::Max(0.0, [Math]::Min($(if ($HasBegun) { 1.0 } else { 5.0 }), ($until - [datetime]::UtcNow).TotalSeconds)))
        $rows = @{}
        foreach ($row in (Invoke-Api "$($one.Cluster.Address())/operations/wait" @{ ids = [string[]]@($Operations[$places].Id); wait = $left }).items) { $rows[$row.id] = $row }
        foreach ($i in $places) { $Operations[$i] = ConvertTo-Item operation $one.Cluster $rows[$Operations[$i].Id] }
    }
    Write-Progress ' ' -Completed
}
function Get-NodeOf($Operation) { Find-Item node $Operation.Cluster | Where-Object { $_.Id -ceq $Operation.Data.object } }
function Get-Answer($Fields, $Bound) {  # what is left out stays as it is; $null, '' and @() remove a value
    $answers = @{}
    foreach ($name in $Fields.psobject.Properties.Name) {
        if ($Reserved -contains $name -or -not $Bound.ContainsKey((ConvertTo-Pascal $name))) { continue }
        $value = $Bound[(ConvertTo-Pascal $name)]
        if ($value -is [switch]) { $value = $value.IsPresent }
        elseif ($value -is [securestring]) { $value = [System.Net.NetworkCredential]::new('', $value).Password }
        elseif ($value -is [array]) { $value = [string[]]$value.Clone() }  # 5.1 writes a wrapped list as an object
        $answers[$name] = $value
    }
    $answers
}
function Invoke-Action($Cmdlet, $Bound, $Piped, [string[]]$Kinds, [string[]]$Action, [int]$Seconds = -1, $Answers = @{}, [switch]$Destroys, [scriptblock]$HasBegun) {
    . $UsePreferences  # $Action: of two, the second is for machines
    $failures, $operations, $done = 1..3 | ForEach-Object { , [List[object]]::new() }
    foreach ($name in $Ignored) { if ($Bound.ContainsKey($name)) { Write-Warning "The console decides this itself: -$name has no effect." } }
    if ($Bound['Wait'] -is [int]) { $Seconds = $Bound['Wait'] }  # Suspend-ClusterNode has a switch
    $reason = if ($Bound['Reason']) { $Bound['Reason'] } else { "PowerShell on $([Environment]::MachineName) $([IO.Path]::GetFileName($Cmdlet.MyInvocation.ScriptName))".Trim() }
    foreach ($name in 'Node', 'TargetNode') { if ($Bound[$name] -and -not $Answers.ContainsKey('node')) { $Answers['target'] = $Bound[$name] } }
    if ($Action[0] -match '^(move-role|(live|quick)-migrate)\z' -and -not $Answers['target']) { $Action = $Action -replace '\z', '-best' }  # the server chooses the node
    try {
        $given = if ($Cmdlet.MyInvocation.ExpectingInput) { $Piped } else { $Bound['InputObject'] }
        $groups = @(Get-Target $Cmdlet $Bound $given $Kinds $failures -Acts | Group-Object {
            "$($_.Cluster.Address())/actions/$($Action[-[int]($_.Kind -eq 'vm' -or $_.Data.type -eq 'virtual-machine')]) $($_.Kind)" })
    } catch { $failures.Add($_) }
    $size = if ($Destroys) { 1 } else { 1000 }  # objects in one request
    foreach ($group in $groups) {
        $address, $kind = $group.Name.Split(' ')
        for ($i = 0; $i -lt $group.Count; $i += $size) {
            try {
                $items = @(@($group.Group)[$i..($i + $size - 1)])
                $body = @{ kind = $kind; objects = [string[]]@($items.Id); reason = $reason }
                foreach ($name in $Answers.psbase.Keys) { $body[$name] = $Answers[$name] }
                if ($Action[0] -eq 'new-machine') { $address = "$($items[0].Cluster.Address())/machines"; $body.Remove('kind'); $body.Remove('objects') }
                if ($Destroys) { $body['confirm'] = $items[0].Name }
                $what = "$($group.Name -replace '.*/| .*') in $($items[0].Cluster): $(if ($items.Count -gt 9) { "$($items.Count) objects" } else { $items -join ', ' })"
                if ($WhatIfPreference -or $Bound['Confirm']) {
                    $check = Invoke-Api "${address}?check=yes" $body
                    $refusals = foreach ($one in $check.refused) { "REFUSED: $($one.detail) $($one.remedy)".Trim() }
                    $changes = foreach ($one in $check.changes) { "$($one.label): $($one.text)" }
                    $what = @($what) + $check.effects.detail + $check.forecast.detail + $changes + $refusals -ne $null -join "`n    "
                }
                if (-not $Cmdlet.ShouldProcess($what, "$what`nContinue?", 'Confirm')) { continue }
                $answer = Invoke-Api $address $body
                foreach ($one in $answer.refused) { $failures.Add((New-Failure $one.code $one.detail $one.remedy $one.object)) }
                foreach ($one in $answer.operations) { $operations.Add((ConvertTo-Item operation $items[0].Cluster $one)) }
                foreach ($item in $items) { if ($answer.refused.object -notcontains $item.Id) { $done.Add($item) } }
            } catch { $failures.Add($_) }
        }
    }
    try {
        # The console answers before the cluster acts. Scripts that then ask for DrainStatus must not see the former one.
        if ($Seconds -ne 0) { Wait-Operation $operations $Seconds } elseif ($HasBegun) { Wait-Operation $operations -1 $HasBegun }
        foreach ($one in $operations) {
            if ($one.Status -ne 'succeeded' -and $Open -notcontains $one.Status) {
                $id = if ($one.Data.code) { $one.Data.code } else { "operation-$($one.Status)" }
                $failures.Add((New-Failure $id "$($one.Action) of ${one}: $($one.Status). $($one.Message)" $one.Data.remedy $one.Name))
                [void]$done.RemoveAll({ $args[0].Id -eq $one.Data.object -and $args[0].Cluster -eq $one.Cluster })
            } elseif ($Seconds -ne 0 -and $one.Status -ne 'succeeded') { Write-Warning "$($one.Action) of $one goes on: operation $($one.Id) in $($one.Cluster)." }
        }
        if ($Cmdlet.MyInvocation.MyCommand.Name -match '^(Invoke|New)-') { $operations; $done.Clear() }
        foreach ($group in $done | Group-Object { $_.Cluster.Id }) {  # the other commands return the objects in their new state
            $wanted = [HashSet[string]]::new([string[]]@($group.Group.Id))
            Find-Item $Kinds[0] $group.Group[0].Cluster $group.Group.Name | Where-Object { $wanted.Contains($_.Id) }
        }
    } catch { $failures.Add($_) }
    foreach ($failure in $failures) { $Cmdlet.WriteError($failure) }
}

# ---- Parameters and their completion --------------------------------------------------------------------------------
function Get-Action([string]$Name) {  # from the schema of the server: what one action asks for, or all names
    if (-not $Console.Schema) { $schema = Invoke-Api openapi.json; $Console.Schema = $schema }
    $paths = $Console.Schema.paths.psobject.Properties.Name -match '/actions/[^/{]+\z'
    if (-not $Name) { return $paths -replace '.*/' }
    $path = @($paths | Where-Object { $_.EndsWith("/actions/$Name", 'OrdinalIgnoreCase') })[0]
    if ($Name -eq 'new-machine') { $path = '/api/v1/clusters/{cluster}/machines' }
    if (-not $path) { throw New-Failure 'no-such-action' "The console has no action $Name." 'Complete its name with the Tab key.' $Name }
    $body = $Console.Schema.paths.$path.post.requestBody.content.'application/json'.schema
    if ($body.'$ref') { $Console.Schema.components.schemas."$($body.'$ref'.Split('/')[-1])" } else { $body }
}
function Complete-Name($Command, $Parameter, [string]$Word, $Ast, $Bound) {
    try {
        $kind = if ("$Parameter $Command" -match 'Node|Resource') { $Matches[0].ToLowerInvariant() } else { 'role' }
        $names = if ($Parameter -eq 'Request') { Get-Action } elseif ($Parameter -eq 'Cluster' -or $Command -match 'Cluster\z') { Get-ChosenCluster * }
            else { Find-Item $kind (Get-ChosenCluster $Bound['Cluster']) }
        foreach ($name in [string[]]@($names) -like ([WildcardPattern]::Escape($Word.Trim([char[]](34, 39))) + '*') | Sort-Object -Unique) {
            $text = if ($name -match '^\w[\w.-]*\z') { $name } else { "'$([System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($name))'" }
            [CompletionResult]::new($text, $name, 'ParameterValue', $name)
        }
    } catch { }
}
function New-Parameter([string[]]$Names, $Action, [switch]$Acts) {  # parameters of many commands, and what an action of the server asks for
    $parameters = [RuntimeDefinedParameterDictionary]::new()
    $add = {
        $parameters[$args[0]] = [RuntimeDefinedParameter]::new($args[0], $args[1], [System.Collections.ObjectModel.Collection[Attribute]]::new())
        foreach ($attribute in $args[2]) { $parameters[$args[0]].Attributes.Add($attribute) }
    }
    foreach ($name in $Names + 'Cluster' + 'InputObject' + $(if ($Acts) { @('Reason') + $Ignored }) -ne $null) {
        $attributes = @([Parameter]@{ ValueFromPipeline = $name -eq 'InputObject' })
        if ('Name', 'Object', 'Node', 'TargetNode' -contains $name) {
            $attributes[0].Position = [int]($name -ne 'Name')
            $attributes += [ValidateNotNullOrEmpty]::new()  # an empty variable means neither all objects nor the best node
        }
        if ($name -match '^(Name|Object|Node|TargetNode|Cluster)\z') { $attributes += [ArgumentCompleter]::new({ Complete-Name @args }) }
        $type = switch -Regex ($name) {
            'Name|^Object|Cluster' { [string[]] }
            '^Node|TargetNode|Reason|Kind' { [string] }
            'Wait' { [int] }
            'InputObject' { [object] }
            default { [switch] }
        }
        & $add $name $type $attributes
    }
    foreach ($field in @($Action.properties.psobject.Properties) -ne $null | Where-Object { $Reserved -notcontains $_.Name }) {
        $schema = @(@($field.Value) + $field.Value.anyOf | Where-Object { $_.'$ref' -or ($_.type -and $_.type -ne 'null') })[0]
        $attributes = @([Parameter]@{ Mandatory = $Action.required -contains $field.Name })
        if ($schema.'$ref') { $schema = $Console.Schema.components.schemas."$($schema.'$ref'.Split('/')[-1])" }
        $mayBeNull = @($field.Value.anyOf.type) -contains 'null'
        if ($mayBeNull) { $attributes += [AllowNull]::new(), [AllowEmptyString]::new(), [AllowEmptyCollection]::new() }
        if ($schema.enum) { $attributes += [ValidateSet]::new([string[]]$schema.enum) }
        if ($null -ne $schema.maximum -and -not $mayBeNull) { $attributes += [ValidateRange]::new([long]$schema.minimum, [long]$schema.maximum) }  # it refuses $null
        $type = switch ($schema.type) {
            'integer' { if ($mayBeNull) { [Nullable[long]] } else { [long] } }
            'boolean' { [switch] }
            'array' { [string[]] }
            default { if ($field.Name -eq 'password') { [securestring] } else { [string] } }
        }
        & $add (ConvertTo-Pascal $field.Name) $type $attributes
    }
    $parameters
}

# ---- Commands -------------------------------------------------------------------------------------------------------
function Connect-ClusterConsole {
    # The token is a secure string, or comes from a question or the environment: no history contains it
    [CmdletBinding()] param([Parameter(Position = 0)][uri]$Uri = $env:CCON_URL, [securestring]$Token, [string[]]$Cluster, [string]$Thumbprint, [switch]$ReplaceFailoverClusters)
    try {
        $script:Console = @{}  # after a failure, a script that continues must reach neither the former console nor a real cluster
        $names = if ($ReplaceFailoverClusters) { $MyInvocation.MyCommand.Module.ExportedFunctions.Keys -like '*-Con*' }
        foreach ($name in $names) { Set-Alias ($name -replace '-Con', '-') $name -Scope Global -Force -WhatIf:$false }  # aliases come first
        if ($Uri.Scheme -ne 'https' -and -not $Uri.IsLoopback) { throw New-Failure 'address-invalid' "The address of a console begins with https://, not '$Uri'." 'Set it, or CCON_URL.' }
        $plain = if (-not $Token -and (-not $env:CCON_URL -or $Uri -eq [uri]$env:CCON_URL)) { $env:CCON_TOKEN }  # only for the address beside it
        if (-not $plain) { $plain = [System.Net.NetworkCredential]::new('', $(if ($Token) { $Token } else { Read-Host "Token for $Uri" -AsSecureString })).Password }
        $handler = [System.Net.Http.HttpClientHandler]@{ AllowAutoRedirect = $false; UseCookies = $false }  # the token goes nowhere else
        if ($Thumbprint) {  # no script block: .NET calls this on a thread without PowerShell
            $linq, $type = [System.Linq.Expressions.Expression], $handler.GetType().GetProperty('ServerCertificateCustomValidationCallback').PropertyType
            $given = [System.Linq.Expressions.ParameterExpression[]]@($type.GetGenericArguments()[0..3] | ForEach-Object { $linq::Parameter($_) })
            $print = $linq::Call($given[1], $given[1].Type.GetMethod('GetCertHashString', [type[]]@()))
            $handler.ServerCertificateCustomValidationCallback = $linq::Lambda($type, $linq::Equal($print, $linq::Constant(($Thumbprint -replace '\W').ToUpperInvariant())), $given).Compile()
        }
        if ($PSVersionTable.PSEdition -ne 'Core') { [Net.ServicePointManager]::SecurityProtocol = [Net.ServicePointManager]::SecurityProtocol -bor 3072 }  # TLS 1.2
        $script:Console = @{ Uri = "$Uri".TrimEnd('/'); Client = [System.Net.Http.HttpClient]::new($handler) }
        [void]$Console.Client.DefaultRequestHeaders.TryAddWithoutValidation('Authorization', "Bearer $($plain.Trim())")  # Add shows a bad token
        $me = Invoke-Api me
        if ($Cluster) { $Console.Chosen = @(Get-ChosenCluster $Cluster) }
        [pscustomobject]@{ Uri = $Console.Uri; Account = $me.account; Scopes = $me.scopes; Expires = ConvertTo-Time $me.expires_at; Cluster = $Console.Chosen }
    } catch { $script:Console = @{}; $PSCmdlet.ThrowTerminatingError($_) }
}
function Select-ConCluster { [CmdletBinding()] param() dynamicparam { New-Parameter Name } end {
    try { $found = @(Get-ChosenCluster (@($PSBoundParameters['Name']) + $input)); $Console.Chosen = $found; $found }
    catch { if ($Console) { $Console.Chosen = $null }; $PSCmdlet.ThrowTerminatingError($_) } } }  # a script that continues must not reach the former cluster
function Get-ConCluster { [CmdletBinding()] param() dynamicparam { New-Parameter Name } end {
    $names = @(@($PSBoundParameters['Name']) + $input -ne $null)
    try { Get-ChosenCluster $(if ($names.Count) { $names } elseif ($Console.Chosen) { $Console.Chosen } else { '*' }) } catch { $PSCmdlet.ThrowTerminatingError($_) } } }
function Get-ConClusterNode { [CmdletBinding()] param() dynamicparam { New-Parameter Name } process { Read-Item $PSCmdlet $PSBoundParameters node } }
function Get-ConClusterGroup { [CmdletBinding()] param() dynamicparam { New-Parameter Name } process { Read-Item $PSCmdlet $PSBoundParameters role, vm } }
function Get-ConClusterResource { [CmdletBinding()] param() dynamicparam { New-Parameter Name } process { Read-Item $PSCmdlet $PSBoundParameters resource } }
function Get-ConClusterVirtualMachine { [CmdletBinding()] param() dynamicparam { New-Parameter Name } process { Read-Item $PSCmdlet $PSBoundParameters vm, role } }
function Get-ConClusterOperation { [CmdletBinding()] param() dynamicparam { New-Parameter Name } process { Read-Item $PSCmdlet $PSBoundParameters operation } }
function Suspend-ConClusterNode { [CmdletBinding(SupportsShouldProcess)] param([switch]$Wait) dynamicparam { New-Parameter Name, TargetNode, Drain -Acts }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) node $(if ($PSBoundParameters['Drain']) { 'pause-drain' } else { 'pause' }) (-[int][bool]$Wait) -HasBegun { $args[0].drain -eq 'draining' } } }
function Resume-ConClusterNode { [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)] param([ValidateSet('NoFailback', 'Immediate')][string]$Failback) dynamicparam { New-Parameter Name -Acts }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) node $(if ($Failback -eq 'Immediate') { 'resume-fail-back' } else { 'resume' }) 0 -HasBegun { -not $args[0].paused } } }
function Start-ConClusterGroup { [CmdletBinding(SupportsShouldProcess)] param() dynamicparam { New-Parameter Name, Wait -Acts }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) role, vm start-role } }
function Stop-ConClusterGroup { [CmdletBinding(SupportsShouldProcess)] param() dynamicparam { New-Parameter Name, Wait -Acts }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) role, vm stop-role, stop-machine } }
function Move-ConClusterGroup { [CmdletBinding(SupportsShouldProcess)] param() dynamicparam { New-Parameter Name, Node, Wait -Acts }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) role, vm move-role, move-machine } }
function Move-ConClusterVirtualMachineRole {
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)] param([ValidateSet('Live', 'Quick')][string]$MigrationType = 'Live', [switch]$Cancel) dynamicparam { New-Parameter Name, Node, Wait -Acts }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) role, vm $(if ($Cancel) { 'cancel-migration' } else { "$($MigrationType.ToLowerInvariant())-migrate" }) } }
function Invoke-ConClusterAction {  # any action of the server. What it asks for becomes a parameter: memory_mb is -MemoryMb
    [CmdletBinding(SupportsShouldProcess)] param([Parameter(Position = 0, Mandatory)][ArgumentCompleter({ & (Get-Module ClusterConsole) { Complete-Name @args } @args })][string]$Request)
    dynamicparam { New-Parameter Object, Kind, Wait, Force -Acts (Get-Action $Request) }
    end {
        $ErrorActionPreference = 'Stop'  # or a question that nobody can answer counts as yes, with -ErrorAction SilentlyContinue
        $fields = (Get-Action $Request).properties
        $kinds = @(if ($PSBoundParameters['Kind']) { $PSBoundParameters['Kind'].ToLowerInvariant() } else { @($fields.kind.default) + @(@($fields.kind.enum) -ne $fields.kind.default) -ne $null })
        if ($fields.confirm -and -not $PSBoundParameters['Force'] -and -not $WhatIfPreference -and -not $PSCmdlet.ShouldContinue("$Request cannot be undone. Continue?", 'Confirm')) { return }
        Invoke-Action $PSCmdlet $PSBoundParameters @($input) $kinds $Request.ToLowerInvariant() -1 (Get-Answer $fields $PSBoundParameters) -Destroys:([bool]$fields.confirm)
    }
}
function New-ConClusterVirtualMachine { [CmdletBinding(SupportsShouldProcess)] param() dynamicparam { New-Parameter Wait -Acts (Get-Action new-machine) }
    end { Invoke-Action $PSCmdlet $PSBoundParameters @($input) cluster new-machine -1 (Get-Answer (Get-Action new-machine).properties $PSBoundParameters) } }
function Wait-ConClusterOperation { [CmdletBinding()] param([Parameter(Mandatory, ValueFromPipeline)][object]$InputObject, [int]$Wait = -1)
    end { try { $all = @($input); Wait-Operation $all $Wait; $all } catch { $PSCmdlet.ThrowTerminatingError($_) } } }
$Properties.Keys | ForEach-Object { Update-TypeData -TypeName "ClusterConsole.$_" -DefaultDisplayPropertySet (@('Name') + ($Properties[$_] -replace ' .*')[0..2]) -Force }
