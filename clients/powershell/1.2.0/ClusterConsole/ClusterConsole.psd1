@{
    RootModule = 'ClusterConsole.psm1'
    ModuleVersion = '0.1.0'
    GUID = '5b0c7d0e-6f0d-4c7e-9a55-0a3c5f0f6c11'
    Description = 'The commands of FailoverClusters for all clusters of the console'
    PowerShellVersion = '5.1'
    CompatiblePSEditions = 'Desktop', 'Core'
    FunctionsToExport = 'Connect-ClusterConsole', 'Select-ConCluster', 'Get-ConCluster', 'Get-ConClusterNode', 'Get-ConClusterGroup',
        'Get-ConClusterResource', 'Get-ConClusterVirtualMachine', 'Get-ConClusterOperation', 'Suspend-ConClusterNode',
        'Resume-ConClusterNode', 'Start-ConClusterGroup', 'Stop-ConClusterGroup', 'Move-ConClusterGroup',
        'Move-ConClusterVirtualMachineRole', 'New-ConClusterVirtualMachine', 'Invoke-ConClusterAction',
        'Wait-ConClusterOperation'
    CmdletsToExport = @()
    AliasesToExport = @()
    VariablesToExport = @()
}
