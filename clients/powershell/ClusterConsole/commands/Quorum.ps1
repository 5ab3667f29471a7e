# The quorum settings.

function Get-ConClusterQuorum {
    <#
    .SYNOPSIS
    Returns the type of the quorum, and the resource of the witness.
    .EXAMPLE
    Get-ConClusterQuorum amsterdam
    #>
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)][string[]]$Cluster)
    dynamicparam { New-Parameter -Without Cluster }
    process { Read-Item $PSCmdlet $PSBoundParameters cluster { Get-QuorumItem @args } }
}

function Get-WantedQuorum($Bound) {
    $wanted = @(
        if ($Bound['NoWitness']) { @{ witness = 'none'; disk_only = $false } }
        if ($Bound['DiskWitness']) { @{ disk = $Bound['DiskWitness']; disk_only = $false } }
        if ($Bound['DiskOnly']) { @{ disk = $Bound['DiskOnly']; disk_only = $true } }
        if ($Bound['FileShareWitness']) { @{ share = $Bound['FileShareWitness']; disk_only = $false } }
    )
    if ($wanted.Count -eq 1) { return $wanted[0] }
    throw New-Failure 'value-invalid' 'Give one of -NoWitness, -DiskWitness, -FileShareWitness and -DiskOnly.'
}

function Set-ConClusterQuorum {
    <#
    .SYNOPSIS
    Sets a disk or file share as the witness, or removes the witness.
    .PARAMETER DiskWitness
    The name of a disk in Available Storage.
    .PARAMETER DiskOnly
    The name of a disk that alone decides. If it fails, the cluster stops.
    .EXAMPLE
    Set-ConClusterQuorum -FileShareWitness '\\files\witness' -Cluster amsterdam -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param(
        [Alias('NodeMajority')][switch]$NoWitness,
        [Alias('NodeAndDiskMajority')][ValidateNotNullOrEmpty()][string]$DiskWitness,
        [Alias('NodeAndFileShareMajority')][ValidateNotNullOrEmpty()][string]$FileShareWitness,
        [ValidateNotNullOrEmpty()][string]$DiskOnly,
        [switch]$CloudWitness,
        [string]$AccountName,
        [string]$AccessKey,
        [string]$Endpoint,
        [pscredential]$Credential
    )
    dynamicparam { New-Parameter -Acts -Without OnlyIfSafe, Accept }
    end {
        $remedy = 'It passes no keys or passwords to a cluster. Set this witness on a node.'
        Deny-Parameter $PSCmdlet $PSBoundParameters CloudWitness, AccountName, AccessKey, Endpoint, Credential $remedy
        Invoke-Plan $PSCmdlet $PSBoundParameters @($input) cluster {
            New-Step $args[0] set-witness (Get-WantedQuorum $Bound) quorum PATCH
        } -Result { Get-QuorumItem $args[0].Cluster }
    }
}
