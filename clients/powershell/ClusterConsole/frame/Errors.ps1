# Errors, and the caller's preferences about them.
# Private functions throw. Call them inside "try", or -ErrorAction SilentlyContinue continues after a throw.

# Functions of a module do not see the preferences of the script that calls them: with $ErrorActionPreference = 'Stop',
# it would continue after a failed drain. Dot-source this where $Cmdlet and $Bound are those of the exported function.
$UsePreferences = {
    foreach ($preference in 'ErrorAction', 'WhatIf', 'Confirm', 'Warning', 'Progress') {
        if ($Bound.ContainsKey($preference) -or $Bound.ContainsKey("${preference}Action")) { continue }
        $preferred = $Cmdlet.SessionState.PSVariable.GetValue("${preference}Preference")
        Set-Variable "${preference}Preference" $preferred -WhatIf:$false -Confirm:$false
    }
    if ($Bound['AllowOldData']) { $AcceptsOldData = $true }
}

# Microsoft's commands have these errors, too.
$OrdinaryErrors = -split '
    action-does-not-apply dependency-exists group-not-empty log-incomplete node-not-up not-confirmed
    resource-not-offline rule-name-in-use'
# Only the console has these errors, so -ErrorAction cannot have meant them.
$ConsoleErrors = -split '
    approval-required certificate-not-trusted http-* no-answer no-cluster-chosen node-not-drained not-connected
    *not-supported old-data value-unknown not-safe safety-unknown destroy-scope-missing'

# The console names the field of its API, and not the parameter.
function Format-Refusal([string]$Text, [string]$Remedy) {
    "$Text $Remedy".Trim() -creplace '\badd accept: (?=[a-z, -]+\.)', 'add -Accept '
}

function New-Failure([string]$Id, [string]$Text, [string]$Remedy, $Target) {
    $category = if ($Id -match '^no(t-found|-such)') { 'ObjectNotFound' } else { 'InvalidOperation' }
    $record = [Management.Automation.ErrorRecord]::new([InvalidOperationException]::new($Text), $Id, $category, $Target)
    $record.ErrorDetails = [Management.Automation.ErrorDetails]::new((Format-Refusal $Text $Remedy))
    $record
}

# A script for FailoverClusters must not go on, and restart a node, after an error that it would not have had there.
function Test-EndsScript($Cmdlet, $Bound, $Failure) {
    if (-not $ReplacesMicrosoft) { return $false }
    # Such a call was written for the console, or its script reads the errors itself
    if ($Cmdlet.MyInvocation.InvocationName -like '*-Con*' -or $Bound['ErrorVariable']) { return $false }
    $id = $Failure.FullyQualifiedErrorId.Split(',')[0]
    $facts = $Failure.Exception.Data
    if ((Test-Name $id $ConsoleErrors) -or $facts['HttpStatus'] -match '^(401|403|429|5)') { return $true }
    if ($Bound['ForceDrain'] -or $Bound['RetryDrainOnFailure']) { return $true }  # it relies on an empty node
    if ($Bound.ContainsKey('ErrorAction')) { return $false }
    $isOrdinary = $OrdinaryErrors -contains $id -or $Failure.CategoryInfo.Category -eq 'ObjectNotFound'
    $Bound['Drain'] -or -not ($isOrdinary -or $facts['OperationStatus'] -eq 'failed')
}

# Unlike "throw" and ThrowTerminatingError, Write-Error with "Stop" ends a script whatever its preferences are.
function Stop-Command($Cmdlet, $Bound, $Failure) {
    if (Test-EndsScript $Cmdlet $Bound $Failure) { Write-Error -ErrorRecord $Failure -ErrorAction Stop }
    $Cmdlet.ThrowTerminatingError($Failure)
}

# Runs the work of a command. What it throws, or adds to $failures, becomes an error of the command.
function Invoke-Guarded($Cmdlet, $Bound, [scriptblock]$GuardedWork) {
    . $UsePreferences
    $failures = [Collections.Generic.List[object]]::new()
    $guardedOutput = @(try { & $GuardedWork } catch { $failures.Add($_) })
    $guardedOutput  # not inside "try", which would catch what later commands of the script's pipeline throw
    $last = $null
    foreach ($failure in $failures) {  # not inside "try": with "Stop", WriteError throws
        $endsScript = -not $last -and $ErrorActionPreference -ne 'Stop' -and (Test-EndsScript $Cmdlet $Bound $failure)
        if ($endsScript) { $last = $failure } else { $Cmdlet.WriteError($failure) }
    }
    if ($last) { Stop-Command $Cmdlet $Bound $last }
}

# Ends the command if it got one of Microsoft's parameters that the console cannot honour.
function Deny-Parameter($Cmdlet, $Bound, [string[]]$Names, [string]$Remedy) {
    foreach ($name in $Names) {
        $isOff = $Bound[$name] -is [switch] -and -not $Bound[$name]
        if ($isOff -or -not $Bound.ContainsKey($name)) { continue }
        $failure = New-Failure 'parameter-not-supported' "The console does not support -$name." $Remedy $name
        Stop-Command $Cmdlet $Bound $failure
    }
}
