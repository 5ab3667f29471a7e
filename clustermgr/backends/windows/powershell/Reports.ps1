# The code of WsfcConsole.psm1 for cluster logs and validation reports. A session loads it at its first use: see Import-WsfcCode.
# "script:" keeps a function in the module after that.

function script:Write-WsfcReport {
    # The block gets a new folder. The files that it writes there become the table "report", with a row for each megabyte of a
    # file. Data is this part in Base64, compressed with gzip (in Python: gzip.decompress). Size is that of the whole file.
    param([scriptblock]$Block)
    $temporary = [System.IO.Path]::GetTempPath()
    foreach ($old in [System.IO.Directory]::GetDirectories($temporary, 'WsfcReport*')) {  # of sessions that were killed
        if ([System.IO.Directory]::GetLastWriteTimeUtc($old) -lt [datetime]::UtcNow.AddDays(-1)) {
            try { [System.IO.Directory]::Delete($old, $true) } catch { }
        }
    }
    $folder = [System.IO.Path]::Combine($temporary, 'WsfcReport' + [guid]::NewGuid())
    $buffer = [byte[]]::new(1MB)
    try {
        [void][System.IO.Directory]::CreateDirectory($folder)
        $null = & $Block $folder
        foreach ($file in [System.IO.Directory]::GetFiles($folder)) {
            $source = [System.IO.File]::OpenRead($file)
            try {
                while ($count = $source.Read($buffer, 0, $buffer.Length)) {
                    $target = [System.IO.MemoryStream]::new()
                    $gzip = [System.IO.Compression.GZipStream]::new($target, [System.IO.Compression.CompressionLevel]::Fastest)
                    $gzip.Write($buffer, 0, $count)
                    $gzip.Close()
                    [pscustomobject]@{
                        Name = [System.IO.Path]::GetFileName($file); Size = $source.Length
                        Data = [Convert]::ToBase64String($target.ToArray())
                    } | Write-WsfcTable -Table report -Columns Name, Size, Data
                }
            } finally { $source.Close() }
        }
    } finally {
        if ([System.IO.Directory]::Exists($folder)) { [System.IO.Directory]::Delete($folder, $true) }
    }
    Write-WsfcAnswer @{}
}

$script:LoadedCode += 'Reports'
