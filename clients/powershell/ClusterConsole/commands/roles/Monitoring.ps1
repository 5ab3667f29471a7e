# Commands for the services that the cluster monitors inside virtual machines.

function Set-MonitoredService($Cmdlet, $Bound, $Piped, [switch]$Stops) {
    Deny-Parameter $Cmdlet $Bound EventLog, EventSource, EventId, OverrideServiceRecoveryActions
    $named = ConvertTo-Named $Bound VirtualMachine
    if (@($Piped)[0].Kind -eq 'monitored-item' -and $named.Name) {  # they name services for that machine
        $named.Service = $Piped | ForEach-Object { "$_" }
        $Piped = $Piped[0].Cluster
        if ($named.Cluster) { $Piped = Invoke-Guarded $Cmdlet $Bound { Get-ChosenCluster $named.Cluster } }
    }
    Invoke-Plan $Cmdlet $named $Piped vm, role, resource, monitored-item -Result $null {
        param($Item)
        $services = if ($Item.Kind -eq 'monitored-item') { "$Item" } else { $Bound.Service }
        $role = if ($Item.Kind -eq 'monitored-item') { $Item.Data.role } else { Get-MachineRole $Item }
        if (-not $services) { throw New-Failure 'name-missing' 'Which service?' 'Add -Service.' }
        $present = (Get-RoleSetting $role.Cluster $role.Key).monitored_services
        $field = if ($Stops) { 'stop_monitoring' } else { 'start_monitoring' }
        if ((Get-Backend $role.Cluster) -ne 'windows') {  # where the console has the whole list, it replaces it
            $field = 'monitored_services'
            $others = @($present | Where-Object { $services -notcontains $_ })
            $services = if ($Stops) { $others } else { $others + $services }
        }
        $answers = @{ $field = [string[]]@($services | Where-Object { $_ }) }
        New-Step $role change-monitoring $answers (Get-SettingsAddress $role.Key) PATCH
    }
}

function Get-ConClusterVMMonitoredItem {
    <#
    .SYNOPSIS
    Returns the monitored services of a virtual machine. On Hyper-V, they are read on request.
    .PARAMETER VirtualMachine
    The name of the machine.
    .PARAMETER VMId
    The id that the virtual machine has in its hypervisor.
    .PARAMETER Wait
    Has no effect: the console answers at once.
    .EXAMPLE
    Get-ConClusterVMMonitoredItem APP-PROD-01 -Cluster amsterdam
    #>
    [CmdletBinding(PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][Alias('VM')][ValidateNotNullOrEmpty()][string]$VirtualMachine,
        [guid]$VMId,
        [int]$Wait
    )
    dynamicparam { New-Parameter }
    process {
        Read-Subject $PSCmdlet (ConvertTo-Named $PSBoundParameters VirtualMachine) role, vm {
            $role = Get-MachineRole $args[0]
            $services = (Get-RoleSetting $role.Cluster $role.Key).monitored_services
            if ($null -eq $services) { throw New-Unsupported "The console does not read what is monitored in $role." }
            foreach ($one in $services) { ConvertTo-Item monitored-item $role.Cluster @{ name = $one; role = $role } }
        }
    }
}

function Add-ConClusterVMMonitoredItem {
    <#
    .SYNOPSIS
    Starts to monitor services of a virtual machine.
    .PARAMETER VirtualMachine
    The name of the machine.
    .PARAMETER Service
    The names of services of the guest.
    .PARAMETER EventLog
    Not supported: the command stops with an error.
    .PARAMETER EventSource
    Not supported: the command stops with an error.
    .PARAMETER EventId
    Not supported: the command stops with an error.
    .PARAMETER OverrideServiceRecoveryActions
    Not supported: the command stops with an error.
    .PARAMETER VMId
    The id that the virtual machine has in its hypervisor.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Add-ConClusterVMMonitoredItem APP-PROD-02 -Service Spooler -Cluster amsterdam
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][Alias('VM')][ValidateNotNullOrEmpty()][string]$VirtualMachine,
        [ValidateNotNullOrEmpty()][string[]]$Service,
        [ValidateNotNullOrEmpty()][string]$EventLog,
        [ValidateNotNullOrEmpty()][string]$EventSource,
        [int]$EventId,
        [switch]$OverrideServiceRecoveryActions,
        [guid]$VMId,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts -Without OnlyIfSafe }
    end { Set-MonitoredService $PSCmdlet $PSBoundParameters @($input) }
}

function Remove-ConClusterVMMonitoredItem {
    <#
    .SYNOPSIS
    Stops monitoring services of a virtual machine.
    .PARAMETER VirtualMachine
    The name of the machine.
    .PARAMETER Service
    The names of services of the guest.
    .PARAMETER EventLog
    Not supported: the command stops with an error.
    .PARAMETER EventSource
    Not supported: the command stops with an error.
    .PARAMETER EventId
    Not supported: the command stops with an error.
    .PARAMETER VMId
    The id that the virtual machine has in its hypervisor.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Remove-ConClusterVMMonitoredItem APP-PROD-03 -Service OrderService -Cluster amsterdam
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][Alias('VM')][ValidateNotNullOrEmpty()][string]$VirtualMachine,
        [ValidateNotNullOrEmpty()][string[]]$Service,
        [ValidateNotNullOrEmpty()][string]$EventLog,
        [ValidateNotNullOrEmpty()][string]$EventSource,
        [int]$EventId,
        [guid]$VMId,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts -Without OnlyIfSafe }
    end { Set-MonitoredService $PSCmdlet $PSBoundParameters @($input) -Stops }
}

function Reset-ConClusterVMMonitoredState {
    <#
    .SYNOPSIS
    Clears the critical state of a monitored virtual machine, which you must name.
    .PARAMETER VirtualMachine
    The name of the machine.
    .PARAMETER Wait
    The most seconds to wait. Without it, the command waits for the end.
    .EXAMPLE
    Reset-ConClusterVMMonitoredState APP-PROD-01 -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Parameter(Position = 0)][Alias('VM')][ValidateNotNullOrEmpty()][string]$VirtualMachine,
        [int]$Wait
    )
    dynamicparam { New-Parameter -Acts }
    end {
        Invoke-Plan $PSCmdlet (ConvertTo-Named $PSBoundParameters VirtualMachine) @($input) vm, role -Result $null {
            New-Step $args[0] reset-monitored
        }
    }
}
