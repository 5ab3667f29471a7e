# Runs the steps of the workflow Real Windows as GitHub does: pwsh -NoProfile -File workflow_steps.ps1 FOLDER
# Each *.ps1 in the folder is a step. Prints a line for each change of the accounts, and for each step that fails.
# The stand-ins have the parameter sets, types and pipeline input of Microsoft's reference, for the parameters in use.
param([Parameter(Mandatory)][string]$Folder)
$ErrorActionPreference = 'Stop'
$env:COMPUTERNAME = 'RUNNER'

class VirtualMachine { [string]$Name }
function Write-Line($Text) { [Console]::WriteLine($Text) }

function Install-WindowsFeature { param([Parameter(Mandatory, Position = 0, ValueFromPipeline)][string[]]$Name, [switch]$IncludeManagementTools) }
function Get-Module { [CmdletBinding()] param([Parameter(Position = 0, ValueFromPipeline)][string[]]$Name, [switch]$ListAvailable) $Name }
function New-Cluster {
    param(
        [Parameter(Mandatory, Position = 0)][string]$Name, [string[]]$Node, [switch]$NoStorage, [switch]$Force,
        [ValidateSet('None', 'ActiveDirectoryAndDns', 'Dns', 'ActiveDirectory')][string]$AdministrativeAccessPoint
    )
}
function Get-ClusterNode { param([Parameter(Position = 0)][string[]]$Name) }
function Get-ClusterGroup { param([Parameter(Position = 0)][string[]]$Name) 'Pinger', 'Pool' | ForEach-Object { [pscustomobject]@{ Name = $_; GroupType = 'Unknown' } } }
function Add-ClusterGroup { param([Parameter(Mandatory, Position = 0)][string[]]$Name) }
function Start-ClusterGroup { param([Parameter(Position = 0)][string]$Name) }
function Add-ClusterResource {
    param([Parameter(Mandatory, Position = 0)][string]$Name, [Parameter(Position = 1)][string]$Group, [Parameter(Mandatory, Position = 2)][string]$ResourceType)
    [pscustomobject]@{ Name = $Name }
}
function Set-ClusterParameter {
    [CmdletBinding(DefaultParameterSetName = 'NoMultiple')]
    param([Parameter(ValueFromPipeline)][psobject]$InputObject, [Parameter(ParameterSetName = 'Multiple Parameter', Position = 0)][hashtable]$Multiple)
}
function Add-ClusterVirtualMachineRole { param([Parameter(Position = 0, ValueFromPipelineByPropertyName)][string]$VMName) }
function Move-ClusterVirtualMachineRole {
    param(
        [Parameter(Position = 0)][string]$Name, [Parameter(Position = 1)][string]$Node, [int]$Wait,
        [ValidateSet('TurnOff', 'Quick', 'Shutdown', 'ShutdownForce', 'Live')][string]$MigrationType
    )
    Write-Error "$Name is on $Node already."
}

function New-VM {
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][string]$Name, [Parameter(Position = 1)][long]$MemoryStartupBytes,
        [Parameter(Position = 2)][ValidateSet(1, 2)][int16]$Generation, [Parameter(ParameterSetName = 'No VHD')][switch]$NoVHD
    )
    [VirtualMachine]@{ Name = $Name }
}
function Start-VM {
    [CmdletBinding(DefaultParameterSetName = 'Name')]
    param(
        [Parameter(ParameterSetName = 'Name', Mandatory, Position = 0, ValueFromPipeline)][string[]]$Name,
        [Parameter(ParameterSetName = 'VMObject', Mandatory, Position = 0, ValueFromPipeline)][VirtualMachine[]]$VM
    )
}

function New-LocalUser {
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][ValidateLength(1, 20)][string]$Name,
        [Parameter(ParameterSetName = 'Password', Mandatory, ValueFromPipelineByPropertyName)][securestring]$Password
    )
}
function New-LocalGroup { param([Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][string]$Name) [pscustomobject]@{ Name = $Name } }
function Add-LocalGroupMember {
    param(
        [Parameter(ParameterSetName = 'Group', Mandatory, Position = 0)]$Group,
        [Parameter(ParameterSetName = 'Default', Mandatory, Position = 0)][string]$Name,
        [Parameter(ParameterSetName = 'SecurityIdentifier', Mandatory, Position = 0)]$SID,
        [Parameter(Mandatory, Position = 1, ValueFromPipeline, ValueFromPipelineByPropertyName)][object[]]$Member
    )
    process { Write-Line "$Member is in $Group$Name" }
}

function Enable-PSRemoting { [CmdletBinding()] param([switch]$Force, [switch]$SkipNetworkProfileCheck) }
function Invoke-Command {
    param(
        [Parameter(Position = 0)][string[]]$ComputerName, [Parameter(Mandatory, Position = 1)][scriptblock]$ScriptBlock, [pscredential]$Credential,
        [System.Management.Automation.Runspaces.AuthenticationMechanism]$Authentication
    )
    & $ScriptBlock
}
function Set-Item { param([Parameter(Mandatory, Position = 0)][string[]]$Path, [Parameter(Position = 1, ValueFromPipeline)]$Value, [switch]$Force) }
function Set-ItemProperty { param([Parameter(Mandatory, Position = 0)][string[]]$Path, [Parameter(Mandatory, Position = 1)][string]$Name, [Parameter(Mandatory, Position = 2)]$Value) }
function Start-Service { param([Parameter(Mandatory, Position = 0, ValueFromPipeline)][string[]]$Name) }
function Stop-Process { param([Parameter(Mandatory)][string[]]$Name, [switch]$Force) }
function Start-Sleep { param([Parameter(Mandatory, Position = 0)][int]$Seconds) }
function Get-CimInstance { param([Parameter(Mandatory, Position = 0)][string]$ClassName, [string]$Namespace) [pscustomobject]@{ Name = 'Pinger'; GroupType = 9999 } }
function Get-WinEvent {
    param([Parameter(Mandatory, Position = 0)][hashtable[]]$FilterHashtable)
    [pscustomobject]@{} | Add-Member -MemberType ScriptMethod -Name ToXml -Value { '<Event/>' } -PassThru
}
function git { }
function cmd { if ("$args" -match '>+(\S+)') { Add-Content -Path $Matches[1] -Value 'output' } }

# A step with any other command does not run, because that command could change this computer.
$harmless = -split 'Add-Content Compare-Object ConvertTo-SecureString ForEach-Object Format-List Format-Table Get-Content Get-Date Get-Item New-Item Out-String Set-Content'
$standIns = (Get-ChildItem -Path Function: | Where-Object { $_.ScriptBlock.File -eq $PSCommandPath }).Name

Set-Location -Path $Folder
foreach ($step in Get-ChildItem -Filter *.ps1 | Sort-Object -Property Name) {
    $tree = [System.Management.Automation.Language.Parser]::ParseFile($step.FullName, [ref]$null, [ref]$null)
    $commands = $tree.FindAll({ $args[0] -is [System.Management.Automation.Language.CommandAst] }, $true)
    $unknown = $commands | ForEach-Object { $_.GetCommandName() } | Where-Object { $_ -and $_ -notin ($harmless + $standIns) }
    try {
        if ($unknown) { throw "No stand-in for $unknown" }
        $global:LASTEXITCODE = 0
        $null = & $step.FullName
        if ($LASTEXITCODE) { throw "Exit code $LASTEXITCODE" }
    } catch {
        Write-Line "$($step.BaseName) failed: $($_.FullyQualifiedErrorId)"
    }
}
