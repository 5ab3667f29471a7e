# The kinds of objects and the enumerations that the files in objects/ register, and their .NET types.

$KindTable = @{}
$EnumerationTable = @{}

# A definition may have:
#   Type         the name of Microsoft's type
#   List         the list of the API. MoreRows adds rows to it. Or Rows, a block that returns the rows of a cluster
#   Unnamed      the name and id of the row are not Microsoft's Name and Id
#   IsOwnRecord  the console keeps these itself: they are current while the cluster does not answer
#   Show         the properties that are shown by default
#   From         for each other kind, or '*', a block that returns what belongs to such an object in the pipeline
#   ActsFrom     the kinds of From that commands which change something accept, too
#   Missing      Microsoft's properties that the console does not have. Reading them throws
#   Properties   for each name:
#     Field or Get       a field of the row, or a block that gets the object. Blocks see this table as $Property
#     Enum, Link or As   makes an enumeration of the value, an object of that kind, or 'bytes' or a 'time'
#     IsList             the value is always an array
#     MayBeEmpty         $null is a value. Otherwise it means unknown, and reading throws
#     Set                a block that gets the object and an assigned value. Without it, an assignment throws
#     IsPlain            it is read at once, so other threads have it too, and it may be empty. It is an enumeration
#                        only with -ReplaceFailoverClusters, and otherwise a text
function Register-Kind([string]$Kind, [hashtable]$Definition) {
    if (-not $Definition.Properties) { $Definition.Properties = @{} }
    $KindTable[$Kind] = $Definition
}

# $Words has the words of the API that differ from the name of their member.
function Register-Enumeration {
    param([string]$Name, $Members, $Words = @{}, [string]$Namespace = 'Microsoft.FailoverClusters.PowerShell')
    $EnumerationTable[$Name] = @{ Members = $Members; Words = $Words; Type = "$Namespace.$Name" }
}

function Get-EnumerationSource([string]$Name) {
    $members = foreach ($member in $EnumerationTable[$Name].Members.GetEnumerator()) {
        "$($member.Key) = $($member.Value)"
    }
    "public enum $Name { $(($members | Sort-Object) -join ', ') }"
}

function Get-ClassSource([string]$Kind) {
    $definition = $KindTable[$Kind]
    $getters = [ordered]@{ Name = 'ToString()'; Id = 'base.Key'; Cluster = 'OwnCluster()' }
    if ($definition.Unnamed) { $getters = [ordered]@{ Cluster = 'OwnCluster()' } }
    foreach ($property in $definition.Properties.GetEnumerator()) {
        if ($property.Value.Field -or $property.Value.Get) { $getters[$property.Key] = 'Read("{0}")' -f $property.Key }
    }
    $form = 'public new object {0} {{ get {{ return {1}; }} set {{ Write("{0}", value); }} }}'
    $missing = $definition.Missing | Where-Object { $_ -and -not $getters.Contains($_) }
    "public class $(ConvertTo-Pascal $Kind)Item : Item {"
    foreach ($getter in $getters.GetEnumerator()) { $form -f $getter.Key, $getter.Value }
    'protected internal override string[] MissingNames() {{ return "{0}".Split(); }}' -f ($missing -join ' ')
    '}'
}

# Compiles all types at once. The source is sorted, because a second import succeeds only with the same text.
function Add-ItemType {
    $source = @(
        [IO.File]::ReadAllText("$PSScriptRoot/Item.cs")
        [IO.File]::ReadAllText("$PSScriptRoot/OwnFunctions.cs")
        '#pragma warning disable 109'  # "new" on a property that hides nothing
        'namespace ClusterConsole {'
        $EnumerationTable.Keys | Sort-Object | ForEach-Object { Get-EnumerationSource $_ }
        $KindTable.Keys | Sort-Object | ForEach-Object { Get-ClassSource $_ }
        '}'
    )
    Add-Type -TypeDefinition ($source -join "`n") -ErrorAction Stop
    foreach ($name in $EnumerationTable.Keys) { $EnumerationTable[$name].Class = [type]"ClusterConsole.$name" }
    foreach ($kind in $KindTable.Keys) {
        $definition = $KindTable[$kind]
        $definition.Class = [type]"ClusterConsole.$(ConvertTo-Pascal $kind)Item"
        $definition.ReadAtOnce = @($definition.Properties.GetEnumerator() | Where-Object { $_.Value.IsPlain })
        if (-not $definition.Show) { continue }
        $display = @{ TypeName = "ClusterConsole.$kind"; DefaultDisplayPropertySet = $definition.Show }
        Update-TypeData @display -Force -WhatIf:$false
    }
    $script:ItemOrigin = [ClusterConsole.Origin]@{
        ReplacesMicrosoft = $ReplacesMicrosoft
        Read = ${function:Read-Property}
        Write = ${function:Write-Property}
        Warn = { Write-Warning $args[0] }
    }
}
