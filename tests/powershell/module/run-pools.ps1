# Part of run.ps1: storage pools, with the objects of pools.txt.

Import-ClusterWithPool
$usualCluster = ${function:Get-Cluster}
function global:Get-Cluster { [CmdletBinding()] param() [pscustomobject]@{ S2DEnabled = 1 } }
function global:Import-Module { [CmdletBinding()] param($Name) if ($Name -ne 'Storage') { throw "There is no module $Name." } }
function global:Debug-StorageSubSystem {
    [CmdletBinding()] param([Parameter(Mandatory = $true, ValueFromPipeline = $true)]$InputObject)
    [pscustomobject]@{ Reason = 'The disk is lost.'; RecommendedActions = @('Check it.'); FaultingObjectDescription = 'Contoso 4'; FaultingObjectLocation = 'Slot 3' }
}
function Get-PoolRow([string]$Table, [switch]$Disks) { (Get-WsfcPool -Disks:$Disks | ForEach-Object { ConvertFrom-Json $_ } | Where-Object { $_.table -eq $Table }).rows[0] }

Test-Rows 'pools' { Get-WsfcPool }
Test-Rows 'pool-disks' { Get-WsfcPool -Disks }
function global:Get-HealthFault { [CmdletBinding()] param() [pscustomobject]@{ Reason = 'From 2019 on' } }
Test 'faults of newer versions' 'From 2019 on' { (Get-PoolRow faults -Disks)[0] }
$global:FailClass = 'MSFT_VirtualDisk'
Test 'virtual disks that cannot be read' 'spaces' { (Get-PoolRow problems)[0] }
$global:FailClass = ''

$global:Refusing = @()
function global:Get-StorageFaultDomain { [CmdletBinding()] param($Type) 'N1', 'n2.contoso.com', 'N22' | ForEach-Object { [pscustomobject]@{ FriendlyName = $_ } } }
Test 'the scale units for the self-test' 'N1' {
    (Get-WsfcPool -Units | ForEach-Object { ConvertFrom-Json $_ } | Where-Object { $_.table -eq 'units' }).rows[0][0]
}
foreach ($verb in 'Enable', 'Disable') {
    Set-Item "function:global:$verb-StorageMaintenanceMode" {
        [CmdletBinding()] param([Parameter(Mandatory = $true, ValueFromPipeline = $true)]$InputObject)
        process {
            $global:Switched += "$($MyInvocation.InvocationName.Split('-')[0]) $($InputObject.FriendlyName)"
            if ($Refusing -contains $InputObject.FriendlyName) { Write-StubError $PSCmdlet Refused }
        }
    }
}
function Switch-Mode([string]$Id, [bool]$Enabled) {
    $global:Switched = @()
    try { Set-WsfcStorageMaintenance -Id $Id -Enabled $Enabled } catch { $global:Switched += $_.FullyQualifiedErrorId.Split(',')[0] }
    $Switched -join ', '
}
Test 'the mode starts for one scale unit' 'Enable n2.contoso.com' { Switch-Mode 2 $true }
Test 'a node without a scale unit' 'WsfcScaleUnitMissing' { Switch-Mode 3 $true }
Test 'the mode of no node' 'WsfcObjectNotFound' { Switch-Mode * $false }
Test 'the disks of other nodes stay in the mode' 'Disable N1' { Switch-Mode 1 $false }
$global:Refusing = 'n2.contoso.com', 'Contoso 2'
Test 'a refused start' 'Enable n2.contoso.com, Refused' { Switch-Mode 2 $true }
Test 'the mode ends for each disk, also after errors' 'Disable n2.contoso.com, Disable Contoso 2, Disable Contoso 3, Refused' { Switch-Mode 2 $false }

Remove-Item function:Import-Module
Set-Item function:global:Get-Cluster $usualCluster
