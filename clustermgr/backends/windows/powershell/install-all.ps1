#Requires -Version 5.1
#Requires -PSEdition Desktop
#Requires -RunAsAdministrator
# Installs the endpoint "WsfcConsole" on all nodes of this cluster, and prints the thumbprints of their certificates.
# WinRM restarts on each node: other remote sessions end. The exit code is 1 unless every node has the new endpoint.
# -Updates also registers the task "Install updates", with which the console installs Windows updates.
param([switch]$Updates, [int]$Seconds = 180)
Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'
if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
    Write-Output 'Nothing was installed: a policy restricts scripts. Sign the endpoint, and allow the signer in App Control or AppLocker.'
    exit 1
}
if (-not (Get-Module -ListAvailable -Name FailoverClusters)) {
    Write-Output 'Nothing was installed. Run this on a node, after: Install-WindowsFeature RSAT-Clustering-PowerShell'
    exit 1
}

$job = "WsfcConsole-setup-$([guid]::NewGuid())"
$option = if ($Updates) { ' -Updates' } else { '' }
$command = "powershell -ExecutionPolicy Bypass -File install.ps1$option"
$files = 'install.ps1', 'WsfcConsole.pssc', 'WsfcConsole' | ForEach-Object { Join-Path $PSScriptRoot $_ }

# ---- What runs on each node. The folder is in Program Files, where only administrators can change it.
$createFolder = { (New-Item -ItemType Directory -Path (Join-Path $env:ProgramFiles $args[0])).FullName }
$removeJob = {
    Get-ScheduledTask -TaskName $args[0] -ErrorAction Ignore | Unregister-ScheduledTask -Confirm:$false
    Remove-Item -LiteralPath (Join-Path $env:ProgramFiles $args[0]) -Recurse -Force
}
$check = {
    $lines = @(powershell -NoProfile -ExecutionPolicy Bypass -File (Join-Path $env:ProgramFiles "$($args[0])\install.ps1") -Check)
    [pscustomobject]@{ Code = $LASTEXITCODE; Lines = $lines }
}
# A task, because the restart of WinRM would end an installation that runs in a remote session
$start = {
    $folder = Join-Path $env:ProgramFiles $args[0]
    $action = New-ScheduledTaskAction -Execute 'cmd.exe' -Argument "/c $($args[1]) >install.log 2>&1" -WorkingDirectory $folder
    [void](Register-ScheduledTask -TaskName $args[0] -Action $action -User 'SYSTEM' -RunLevel Highest)
    Start-ScheduledTask -TaskName $args[0]
}
$result = {
    $code = (Get-ScheduledTaskInfo -TaskName $args[0]).LastTaskResult
    if ($code -in 0x41301, 0x41303, 0x41325) { return }  # running, not run yet, queued
    [pscustomobject]@{ Code = $code; Lines = @(Get-Content -LiteralPath (Join-Path $env:ProgramFiles "$($args[0])\install.log")) }
}
$certificates = {
    foreach ($listener in Get-WSManInstance -ResourceURI winrm/config/listener -Enumerate) {
        if ($listener.Transport -ne 'HTTPS') { continue }
        $thumbprint = $listener.CertificateThumbprint -replace '\s'
        $digest = [System.Security.Cryptography.SHA256]::Create().ComputeHash((Get-Item "Cert:\LocalMachine\My\$thumbprint").RawData)
        "Thumbprint: $($thumbprint.ToUpper())"
        "SHA-256:    $([System.BitConverter]::ToString($digest).Replace('-', ''))"
    }
}

function Test-Node([string]$Node) {
    $session = New-PSSession -ComputerName $Node
    try {
        $folder = Invoke-Command -Session $session -ScriptBlock $createFolder -ArgumentList $job
        Copy-Item -LiteralPath $files -Destination $folder -ToSession $session -Recurse
        Invoke-Command -Session $session -ScriptBlock $check -ArgumentList $job
    } catch {
        [pscustomobject]@{ Code = -1; Lines = @($_.Exception.Message) }
    } finally { Remove-PSSession $session }
}

function Install-Node([string]$Node) {
    $problem = ''
    try { Invoke-Command -ComputerName $Node -ScriptBlock $start -ArgumentList $job, $command }
    catch { $problem = $_.Exception.Message }  # the task may have started nevertheless
    $deadline = [datetime]::UtcNow.AddSeconds($Seconds)
    do {
        Start-Sleep -Seconds 2
        try {
            $ended = Invoke-Command -ComputerName $Node -ScriptBlock $result -ArgumentList $job
            if ($ended) { return $ended }
        } catch { if (-not $problem) { $problem = $_.Exception.Message } }  # WinRM is restarting
    } while ([datetime]::UtcNow -lt $deadline)
    [pscustomobject]@{ Code = -1; Lines = @("No result after $Seconds seconds. $problem") }
}

function Clear-Node([string]$Node) {
    try { Invoke-Command -ComputerName $Node -ScriptBlock $removeJob -ArgumentList $job }
    catch { Write-Output "  Delete the folder '$job' in Program Files on $Node, and a task of that name if there is one." }
}

# ---- Check all nodes before any is changed. This node is the last, because its WinRM may carry your own session.
$nodes = @(Get-ClusterNode | ForEach-Object { $_.Name } | Sort-Object { $_ -eq $env:COMPUTERNAME }, { $_ })
$ready = @()
$unfit = @()
foreach ($node in $nodes) {
    try { $checked = Test-Node $node } catch {
        Write-Output "${node}: not reached. $($_.Exception.Message)"
        continue
    }
    if ($checked.Code -eq 0) { $ready += $node; continue }
    $unfit += $node
    Write-Output "${node}:"
    Write-Output @($checked.Lines | ForEach-Object { "  $_" })
}
if ($unfit) {
    foreach ($node in $ready + $unfit) { Clear-Node $node }
    Write-Output 'No node was changed. Correct what is missing, and run this script again.'
    exit 1
}

# ---- Install
$installed = @()
foreach ($node in $ready) {
    $ended = Install-Node $node
    if ($ended.Code -eq 0) { $installed += $node }
    Write-Output "${node}: $(if ($ended.Code -eq 0) { 'installed' } else { 'failed' })."
    Write-Output @($ended.Lines | ForEach-Object { "  $_" })
    if ($ended.Code -eq -1) {
        # If WinRM hangs while it restarts, going on could leave all nodes without it.
        Write-Output "The remaining nodes were not changed. Check that the service WinRM runs on $node."
        foreach ($other in $ready[$ready.IndexOf($node)..($ready.Count - 1)]) { Clear-Node $other }
        break
    }
    try { $found = @(Invoke-Command -ComputerName $node -ScriptBlock $certificates) }
    catch { $found = @("Its certificate could not be read. $($_.Exception.Message)") }
    if (-not $found) { $found = @('WinRM has no listener for HTTPS.') }
    Write-Output @($found | ForEach-Object { "  $_" })
    Clear-Node $node
}

$left = @($nodes | Where-Object { $_ -notin $installed })
Write-Output "$($installed.Count) of $($nodes.Count) nodes have the new endpoint."
if (-not $left) { exit 0 }
if ($ready.Count -lt $nodes.Count -and (Test-Path Variable:PSSenderInfo)) {
    Write-Output 'This is a remote session. Windows refuses its second hop to other nodes: run the script at a node''s own desktop.'
}
foreach ($node in $left) { Write-Output "Copy this folder to $node, and run there as an administrator: $command" }
exit 1
