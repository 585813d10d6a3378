function Get-Owners($Group) {
  @((Get-ClusterOwnerNode -InputObject $Group).OwnerNodes | ForEach-Object { "$_" }) -join ','
}

# The group's private property HeadroomOwners records the preferred owners that this script set.
function Get-Marker($Group) {
  "$(Get-ClusterParameter -InputObject $Group | Where-Object { $_.Name -eq 'HeadroomOwners' } | ForEach-Object { $_.Value })"
}

function Invoke-Main {
  Initialize-Tool
  $wanted = @{}; $kept = @()
  if ($Undo) { $Steps = @() }
  foreach ($step in $Steps) {
    if ($step.Manual) { Stop-Script $step $step.Manual }
    $step.Title = "$($step.Name): "
    $step.Vm = Find-Vm $step
    # A step without hosts keeps a preference of an earlier run that the plan relies on.
    if (-not $step.To) { $kept += $step.Vm.Group; continue }
    $place = Get-Place $step
    if ($place.State -ne 'running' -or $place.At -ne $step.From) {
      Stop-Script $step ("The VM is $($place.State) on $($place.At), but should be running on $($step.From). " +
        'Import a new inventory and export the script again.')
    }
    Assert-Target $step
    $group = Get-Role $step.Vm
    $owners = Get-Owners $group
    $wanted[$group.Name] = "$($step.From),$($step.To)"
    if ($owners -and $owners -ne (Get-Marker $group) -and $owners -ne $wanted[$group.Name]) {
      Stop-Script $step "The VM already has the preferred owners $owners. Remove them, or add them to the plan."
    }
    Write-Host "$($step.Title)restarts on $($step.To) if $($step.From) fails"
    # Failback has no effect until a group has preferred owners.
    if ($group.AutoFailbackType -eq 1) {
      Write-Host "$($step.Title)allows failback, so it will move back whenever $($step.From) rejoins the cluster"
    }
  }
  if ($DryRun) { Write-Host 'Dry run: all checks passed. Nothing was changed.'; return }
  foreach ($group in @(Get-ClusterGroup)) {
    $owners = Get-Owners $group; $marker = Get-Marker $group; $new = $wanted[$group.Name]
    if ($kept -contains $group.Name -or ($new -and $owners -eq $new)) { continue }
    if ($marker) {
      if ($owners -eq $marker) { Set-ClusterOwnerNode -InputObject $group -Owners '' }
      Set-ClusterParameter -InputObject $group -Name HeadroomOwners -Delete
    }
    if ($new) {
      Set-ClusterParameter -InputObject $group -Name HeadroomOwners -Value $new -Create
      Set-ClusterOwnerNode -InputObject $group -Owners $new.Split(',')
      if ((Get-Owners $group) -ne $new) { Stop-Script $null "The preferred owners of $($group.Name) were not set." }
    }
  }
  if ($Undo) { Write-Host "Done. Headroom's preferences are removed." } else { Write-Host "Done. Preferences set: $($wanted.Count)." }
}
