$IsDrain = $true

# The VMs that must leave the host. A Nutanix controller VM belongs to its host.
function Get-Guest([hashtable] $Step) {
  Get-Occupant $Step.Drain ([bool] $Step.Option) | Where-Object { $_.Name -cnotmatch '^NTNX-.*-CVM$' }
}

# Stops if the host has a VM without one of these moves. The platform might stop or save that VM.
function Assert-Occupant([hashtable] $Step, [object[]] $Moves) {
  $moved = @($Moves | ForEach-Object { Get-VmKey $_.Vm })
  $names = @(Get-Guest $Step | Where-Object { $moved -notcontains $_.Key } | ForEach-Object { $_.Name })
  if ($names) {
    $advice = if ($Step.Option) { 'Move them' } else { 'Move them or shut them down' }
    Stop-Script $Step ("These VMs are still on the host, and no step moves them: $($names -join ', '). " +
      "$advice, or export a new script from a new inventory.")
  }
}

function Assert-Drain([hashtable] $Step) {
  $Step.Title = "Step $($Step.Number), $($Step.Drain): "
  $Step.Todo = $true
  if (-not (Get-HostState $Step.Drain)) { Stop-Script $Step 'The host was not found.' }
  if (-not @($Steps | Where-Object { $_.Manual -and $_.Todo })) { Assert-Occupant $Step @($Steps | Where-Object { $_.Mode }) }
  Write-Host "$($Step.Title)maintenance"
}

function Test-Drained([hashtable] $Step) { (Get-HostState $Step.Drain) -eq $MaintenanceState -and -not @(Get-Guest $Step) }

# The hosts enter maintenance together, so that none takes the VMs of another.
function Enter-All([hashtable] $Step) {
  $drains = @($Steps | Where-Object { $_.Drain })
  $entering = @($drains | Where-Object { -not (Test-Drained $_) })
  foreach ($drain in $drains) { $drain.HasEntered = $true }
  foreach ($drain in $entering) { Assert-Occupant $drain @($Steps | Where-Object { $_.ByPlatform }) }
  foreach ($drain in $entering) {
    Write-Host "$($drain.Title)entering maintenance"
    try { Enter-Maintenance $drain ($entering.Count -eq 1) | Out-Null }
    catch { Stop-Script $Step "The maintenance command failed. Fix the cause and run this script again, or use -Undo. $_" }
  }
}

function Invoke-Drain([hashtable] $Step) {
  if (-not $Step.HasEntered) { Enter-All $Step }
  for ($waited = 0; -not (Test-Drained $Step); $waited += 5) {
    if ($waited -ge $Timeout) { Stop-Script $Step "The host is not drained after $Timeout s. Do not reboot it." }
    Start-Sleep -Seconds 5
  }
}

function Write-DrainResult([object[]] $Drains) {
  $names = @($Drains | ForEach-Object { $_.Drain }) -join ', '
  Write-Host "Done. Now empty and in maintenance: $names. For a return to service, run this script with -Undo."
}

function Undo-Drain([object[]] $Drains) {
  $names = @($Drains | ForEach-Object { $_.Drain })
  if (-not $names) { Stop-Script $null 'End the maintenance yourself.' }
  if ($DryRun) { Write-Host "Dry run: would return to service: $($names -join ', '). Nothing was changed."; return }
  foreach ($name in $names) {
    if ((Get-HostState $name) -ne $ServiceState) { Exit-Maintenance $name | Out-Null }
    if ((Get-HostState $name) -ne $ServiceState) { Stop-Script $null "$name is not in service. Check its state." }
  }
  Write-Host "Done. Back in service: $($names -join ', '). Start the VMs that you shut down, and assess a new inventory."
}
