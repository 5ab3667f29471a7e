# ---- Replacing IP addresses: those of one subnet stay in one subnet -------------------------------------------------

# Whether a bit is inverted, by the size of the address and the bits before it. Chosen at random, and stored nowhere.
$inversions = @{}
$random = [System.Security.Cryptography.RandomNumberGenerator]::Create()

function ConvertTo-Bit {
    # Returns an address as a text of zeros and ones, or '' if it is no address.
    param([string]$Text)
    $address = $null
    if (-not [ipaddress]::TryParse($Text, [ref]$address)) { return '' }
    @(foreach ($byte in $address.GetAddressBytes()) { [Convert]::ToString($byte, 2).PadLeft(8, '0') }) -join ''
}

function Add-Inversion {
    param([string]$Address, [int]$From, [int]$Until, [int]$Inversion)
    $bits = ConvertTo-Bit $Address
    for ($i = $From; $i -lt $Until -and $i -lt $bits.Length; $i++) {
        $inversions["$($bits.Length)/" + $bits.Substring(0, $i)] = $Inversion
    }
}

function Initialize-Address {
    # Private addresses stay private, but never the same. The address of a network keeps the zeros at its end.
    param([object[]]$Networks)
    foreach ($range in $rules.Ranges) { Add-Inversion $range.Address $range.Size ($range.Size + 1) 1 }
    foreach ($range in $rules.Ranges) { Add-Inversion $range.Address 0 $range.Size 0 }
    foreach ($network in $Networks) {
        $mask = ConvertTo-Bit $network.AddressMask
        if ($mask.Contains('1')) { Add-Inversion $network.Address ($mask.LastIndexOf('1') + 1) 32 0 }
        for ($i = 0; $i -lt $network.IPv6Addresses.Count -and $i -lt $network.IPv6PrefixLengths.Count; $i++) {
            $size = $network.IPv6PrefixLengths[$i] -as [int]
            if ($size) { Add-Inversion $network.IPv6Addresses[$i] $size 128 0 }
        }
    }
}

function Hide-Address {
    # Returns '' for a text that is no address.
    param([string]$Text)
    $bits = ConvertTo-Bit $Text
    if (-not $bits) { return '' }
    $chance = [byte[]]::new($bits.Length)
    $random.GetBytes($chance)
    $bytes = [ipaddress]::Parse($Text).GetAddressBytes()
    for ($i = 0; $i -lt $bits.Length; $i++) {
        $prefix = "$($bits.Length)/" + $bits.Substring(0, $i)
        if (-not $inversions.ContainsKey($prefix)) { $inversions[$prefix] = $chance[$i] % 2 }
        if ($inversions[$prefix]) { $bytes[$i -shr 3] = $bytes[$i -shr 3] -bxor (128 -shr ($i % 8)) }
    }
    [ipaddress]::new($bytes).ToString()
}
