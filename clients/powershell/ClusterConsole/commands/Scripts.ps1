# Checks scripts for Microsoft's modules before they run. The rules are in checking/.

Update-TypeData -TypeName ClusterConsole.finding -DefaultDisplayPropertySet Line, Result, Message -Force -WhatIf:$false

# The functions in checking/ read $Syntax and $Known.
function Get-ScriptFinding($Syntax, $Known) {
    if ($Syntax.Tree.Extent.Text -match '[\u0000\uFFFD]') {
        $text = 'PowerShell misreads the file, so the check is incomplete. Save it as UTF-8 with a byte order mark.'
        New-Finding $Syntax.Tree Unknown Syntax Encoding $text
    }
    foreach ($problem in $Syntax.Problems) {
        $text = "The script has a syntax error, so the check is incomplete. $($problem.Message)"
        New-Finding $problem Unknown Syntax $problem.ErrorId $text
    }
    Get-ModuleFinding $Syntax.Tree $Syntax.Tree.ScriptRequirements.RequiredModules.Name
    $rules = @{
        CommandAst = { Get-CommandFinding $node; Get-ColumnFinding $node; Get-CreationFinding $node }
        MemberExpressionAst = { Get-MemberFinding $node }
        InvokeMemberExpressionAst = { Get-MemberFinding $node; Get-MethodFinding $node }
        TypeExpressionAst = { Get-TypeFinding $node $node.TypeName.FullName }
        TypeConstraintAst = { Get-TypeFinding $node $node.TypeName.FullName }
        UsingStatementAst = { if ($node.UsingStatementKind -ne 'Namespace') { Get-ModuleFinding $node $node.Name } }
    }
    foreach ($type in $rules.Keys) {
        foreach ($node in $Syntax.Nodes[$type]) {
            if (-not (Test-RunsElsewhere $node)) { & $rules[$type] }
        }
    }
}

function Test-ConScript {
    <#
    .SYNOPSIS
    Lists what will not work in a script with -ReplaceFailoverClusters. It neither runs the script nor connects.
    .DESCRIPTION
    Each finding has Path, Line, Result, Kind, Name and Message. Result is one of these:

    Fails     The line gives an error when the script reaches it.
    Differs   The line does something else than with Microsoft's modules.
    Bypasses  The line reaches a real computer or another runspace, not the console.
    Unknown   Only reading or running the script can tell.

    A script without findings can still fail, because the check knows neither your clusters nor the values of variables.
    .PARAMETER Path
    The files of the scripts, but no patterns.
    .EXAMPLE
    Get-ChildItem -Filter *.ps1 | Test-ConScript | Format-Table Path, Line, Result, Message -Wrap
    #>
    [CmdletBinding()]
    param(
        [Parameter(Position = 0, Mandatory = $true, ValueFromPipeline = $true, ValueFromPipelineByPropertyName)]
        [Alias('FullName')][string[]]$Path
    )
    begin { $commandTable = Get-CommandTable }
    process {
        foreach ($one in $Path) {
            Invoke-Guarded $PSCmdlet $PSBoundParameters {
                $file = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($one)
                $findings = @(Get-ScriptFinding (Read-Syntax (Read-ScriptText $file)) $commandTable)
                foreach ($finding in $findings) { $finding.Path = $file }
                $findings | Sort-Object Line, Name, Message -Unique
            }
        }
    }
}
