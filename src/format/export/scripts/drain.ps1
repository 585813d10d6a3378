$IsDrain = $true

# Stops if the host runs a VM that has none of these moves. The platform might stop or save that VM.
function Assert-Occupant([hashtable] $Step, [object[]] $Moves) {
  $moved = @($Moves | ForEach-Object { Get-VmKey $_.Vm })
  $names = @(Get-Occupant $Step.Drain | Where-Object { $moved -notcontains $_.Key } | ForEach-Object { $_.Name })
  if ($names) {
    Stop-Script $Step ("These VMs still run on the host, and no step moves them: $($names -join ', '). " +
      'Move them or shut them down, or export a new script from a new inventory.')
  }
}

function Assert-Drain([hashtable] $Step) {
  $Step.Title = "Step $($Step.Number), $($Step.Drain): "
  $Step.Todo = $true
  if (-not (Get-HostState $Step.Drain)) { Stop-Script $Step 'The host was not found.' }
  if (-not @($Steps | Where-Object { $_.Manual -and $_.Todo })) { Assert-Occupant $Step @($Steps | Where-Object { $_.Mode }) }
  Write-Host "$($Step.Title)maintenance"
}

function Test-Drained([string] $Name) { (Get-HostState $Name) -eq $MaintenanceState -and -not @(Get-Occupant $Name) }

function Invoke-Drain([hashtable] $Step) {
  if (Test-Drained $Step.Drain) { return }
  Assert-Occupant $Step @($Steps | Where-Object { $_.ByPlatform })
  Write-Host "$($Step.Title)entering maintenance"
  try { Enter-Maintenance $Step.Drain | Out-Null }
  catch { Stop-Script $Step "The maintenance command failed. Fix the cause and run this script again, or use -Undo. $_" }
  for ($waited = 0; -not (Test-Drained $Step.Drain); $waited += 5) {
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
