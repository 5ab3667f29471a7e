# Part of run.ps1: install-all.ps1 with three nodes. Their script blocks run here, each with a folder of its own.
& {
    $disks = "$folder/members"
    function Enter-Node([string]$Name) {
        if ($Name -in $Members.Silent) { throw "WinRM cannot reach $Name." }
        $Members.At = $Name
        $env:ProgramFiles = "$disks/$Name"
        [void][System.IO.Directory]::CreateDirectory($env:ProgramFiles)
    }
    function Get-ClusterNode { 'N1', 'N2', 'N3' | ForEach-Object { [pscustomobject]@{ Name = $_ } } }
    function New-PSSession([string]$ComputerName) { Enter-Node $ComputerName; $ComputerName }
    function Remove-PSSession { }
    function Invoke-Command($Session, $ComputerName, $ScriptBlock, $ArgumentList = @()) {
        Enter-Node "$Session$ComputerName"
        if ($Members.Restarting) { $Members.Restarting = $false; throw 'WinRM is restarting.' }
        $values = @($ArgumentList)
        & $ScriptBlock @values
    }
    function Copy-Item($LiteralPath, $Destination, $ToSession, [switch]$Recurse) {
        Microsoft.PowerShell.Management\Copy-Item -LiteralPath $LiteralPath -Destination $Destination -Recurse
    }
    function Invoke-Installer([string]$Path, [hashtable]$Options) {
        $global:Windows = @{ WinRM = 'Running'; Unknown = $(if ($Members.At -eq $Members.Unfit) { 'CONTOSO\Console readers' }); Done = @() }
        [void][System.IO.Directory]::CreateDirectory("$env:ProgramFiles/WindowsPowerShell/Modules")
        $global:LASTEXITCODE = 0
        & $Path @Options
        $Members.Done += @($Windows.Done | ForEach-Object { "$($Members.At) $($_.Split(' ')[0])" })
    }
    function powershell { Invoke-Installer $args[-2] @{ Check = $true } }
    function New-ScheduledTaskAction($Execute, $Argument, $WorkingDirectory) { @{ Argument = $Argument; Folder = $WorkingDirectory } }
    function Register-ScheduledTask($TaskName, $Action, $Settings, $User, $RunLevel, [switch]$Force) {
        if ($TaskName -eq 'Install updates') { $Windows.Done += 'task' } else { $Members.Tasks[$Members.At] = $Action }
    }
    function Start-ScheduledTask {
        $task = $Members.Tasks[$Members.At]
        $wanted = @{ Updates = $task.Argument.Contains('-Updates') }
        Invoke-Installer "$($task.Folder)/install.ps1" $wanted | Set-Content "$($task.Folder)/install.log"
        $task.Code = if ($Members.At -eq $Members.Hanging) { 0x41301 } else { $LASTEXITCODE }
        $Members.Restarting = $Members.At -ne $Members.Hanging
    }
    function Get-ScheduledTaskInfo { [pscustomobject]@{ LastTaskResult = $Members.Tasks[$Members.At].Code } }
    function Get-ScheduledTask { if ($Members.Tasks[$Members.At]) { 'task' } }
    function Unregister-ScheduledTask { $Members.Tasks.Remove($Members.At) }
    function Get-WSManInstance { [pscustomobject]@{ Transport = $(if ($Members.At -eq 'N3') { 'HTTP' } else { 'HTTPS' }); CertificateThumbprint = 'ab cd' } }
    function Get-Item { [pscustomobject]@{ RawData = [byte[]](97, 98, 99) } }
    function Start-Sleep { }

    $before = $env:ProgramFiles, $env:COMPUTERNAME
    $env:COMPUTERNAME = 'N1'
    $installer = "$folder/full/install-all.ps1"
    [System.IO.File]::WriteAllText($installer, [System.IO.File]::ReadAllText($installer) -replace '(?m)^#Requires.*$')
    function Install-Members([hashtable]$Case = @{}, [hashtable]$Options = @{}) {
        $global:Members = @{ Silent = @(); Unfit = ''; Hanging = ''; At = ''; Restarting = $false; Done = @(); Tasks = @{} }
        foreach ($key in $Case.Keys) { $Members[$key] = $Case[$key] }
        $Members.Lines = @(& $installer @Options)
        $left = @(Get-ChildItem "$disks/*/WsfcConsole-setup-*").Count + $Members.Tasks.Count
        "$LASTEXITCODE [$($Members.Done -join ', ')] $left left"
    }
    $again = 'run there as an administrator: powershell -ExecutionPolicy Bypass -File install.ps1'

    Test 'all members, this one last' '0 [N2 endpoint, N3 endpoint, N1 endpoint] 0 left' { Install-Members }
    # The digest of "abc" is the example of FIPS 180
    Test 'their certificates' 'Thumbprint: ABCD|SHA-256:    BA7816BF|WinRM has no listene' {
        @($Members.Lines -match 'Thumb|SHA|listener' | ForEach-Object { $_.Trim().PadRight(20).Substring(0, 20).Trim() })[0..2] -join '|'
    }
    Test 'with updates' '0 [N2 task, N2 endpoint, N3 task, N3 endpoint, N1 task, N1 endpoint] 0 left' { Install-Members @{} @{ Updates = $true } }
    Test 'a member lacks something' '1 [] 0 left' { Install-Members @{ Unfit = 'N3' } }
    Test 'a member does not answer' '1 [N3 endpoint, N1 endpoint] 0 left' { Install-Members @{ Silent = 'N2' } }
    Test 'its command' "2 of 3 nodes have the new endpoint.|Copy this folder to N2, and $again" { $Members.Lines[-2, -1] -join '|' }
    Test 'an installation does not end' '1 [N2 endpoint, N3 endpoint] 0 left' { Install-Members @{ Hanging = 'N3' } @{ Seconds = 1 } }
    Test 'the command for that node' "Copy this folder to N3, and $again" { $Members.Lines[-2] }
    $PSSenderInfo = 'a remote session'
    Test 'the second hop is refused' 'True 2' {
        [void](Install-Members @{ Silent = 'N2', 'N3' })
        "$($Members.Lines[-3].Contains('second hop')) $(@($Members.Lines -match 'Copy this folder').Count)"
    }
    $env:ProgramFiles, $env:COMPUTERNAME = $before
}
