# Lists the commands of the module with their parameters, and the properties of their results.
param([string]$NameOrPath)
$ErrorActionPreference = 'Stop'
$module = Import-Module $NameOrPath -PassThru
Connect-ClusterConsole $env:CCON_URL -Cluster $env:CCON_CLUSTER -ReplaceFailoverClusters | Out-Null
$common = [Management.Automation.PSCmdlet]::CommonParameters
function Show($Name, $Command) {
    foreach ($each in $Command.Parameters.Values | Where-Object Name -notin $common) {
        "$Name | -$($each.Name)"
        $each.Aliases | ForEach-Object { "$Name | -$_" }
        $each.Attributes.ValidValues | Where-Object { $_ } | ForEach-Object { "$Name | -$($each.Name) $_" }
        $each.ParameterSets.Values | Where-Object Position -ge 0 | ForEach-Object { "$Name | -$($each.Name) at position $($_.Position)" }
        if ($each.ParameterSets.Values.ValueFromPipeline -contains $true) { "$Name | -$($each.Name) from the pipeline" }
        if ($each.ParameterSets.Values.IsMandatory -contains $true) { "$Name | .$($each.Name) is required" }
    }
    "$Name | "
}
$module.ExportedCommands.Keys | ForEach-Object { Show $_ (Get-Command $_) }
Get-Alias | Where-Object Definition -in @($module.ExportedCommands.Keys) | ForEach-Object { "alias | $($_.Name)" }
-split $env:ACTIONS | ForEach-Object { Show "Invoke-ConClusterAction $_" (Get-Command Invoke-ConClusterAction -ArgumentList $_) }
foreach ($name in 'Cluster', 'ClusterNode', 'ClusterGroup', 'ClusterResource', 'ClusterVirtualMachine', 'ClusterOperation') {
    @(& "Get-Con$name")[0].PSObject.Properties.Name | ForEach-Object { "Get-Con$name returns | $_" }
}
