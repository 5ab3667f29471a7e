# Runs Export-ClusterRecording.ps1 on the cluster of ../module/cluster.txt, once for each case. Writes CASE.json and
# CASE.txt, with what the script has said, into the folder of the script. ../test_recorder.py checks them.
param([Parameter(Mandatory = $true)][string]$Script, [Parameter(Mandatory = $true)][string]$Cases)
$ErrorActionPreference = 'Stop'
[cultureinfo]::CurrentCulture = 'tr-TR'  # with a decimal comma, and another capital i
$env:COMPUTERNAME = 'N1'
. "$PSScriptRoot/../module/stubs.ps1"
Import-ClusterWithPool
$folder = [System.IO.Path]::GetDirectoryName($Script)

function global:Get-VMSwitch {
    [CmdletBinding()] param()
    foreach ($name in $global:SwitchNames) { [pscustomobject]@{ Name = $name; SwitchType = 2 } }
}
$global:SwitchNames = ConvertFrom-Json ([System.IO.File]::ReadAllText("$folder/switches.txt"))

function global:Start-Job {
    # Reads here, where the stubs are. A real job returns the results, which are serialised as between two computers.
    param($ScriptBlock, $ArgumentList)
    $code = "$ScriptBlock".Replace('[Microsoft.Win32.Registry]', '$global:FakeRegistry')
    $code = [scriptblock]::Create($code.Replace('[System.Security.Cryptography.X509Certificates.X509Store]', '$global:FakeStore'))
    $env:COMPUTERNAME = $ArgumentList[1]
    $sent = @(& $code @ArgumentList | ForEach-Object { [System.Management.Automation.PSSerializer]::Serialize($_) })
    $env:COMPUTERNAME = 'N1'
    Start-ThreadJob -ArgumentList @($sent, ($global:Case -eq 'hanging')) -ScriptBlock {
        param($Sent, $Hangs)
        foreach ($text in $Sent) {
            $call = [System.Management.Automation.PSSerializer]::Deserialize($text)
            if ($Hangs -and $call.Part -eq 'Storage') { Start-Sleep 600 }
            $call
        }
    }
}

function global:Invoke-Command {
    param($ScriptBlock, $ArgumentList, $ComputerName, [switch]$AsJob)
    if ($global:Case -eq 'refused') { return Start-ThreadJob { throw 'N2.contoso.com: Access is denied.' } }
    Start-Job $ScriptBlock $ArgumentList
}

foreach ($name in $Cases.Split(',')) {
    $global:Case = $name
    $global:ClusterDown = $name -eq 'stopped'
    $options = @{ Path = "$folder/$name.json"; KeepNames = ($name -eq 'kept') }
    if ($name -eq 'hanging') { $options.TimeoutSeconds = 3 }
    $said = try { & $Script @options *>&1; "exit $LASTEXITCODE" } catch { "error $_" }
    [System.IO.File]::WriteAllText("$folder/$name.txt", (@($said) + "$(@(Get-Job).Count) jobs left") -join "`n")
}
