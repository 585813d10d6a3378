$Cache = @{}

function Initialize-Tool { $Cache.Vms = @(Get-VM) }

# Objects are selected here, so that no cmdlet reads a name as a pattern.
function Get-NamedHost([string] $Name) { Get-VMHost | Where-Object { $_.Name -eq $Name } }

function Find-Vm($Step) {
  if ($Step.Id -match '^vm-\d+$') {
    $found = @($Cache.Vms | Where-Object { $_.Id -eq "VirtualMachine-$($Step.Id)" })
  } else {
    # Other clusters of the vCenter may have VMs with the same name.
    $cluster = @(Get-NamedHost $Step.From | ForEach-Object { $_.ParentId })
    $found = @($Cache.Vms | Where-Object { $_.Name -ceq $Step.Name -and $cluster -contains $_.VMHost.ParentId })
  }
  Select-One $Step $found
}

function Get-Current($Step) {
  Select-One $Step @(Get-VM -Id $Step.Vm.Id | Where-Object { $_.Uid -eq $Step.Vm.Uid })
}

function Get-Place($Step) {
  $vm = Get-Current $Step
  $state = switch ("$($vm.PowerState)") { PoweredOn { 'running' } PoweredOff { 'stopped' } default { 'suspended' } }
  @{ At = $vm.VMHost.Name; State = $state }
}

function Assert-Target($Step) {
  $hosts = @(Get-NamedHost $Step.To)
  if ($hosts.Count -ne 1 -or "$($hosts[0].ConnectionState)" -ne 'Connected') { Stop-BadTarget $Step }
}

function Test-Movable($Step) { $Step.Mode -ne 'restart' }

function Invoke-Move($Step) { Move-VM -VM (Get-Current $Step) -Destination (Get-NamedHost $Step.To) }
