# Reads a script for Test-ConScript. Nothing in this folder runs a part of that script, or asks the console.

# Decodes as this PowerShell does when it runs the file: by its byte order mark, or else with the default encoding.
function Read-ScriptText([string]$File) {
    if ([IO.Directory]::Exists($File)) {
        throw New-Failure 'not-a-file' "$File is a folder." 'Pipe its scripts from Get-ChildItem.' $File
    }
    try { [IO.File]::ReadAllText($File, [Text.Encoding]::Default) } catch {
        $cause = $_.Exception.GetBaseException()
        if ($cause -is [IO.FileNotFoundException] -or $cause -is [IO.DirectoryNotFoundException]) {
            throw New-Failure 'no-such-file' "The file $File does not exist." '' $File
        }
        throw New-Failure 'file-not-readable' "The file $File cannot be read: $($cause.Message)" '' $File
    }
}

# The syntax errors of a script, and the nodes of its syntax tree by the names of their types.
function Read-Syntax([string]$Text) {
    $problems = $null
    $tree = [Management.Automation.Language.Parser]::ParseInput($Text, [ref]$null, [ref]$problems)
    $nodes = @{}
    foreach ($node in $tree.FindAll({ $true }, $true)) {
        $type = $node.GetType().Name
        if (-not $nodes[$type]) { $nodes[$type] = [Collections.Generic.List[object]]::new() }
        $nodes[$type].Add($node)
    }
    $functions = @($nodes['FunctionDefinitionAst'].Name) -replace '^\w+:'
    @{ Tree = $tree; Problems = $problems; Nodes = $nodes; Functions = $functions; Calls = @{}; Variables = @{} }
}

function Test-Syntax($Node, [string]$Type) {
    $null -ne $Node -and $Node.GetType().Name -eq "${Type}Ast"
}

# The texts of an argument that are written out, also those of a list.
function Get-WrittenText($Node) {
    if (Test-Syntax $Node ArrayLiteral) { return $Node.Elements | ForEach-Object { Get-WrittenText $_ } }
    if (Test-Syntax $Node StringConstantExpression) { $Node.Value }
}

function Get-WrittenParameter($Call) {
    $Call.CommandElements | Where-Object { Test-Syntax $_ CommandParameter }
}

# The arguments of a call. Each has the name of the parameter that stands directly before it, as it is written.
function Get-WrittenArgument($Call) {
    $before = ''
    foreach ($element in $Call.CommandElements | Where-Object { $_ -ne $Call.CommandElements[0] }) {
        $isParameter = Test-Syntax $element CommandParameter
        if ($isParameter) { $before = $element.ParameterName }
        $value = if ($isParameter) { $element.Argument } else { $element }
        if (-not $value) { continue }
        @{ After = $before; Value = $value }
        $before = ''
    }
}

# The element of a pipeline that comes before a command.
function Get-PipedElement($Call) {
    $elements = $Call.Parent.PipelineElements
    if ($elements -and $elements.IndexOf($Call) -gt 0) { $elements[$elements.IndexOf($Call) - 1] }
}

# The commands that have a node in one of their script blocks, from the innermost on.
function Get-EnclosingCall($Node) {
    $isInBlock = $false
    for ($outer = $Node.Parent; $outer; $outer = $outer.Parent) {
        if ($outer -is [Management.Automation.Language.ScriptBlockExpressionAst]) { $isInBlock = $true }
        if (-not $isInBlock -or $outer -isnot [Management.Automation.Language.CommandAst]) { continue }
        $outer
        $isInBlock = $false
    }
}

function New-Finding($Node, [string]$Result, [string]$Kind, [string]$Name, [string]$Message) {
    [pscustomobject]@{
        PSTypeName = 'ClusterConsole.finding'
        Path = $null
        Line = $Node.Extent.StartLineNumber
        Result = $Result
        Kind = $Kind
        Name = $Name
        Message = $Message
    }
}
