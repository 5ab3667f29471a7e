# Virtual machines.

function Get-ConClusterVirtualMachine {
    <#
    .SYNOPSIS
    Returns the virtual machines of a cluster.
    .PARAMETER Name
    Names or patterns. Without them, it returns all.
    .EXAMPLE
    Get-ConClusterVirtualMachine -Cluster amsterdam
    #>
    [CmdletBinding()]
    param([Parameter(Position = 0)][ValidateNotNullOrEmpty()][string[]]$Name)
    dynamicparam { New-Parameter }
    process { Read-Item $PSCmdlet $PSBoundParameters vm, role }
}

function New-ConClusterVirtualMachine {
    <#
    .SYNOPSIS
    Creates a virtual machine, with all options of the page.
    .EXAMPLE
    New-ConClusterVirtualMachine -Name TEST-01 -Cpus 2 -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param()
    dynamicparam { New-Parameter Wait (Get-Action new-machine) -Without OnlyIfSafe, Accept -Acts -Ignores }
    end {
        $answers = Get-Answer (Get-Action new-machine).properties $PSBoundParameters
        Invoke-Action $PSCmdlet $PSBoundParameters @($input) cluster new-machine -Answers $answers -Returns Operations
    }
}
