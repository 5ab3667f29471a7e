# Commands that start and stop a whole cluster.

function Start-ConCluster {
    <#
    .SYNOPSIS
    Starts the Cluster service on all nodes.
    .PARAMETER Cluster
    The name of the cluster, not a pattern.
    .PARAMETER FenceSilentNodes
    Starts a Pacemaker cluster although it will fence the nodes that do not respond.
    .PARAMETER IgnorePersistentState
    Not supported: the command stops with an error.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Start-ConCluster amsterdam
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][Alias('Name')][ValidatePattern('^[^*?[]+\z')][string]$Cluster,
        [switch]$FenceSilentNodes,
        [Alias('ips')][switch]$IgnorePersistentState,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts -Without Cluster }
    end {
        Deny-Parameter $PSCmdlet $PSBoundParameters IgnorePersistentState
        $consent = @{ fence_silent_nodes = [bool]$FenceSilentNodes }
        Invoke-Plan $PSCmdlet $PSBoundParameters @($input) cluster { New-Step $args[0] start-cluster $consent }
    }
}

function Stop-ConCluster {
    <#
    .SYNOPSIS
    Stops all roles, and the Cluster service on all nodes.
    .PARAMETER Cluster
    The name of the cluster, not a pattern.
    .PARAMETER Force
    Does not ask.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Stop-ConCluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][Alias('Name')][ValidatePattern('^[^*?[]+\z')][string]$Cluster,
        [switch]$Force,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts -Without Cluster }
    end {
        Invoke-Plan $PSCmdlet $PSBoundParameters @($input) cluster -Result $null {
            param($Item)
            if (Test-Confirmed "Stop $Item with all its roles?") { New-Step $Item stop-cluster @{ confirm = "$Item" } }
        }
    }
}
