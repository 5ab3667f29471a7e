# Tests the commands for group sets, affinity rules, nodes and the cluster. test_roles.py starts this.
param([string]$Cluster)
. "$PSScriptRoot/testing.ps1"
[void](Connect-ClusterConsole -Cluster $Cluster -ReplaceFailoverClusters)
Test 'sets are built step by step' 'Db | App | VM-0002 VM-0003 Db Online 5 4294967295 | App | App | Db' {
    New-ClusterGroupSet -Name Db -Group VM-0001
    New-ClusterGroupSet -Name App -CimSession $Cluster
    Add-ClusterGroupSetDependency App Db
    $old = Get-ClusterGroupSet App
    'VM-0002', 'VM-0003' | ForEach-Object { $old | Add-ClusterGroupToSet -Group $_ }
    $set = Set-ClusterGroupSet App -StartupDelayTrigger Online -Delay 5 -PassThru
    "$($set.GroupNames) $($set.ProviderNames) $($set.StartupDelayTrigger) $($set.StartupDelay) $($set.StartupCount)"
    Get-ClusterGroupSetDependency -Provider Db
    Get-ClusterGroupSetDependency -DependentGroup VM-0001
    Get-ClusterGroupSetDependency -ContainedGroup VM-0001
}
Test 'refusals' 'rule-name-in-use | no-such-role | not-supported | parameter-not-supported | name-missing' {
    Get-ErrorId { New-ClusterGroupSet db }, { Add-ClusterGroupToSet Db VM* }, { Remove-ClusterGroupFromSet Db VM-0001 },
        { Set-ClusterGroupSet Db -Count 1 }, { Remove-ClusterGroupSet -Confirm:$false }
}
Test 'sets are taken apart' 'VM-0003 | 0 | 2 | 0' {
    (Remove-ClusterGroupFromSet App VM-0002 -PassThru).GroupNames
    (Remove-ClusterGroupSetDependency App Db -PassThru).ProviderNames.Count
    Remove-ClusterGroupSet App -ErrorAction SilentlyContinue
    @(Get-ClusterGroupSet).Count
    Get-ClusterGroupSet | Remove-ClusterGroupSet -Confirm:$false
    @(Get-ClusterGroupSet).Count
}
Test 'affinity rules' 'True | VM-0001 VM-0002 DifferentNode 1 | parameter-not-supported | VM-0002 | 0' {
    (New-ClusterAffinityRule Apart -RuleType DifferentNode).RuleType -eq 4
    'VM-0001', 'VM-0002' | ForEach-Object { Add-ClusterGroupToAffinityRule Apart $_ }
    $rule = Set-ClusterAffinityRule Apart -Enabled 1 -SoftAntiAffinity 1 -PassThru
    "$($rule.Groups) $($rule.RuleType) $($rule.SoftAntiAffinity)"
    Get-ErrorId { Set-ClusterAffinityRule Apart -Enabled 0 }
    (Remove-ClusterGroupFromAffinityRule Apart VM-0001 -PassThru).Groups
    Remove-ClusterAffinityRule Apart -Confirm:$false
    @(Get-ClusterAffinityRule).Count
}
Test 'failback by policy' 'Paused | not-supported | Up' {
    (Suspend-ClusterNode R3 -Drain -Wait).State
    (Get-ClusterGroup VM-0003).AutoFailbackType = 1
    Get-ErrorId { Resume-ClusterNode R3 Policy }
    'VM-0003', 'VM-0006' | ForEach-Object { (Get-ClusterGroup $_).AutoFailbackType = 0 }
    (Resume-ClusterNode R3 Policy).State
}
Test 'a node joins and leaves' 'R4 | 3' {
    Add-ClusterNode R4 -NoStorage
    Remove-ClusterNode R4 -Force
    @(Get-ClusterNode).Count
}
Test 'no node takes the quorum with it' 'Down | Down | not-safe | not-safe | Up' {
    (Stop-ClusterNode R3).State
    (Stop-ClusterNode R2 -NoDrain).State
    Get-ErrorId { Stop-ClusterNode R1 -NoDrain }, { Remove-ClusterNode R1 -Force }
    (Start-ClusterNode R2).State
}
Test 'the whole cluster' "Down Down Down | $Cluster | Up Up Up" {
    Get-Cluster | Stop-Cluster -Force
    "$((Get-ClusterNode).State)"
    Start-Cluster -Name $Cluster
    "$((Get-ClusterNode).State)"
}
Complete-Run
