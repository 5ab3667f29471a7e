# Tests that objects and names do what Microsoft's do, or fail clearly. test_objects.py starts this.
param([string]$Cluster, [string]$Folder)
. "$PSScriptRoot/testing.ps1"
function Get-Message([scriptblock[]]$Blocks) {
    foreach ($block in $Blocks) { try { [void](& $block); "silent: $block" } catch { "$_" } }
}

[void](Connect-ClusterConsole -Cluster $Cluster)
Test 'without the replacement, states are texts, also in files and threads' 'True | Up | Up | Up | Up | OB1' {
    $node = Get-ConClusterNode OB1
    $node.State -is [string]
    ($node | ConvertTo-Json -Depth 4 | ConvertFrom-Json).State
    ($node | ConvertTo-Csv | ConvertFrom-Csv).State
    [Management.Automation.PSSerializer]::Deserialize([Management.Automation.PSSerializer]::Serialize($node)).State
    $node | ForEach-Object -Parallel { $_.State }
    (Get-ConClusterGroup VM-0001 | ConvertTo-Json -Depth 5 | ConvertFrom-Json).OwnerNode.Name
}
Test 'a column or an export warns of an unknown value' 'True | True | True' {
    $origin = [ClusterConsole.Item].GetField('origin', 'NonPublic, Instance')
    foreach ($export in { $node | Select-Object * }, { $node | ConvertTo-Csv }, { $node | ConvertTo-Json -Depth 4 }) {
        $node = Get-ConClusterNode OB1
        $node.Data.hardware = $null
        $node.Memory().Values.Remove('Model')
        $warned = $origin.GetValue($node).Warned
        $warned.Clear()
        [void](& $export)
        $warned.ContainsKey('node.Model')
    }
}
Test 'an assignment changes the cluster; another object keeps its moment' '0 0 1' {
    $node, $other = (Get-ConClusterNode OB3), (Get-ConClusterNode OB3)
    $node.NodeWeight = 0
    "$($node.NodeWeight) $((Get-ConClusterNode OB3).NodeWeight) $($other.NodeWeight)"
    $node.NodeWeight = 1
}
Test 'a property that the cluster cannot set throws' 'throws | throws | throws | throws | throws | Running VM-0001' {
    $machine, $group = (Get-ConClusterVirtualMachine VM-0001), (Get-ConClusterGroup VM*)[0]
    Test-Throwing { $machine.Notes = 'x' }, { $machine.State = 'Off' }, { $machine.Name = 'x' },
        { $group.PersistentState = 0 }, { $group.OwnerNode.Name = 'x' } 'cannot change'
    "$($machine.State) $machine"
}

[void](Connect-ClusterConsole -Cluster $Cluster -ReplaceFailoverClusters)
$node = Get-ClusterNode OB1
Test 'a state equals its name and its number' 'True True True False up True' {
    $state = $node.State
    "$($state -eq 'Up') $($state -eq 0) $(0 -eq $state) $($state -eq 1) $($state.ToLower()) $($state.StartsWith('U'))"
}
Test 'nested objects' 'Up OB1 Normal 1000' {
    $owner = (Get-ClusterGroup VM-0001).OwnerNode
    "$($owner.State) $($owner.NodeName) $($owner.StatusInformation) $($owner.Cluster.SameSubnetDelay)"
}
Test 'an object follows the cluster' 'Paused | Up' {
    [void](Suspend-ClusterNode OB1)
    $node.State
    [void](Resume-ClusterNode OB1)
    $node.State
}
Test 'settings of the cluster' '25 IsolateOnSpecialHeartbeat' {
    (Get-Cluster).SameSubnetThreshold = 25
    (Get-Cluster).ResiliencyLevel = 1
    "$((Get-Cluster).SameSubnetThreshold) $((Get-Cluster).ResiliencyLevel)"
}
Test 'assignments that cannot act throw' '0 | Up 1 25' {
    $messages = Get-Message { $node.State = 'Down' }, { $node.Name = 'x' }, { $node.Description = 'x' }, { $node.Typo = 1 },
        { $node.NodeWeight = 7 }, { $node.NodeWeight = $null }, { (Get-Cluster).SameSubnetThreshold = 9999 }
    @($messages -like 'silent*').Count
    "$($node.State) $($node.NodeWeight) $((Get-Cluster).SameSubnetThreshold)"
}
Test 'a missing property throws, however it is read' '' {
    Set-StrictMode -Off
    $messages = Get-Message { $node.BuildNumber }, { "$($node.buildnumber)" }, { (Get-ClusterNode).BuildNumber },
        { $node | Where-Object BuildNumber -gt 1 }, { $node | ForEach-Object BuildNumber },
        { Get-ClusterNode | Select-Object Name, BuildNumber }, { Get-ClusterNode | Sort-Object BuildNumber },
        { $node | Group-Object BuildNumber }, { $node | Format-Table Name, BuildNumber | Out-String }
    $messages -notlike '*does not have the property BuildNumber*'
}
Test 'lists of all properties leave it out, and a script may add it' 'False | False | 7 8 1 OB1' {
    Set-StrictMode -Off
    "$($node | Format-List * | Out-String) $($node | ConvertTo-Json -Depth 4)" -match 'BuildNumber'
    ($node | Select-Object *).psobject.Properties.Name -contains 'BuildNumber'
    $own = Get-ClusterNode OB1 | Add-Member -NotePropertyMembers @{ BuildNumber = 7; Rack = 8 } -PassThru
    "$($own.BuildNumber) $($own.Rack) $($own.Count) $($own[0])"
}
Test 'domain names, and a node as the cluster' "OB2 | $Cluster | $Cluster | OB2 | no-such-node" {
    Get-ClusterNode ob2.example.org -Cluster "$Cluster.example.org"
    Get-Cluster OB3, OB3.example.org
    (Move-ClusterVirtualMachineRole VM-0003 -Node ob2.example.org).OwnerNode
    Get-ErrorId { Get-ClusterNode ob9.example.org }
}
Test 'the node of a role; a name limits what is piped' 'OB1 | VM-0001' {
    Get-ClusterGroup VM-0001 | Get-ClusterNode
    $node | Get-ClusterGroup VM-000[12]
}
[IO.File]::WriteAllText("$Folder/typed.ps1", @'
#Requires -Modules FailoverClusters, Hyper-V
param([Microsoft.FailoverClusters.PowerShell.ClusterNode[]]$Node)
Import-Module FailoverClusters
$Node[0].State -eq [Microsoft.FailoverClusters.PowerShell.ClusterNodeState]::Up
(failoverclusters\get-cluster) -is [Microsoft.FailoverClusters.PowerShell.Cluster]
'@)
Test 'modules and types have the names of Microsoft' 'True | True' { & "$Folder/typed.ps1" $node }
Test 'an error later in the pipeline reaches the script' 'caught mine' {
    $ErrorActionPreference = 'Continue'
    try { Get-ClusterNode | ForEach-Object { throw 'mine' } } catch { "caught $_" }
}
Test 'other commands refuse before their pipeline acts' 'command-not-offered | command-not-offered | Up' {
    Get-ErrorId { Suspend-ClusterNode OB1 | Grant-ClusterAccess -Full }, { Hyper-V\Export-VM x }
    $node.State
}
Test 'the functions of a script come first, where it sees them' 'mine 1 | mine | mine OB1 | OB1 | command-not-offered' {
    & {
        function Get-VMHost { "mine $args" }
        function Save-VM { 'mine' }
        function Get-ClusterNode { "mine $(FailoverClusters\Get-ClusterNode @args)" }
        Get-VMHost 1
        & { save-vm }
        Get-ClusterNode OB1
    }
    Get-ClusterNode OB1
    Get-ErrorId { Save-VM }
}
Test 'the function of a module comes first only inside it, and never that of Microsoft' 'its own | OB1 | OB1' {
    $code = 'function Get-ClusterNode { "its own" }; function Get-Inside { Get-ClusterNode OB1 }'
    $library = New-Module Library ([scriptblock]::Create($code)) | Import-Module -PassThru
    Get-Inside
    Get-ClusterNode OB1
    Remove-Module $library
    & (New-Module Storage ([scriptblock]::Create("$code; Export-ModuleMember"))) { Get-Inside }
}
Test 'the replacement outlives a new import' 'mine | True | command-not-offered' {
    Import-Module ClusterConsole -Force
    & { function Get-VM { 'mine' }; Get-VM }
    (Get-ClusterNode OB1 -Cluster $Cluster).State -eq 0
    Get-ErrorId { Grant-ClusterAccess }
}

Complete-Run
