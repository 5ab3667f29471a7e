# Modules with the names, the parameters and the parameter sets of Windows' cmdlets, from the signatures of the lab and
# signatures.json. They only remember how they were called: [StubCmdlet]::Calls. New-StubModule writes them into a folder.

# What must never run here has another name, also in the role files: Stop-Computer exists in PowerShell on Linux.
$Renamed = @{ 'Start-Service' = 'Test-StartService'; 'Stop-Service' = 'Test-StopService'; 'Stop-Computer' = 'Test-StopComputer'; 'Restart-Computer' = 'Test-RestartComputer' }

function ConvertTo-ClassName([string]$Type) {
    $Type = $Type.Replace('System.Nullable[', '')
    switch -Regex ($Type) {
        '^(psobject|System.Object)$' { return 'object' }
        '^switch$' { return 'SwitchParameter' }
        '^(bool|int|long|string)$' { return $Type }
        '^u?int(16|32|64)$' { return [type]::GetType("System.$Type", $true, $true).FullName }
        '^hashtable$' { return 'System.Collections.Hashtable' }
        '^guid$' { return 'System.Guid?' }
        '^byte$' { return 'byte' }
        '^\w+$' { if ($Classes.Contains($Type)) { return $Type } }
    }
    'object'
}

function Get-CmdletSource([string]$Name, $Cmdlet) {
    $verb, $noun = $Name.Split('-')
    $confirm = if ($Cmdlet['confirm']) { ', SupportsShouldProcess = true' }
    $default = if ($Cmdlet['default']) { ", DefaultParameterSetName = `"$($Cmdlet['default'])`"" }
    "[Cmdlet(`"$verb`", `"$noun`"$default$confirm)] public class Do$verb$noun : StubCmdlet {"
    foreach ($key in $Cmdlet.params.Keys) {
        $parameter = $Cmdlet.params[$key]
        $sets = if ($parameter['in']) { $parameter['in'] } else { @{ '*' = '' } }
        foreach ($set in $sets.Keys) {
            $words = @(if ($set -ne '*') { "ParameterSetName = `"$set`"" }; if ($sets[$set] -match 'm') { 'Mandatory = true' }
                if ($sets[$set] -match 'v') { 'ValueFromPipeline = true' }; if ($sets[$set] -match 'p') { 'ValueFromPipelineByPropertyName = true' })
            "[Parameter($($words -join ', '))]"
        }
        if ($parameter['empty'] -match 's') { '[AllowEmptyString]' }
        if ($parameter['empty'] -match 'n') { '[AllowNull]' }
        if ($parameter['empty'] -match 'l') { '[AllowEmptyCollection]' }
        $type = ConvertTo-ClassName $(if ($parameter['object']) { $parameter['object'] } else { $parameter.type })
        "public $type$(if ($parameter['array']) { '[]' }) $key { get; set; }"
    }
    $out = if ($Name -like 'Get-*AffinityRule') { 'MSCluster_AffinityRule' } elseif ($Name -like 'Get-*GroupSet') { 'MSCluster_GroupSet' } else { "$($Cmdlet.out)".Replace('AdapterBase', 'Adapter') }
    "protected override string Out { get { return `"$out`"; } } }"
}

function New-StubModule([string]$Folder) {
    $paths = @('console', 'failoverclusters', 'hyperv' | ForEach-Object { "../../winlab/data/$_.signatures.json" }) + 'signatures.json'
    $files = $paths | ForEach-Object { ConvertFrom-Json -AsHashtable ([System.IO.File]::ReadAllText("$PSScriptRoot/$_")) }
    $Classes = [ordered]@{}
    foreach ($file in $files | Where-Object { $_['classes'] }) { foreach ($name in $file.classes.Keys) { $Classes[$name] = $file.classes[$name] } }
    foreach ($name in 'MSCluster_GroupSet', 'MSCluster_AffinityRule') { $Classes[$name] = @{ Id = ''; Name = '' } }
    $bases = $files[2].bases
    foreach ($name in @($bases.Keys) + @($bases.Values)) { if (-not $Classes.Contains($name)) { $Classes[$name] = @{} } }
    $cmdlets = [ordered]@{}
    foreach ($file in $files) {
        foreach ($name in $file.cmdlets.Keys) {
            if ($name -notmatch 'Wsfc|^Out-Null$') { $cmdlets[$(if ($Renamed[$name]) { $Renamed[$name] } else { $name })] = $file.cmdlets[$name] }
        }
    }
    $source = @(
        'using System.Management.Automation; using System.Collections.Generic;'
        [System.IO.File]::ReadAllText("$PSScriptRoot/stubs.cs")
        'namespace Microsoft.FailoverClusters.PowerShell {'
        foreach ($name in $Classes.Keys) {
            "public class $name : $(if ($bases[$name]) { $bases[$name] } else { 'StubObject' }) {"
            foreach ($key in $Classes[$name].Keys) { if ('Id', 'Name' -notcontains $key -and $key -ne $name) { "public object $key { get; set; }" } }
            '}'
        }
        foreach ($name in $cmdlets.Keys) { Get-CmdletSource $name $cmdlets[$name] }
        '}'
    ) -join "`n"
    [void][System.IO.Directory]::CreateDirectory($Folder)
    Add-Type -TypeDefinition $source -OutputAssembly "$Folder/Stubs.dll" -IgnoreWarnings -WarningAction SilentlyContinue
    $parts = @{ 'FailoverClusters' = '*-Cluster*'; 'Hyper-V' = '*-VM*', '*-VHD*'; 'SmbShare' = '*-Smb*'; 'ClusterAwareUpdating' = '*-Cau*'; 'ScheduledTasks' = '*-ScheduledTask*', 'Test-St*', 'Test-Re*' }
    foreach ($name in $parts.Keys) {
        [void][System.IO.Directory]::CreateDirectory("$Folder/$name")
        [System.IO.File]::Copy("$Folder/Stubs.dll", "$Folder/$name/Stubs.dll")  # PowerShell imports the same file only once
        [System.IO.File]::WriteAllText("$Folder/$name/$name.psd1", "@{ RootModule = 'Stubs.dll'; ModuleVersion = '1.0'; CmdletsToExport = '$($parts[$name] -join "', '")' }")
    }
    [void][System.IO.Directory]::CreateDirectory("$Folder/Storage")
    [System.IO.File]::WriteAllText("$Folder/Storage/Storage.psm1", 'function Get-StorageFaultDomain { [pscustomobject]@{ FriendlyName = "2" } }
        function Enable-StorageMaintenanceMode { }; function Disable-StorageMaintenanceMode { }')
    $wmi = 'function Get-CimInstance { param($Namespace, $Query, $ClassName) if ($Query -like "*Physical Disk*") { [pscustomobject]@{ Id = 1 } }
            if ($Query -like "*ReplicationRelationship*") { -split $env:StubReplicationState | ForEach-Object { [pscustomobject]@{ ReplicationState = [uint16]$_ } } }
            if ($Query -like "*ShutdownComponent*") { [pscustomobject]@{ EnabledState = 2; OperationalStatus = @(2) } }
            if ($Query -like "*ConcreteJob*") { [pscustomobject]@{ InstanceID = "55555555-5555-4555-8555-555555555555"; JobType = 307 } } }',
        'function Invoke-CimMethod { [pscustomobject]@{ ReturnValue = 0 } }',
        'function Get-CimAssociatedInstance { param($InputObject, $ResultClassName) if ($ResultClassName -like "*Partition") { [pscustomobject]@{ Path = "S:" } } }'
    foreach ($name in 'CimCmdlets', 'Microsoft.PowerShell.Diagnostics') {
        [void][System.IO.Directory]::CreateDirectory("$Folder/$name")
        [System.IO.File]::WriteAllText("$Folder/$name/$name.psm1", $(if ($name -eq 'CimCmdlets') { $wmi -join "`n" } else { 'function Get-WinEvent { }' }))
    }
}
