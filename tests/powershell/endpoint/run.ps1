# Tries the roles, the scripts and the screens in PowerShell 7 on Linux: pwsh -NoProfile -File run.ps1
# Prints "N passed, N failed" on its last line. -Python runs inputs.py, and needs the packages of the console.
param([Parameter(Mandatory = $true)][string]$Python)
Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/stubs.ps1"

$passed = 0
$failed = 0
function Test([string]$Name, [string]$Expected, [scriptblock]$Block) {
    $output = [System.Collections.Generic.List[string]]::new()
    try { & $Block | ForEach-Object { $output.Add([string]$_) } } catch { $output.Add("error $($_.FullyQualifiedErrorId.Split(',')[0])") }
    $actual = $output -join "`n"
    if ($actual -ceq $Expected) { $script:passed++; return }
    $script:failed++
    Write-Output "FAILED $Name" "  expected: $Expected" "  actual:   $actual"
}

$folder = [System.IO.Directory]::CreateTempSubdirectory().FullName
[System.Environment]::CurrentDirectory = $folder  # here, a path of Windows is the name of one file in this folder
New-StubModule $folder
$env:PSModulePath = "$folder$([System.IO.Path]::PathSeparator)$env:PSModulePath"
$env:COMPUTERNAME = 'N1'
$product = "$PSScriptRoot/../../../clustermgr/backends/windows"

$env:PYTHONPATH = "$PSScriptRoot/../../.."
& $Python -m tests.powershell.inputs $folder
if ($LASTEXITCODE) { throw 'inputs.py has failed.' }
$console = ConvertFrom-Json -AsHashtable ([System.IO.File]::ReadAllText("$folder/console.json"))

# ---- Roles ----------------------------------------------------------------------------------------------------------

function Rename-Cmdlet([string]$Name) {
    foreach ($file in [System.IO.Directory]::GetFiles("$folder/$Name/WsfcConsole/RoleCapabilities")) {
        $text = [System.IO.File]::ReadAllText($file)
        foreach ($cmdlet in $Renamed.Keys) { $text = $text.Replace("'$cmdlet'", "'$($Renamed[$cmdlet])'") }
        [System.IO.File]::WriteAllText($file, $text)
    }
}

function Open-Role([string]$Name, [string[]]$Groups) {
    # As Windows does it, but without its registration and its accounts
    if ([System.IO.Directory]::Exists("$folder/WsfcConsole")) { [System.IO.Directory]::Delete("$folder/WsfcConsole", $true) }
    Copy-Item -Recurse "$folder/$Name/WsfcConsole" $folder
    $member = { param($group) $Groups -contains $group }.GetNewClosure()
    $state = [System.Management.Automation.Runspaces.InitialSessionState]::CreateFromSessionConfigurationFile("$folder/$Name/WsfcConsole.pssc", $member)
    $state.ThrowOnRunspaceOpenError = $true  # as for remote sessions
    $runspace = [runspacefactory]::CreateRunspace($state)
    $runspace.Open()
    $runspace
}

function Invoke-Pipeline($Runspace, $Pipeline) {
    # Writes what the pipeline returns, and its errors: "error <id>"
    [StubCmdlet]::Calls.Clear()
    $client = [powershell]::Create()
    $client.Runspace = $Runspace
    foreach ($step in $Pipeline) {
        $name, $arguments = $step
        [void]$client.AddCommand($(if ($Renamed[$name]) { $Renamed[$name] } else { $name }))
        if (-not $arguments) { continue }
        foreach ($key in $arguments.Keys) {
            $value = $arguments[$key]
            if ($value -is [System.Collections.IDictionary] -and $value['base64']) { $value = [Convert]::FromBase64String($value['base64']) }
            [void]$client.AddParameter($key, $value)
        }
        if ($arguments['Kind'] -or $name -eq 'Stop-WsfcGuest') { [StubObject]::Wanted = $arguments['Id'] }
    }
    try { $client.Invoke() } catch { "error $($_.Exception.InnerException.ErrorRecord.FullyQualifiedErrorId.Split(',')[0])" }
    foreach ($problem in $client.Streams.Error) { "error $($problem.FullyQualifiedErrorId.Split(',')[0])" }
}

foreach ($name in 'full', 'strict') { Rename-Cmdlet $name }
$operator = Open-Role full 'CONTOSO\Console operators'
$reader = Open-Role full 'CONTOSO\Console readers'
$both = Open-Role full 'CONTOSO\Console operators', 'CONTOSO\Console readers'
$strict = Open-Role strict "CONTOSO\O'Brien’s team"

$calls = ConvertFrom-Json -AsHashtable ([System.IO.File]::ReadAllText("$product/pipelines.json"))
$names = [System.Collections.Generic.SortedSet[string]]::new([StringComparer]::OrdinalIgnoreCase)
$ofReplicas = '-Wsfc(Replication|Test)'  # these need a replica: run-replicas.ps1
foreach ($command in $calls.commands) {
    $label = "$($command.command) $($command.variant)"
    foreach ($steps in $command.steps) {
        foreach ($step in $steps) { [void]$names.Add($step[0]) }
        Test "$label, reader" 'error CommandNotFoundException, 0' { "$(Invoke-Pipeline $reader $steps), $([StubCmdlet]::Calls.Count)" }
        if ($steps[0][0] -match $ofReplicas) { continue }
        # Each cmdlet must have got its parameters, and the object of the one before it
        $expected = @(
            for ($i = 0; $i -lt $steps.Count; $i++) {
                $name, $arguments = $steps[$i]
                if ($name -notlike '*-Wsfc*' -and $name -ne 'Out-Null') {
                    $own = if ($Renamed[$name]) { $Renamed[$name] } else { $name }
                    "$own $(@($arguments.Keys | Sort-Object) -join ' ')$(if ($i) { ' + object' })"
                }
            }
        ) -join "`n"
        Test "$label, operator" $expected {
            Invoke-Pipeline $operator $steps | Where-Object { "$_" -match 'error (?!WsfcPathRefused|FileNotFound)' }  # ../module/run.ps1 tries files
            foreach ($call in [StubCmdlet]::Calls) {
                $name, $keys = $call.Split(' -') | ForEach-Object { $_.Split(' ')[0] }
                if ($name -match '^Get-|^Set-VMBios|^Test-Cluster$') { continue }  # called by our functions
                $object = @($keys | Where-Object { $_ -cmatch '^(InputObject|VM|VMSnapshot|VMHardDiskDrive|VMDvdDrive|VMNetworkAdapter|VMIntegrationService)$' })
                "$name $(@($keys | Where-Object { $object -notcontains $_ } | Sort-Object) -join ' ')$(if ($object) { ' + object' })"
            }
        }
    }
}

$always = 'Clear-Host', 'Exit-PSSession', 'Get-Command', 'Get-FormatData', 'Get-Help', 'Measure-Object', 'Out-Default', 'Select-Object'
$reads = @($calls.reads | ForEach-Object { foreach ($pipeline in $_.steps) { foreach ($step in $pipeline) { $step[0] } } } | Sort-Object -Unique)
$changes = @($names | ForEach-Object { if ($Renamed[$_]) { $Renamed[$_] } else { $_ } }) + @($calls.operator_reads + $calls.screens | ForEach-Object { foreach ($step in $_.steps[0]) { $step[0] } })
Test 'what a reader sees' (($always + $reads | Sort-Object) -join ' ') { (Invoke-Pipeline $reader @(, @('Get-Command')) | ForEach-Object { $_.Name } | Sort-Object) -join ' ' }
foreach ($role in $operator, $strict, $both) {
    $mark = @(if ($role -ne $strict) { 'Test-WsfcPrograms' } else { 'Test-WsfcServiceAccount' })
    Test 'what an operator sees' (($always + $reads + $changes + $mark | Sort-Object -Unique) -join ' ') { (Invoke-Pipeline $role @(, @('Get-Command')) | ForEach-Object { $_.Name } | Sort-Object) -join ' ' }
}
$missing = 'error CommandNotFoundException'
foreach ($case in @($reader, "$missing, $missing"), @($strict, "Set-WsfcProperty, $missing"), @($operator, 'Set-WsfcProperty, Test-WsfcPrograms'), @($both, 'Set-WsfcProperty, Test-WsfcPrograms')) {
    Test 'the console recognizes the role' $case[1] {
        @(foreach ($steps in $calls.rights[0].steps) { Invoke-Pipeline $case[0] $steps | ForEach-Object { if ($_ -is [string]) { $_ } else { $_.Name } } }) -join ', '
    }
}

$group = @('Get-WsfcObject', @{ Kind = 'Group'; Id = '11111111-1111-4111-8111-111111111111' })
$resource = @('Get-WsfcObject', @{ Kind = 'Resource'; Id = '22222222-2222-4222-8222-222222222222' })
$machine = @('Get-WsfcObject', @{ Kind = 'Machine'; Id = '44444444-4444-4444-8444-444444444444' })
foreach ($read in $calls.reads) {
    $steps = $read.steps[0]
    $name = $steps[-1][0]
    if ($name -like '*-Wsfc*') { continue }  # ../module/run.ps1 tries our functions
    Test "reader: $($read.read)" $name { Invoke-Pipeline $reader $steps | Where-Object { "$_" -like 'error*' }; [StubCmdlet]::Calls[-1].Split(' ')[0] }
}

foreach ($role in $reader, $operator) {
    foreach ($hidden in 'Get-Content', 'Set-Content', 'Get-Item', 'Get-Process', 'Start-Process', 'Invoke-Expression', 'Invoke-Command', 'Import-Module', 'New-Object', 'Set-Variable',
        'Get-CimInstance', 'Get-VM', 'Get-ClusterGroup', 'Add-ClusterResourceType', 'Write-WsfcTable', 'ls', '/bin/ls', 'Microsoft.PowerShell.Management\Get-Content',
        'FailoverClusters\Set-ClusterParameter', 'Hyper-V\Move-VMStorage', 'Hyper-V\New-VHD', 'Hyper-V\New-VM', 'FailoverClusters\Set-ClusterQuorum') {
        Test "no $hidden" 'error CommandNotFoundException' { Invoke-Pipeline $role @(, @($hidden)) }
    }
    Test 'ForEach-Object' 'error CommandNotFoundException' { Invoke-Pipeline $role @($group, @('ForEach-Object', @{ MemberName = 'GetType' })) }
    foreach ($text in '1 + 1', 'Get-Command', 'Get-WsfcLog -Log System; Get-Command', '& { Get-Command }', '$ExecutionContext') {
        Test "script $text" 'ScriptsNotAllowed' { $client = [powershell]::Create(); $client.Runspace = $role; try { $client.AddScript($text).Invoke() } catch { $_.Exception.InnerException.ErrorRecord.FullyQualifiedErrorId } }
    }
}

function Test-Refusal([string]$Expected, $Pipeline) {
    $last = $Pipeline[-1]
    Test "$($last[0]) $(ConvertTo-Json -Compress $last[1])" "error $Expected, 0" {
        "$(Invoke-Pipeline $operator $Pipeline), $(@([StubCmdlet]::Calls | Where-Object { $_ -notlike 'Get-*' }).Count)"
    }
}
$disk = 'C:\ClusterStorage\Volume1\a.vhdx'
Test-Refusal NamedParameterNotFound @($group, @('Move-ClusterGroup', @{ Cluster = 'other' }))
Test-Refusal NamedParameterNotFound @($machine, @('Stop-VM', @{ ComputerName = 'other' }))
Test-Refusal NamedParameterNotFound @(, @('Stop-Computer', @{ ComputerName = 'other' }))
Test-Refusal NamedParameterNotFound @(, @('Get-CauRun', @{ ClusterName = 'other' }))
Test-Refusal NamedParameterNotFound @(, @('New-VHD', @{ Path = $disk; ParentPath = 'C:\x.vhdx' }))
$bad = 'ParameterArgumentValidationError'
Test-Refusal $bad @($group, @('Move-ClusterGroup', @{ Wait = 60 }))
Test-Refusal $bad @(, @('Stop-Service', @{ Name = 'WinDefend' }))
Test-Refusal $bad @(, @('Start-ScheduledTask', @{ TaskName = 'other' }))
Test-Refusal $bad @($group, @('Add-ClusterResource', @{ Name = 'x'; ResourceType = 'Physical Disk' }))
Test-Refusal $bad @(, @('New-SmbShare', @{ Name = 'x'; Path = 'C:\Windows' }))
foreach ($path in 'C:\Windows\a.vhdx', 'C:\ClusterStorage\..\a.vhdx', 'C:\ClusterStorage', 'C:\ClusterStorageX\a', '\\server\share\a.vhdx', 'a.vhdx', "$disk`n", "${disk}:x", 'D:/a') {
    Test-Refusal $bad @(, @('New-VHD', @{ Path = $path; SizeBytes = 1GB }))
}
foreach ($action in 'Stop', 'SilentlyContinue', 'Ignore') {
    Test-Refusal "This endpoint does not set the parameter 'Keys'." @($resource, @('Set-ClusterParameter', @{ Multiple = @{ Keys = 'Name' }; ErrorAction = $action }))
    $move = @{ SourceFilePath = $disk; DestinationFilePath = 'C:\x.vhdx'; Values = '' }
    Test-Refusal "'C:\x.vhdx' is not on a disk of the cluster." @($machine, @('Move-VMStorage', @{ Vhds = @($move); ErrorAction = $action }))
    Test-Refusal $bad @(, @('New-VM', @{ Name = 'x'; VHDPath = 'C:\x.vhdx'; ErrorAction = $action }))
    Test-Refusal $bad @($machine, @('Add-VMHardDiskDrive', @{ Path = 'C:\x.vhdx'; ErrorAction = $action }))
    Test-Refusal WsfcPathRefused @(, @('New-WsfcFile', @{ Path = 'C:\Windows\x'; ErrorAction = $action }))
}
foreach ($type in 'Generic Application', 'Generic Script') {
    Test "without --programs: $type" "error $bad" { Invoke-Pipeline $strict @($group, @('Add-ClusterResource', @{ Name = 'x'; ResourceType = $type })) }
}
foreach ($key in 'CommandLine', 'ScriptFilePath') {
    Test "without --programs: $key" "error This endpoint does not set the parameter '$key'." { Invoke-Pipeline $strict @($resource, @('Set-ClusterParameter', @{ Multiple = @{ $key = 'x' } })) }
}
Test 'no function of the module calls a cmdlet that a role limits' '' {
    $limited = [regex]::Matches([System.IO.File]::ReadAllText("$folder/full/WsfcConsole/RoleCapabilities/WsfcOperator.psrc"), "    Name = '([\w-]+)'") | ForEach-Object { $_.Groups[1].Value }
    $tree = [System.Management.Automation.Language.Parser]::ParseFile("$folder/full/WsfcConsole/WsfcConsole.psm1", [ref]$null, [ref]$null)
    $tree.FindAll({ $args[0] -is [System.Management.Automation.Language.CommandAst] }, $true) | ForEach-Object { $_.GetCommandName() } | Where-Object { $limited -contains $_ }
}
Test 'without its guard, a cmdlet finds no file system' 'error ProviderNotFound' {
    Copy-Item -Recurse "$folder/full" "$folder/unguarded"
    [System.IO.File]::WriteAllText("$folder/unguarded/WsfcConsole/RoleCapabilities/WsfcOperator.psrc",
        "@{ ModulesToImport = 'Hyper-V'; VisibleCmdlets = @{ Name = 'New-VHD'; Parameters = @{ Name = 'Path' }, @{ Name = 'SizeBytes' } } }")
    Invoke-Pipeline (Open-Role unguarded 'CONTOSO\Console operators') @(, @('New-VHD', @{ Path = $disk; SizeBytes = 1GB }))
}
. "$PSScriptRoot/run-replicas.ps1"
. "$PSScriptRoot/run-console.ps1"
. "$PSScriptRoot/run-scripts.ps1"
[System.IO.Directory]::Delete($folder, $true)
Write-Output "$passed passed, $failed failed"
exit [int]($failed -gt 0)
