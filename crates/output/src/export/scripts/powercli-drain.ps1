$ServiceState = 'Connected'; $MaintenanceState = 'Maintenance'

function Get-HostState([string] $Name) {
  $hosts = @(Get-NamedHost $Name)
  if ($hosts.Count -eq 1) { "$($hosts[0].ConnectionState)" }
}

function Get-VmKey([object] $Vm) { $Vm.Uid }

# vCenter moves or stops its vCLS agents by itself.
function Get-Occupant([string] $Name, [bool] $IncludesStopped) {
  $location = Get-NamedHost $Name
  $vms = @(Get-VM -Location $location | Where-Object { $IncludesStopped -or "$($_.PowerState)" -eq 'PoweredOn' })
  if ($IncludesStopped) { $vms += @(Get-Template | Where-Object { $_.HostId -eq $location.Id }) }
  $vms | Where-Object { $_.Name -cnotmatch '^vCLS[- ]' } | ForEach-Object { @{ Name = $_.Name; Key = $_.Uid } }
}

function Test-Controller([string] $Name) { [bool] @(Get-Occupant $Name $false | Where-Object { $_.Name -cmatch '^NTNX-.*-CVM$' }) }

# Only fully automated DRS moves VMs off a host that enters maintenance. A controller VM must outlast them.
function Test-PlatformMove([hashtable] $Step) {
  $cluster = Get-Cluster -VMHost (Get-NamedHost $Step.From)
  $cluster.DrsEnabled -and "$($cluster.DrsAutomationLevel)" -eq 'FullyAutomated' -and -not (Test-Controller $Step.From) -and
    'Disabled', 'Manual', 'PartiallyAutomated' -notcontains "$($Step.Vm.DrsAutomationLevel)"
}

function Enter-Maintenance([hashtable] $Step, [bool] $Waits) {
  if (Test-Controller $Step.Drain) { throw 'The Nutanix controller VM still runs. Shut it down with cvm_shutdown -P now.' }
  $options = @{ VMHost = Get-NamedHost $Step.Drain; State = 'Maintenance'; Confirm = $false; RunAsync = -not $Waits }
  if ($Step.Option -eq 'retire-vsan') { $options.VsanDataMigrationMode = 'Full' }
  Set-VMHost @options
}

function Exit-Maintenance([string] $Name) { Set-VMHost -VMHost (Get-NamedHost $Name) -State Connected -Confirm:$false }
