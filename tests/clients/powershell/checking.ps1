# Test-ConScript. The variables name a console that does not exist, so a connection would fail.
param([string]$Folder)
. "$PSScriptRoot/testing.ps1"
$file = "$Folder/script [1].ps1"
function Get-Finding([string]$Code) {
    [IO.File]::WriteAllText($file, $Code)
    Test-ConScript $file | ForEach-Object { "$($_.Result) $($_.Name)" }
}

$cases = [ordered]@{
    'Import-Module FailoverClusters; Get-ClusterNode -Clu a | ? State -eq Up | % { $_.Name.ToLower() }' = ''
    'function Get-VMSwitch { }; Get-VMSwitch; & { Get-Date }; Invoke-Command { Get-Cluster }' = ''
    'Hyper-V\Get-VMSwitch; Enable-ClusterS2D; Get-Other' = 'Fails Enable-ClusterS2D | Unknown Get-Other | Fails Get-VMSwitch'
    'Get-ClusterNode -Nope; Get-ClusterLog -UseLocal; Start-VM a -AsJob' = 'Fails -AsJob | Fails -Nope | Fails -UseLocal'
    'Move-ClusterGroup a -IgnoreLocked; Get-StoragePool -IsPrimordial $p' = 'Differs -IgnoreLocked | Unknown -IsPrimordial'
    'Stop-VM -Force WEB*; Get-VMSnapshot a -SnapshotType Planned' = 'Fails Planned | Fails WEB*'
    'Get-VM; Stop-VM a -TurnOff; Remove-VMSnapshot a -Confirm:$false' = 'Unknown Get-VM | Differs Stop-VM'
    'foreach ($n in Get-ClusterNode | Sort-Object Name) { $n.BuildNumber; $n.State = 1 }' = 'Fails BuildNumber | Fails State'
    '(Get-VM a).HardDrives | % { $_.ControllerType }; (Get-Cluster).QuarantineDuration = 1' = 'Fails ControllerType'
    'Get-Cluster | select Domain, @{ e = { $_.S2DEnabled } }' = 'Differs Domain | Differs S2DEnabled'
    'Get-VM a | where Version -eq 9; (Get-Item a).Version; $other.BuildNumber' = 'Unknown BuildNumber | Fails Version'
    '$all = @{}; $all.a = Get-ClusterNode a; $all.a.CSDVersion' = 'Unknown CSDVersion'
    'icm HV01 { Get-VMSwitch }; gwmi a; Start-Job { }' = 'Bypasses gwmi | Bypasses Invoke-Command | Bypasses Start-Job'
    '1 | % -Parallel { Get-VM }; [wmi]"a"; Get-Disk -CimSession a' = 'Bypasses ForEach-Object | Bypasses Get-Disk | Bypasses wmi'
    '& $c; iex $t; . ./b.ps1; Get-VM @p' = 'Unknown @p | Unknown ./b.ps1 | Unknown $c | Unknown Invoke-Expression'
    'Invoke-ConClusterAction save a; [scriptblock]::Create($t)' = 'Unknown Create | Unknown Invoke-ConClusterAction'
    '[Microsoft.HyperV.PowerShell.VMState]::Off; [Microsoft.HyperV.X]$x' = 'Fails Microsoft.HyperV.X'
    '' = ''
    'Get-VMSwitch; if (' = 'Fails Get-VMSwitch | Unknown IfStatementMissingCondition'
}
foreach ($code in $cases.Keys) {
    $expected = $cases[$code].Split('|').Trim() | Sort-Object
    Test $code ($expected -join ' | ') { Get-Finding $code | Sort-Object }
}

Test 'the script does not run, and the session stays as it is' 'False | False' {
    Get-Finding "New-Item '$Folder/ran'"
    (Test-Path "$Folder/ran"), (Test-Path alias:Get-VM)
}
function Get-FindingOfFile([Text.Encoding]$Encoding, [byte[]]$Mark = @()) {
    $text = "# Gr$([char]0xF6)sse`r`nGet-ClusterNode $([char]0x2013)Name a`r`nGet-VMSwitch`r`n"
    [IO.File]::WriteAllBytes($file, $Mark + $Encoding.GetBytes($text))
    Get-Item -LiteralPath $file | Test-ConScript
}
Test 'files with a byte order mark, and in the default encoding' '3 Get-VMSwitch' {
    $found = @(Get-FindingOfFile ([Text.Encoding]::Default))
    foreach ($encoding in [Text.Encoding]::UTF8, [Text.Encoding]::Unicode, [Text.Encoding]::BigEndianUnicode) {
        $found += Get-FindingOfFile $encoding $encoding.GetPreamble()
    }
    $found | ForEach-Object { "$($_.Line) $($_.Name)" } | Select-Object -Unique
}
Test 'files that PowerShell misreads' 'Unknown | Unknown | Unknown' {
    foreach ($page in 1200, 1201, 1252) {
        (Get-FindingOfFile ([Text.Encoding]::GetEncoding($page)) | Where-Object Name -eq Encoding).Result
    }
}
Test 'a missing file and a folder' 'throws | throws' {
    Test-Throwing { Test-ConScript "$Folder/no/a.ps1" } 'a.ps1 does not exist'
    Test-Throwing { Test-ConScript $Folder } 'is a folder'
}
Test 'the kind of what each reading command returns is known' 'Get-ConClusterLog' {
    & (Get-Module ClusterConsole) {
        (Get-Command Get-Con* -Module ClusterConsole).Name | Where-Object { -not $KindTable[(Get-KindOfCommand $_)] }
    }
}
Complete-Run
