# The parameters that many commands share, and those for the questions of an action.

$ReservedFields = 'kind', 'objects', 'reason', 'confirm', 'only_if_safe', 'impact', 'accept'  # of each action
$IgnoredSwitches = @(
    'AvoidPlacement', 'ChooseBestNode', 'ForceDrain', 'IgnoreAffinityRule', 'IgnoreLocked', 'RetryDrainOnFailure'
)
$SharedParameters = @{  # all others are switches
    Name = @{ Type = [string[]]; Position = 0 }
    Object = @{ Type = [string[]]; Position = 1 }
    Node = @{ Type = [string]; Position = 1 }
    TargetNode = @{ Type = [string]; Position = 1 }
    Cluster = @{ Type = [string[]] }
    InputObject = @{ Type = [object] }
    Kind = @{ Type = [string] }
    Reason = @{ Type = [string] }
    Accept = @{ Type = [string[]] }
    Wait = @{ Type = [int] }
}

function Resolve-Schema($Schema) {
    if (-not $Schema.'$ref') { return $Schema }
    $name = $Schema.'$ref'.Split('/')[-1]
    $Console.Schema.components.schemas.$name
}

# From the schema of the server: what one action asks for, or the names of all.
function Get-Action([string]$Name) {
    if (-not $Console.Schema) {
        $schema = Invoke-Api openapi.json  # this may connect
        $Console.Schema = $schema
    }
    $paths = $Console.Schema.paths.psobject.Properties.Name -match '/actions/[^/{]+\z'
    if (-not $Name) { return $paths -replace '.*/' }
    $path = @($paths | Where-Object { $_.EndsWith("/actions/$Name", 'OrdinalIgnoreCase') })[0]
    if ($Name -eq 'new-machine') { $path = '/api/v1/clusters/{cluster}/machines' }
    if (-not $path) {
        $remedy = 'Complete its name with the Tab key.'
        throw New-Failure 'no-such-action' "The console has no action $Name." $remedy $Name
    }
    Resolve-Schema $Console.Schema.paths.$path.post.requestBody.content.'application/json'.schema
}

# The answers to the questions of an action. What is left out stays as it is; $null, '' and @() remove a value.
function Get-Answer($Fields, $Bound) {
    $answers = @{}
    foreach ($name in $Fields.psobject.Properties.Name) {
        $parameter = ConvertTo-Pascal $name
        if ($ReservedFields -contains $name -or -not $Bound.ContainsKey($parameter)) { continue }
        $value = $Bound[$parameter]
        if ($value -is [switch]) { $value = $value.IsPresent }
        if ($value -is [securestring]) { $value = [Net.NetworkCredential]::new('', $value).Password }
        if ($value -is [array]) { $value = [string[]]$value.Clone() }  # 5.1 writes a wrapped list as an object
        $answers[$name] = $value
    }
    $answers
}

function Add-Parameter($Parameters, [string]$Name, [type]$Type, $Attributes) {
    $collection = [Collections.ObjectModel.Collection[Attribute]]::new()
    foreach ($attribute in $Attributes) { $collection.Add($attribute) }
    $Parameters[$Name] = [Management.Automation.RuntimeDefinedParameter]::new($Name, $Type, $collection)
}

function Add-SharedParameter($Parameters, [string]$Name) {
    $shared = $SharedParameters[$Name]
    if (-not $shared) { $shared = @{ Type = [switch] } }
    $attributes = @([Parameter]@{ ValueFromPipeline = $Name -eq 'InputObject' })
    if ($null -ne $shared.Position) {
        $attributes[0].Position = $shared.Position
        $attributes += [ValidateNotNullOrEmpty]::new()  # an empty variable means neither all objects nor the best node
    }
    Add-Parameter $Parameters $Name $shared.Type $attributes
}

function Add-QuestionParameter($Parameters, [string]$Name, $Field, [bool]$IsRequired) {
    $forms = @(@($Field) + $Field.anyOf | Where-Object { $_.'$ref' -or ($_.type -and $_.type -ne 'null') })
    $schema = Resolve-Schema $forms[0]
    $mayBeNull = @($Field.anyOf.type) -contains 'null'
    $attributes = @([Parameter]@{ Mandatory = $IsRequired })
    if ($mayBeNull) { $attributes += [AllowNull]::new(), [AllowEmptyString]::new(), [AllowEmptyCollection]::new() }
    if ($schema.enum) { $attributes += [ValidateSet]::new([string[]]$schema.enum) }
    if ($null -ne $schema.maximum -and -not $mayBeNull) {  # a range refuses $null
        $attributes += [ValidateRange]::new([long]$schema.minimum, [long]$schema.maximum)
    }
    $type = switch ($schema.type) {
        'integer' { if ($mayBeNull) { [Nullable[long]] } else { [long] } }
        'boolean' { [switch] }
        'array' { [string[]] }
        default { if ($Name -eq 'password') { [securestring] } else { [string] } }
    }
    Add-Parameter $Parameters (ConvertTo-Pascal $Name) $type $attributes
}

# For "dynamicparam". $Action is an answer of Get-Action.
# A command with two positions in param() declares its switches there: a dynamic one before them would swap them.
function New-Parameter([string[]]$Names, $Action, [switch]$Acts, [switch]$Ignores, [string[]]$Without) {
    $parameters = [Management.Automation.RuntimeDefinedParameterDictionary]::new()
    $Names += 'Cluster', 'InputObject'
    $Names += if ($Acts) { 'Reason', 'OnlyIfSafe', 'Accept' } else { 'AllowOldData' }
    if ($Ignores) { $Names += $IgnoredSwitches }
    foreach ($name in $Names) {
        if ($Without -notcontains $name) { Add-SharedParameter $parameters $name }
    }
    foreach ($field in $Action.properties.psobject.Properties) {
        if ($ReservedFields -contains $field.Name) { continue }
        Add-QuestionParameter $parameters $field.Name $field.Value ($Action.required -contains $field.Name)
    }
    $parameters
}
