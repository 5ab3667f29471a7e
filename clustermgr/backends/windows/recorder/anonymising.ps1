# ---- Replacing names: a text stays only if it has the form that its column allows -----------------------------------

# Unlike @{}, these tables distinguish capital letters, and do not depend on the language of the server.
$pseudonyms = [hashtable]::new()
$replacedNames = [hashtable]::new()
$forms = [hashtable]::new()
foreach ($form in $rules.Forms) {
    foreach ($column in $form.Columns) { $forms[$column] = [regex]::new($form.Pattern, 'CultureInvariant') }
}
$token = [regex]::new($rules.Token, 'IgnoreCase, CultureInvariant')
$codeName = [regex]::new($rules.CodeName, 'CultureInvariant')

function Get-Pseudonym {
    param([string]$Form, [string]$Original)
    $key = "$Form $Original"
    if (-not $pseudonyms.ContainsKey($key)) { $pseudonyms[$key] = $Form -f ($pseudonyms.Count + 1) }
    $pseudonyms[$key]
}

function Hide-Word {
    param([string]$Word)
    $small = $Word.ToLowerInvariant()
    $pseudonym = Get-Pseudonym 'x{0}' $small
    if ($Word.Equals($small)) { $pseudonym } else { $pseudonym.ToUpperInvariant() }
}

function Hide-Token {
    param($Found)
    $text = $Found.Value
    $small = $text.ToLowerInvariant()
    if ($Found.Groups['word'].Success) { return Hide-Word $text }
    if ($Found.Groups['structure'].Success -or $rules.PublicGuids -contains $small) { return $text }
    if ($Found.Groups['guid'].Success) {
        $pseudonym = Get-Pseudonym '{0:x8}-aaaa-4aaa-8aaa-{0:x12}' $small
        if ($text -cmatch '[A-F]' -and $text -cnotmatch '[a-f]') { return $pseudonym.ToUpperInvariant() }
        return $pseudonym
    }
    $address = Hide-Address $text
    if (-not $address) { return [regex]::Replace($text, $rules.Word, { Hide-Word $args[0].Value }) }  # a time, for example
    $pseudonyms["address $text"] = $address
    $address
}

function Hide-Name {
    # Replaces each word, GUID and address. Punctuation stays, so that a path still begins with that of its volume.
    param([string]$Text)
    if ($KeepNames) { return $Text }
    if (-not $replacedNames.ContainsKey($Text)) { $replacedNames[$Text] = $token.Replace($Text, { Hide-Token $args[0] }) }
    $replacedNames[$Text]
}

function Hide-Text {
    # -Name: that of the property of the cluster, or of the value of the event.
    param([string]$Table, [string]$Column, [string]$Text, [string]$Name)
    if ($Table -eq 'log' -and $Column -eq 'Values') {
        if ($codeName.IsMatch($Name) -and $Text -cmatch $rules.Code) { return $Text }
        if ($Text -cmatch $rules.Sentence -and -not $replacedNames.ContainsKey($Text)) { $Column = 'Message' }
    } elseif ($Table -eq 'cluster' -and $Column -eq 'Value') {
        if ($rules.NumericProperties -contains $Name -and $Text -cmatch '\A[0-9]+\z') { return $Text }
        if ($Name -eq 'Description') { $Column = 'Description' }
    }
    $form = $forms["$Table.$Column"]
    if (-not $form) { $form = $forms[$Column] }
    if ($Text.Length -eq 0 -or ($form -and $form.IsMatch($Text))) { return $Text }
    # A setting with blanks is a command line, which can contain a password.
    if ($rules.FreeTexts -contains $Column -or ($Column -eq 'Setting' -and $Text.Contains(' '))) { return Get-Pseudonym 'text{0}' $Text }
    if ($Column -ne 'MacAddress') { return Hide-Name $Text }
    if ($Text -cmatch '\A0+\z') { $Text } else { Get-Pseudonym '02{0:X10}' ($Text.ToLowerInvariant()) }
}
