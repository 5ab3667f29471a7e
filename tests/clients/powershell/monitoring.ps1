# The monitored services of a machine on Hyper-V.
param([string]$Slug)
. "$PSScriptRoot/testing.ps1"
$null = Connect-ClusterConsole -Cluster $Slug -ReplaceFailoverClusters

Test 'the services can change after the console has read them' 'Spooler | W32Time' {
    while ((Get-ErrorId { Add-ClusterVMMonitoredItem VM-0001 -Service Spooler }) -eq 'machine-settings-not-read') {
        Start-Sleep 1
    }
    (Get-ClusterVMMonitoredItem VM-0001).Name
    Add-ClusterVMMonitoredItem VM-0001 -Service W32Time
    Remove-ClusterVMMonitoredItem VM-0001 -Service Spooler
    (Get-ClusterVMMonitoredItem VM-0001).Name
}
Complete-Run
