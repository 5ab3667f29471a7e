# Any action of the console, and the operations that actions become.

function Invoke-ConClusterAction {
    <#
    .SYNOPSIS
    Requests any action of the console, and returns its operations.
    .DESCRIPTION
    The questions of the action are parameters: memory_mb is -MemoryMb. $null, '' or @() removes a value, and
    -Failback:$false turns a setting off. An action that destroys something asks first, or needs -Force.
    The console refuses what is not safe, unless -Accept names the limits in its error. -Force does not accept them.
    .PARAMETER Request
    The name of the action. The Tab key completes it.
    .EXAMPLE
    Invoke-ConClusterAction set-priority WEB-PROD-01 -Priority 3000 -Cluster amsterdam
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Position = 0, Mandatory)][string]$Request)
    dynamicparam { New-Parameter Object, Kind, Wait, Force -Acts -Ignores (Get-Action $Request) }
    end {
        # Or a question that nobody can answer counts as yes, with -ErrorAction SilentlyContinue
        $ErrorActionPreference = 'Stop'
        $fields = (Get-Action $Request).properties
        $kinds = @(@($fields.kind.default) + @(@($fields.kind.enum) -ne $fields.kind.default) -ne $null)
        if ($PSBoundParameters['Kind']) { $kinds = @($PSBoundParameters['Kind'].ToLowerInvariant()) }
        $mustAsk = $fields.confirm -and -not $PSBoundParameters['Force'] -and -not $WhatIfPreference
        if ($mustAsk -and -not $PSCmdlet.ShouldContinue("$Request cannot be undone. Continue?", 'Confirm')) { return }
        $options = @{
            Action = $Request.ToLowerInvariant()
            Answers = Get-Answer $fields $PSBoundParameters
            Destroys = [bool]$fields.confirm
            Returns = 'Operations'
        }
        Invoke-Action $PSCmdlet $PSBoundParameters @($input) $kinds @options
    }
}

function Get-ConClusterOperation {
    <#
    .SYNOPSIS
    Returns operations: what was requested, and how it ended.
    .PARAMETER Name
    Names or patterns of the objects of the operations.
    .EXAMPLE
    Get-ConClusterOperation -Cluster amsterdam
    #>
    [CmdletBinding()]
    param([Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name)
    dynamicparam { New-Parameter }
    process { Read-Item $PSCmdlet $PSBoundParameters operation }
}

function Wait-ConClusterOperation {
    <#
    .SYNOPSIS
    Waits for the end of operations, and returns them.
    .PARAMETER InputObject
    The operations.
    .PARAMETER Wait
    The longest time to wait, in seconds. The operations continue after it.
    .EXAMPLE
    Get-ConClusterOperation -Cluster amsterdam | Wait-ConClusterOperation -Wait 5
    #>
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)][object]$InputObject, [int]$Wait = -1)
    end {
        $operations = @(if ($MyInvocation.ExpectingInput) { $input } else { $InputObject })
        try { Wait-Operation $operations $Wait } catch { $PSCmdlet.ThrowTerminatingError($_) }
        $operations
    }
}
