# The code of WsfcConsole.psm1 for the screens of machines. A session loads it at its first use: see Import-WsfcCode.
# "script:" keeps a function in the module after that.

function script:ConvertTo-WsfcMachineId {
    # Nothing but an id may get into the queries below.
    param([string]$Id)
    $guid = [guid]::Empty
    if (-not [guid]::TryParse($Id, [ref]$guid) -or $guid -eq [guid]::Empty) {
        Stop-WsfcCall WsfcIdInvalid InvalidArgument $Id "'$Id' is not the id of a machine."
    }
    $guid.ToString().ToUpperInvariant()
}

function script:Get-WsfcPart {
    # What the Hyper-V of this node has of a machine
    param([string]$Class, [string]$Where)
    Get-CimInstance -Namespace root/virtualization/v2 -Query "SELECT * FROM $Class WHERE $Where" -ErrorAction Stop
}

function script:Write-WsfcScreen {
    param([string]$Id, [int]$Width, [int]$Height)
    Set-StrictMode -Off  # without a screen, there is no Msvm_VideoHead
    $machine = ConvertTo-WsfcMachineId $Id
    $where = "VirtualSystemIdentifier='$machine' AND VirtualSystemType='Microsoft:Hyper-V:System:Realized'"  # no checkpoint
    $settings = @(Get-WsfcPart Msvm_VirtualSystemSettingData $where)
    if ($settings.Count -ne 1) { Stop-WsfcCall WsfcNotOnThisNode ResourceUnavailable $Id "This node has no machine with the id '$Id'." }
    $service = @(Get-CimInstance -Namespace root/virtualization/v2 -ClassName Msvm_VirtualSystemManagementService -ErrorAction Stop)[0]
    $arguments = @{ TargetSystem = $settings[0]; WidthPixels = [uint16]$Width; HeightPixels = [uint16]$Height }
    $image = (Invoke-WsfcPart $service GetVirtualSystemThumbnailImage $arguments).ImageData
    $size = 2 * $Width * $Height
    $extra = if ($null -eq $image) { -1 } else { $image.Length - $size }
    if (0, 4 -notcontains $extra) {  # some versions of Windows write the size before the picture
        Stop-WsfcCall WsfcScreenUnavailable InvalidResult $Id "Hyper-V returned no picture of $Width x $Height pixels."
    }
    $stream = [System.IO.MemoryStream]::new()
    $deflate = [System.IO.Compression.DeflateStream]::new($stream, [System.IO.Compression.CompressionLevel]::Fastest)
    $deflate.Write([byte[]]$image, $extra, $size)
    $deflate.Close()
    $head = @(Get-WsfcPart Msvm_VideoHead "SystemName='$machine'")[0]
    [pscustomobject]@{
        Id = $machine; Width = $Width; Height = $Height; Data = [Convert]::ToBase64String($stream.ToArray())
        ScreenWidth = $head.CurrentHorizontalResolution; ScreenHeight = $head.CurrentVerticalResolution
    } | Write-WsfcTable -Table screen -Columns Id, Width, Height, ScreenWidth, ScreenHeight, Data
}

function script:Invoke-WsfcInput {
    param([string]$Id, [byte[]]$ScanCode, [string]$Text, [bool]$Moves, [int]$X, [int]$Y, [int[]]$Press, [int[]]$Release, [int]$Scroll)
    $machine = ConvertTo-WsfcMachineId $Id
    if ($ScanCode.Count -or $Text) {
        $keyboard = @(Get-WsfcPart Msvm_Keyboard "SystemName='$machine'")
        if ($keyboard.Count -eq 0) { Stop-WsfcCall WsfcNotOnThisNode ResourceUnavailable $Id "This node has no machine with the id '$Id'." }
        for ($i = 0; $i -lt $ScanCode.Count; $i += 64) {  # more at once gets lost in the guest
            $part = [byte[]]@($ScanCode[$i..[Math]::Min($i + 63, $ScanCode.Count - 1)])
            $null = Invoke-WsfcPart $keyboard[0] TypeScancodes @{ Scancodes = $part }
        }
        if ($Text) { $null = Invoke-WsfcPart $keyboard[0] TypeText @{ AsciiText = $Text } }
    }
    if (-not ($Moves -or $Press.Count -or $Release.Count -or $Scroll)) { return }
    $mouse = @(Get-WsfcPart Msvm_SyntheticMouse "SystemName='$machine'")
    if ($mouse.Count -eq 0) { Stop-WsfcCall WsfcPointerMissing ObjectNotFound $Id 'This machine has no pointer that can be moved from outside.' }
    # Hyper-V refuses some moves, and accepts them the next time
    if ($Moves) { $null = Invoke-WsfcPart $mouse[0] SetAbsolutePosition @{ HorizontalPosition = $X; VerticalPosition = $Y } -Tries 3 }
    foreach ($button in $Press) { $null = Invoke-WsfcPart $mouse[0] SetButtonState @{ ButtonIndex = [uint32]$button; IsDown = $true } }
    foreach ($button in $Release) { $null = Invoke-WsfcPart $mouse[0] SetButtonState @{ ButtonIndex = [uint32]$button; IsDown = $false } }
    if ($Scroll) { $null = Invoke-WsfcPart $mouse[0] SetScrollPosition @{ ScrollPositionDelta = $Scroll } }
}

$script:LoadedCode += 'Screens'
