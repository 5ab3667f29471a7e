# Runs the examples in a JSON file in one session, and writes the error of each to another. $First runs before each.
param([string]$ExampleFile, [string]$ErrorFile, [string]$First)
$ErrorActionPreference = 'Stop'
$errorOfExample = [ordered]@{}
foreach ($exampleCode in Get-Content $ExampleFile -Raw | ConvertFrom-Json) {
    try {
        . ([scriptblock]::Create("$First`n$($exampleCode.Replace('https://console.example', $env:CCON_URL))")) |
            Out-String | Out-Null
        $errorOfExample[$exampleCode] += ''
    } catch {
        $errorOfExample[$exampleCode] += "$($_.FullyQualifiedErrorId): $_"
    }
}
ConvertTo-Json $errorOfExample | Set-Content $ErrorFile
