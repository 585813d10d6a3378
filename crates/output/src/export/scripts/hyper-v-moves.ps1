function Test-Movable($Step) {
  # A group moves with all its VMs.
  if (@($Cache.Roles | Where-Object { $_.Group -eq $Step.Vm.Group }).Count -gt 1) { return $false }
  if (-not $Is2008R2) { return $true }
  # Moving a group applies its offline action, which must be 1 (save).
  if ($Step.Mode -eq 'quick') { return (Get-ClusterParameter -InputObject (Get-VmResource $Step.Vm) -Name OfflineAction).Value -eq 1 }
  $Step.Mode -ne 'restart'
}

function Invoke-Move($Step) {
  $move = @{ InputObject = Get-Role $Step.Vm; Node = $Step.To }
  if ($Step.Mode -eq 'stopped' -or ($Is2008R2 -and $Step.Mode -eq 'quick')) { return Move-ClusterGroup @move }
  if (-not $Is2008R2) { $move.MigrationType = @{ live = 'Live'; quick = 'Quick'; restart = 'Shutdown' }[$Step.Mode] }
  Move-ClusterVirtualMachineRole @move
}
