$IsDrain = $false

function Wait-Interval($Step, [int] $Waited) {
  if ($Waited -ge $Timeout) {
    Stop-Script $Step "The VM is still busy after $Timeout s. Check its task, then run this script again."
  }
  Start-Sleep -Seconds 5
}

# Returns the VM's host and state once it is no longer busy.
function Get-Settled($Step) {
  for ($waited = 0; ($place = Get-Place $Step).State -eq 'busy'; $waited += 5) { Wait-Interval $Step $waited }
  $place
}

function Test-Place($Step, $Place, [object[]] $Hosts) {
  $Place.State -eq $Step.Expected -and $Hosts -contains $Place.At
}

function Stop-Surprise($Step, $Place, [string] $Wanted) {
  Stop-Script $Step ("The VM is $($Place.State) on $($Place.At), but should be $($Step.Expected) on $Wanted. " +
    'Correct this and run the script again, or export a new one from a new inventory.')
}

function Assert-Steps {
  $number = 0; $filling = @(); $tight = @()
  foreach ($step in $Steps) {
    $step.Number = ++$number
    if ($step.Manual) {
      $step.Title = "Step ${number}: "
      $step.Todo = $number -gt $Confirmed
      if ($step.Todo) { Write-Host "$($step.Title)manual. $($step.Manual)" }
      continue
    }
    if ($step.Drain) { Assert-Drain $step; continue }
    $step.Title = "Step $number, $($step.Name) from $($step.From) to $($step.To): "
    $step.Expected = if ($step.Mode -eq 'stopped') { 'stopped' } else { 'running' }
    $step.Vm = Find-Vm $step
    $place = Get-Settled $step
    $step.Todo = -not (Test-Place $step $place (@($step.To) + $step.Later))
    $step.IsAutomatic = $step.Option -eq 'automatic'
    if ($step.IsAutomatic) { $step.Todo = $place.At -eq $step.From }
    $result = 'already done'
    if ($step.Todo) {
      if ($step.Refusal) { Stop-Script $step $step.Refusal }
      if (-not (Test-Place $step $place (@($step.From) + $step.Earlier))) { Stop-Surprise $step $place $step.From }
      Assert-Target $step
      $result = if (Test-Movable $step) { $step.Mode } else { 'manual' }
      $step.ByPlatform = $step.IsAutomatic -and (Test-PlatformMove $step)
      if ($step.ByPlatform) { $result = "$($step.Mode), by the maintenance command" }
      $filling += $step.To
      if ($filling -contains $step.From) { $tight += $step.From }
    } elseif ($tight -contains $place.At) {
      Stop-Script $step "The VM reached $($place.At) early and uses capacity that an earlier step needs. Export a new script."
    }
    Write-Host "$($step.Title)$result"
  }
}

function Invoke-Step($Step) {
  if ($Step.ByPlatform) { return }
  if ($Step.Drain) { return Invoke-Drain $Step }
  if ($Step.Manual) { Stop-Script $Step "$($Step.Manual) Then run this script again with -Confirmed $($Step.Number)." }
  $place = Get-Settled $Step
  if ($place.At -ne $Step.To) {
    if (-not (Test-Place $Step $place $Step.From)) { Stop-Surprise $Step $place $Step.From }
    Assert-Target $Step
    # A step relies on the capacity that earlier steps freed on its target.
    foreach ($other in @($Steps | Where-Object { $_.Number -lt $Step.Number -and $_.From -eq $Step.To })) {
      $place = Get-Settled $other
      if ($place.At -eq $other.From) { Stop-Surprise $other $place $other.To }
    }
    if (-not (Test-Movable $Step)) { Stop-Script $Step "Move the VM to $($Step.To) yourself. Then run this script again." }
    Write-Host "$($Step.Title)moving"
    try { Invoke-Move $Step | Out-Null }
    catch { Stop-Script $Step "The move failed. Fix the cause, then run this script again. $_" }
  }
  # A cluster manager may take a while to act on a request.
  $idle = 0
  for ($waited = 0; -not (Test-Place $Step ($place = Get-Place $Step) $Step.To); $waited += 5) {
    if ($place.State -eq 'busy') { $idle = 0 } else { $idle += 5 }
    if ($idle -gt 120) { Stop-Surprise $Step $place $Step.To }
    Wait-Interval $Step $waited
  }
}

function Invoke-Main {
  Initialize-Tool
  $drains = @($Steps | Where-Object { $_.Drain })
  if ($IsDrain -and $Undo) { return Undo-Drain $drains }
  Assert-Steps
  if ($DryRun) { Write-Host 'Dry run: all checks passed. Nothing was changed.'; return }
  foreach ($step in $Steps) { if ($step.Todo) { Invoke-Step $step } }
  foreach ($step in @($Steps | Where-Object { $_.Mode -and -not $_.Later })) {
    $place = Get-Settled $step
    if ($step.IsAutomatic -and $place.At -ne $step.From) { $step.To = $place.At }
    if (-not (Test-Place $step $place $step.To)) { Stop-Surprise $step $place $step.To }
  }
  if ($drains) { return Write-DrainResult $drains }
  Write-Host 'Done. Every VM is on its target host.'
}
