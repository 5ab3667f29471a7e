<#
.SYNOPSIS
Records this failover cluster in one file, which Cluster Console opens as a simulated copy.

.DESCRIPTION
Run it on one node, as an administrator, in Windows PowerShell 5.1:

    powershell -ExecutionPolicy Bypass -File Export-ClusterRecording.ps1

The script only reads, installs nothing, and sends the file nowhere. It reads the other nodes with PowerShell remoting.
In the console, open the file with Add cluster > From a file.

Names, paths, ids, addresses and free text are replaced. Numbers, VLAN ids, times, versions, subnet masks, drive letters,
resource types, error codes and punctuation stay, and so does whether an address is private. Read the file before you send it.

The exit code is 0 if every read has succeeded, 2 if the file lacks something, and 1 if no file was written.

.PARAMETER Path
The new file. An existing file is never overwritten.

.PARAMETER KeepNames
Replaces nothing. The file then also contains notes, command lines and the texts of events. Keep it within your organisation.

.PARAMETER Credential
The account for the other nodes, if they do not accept yours.

.PARAMETER TimeoutSeconds
How long to wait for the cluster, and then for its nodes and disks. The file lacks what takes longer.
#>
#Requires -Version 5.1
[CmdletBinding()]
param(
    [string]$Path = ('cluster-recording-{0:yyyyMMdd-HHmmss}.json' -f (Get-Date)),
    [switch]$KeepNames,
    [pscredential]$Credential,
    [ValidateRange(1, 86400)][int]$TimeoutSeconds = 600
)
Set-StrictMode -Off
$ErrorActionPreference = 'Stop'
if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
    throw 'A policy restricts this script to constrained language. It cannot record there, even if it is signed. Install a signed endpoint, and use the recording of the self-test.'
}

# include: rules

# Runs in jobs, on this node and on the others, because a dead disk can hold up a read for ever.
$reader = {
    param([string]$Plan, [string]$Node)
    $null = New-Module -Name WsfcRecorder -ScriptBlock {
# include: module
    }

# include: plans

# include: reading.ps1
}

# include: addresses.ps1

# include: anonymising.ps1

# include: writing.ps1

# ---- The recording --------------------------------------------------------------------------------------------------

function Start-Visit {
    param([string]$Plan, [string]$Node)
    $visit = @{ Plan = $Plan; Node = $Node; Job = $null; Failure = $null }
    $options = @{ ScriptBlock = $reader; ArgumentList = @($Plan, $Node) }
    try {
        # Windows shortens the name of this computer to 15 characters.
        if ($Node.Substring(0, [Math]::Min($Node.Length, 15)) -eq $env:COMPUTERNAME) {
            $visit.Job = Start-Job @options
        } else {
            if ($Credential) { $options.Credential = $Credential }
            $visit.Job = Invoke-Command @options -ComputerName $Node -AsJob
        }
        $jobs.Add($visit.Job)
    } catch { $visit.Failure = $_ }
    $visit
}

function Receive-Visit {
    # Adds the reads that have ended to $calls, and what has failed to $failures.
    param([hashtable]$Visit)
    $errors = @($Visit.Failure | Where-Object { $_ })
    $isLate = $Visit.Job -and 'Completed', 'Failed' -notcontains [string]$Visit.Job.State
    $replies = @(if ($Visit.Job) { Receive-Job -Job $Visit.Job -ErrorAction SilentlyContinue -ErrorVariable errors })
    foreach ($call in $replies) {
        $call.Tables = @(foreach ($text in $call.Texts) { ConvertFrom-Json -InputObject $text })
        $calls.Add($call)
        if ($call.HasFailed) { $failures.Add("$($Visit.Node), $($call.Part) $($call.Log)".Trim() + ": $($call.Message)") }
        foreach ($row in Get-Row $call problems) { $failures.Add("$($Visit.Node), $($row.Table): $($row.Message)") }
    }
    if ($isLate) {
        $failures.Add("$($Visit.Node) has not finished within $TimeoutSeconds seconds. Check its disks, or raise -TimeoutSeconds.")
    } elseif ($errors.Count -or -not $replies.Count) {
        $failures.Add("$($Visit.Node) could not be read. Check WinRM and your rights there, or use -Credential. $errors")
    }
}

function Write-ProcessorUse {
    # Both figures of Hyper-V for the share of a node that its machines use. The file has them for each machine.
    param([string]$Node)
    $of = @{}
    foreach ($call in $calls) { if ($call.IsOfNode -and $call.Node -eq $Node) { $of[$call.Part] = $call } }
    if (-not ($of['Host'] -and $of['LocalMachines'] -and $of['Load'])) { return }
    $count = @(Get-Row $of['Host'] host)[0].LogicalProcessorCount
    $running = @(Get-Row $of['LocalMachines'] machines | Where-Object { $_.EnabledState -eq 2 })
    if (-not $count -or -not $running.Count) { return }
    $ids = @($running | ForEach-Object { $_.Name })
    $processors = @(Get-Row $of['Load'] processorload | Where-Object { $ids -contains $_.SystemName })
    $coarse = $busy = 0
    foreach ($row in $running) { $coarse += $row.ProcessorLoad }
    foreach ($row in $processors) { $busy += $row.LoadPercentage }
    $exact = if ($processors.Count) { [Math]::Round($busy / $count) } else { '?' }
    Write-Host "Virtual machines use $coarse % of $Node according to ProcessorLoad, and $exact % according to LoadPercentage."
}

function Wait-Visit {
    param([hashtable[]]$Visits)
    if ($jobs.Count) { $null = Wait-Job -Job $jobs.ToArray() -Timeout $TimeoutSeconds }
    foreach ($visit in $Visits) { Receive-Visit $visit }
}

$file = $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($Path)
if (Test-Path -LiteralPath $file) { throw "$file already exists. Choose another file with -Path." }
if (-not [System.IO.Directory]::Exists([System.IO.Path]::GetDirectoryName($file))) {
    throw "The folder of $file does not exist. Choose another file with -Path."
}
$jobs = [System.Collections.Generic.List[object]]::new()
$calls = [System.Collections.Generic.List[object]]::new()
$failures = [System.Collections.Generic.List[string]]::new()
try {
    Write-Host 'Reading the cluster...'
    Wait-Visit (Start-Visit first $env:COMPUTERNAME)
    $nodes = @(if ($calls.Count) { Get-Row $calls[0] nodes })
    if (-not $nodes.Count) {
        throw "The cluster cannot be read. Run the script as an administrator, on a node whose Cluster service runs. $failures"
    }
    $running = @($nodes | Where-Object { $_.State -ne 1 })  # 1: down
    Write-Host "Reading the disks, and $($running.Count) of $($nodes.Count) nodes. Nodes that are down are left out..."
    $visits = @(Start-Visit cluster $env:COMPUTERNAME) + @($running | ForEach-Object { Start-Visit node $_.Name })
    if (Get-Row $calls[0] resources | Where-Object { $_.Type -eq 'Storage Pool' }) { $visits += Start-Visit pools $env:COMPUTERNAME }
    Wait-Visit $visits

    Write-Host 'Writing the file...'
    Initialize-Address @(Get-Row $calls[0] networks)
    Write-Recording $file $calls
    foreach ($node in $running) { Write-ProcessorUse $node.Name }
    foreach ($failure in $failures) { Write-Warning $failure }
    Write-Host "The recording is in $file. Open it in Cluster Console with Add cluster > From a file."
    if ($KeepNames) { Write-Host 'The file contains real names, notes and events. Keep it within your organisation.' }
    else { Write-Host 'Names are replaced; -KeepNames keeps them. Read the file before you send it.' }
} finally {
    # Only now, because stopping a job that hangs can take minutes.
    foreach ($job in $jobs) { Remove-Job -Job $job -Force -ErrorAction SilentlyContinue }
}
if ($failures.Count) { exit 2 }
exit 0
