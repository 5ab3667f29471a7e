# What the commands of Hyper-V that change a machine share.

# Exactly one machine. $Wanted is an object, a GUID or a name.
function Find-ExactMachine($Wanted, $Failures) {
    if ($Wanted -is [ClusterConsole.Item]) { return Find-MachineOfObject $Wanted }
    $text = "$Wanted"
    if (-not $text.Trim()) { throw New-Failure 'name-missing' 'The command got an empty name instead of a machine.' }
    $places = @(Get-MachinePlace $Bound $Failures $true)
    $found = @(Find-MachineIn $places $text | Where-Object { $_.Name -eq $text -or $_.Data.uuid -eq $text })
    if ($found.Count -eq 1 -or -not $places.Count) { return $found }
    if ($found.Count) {
        $remedy = 'Add -ComputerName or -Cluster, or use the id.'
        throw New-Failure 'name-not-unique' "Several machines are called $text." $remedy $text
    }
    if (Test-Pattern $text) { throw New-PatternFailure $text Get-VM }
    throw New-Failure 'no-such-vm' "The console knows no virtual machine $text on $($places -join ', ')." '' $text
}

function New-PatternFailure([string]$Pattern, [string]$Reader) {
    $text = "A command that changes something takes no pattern, such as $Pattern."
    New-Failure 'pattern-not-supported' $text "Pipe the result of $Reader to it." $Pattern
}

# The machine as the object of an action. $Item is a machine of Hyper-V, or one of its parts.
function New-MachineTarget($Item) {
    $row = if ($Item.Kind -eq 'hosted-machine') { $Item.Data } else { $Item.Data.machine }
    if ($row.clustered) { return New-Reference vm $Item.Cluster $row.id $row.name }
    $remedy = 'Make it highly available with Add-ClusterVirtualMachineRole.'
    throw New-Unsupported "$($row.name) is outside the cluster, so the console cannot change it." $remedy
}

function Get-CurrentMachine($Item) {
    Find-MachineOfObject (New-MachineTarget $Item)
}

# Scripts for Hyper-V answer in advance with -Confirm:$false. With -Confirm, PowerShell asks anyway.
function Test-LossConfirmed([string]$Question) {
    $Bound.ContainsKey('Confirm') -or (Test-Confirmed $Question)
}

# Like Invoke-Plan. $Wanted is the value of the first parameter. $Locate gets each of these values, and returns the
# objects for the plan.
function Invoke-MachinePlan {
    param(
        $Cmdlet, $Bound, $Piped, $Wanted, [scriptblock]$Plan,
        [scriptblock]$Result = { if ($Bound['Passthru']) { Get-CurrentMachine $args[0] } },
        [scriptblock]$Locate = { Find-ExactMachine $args[0] $failures }
    )
    Deny-Parameter $Cmdlet $Bound AsJob, Credential
    if ($Cmdlet.MyInvocation.ExpectingInput) { $Wanted = $Piped }
    Invoke-Plan $Cmdlet $Bound $Piped hosted-machine $Plan $Result -FindSubjects {
        $AcceptsOldData = $false  # the steps depend on the state of the machine
        if (-not $Wanted -and -not $Cmdlet.MyInvocation.ExpectingInput) {
            throw New-Failure 'name-missing' 'Which machine?' 'Give a name, or machines in the pipeline.'
        }
        $place = if ($Bound.ContainsKey('Cluster')) { @{ Cluster = $Bound['Cluster'] } } else { @{} }
        Assert-ClearTarget $place $Wanted hosted-machine
        if ($Bound['ComputerName'] -and @($Wanted | Where-Object { $_ -is [ClusterConsole.Item] }).Count) {
            throw New-Failure 'several-subjects' 'The command got both an object and -ComputerName.' 'Give only one.'
        }
        foreach ($one in $Wanted) {
            try { & $Locate $one } catch { $failures.Add($_) }
        }
    }
}
