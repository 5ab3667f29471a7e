# Commands that change nodes.

# The console resumes with all drained roles or with none. That follows the policies only if none allows failback.
function Assert-NoFailbackPolicy($Node) {
    $returning = @(Get-KindRow role $Node.Cluster | Where-Object {
            $_.failback -and $_.owner -cne $Node.Key -and @($_.home) + $_.preferred_owners -ccontains $Node.Key
        })
    if (-not $returning.Count) { return }
    $text = "The console cannot resume $Node by the failback policy of $($returning[0].name)."
    throw New-Unsupported $text 'Use -Failback Immediate or NoFailback.'
}

function Suspend-ConClusterNode {
    <#
    .SYNOPSIS
    Pauses nodes, and with -Drain moves their roles away.
    .PARAMETER Name
    The names of the nodes. Without them: this computer.
    .PARAMETER TargetNode
    The node that takes the roles. Without it, the cluster selects nodes.
    .PARAMETER Drain
    Moves the roles to other nodes.
    .PARAMETER Wait
    Waits for the end of the drain. Without it, the command returns when the drain has begun.
    .PARAMETER OnlyIfSafe
    Acts only if the verdict of the console is yes.
    .PARAMETER AvoidPlacement
    Has no effect, and gives a warning.
    .PARAMETER ChooseBestNode
    Has no effect, and gives a warning.
    .PARAMETER ForceDrain
    Has no effect, and gives a warning.
    .PARAMETER IgnoreAffinityRule
    Has no effect, and gives a warning.
    .PARAMETER IgnoreLocked
    Has no effect, and gives a warning.
    .PARAMETER RetryDrainOnFailure
    Has no effect, and gives a warning.
    .EXAMPLE
    Suspend-ConClusterNode AMS-HV02 -Drain -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name,
        [Parameter(Position = 1)][ValidateNotNullOrEmpty()][string]$TargetNode,
        [switch]$Drain,
        [switch]$Wait,
        [switch]$OnlyIfSafe,
        [switch]$AvoidPlacement,
        [switch]$ChooseBestNode,
        [switch]$ForceDrain,
        [switch]$IgnoreAffinityRule,
        [switch]$IgnoreLocked,
        [switch]$RetryDrainOnFailure
    )
    dynamicparam { New-Parameter -Acts -Without OnlyIfSafe }
    end {
        if ($ReplacesMicrosoft -and -not $Drain) {
            $remedy = 'Add -Drain, or the roles would stay on the node.'
            Deny-Parameter $PSCmdlet $PSBoundParameters ForceDrain, RetryDrainOnFailure, TargetNode $remedy
        }
        $action = if ($Drain) { 'pause-drain' } else { 'pause' }
        $seconds = if ($Wait) { -1 } else { 0 }
        Invoke-Action $PSCmdlet $PSBoundParameters @($input) node $action $seconds -HasBegun {
            $args[0].drain -eq 'draining'
        }
    }
}

function Resume-ConClusterNode {
    <#
    .SYNOPSIS
    Resumes paused nodes.
    .PARAMETER Name
    The names of the nodes. Without them: this computer.
    .PARAMETER Failback
    Immediate brings the drained roles back. Policy works only if none of them allows failback.
    .PARAMETER OnlyIfSafe
    Acts only if the verdict of the console is yes.
    .PARAMETER AvoidPlacement
    Has no effect, and gives a warning.
    .PARAMETER ChooseBestNode
    Has no effect, and gives a warning.
    .PARAMETER ForceDrain
    Has no effect, and gives a warning.
    .PARAMETER IgnoreAffinityRule
    Has no effect, and gives a warning.
    .PARAMETER IgnoreLocked
    Has no effect, and gives a warning.
    .PARAMETER RetryDrainOnFailure
    Has no effect, and gives a warning.
    .EXAMPLE
    Resume-ConClusterNode AMS-HV02 -Failback Immediate -Cluster amsterdam
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name,
        [Parameter(Position = 1)][ValidateSet('NoFailback', 'Immediate', 'Policy')][string]$Failback,
        [switch]$OnlyIfSafe,
        [switch]$AvoidPlacement,
        [switch]$ChooseBestNode,
        [switch]$ForceDrain,
        [switch]$IgnoreAffinityRule,
        [switch]$IgnoreLocked,
        [switch]$RetryDrainOnFailure
    )
    dynamicparam { New-Parameter -Acts -Without OnlyIfSafe }
    end {
        if ($Failback -eq 'Policy') {
            return Invoke-Plan $PSCmdlet $PSBoundParameters @($input) node {
                Assert-NoFailbackPolicy $args[0]
                New-Step $args[0] resume
            }
        }
        $action = if ($Failback -eq 'Immediate') { 'resume-fail-back' } else { 'resume' }
        Invoke-Action $PSCmdlet $PSBoundParameters @($input) node $action 0 -HasBegun { -not $args[0].paused }
    }
}

function Start-ConClusterNode {
    <#
    .SYNOPSIS
    Starts the Cluster service on nodes.
    .PARAMETER Name
    The names of the nodes. Without them: this computer.
    .PARAMETER ForceQuorum
    Forms a cluster without quorum. This node's configuration replaces that of the others.
    .PARAMETER PreventQuorum
    Only joins a cluster that runs.
    .PARAMETER ClearQuarantine
    Ends the quarantine of the node.
    .PARAMETER IgnorePersistentState
    Not supported: the command stops with an error.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Start-ConClusterNode AMS-HV02 -Cluster amsterdam
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name,
        [Alias('fq', 'FixQuorum')][switch]$ForceQuorum,
        [Alias('pq')][switch]$PreventQuorum,
        [Alias('cq')][switch]$ClearQuarantine,
        [Alias('ips')][switch]$IgnorePersistentState,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts }
    end {
        Deny-Parameter $PSCmdlet $PSBoundParameters IgnorePersistentState
        $actions = @{
            ForceQuorum = 'force-quorum'; PreventQuorum = 'start-node-to-join'; ClearQuarantine = 'clear-quarantine'
        }
        $ways = @(foreach ($key in $actions.Keys) { if ($PSBoundParameters[$key]) { $key } })
        if ($ways.Count -gt 1) { Deny-Parameter $PSCmdlet $PSBoundParameters $ways "Give one of $($ways -join ', ')." }
        $action = if ($ways) { $actions[$ways[0]] } else { 'start-node' }
        Invoke-Action $PSCmdlet $PSBoundParameters @($input) node $action -Destroys:($ForceQuorum -or $ClearQuarantine)
    }
}

function Stop-ConClusterNode {
    <#
    .SYNOPSIS
    Stops the Cluster service on nodes, unless quorum would be lost. Drain running machines first.
    .PARAMETER Name
    The names of the nodes. Without them: this computer.
    .PARAMETER NoDrain
    Also stops a node with running virtual machines. They are interrupted, and fail over.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Stop-ConClusterNode AMS-HV06 -NoDrain -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name,
        [switch]$NoDrain,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts }
    end {
        Invoke-Plan $PSCmdlet $PSBoundParameters @($input) node {
            param($Item)
            $running = @(Find-Related vm $Item node | Where-Object { 'offline', 'failed' -notcontains $_.Data.state })
            if ($running.Count -and -not $Bound['NoDrain']) {
                $remedy = 'First use Suspend-ClusterNode -Drain -Wait, or add -NoDrain.'
                throw New-Failure 'node-not-drained' "This would interrupt the virtual machines on $Item." $remedy
            }
            New-Step $Item stop-node
        }
    }
}

function Add-ConClusterNode {
    <#
    .SYNOPSIS
    Adds servers to the cluster, without their disks.
    .PARAMETER Name
    The names of the servers.
    .PARAMETER NoStorage
    Suppresses the warning that the console adds no disks.
    .EXAMPLE
    Add-ConClusterNode AMS-HV07 -NoStorage -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Mandatory, Position = 0)][string[]]$Name,
        [switch]$NoStorage
    )
    dynamicparam { New-Parameter -Acts -Without OnlyIfSafe, Accept }
    end {
        Invoke-Plan $PSCmdlet $PSBoundParameters @($input) cluster {
            if (-not $Bound['NoStorage']) { Write-Warning 'The console adds no disks. Use Add-ClusterDisk for them.' }
            foreach ($server in $Bound['Name']) { New-Step $args[0] add-node @{ name = $server } nodes }
        } -Result { Find-Item node $args[0].Cluster $Bound['Name'] }
    }
}

function Remove-ConClusterNode {
    <#
    .SYNOPSIS
    Evicts nodes, unless quorum would be lost.
    .PARAMETER Name
    The names of the nodes. Without them: this computer.
    .PARAMETER Force
    Does not ask.
    .PARAMETER IgnoreStorageConnectivityLoss
    Also evicts a node that has drives of Storage Spaces Direct.
    .PARAMETER CleanupDisks
    Not supported: the command stops with an error.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Remove-ConClusterNode AMS-HV06 -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name,
        [switch]$Force,
        [switch]$IgnoreStorageConnectivityLoss,
        [switch]$CleanupDisks,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts }
    end {
        Deny-Parameter $PSCmdlet $PSBoundParameters CleanupDisks
        Invoke-Plan $PSCmdlet $PSBoundParameters @($input) node -Result $null {
            param($Item)
            $eviction = New-Step $Item evict @{ confirm = "$Item" }
            if ($Bound['IgnoreStorageConnectivityLoss']) { $eviction.Answers.accept = 'storage' }
            if (-not $Bound['IgnoreStorageConnectivityLoss'] -and @(Get-Row "$($Item.Cluster.Address())/pools").Count) {
                $text = "The storage pool would lose the drives of $Item."
                throw New-Failure 'storage-at-risk' $text 'To accept this, add -IgnoreStorageConnectivityLoss.'
            }
            if (Test-Confirmed "Evict $Item from $($Item.Cluster)?") { $eviction }
        }
    }
}
