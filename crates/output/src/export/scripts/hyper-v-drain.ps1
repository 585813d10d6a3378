$ServiceState = 'Up'; $MaintenanceState = 'Paused'

function Get-Node([string] $Name) { Get-ClusterNode | Where-Object { $_.Name -eq $Name } }

# A node is paused while its drain is under way, and after that has failed.
function Get-HostState([string] $Name) {
  $node = Get-Node $Name
  if ("$($node.State)" -eq 'Paused' -and 'InProgress', 'Failed' -contains "$($node.DrainStatus)") { 'Draining' } else { "$($node.State)" }
}

function Get-VmKey([hashtable] $Vm) { $Vm.Id }

# This includes VMs without a cluster role. In WMI, the state 2 is running and 32768 is paused.
function Get-Occupant([string] $Name, [bool] $IncludesStopped) {
  if ($Is2008R2) {
    Get-WmiObject -ComputerName $Name -Namespace root\virtualization -Class Msvm_ComputerSystem |
      Where-Object { $_.Name -ne $Name -and ($IncludesStopped -or 2, 32768 -contains $_.EnabledState) } |
      ForEach-Object { @{ Name = $_.ElementName; Key = $_.Name } }
  } else {
    Hyper-V\Get-VM -ComputerName $Name | Where-Object { $IncludesStopped -or "$($_.State)" -notmatch '^(Off|Saved)' } |
      ForEach-Object { @{ Name = $_.Name; Key = "$($_.VMId)" } }
  }
}

# The drain saves a VM whose priority is below MoveTypeThreshold, or whose DefaultMoveType says so.
# The type 4 is live migration, and 4294967295 follows the threshold.
function Test-PlatformMove([hashtable] $Step) {
  if ($Step.Mode -eq 'stopped') { return $true }
  $type = Get-ClusterParameter -InputObject (Get-VmResource $Step.Vm) | Where-Object { $_.Name -eq 'DefaultMoveType' }
  if ($type -and '4', '-1', '4294967295' -notcontains "$($type.Value)") { return $false }
  $threshold = Get-ClusterParameter -InputObject (Get-ClusterResourceType -Name 'Virtual Machine') |
    Where-Object { $_.Name -eq 'MoveTypeThreshold' }
  $Step.Mode -eq 'quick' -or -not $threshold -or (Get-Role $Step.Vm).Priority -ge $threshold.Value
}

function Enter-Maintenance([hashtable] $Step, [bool] $Waits) {
  $node = Get-Node $Step.Drain
  if ($Is2008R2) { Suspend-ClusterNode -InputObject $node } else { Suspend-ClusterNode -InputObject $node -Drain -Wait:$Waits }
}

function Exit-Maintenance([string] $Name) {
  if ($Is2008R2) { return Resume-ClusterNode -InputObject (Get-Node $Name) }
  # Failback would save the VMs of low priority a second time.
  $failback = if (@($Steps | Where-Object { $_.Mode -eq 'quick' -and $_.Option })) { 'NoFailback' } else { 'Immediate' }
  Resume-ClusterNode -InputObject (Get-Node $Name) -Failback $failback
}
