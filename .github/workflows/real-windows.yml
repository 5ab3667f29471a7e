# Tries the console's Windows code on a failover cluster of one node (docs/developers/tested.md).
# Every step runs, whatever has failed before, and all reports are kept.
name: Real Windows

on: workflow_dispatch

permissions:
  contents: read

jobs:
  windows:
    strategy:
      fail-fast: false
      matrix:
        image: [windows-2022, windows-2025]
    runs-on: ${{ matrix.image }}
    timeout-minutes: 150
    defaults:
      run:
        shell: powershell  # Windows PowerShell 5.1, as on the nodes of users
    steps:
      - name: Keep the line ends of the scripts for Linux
        run: git config --global core.autocrlf false
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - name: Install Failover Clustering
        timeout-minutes: 15
        run: |
          New-Item -ItemType Directory -Path reports, var
          Install-WindowsFeature -Name Failover-Clustering -IncludeManagementTools | Format-List
          while (-not (Get-Module -ListAvailable -Name FailoverClusters)) { Start-Sleep -Seconds 2 }
      - name: Create the cluster
        if: ${{ !cancelled() }}
        timeout-minutes: 15
        run: |
          New-Cluster -Name Trial -Node $env:COMPUTERNAME -NoStorage -AdministrativeAccessPoint None -Force
          Get-ClusterNode

      - name: Add a role with a generic application
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          # Not Add-ClusterGenericApplicationRole, which needs a network name and an address.
          Add-ClusterGroup -Name Pinger
          Add-ClusterResource -Name Ping -Group Pinger -ResourceType 'Generic Application' |
            Set-ClusterParameter -Multiple @{ CommandLine = 'ping.exe -t 127.0.0.1'; CurrentDirectory = "$env:SystemRoot\System32" }
          Start-ClusterGroup -Name Pinger

      - name: Add a virtual machine
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          Start-Service -Name vmms
          New-VM -Name Machine -Generation 2 -MemoryStartupBytes 256MB -NoVHD | Start-VM
      - name: Make it highly available
        if: ${{ !cancelled() }}
        continue-on-error: true  # Windows may refuse this without shared storage
        timeout-minutes: 5
        run: Add-ClusterVirtualMachineRole -VMName Machine

      - name: Compare the groups of WMI with those of the cmdlet
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          $ofWmi = Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_ResourceGroup
          $ofCmdlet = Get-ClusterGroup
          Compare-Object -ReferenceObject @($ofWmi) -DifferenceObject @($ofCmdlet) -Property Name -IncludeEqual -PassThru |
            Format-Table -Property Name, GroupType, SideIndicator | Out-String -Width 200 | Set-Content -Path reports\groups.txt
          Add-Content -Path reports\groups.txt -Value '<= only in WMI, => only in Get-ClusterGroup'
          Get-Content -Path reports\groups.txt

      - name: Run the recorder
        if: ${{ !cancelled() }}
        timeout-minutes: 15
        run: |
          foreach ($arguments in '-Path reports\recorder.json', '-Path reports\recorder-with-names.json -KeepNames') {
            cmd /c "powershell -File clients\powershell\Export-ClusterRecording.ps1 $arguments >>reports\recorder.txt 2>&1"
            if ($LASTEXITCODE) { $failure = $LASTEXITCODE }
          }
          Get-Content -Path reports\recorder.txt
          exit [int]$failure

      - name: Create an administrator, and an operator without rights on the node
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          $password = 'Aa-' + [guid]::NewGuid()
          Set-Content -Path var\password -Value $password
          Set-Content -Path var\node -Value $env:COMPUTERNAME -NoNewline
          foreach ($name in 'trial-admin', 'trial-operator') {
            New-LocalUser -Name $name -Password (ConvertTo-SecureString -String $password -AsPlainText -Force)
          }
          Add-LocalGroupMember -Group Administrators -Member trial-admin
          New-LocalGroup -Name ConsoleReaders
          New-LocalGroup -Name ConsoleOperators
          Add-LocalGroupMember -Group ConsoleOperators -Member trial-operator
          # Otherwise a local administrator has no rights over the network.
          Set-ItemProperty -Path HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System -Name LocalAccountTokenFilterPolicy -Value 1
          Enable-PSRemoting -SkipNetworkProfileCheck -Force

      # With one node, both fail. Different errors show that Windows refuses remote sessions as such.
      - name: Ask for a live migration, locally and through WinRM
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          $migrate = {
            try {
              Move-ClusterVirtualMachineRole -Name Machine -Node $env:COMPUTERNAME -MigrationType Live -Wait 0 -ErrorAction Stop | Out-String
            } catch {
              $_, $_.Exception | Format-List -Property * -Force | Out-String -Width 200
            }
          }
          & $migrate | Set-Content -Path reports\migration-local.txt
          $password = ConvertTo-SecureString -String (Get-Content -Path var\password) -AsPlainText -Force
          $account = [pscredential]::new("$env:COMPUTERNAME\trial-admin", $password)
          Set-Item -Path WSMan:\localhost\Client\TrustedHosts -Value $env:COMPUTERNAME -Force
          Invoke-Command -ComputerName $env:COMPUTERNAME -Credential $account -Authentication Negotiate -ScriptBlock $migrate |
            Set-Content -Path reports\migration-remote.txt
          Get-Content -Path reports\migration-local.txt, reports\migration-remote.txt

      # The console needs Linux. In WSL 2, the default gateway is the Windows computer.
      - uses: Vampire/setup-wsl@v7
        if: ${{ !cancelled() }}
        timeout-minutes: 15
        with:
          distribution: Debian-13
          additional-packages: ca-certificates iproute2 python3-venv
      - name: Install the console, and write the JEA endpoint
        if: ${{ !cancelled() }}
        shell: wsl-bash {0}
        timeout-minutes: 20
        run: |
          python3 -m venv /opt/uv
          /opt/uv/bin/pip install --quiet uv
          /opt/uv/bin/uv venv --seed --python 3.15 /opt/console  # Debian's Python is too old
          /opt/console/bin/pip install --quiet --constraint requirements.txt . ./clients/ccon
          ln -s /opt/console/bin/clustermgr /opt/console/bin/ccon /usr/local/bin
          ip route show default | cut -d ' ' -f 3 >var/address
          clustermgr writeendpoint var/endpoint --readers '.\ConsoleReaders' --operators '.\ConsoleOperators' --shutdowns

      - name: Try the console without the JEA endpoint
        if: ${{ !cancelled() }}
        shell: wsl-bash {0}
        timeout-minutes: 30
        run: >-
          .ci/real-windows/try-console reports/direct Pinger --node "$(cat var/node)=$(cat var/address)"
          --user "$(cat var/node)\\trial-admin" --password-file var/password

      - name: Start the cluster if the console has left it stopped
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: Start-Service -Name ClusSvc

      - name: Install the JEA endpoint
        if: ${{ !cancelled() }}
        timeout-minutes: 10
        run: |
          cmd /c 'powershell -ExecutionPolicy Bypass -File var\endpoint\install.ps1 >reports\install.txt 2>&1'
          Get-Content -Path reports\install.txt

      - name: Try the console with the JEA endpoint
        if: ${{ !cancelled() }}
        shell: wsl-bash {0}
        timeout-minutes: 30
        run: >-
          .ci/real-windows/try-console reports/endpoint Pinger --node "$(cat var/node)=$(cat var/address)"
          --user "$(cat var/node)\\trial-operator" --password-file var/password --endpoint

      # The console takes a stop for a shutdown only after the event 1063, and without 1177.
      - name: Keep the events of the cluster's shutdowns and starts
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          $since = (Get-Item -Path var\node).LastWriteTime
          Get-WinEvent -FilterHashtable @{ LogName = 'System', 'Microsoft-Windows-FailoverClustering/Operational'; StartTime = $since } |
            ForEach-Object { $_.ToXml() } | Set-Content -Path reports\events-of-trials.txt -Encoding UTF8

      - name: End the process of the Cluster service, and keep the events
        if: ${{ !cancelled() }}
        timeout-minutes: 5
        run: |
          Start-Service -Name ClusSvc
          $began = Get-Date
          Stop-Process -Name clussvc -Force
          Start-Sleep -Seconds 120  # Windows restarts the service by itself
          Get-WinEvent -FilterHashtable @{ LogName = 'System', 'Microsoft-Windows-FailoverClustering/Operational'; StartTime = $began } |
            ForEach-Object { $_.ToXml() } | Set-Content -Path reports\events-after-crash.txt -Encoding UTF8

      - uses: actions/upload-artifact@v7
        if: ${{ always() }}
        with:
          name: reports-${{ matrix.image }}
          path: reports

  # In its own job, so that the recordings are checked also if WSL has failed.
  recordings:
    needs: windows
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: reports-*
          path: reports
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: pip install .
      - run: .ci/real-windows/open-recordings reports
