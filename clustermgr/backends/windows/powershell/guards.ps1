# The console puts this into the operators' role, with the real values for 'NAMES' and 'PATH'. A role cannot limit
# what is in a table. "Stop": without it, a caller passes a check with -ErrorAction SilentlyContinue.
@{
    Name = 'Set-ClusterParameter'
    ScriptBlock = {
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline = $true)]$InputObject, [hashtable]$Multiple, [string]$Name, $Value)
        process {
            $ErrorActionPreference = 'Stop'
            $allowed = 'NAMES'
            foreach ($key in @($Multiple.psbase.Keys) + $Name) {
                if ($key -and $allowed -notcontains $key) { throw "This endpoint does not set the parameter '$key'." }
            }
            FailoverClusters\Set-ClusterParameter @PSBoundParameters
        }
    }
}, @{
    Name = 'Move-VMStorage'
    ScriptBlock = {
        [CmdletBinding(SupportsShouldProcess = $true)]
        param([Parameter(ValueFromPipeline = $true)]$VM, [string]$DestinationStoragePath, [hashtable[]]$Vhds,
            [string]$VirtualMachinePath, [string]$SnapshotFilePath, [string]$SmartPagingFilePath)
        process {
            $ErrorActionPreference = 'Stop'
            $paths = @($DestinationStoragePath, $VirtualMachinePath, $SnapshotFilePath, $SmartPagingFilePath) +
                @(foreach ($table in $Vhds) { $table.psbase.Values })
            foreach ($path in $paths) {
                if ($path -and $path -notmatch 'PATH') { throw "'$path' is not on a disk of the cluster." }
            }
            Hyper-V\Move-VMStorage @PSBoundParameters
        }
    }
}
