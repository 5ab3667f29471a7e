# -ReplaceFailoverClusters: Microsoft's names lead to the console or refuse, so that no script acts in two places.
# They are aliases, because PowerShell prefers an alias to the command of any module, also of one imported later.
# Only a script's own function comes before them (OwnFunctions.cs).

$ReplacesMicrosoft = Test-Path function:Deny-MicrosoftCommand  # the aliases outlive "Import-Module -Force"
$ReplacedModules = 'FailoverClusters', 'Hyper-V', 'ClusterAwareUpdating', 'Storage'
$PoolNouns = '-(PhysicalDisk|VirtualDisk|Storage(Pool|Job|Tier|SubSystem|FaultDomain|Maintenance))'  # of Storage
$StandIns = [IO.Path]::GetFullPath("$PSScriptRoot/../stand-ins")
$TextMethods = -split 'Contains EndsWith IndexOf PadLeft PadRight Replace Split StartsWith Substring
    ToLower ToLowerInvariant ToUpper ToUpperInvariant Trim TrimEnd TrimStart'

# PowerShell removes a module's aliases and functions with it, and Microsoft's commands would be back.
# So they belong to this nameless module, which stays.
$NameKeeper = {
    function Set-LastingAlias([string]$Name, [string]$Command) {
        $mark = [ClusterConsole.OwnFunctions]::AliasDescription
        Set-Alias $Name $Command -Description $mark -Scope Global -Force -WhatIf:$false -Confirm:$false
    }

    function global:Deny-MicrosoftCommand {
        begin {  # before the other commands of its pipeline act
            $name = $MyInvocation.InvocationName -replace '.*\\' -replace '^[&.]\z', 'this command'
            $text = "The console does not offer $name. To run Microsoft's command, outside the console, " +
                'connect a new session with -AllowMicrosoftCommand and its name.'
            $cause = [NotSupportedException]::new($text)
            $record = [Management.Automation.ErrorRecord]::new($cause, 'command-not-offered', 'NotImplemented', $name)
            Write-Error -ErrorRecord $record -ErrorAction Stop  # SilentlyContinue would swallow a "throw"
        }
    }
    Export-ModuleMember
}

function Get-OwningModule([string]$Name) {
    if ($Name -match 'Cluster') { 'FailoverClusters' } elseif ($Name -match $PoolNouns) { 'Storage' } else { 'Hyper-V' }
}

# Our commands by the names that they have in one of Microsoft's modules.
function Get-Replacement([string]$Module) {
    $commands = @{}
    foreach ($command in $ExecutionContext.SessionState.Module.ExportedFunctions.Keys -cmatch '^\w+-Con[A-Z]') {
        if ($command -eq 'Test-ConScript') { continue }  # "Test-Script" would hide a command of another module
        $name = $command -replace '-Con', '-'
        if ((Get-OwningModule $name) -eq $Module) { $commands[$name] = $command }
    }
    foreach ($short in $MicrosoftShortNames.GetEnumerator()) {
        if ($commands[$short.Value]) { $commands[$short.Key] = $commands[$short.Value] }
    }
    $commands
}

# The documented names, and all that the module has on this computer.
function Get-MicrosoftName([string]$Module) {
    $MicrosoftNames[$Module] | Where-Object { $_ }
    $MicrosoftShortNames.Keys | Where-Object { (Get-OwningModule $_) -eq $Module }
    $anyEdition = if ($PSVersionTable.PSEdition -eq 'Core') { @{ SkipEditionCheck = $true } } else { @{} }
    foreach ($one in @(Get-Module $Module) + @(Get-Module $Module -ListAvailable @anyEdition)) {
        $one.ExportedCommands.Keys | Where-Object { $Module -ne 'Storage' -or $_ -match $PoolNouns }
    }
}

# Whether -AllowMicrosoftCommand applies to a name that would lead to this command.
function Test-Allowable([string]$Command) {
    $Command -eq 'Deny-MicrosoftCommand' -or $YieldingCommands -contains $Command
}

function Set-MicrosoftName($Keeper, [string]$Module, [string[]]$Allowed) {
    if ($Allowed -contains $Module -and $Module -ne 'FailoverClusters') { return }
    $replacements = Get-Replacement $Module
    $allowedInFull = @($Allowed | Where-Object { $_ -like "$Module\*" })
    foreach ($name in @($replacements.Keys) + @(Get-MicrosoftName $Module)) {
        $command = $replacements[$name]
        if (-not $command) { $command = 'Deny-MicrosoftCommand' }
        if ($Allowed -and (Test-Allowable $command) -and (Test-Name $name $Allowed)) { continue }
        & $Keeper Set-LastingAlias $name $command
        $qualified = "$Module\$name"
        if (-not $allowedInFull -or -not (Test-Name $qualified $allowedInFull)) {
            & $Keeper Set-LastingAlias $qualified $command
        }
    }
}

# Microsoft's modules must be found first if some of their commands may run. Otherwise they should not load at all,
# because their types would hide ours.
function Add-StandIn([bool]$ComesFirst) {
    $separator = [IO.Path]::PathSeparator
    $others = @($env:PSModulePath.Split($separator) -ne $StandIns)
    $folders = if ($ComesFirst) { @($StandIns) + $others } else { $others + $StandIns }
    $env:PSModulePath = $folders -join $separator
}

# Lets scripts write [Microsoft.FailoverClusters.PowerShell.ClusterNodeState]::Up.
function Add-MicrosoftTypeName {
    $accelerators = [psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators')
    foreach ($definition in @($EnumerationTable.Values) + @($KindTable.Values)) {
        if ($definition.Type) { $accelerators::Add($definition.Type, $definition.Class) }
    }
}

# States that are texts without the replacement keep the methods of a text: $node.State.ToLower().
function Add-TextMethod {
    $names = $KindTable.Values.ReadAtOnce.Value.Enum | Where-Object { $_ } | Sort-Object -Unique
    foreach ($name in $names) {
        $type = [Management.Automation.Runspaces.TypeData]::new("ClusterConsole.$name")
        foreach ($method in $TextMethods) {
            $code = [scriptblock]::Create('$this.ToString().{0}.Invoke($args)' -f $method)
            $type.Members.Add($method, [Management.Automation.Runspaces.ScriptMethodData]::new($method, $code))
        }
        Update-TypeData -TypeData $type -Force
    }
}

function Enable-Replacement([string[]]$Allowed) {
    $WhatIfPreference = $false
    $ConfirmPreference = 'None'
    foreach ($name in $Allowed) {
        $isReplaced = Get-Alias | Where-Object {
            ($_.Name -like $name -or $_.Name -like "$name\*") -and (Test-Allowable $_.Definition)
        }
        if (-not $isReplaced) { continue }
        throw New-Failure 'already-replaced' "This session already replaces $name." 'Allow it in a new session.' $name
    }
    $script:ReplacesMicrosoft = $true
    $ItemOrigin.ReplacesMicrosoft = $true
    $keeper = New-Module -ScriptBlock $NameKeeper
    foreach ($module in $ReplacedModules) { Set-MicrosoftName $keeper $module $Allowed }
    [ClusterConsole.OwnFunctions]::Prefer($ExecutionContext, $ReplacedModules)
    Add-StandIn (-not $Allowed)
    Add-MicrosoftTypeName
    Add-TextMethod
}
