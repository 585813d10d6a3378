$Cache = @{}

function Initialize-Tool {
  $help = 'On a cluster node, run as an administrator: powershell.exe -ExecutionPolicy Bypass -File .\steps.ps1'
  try { Import-Module FailoverClusters; $nodes = @(Get-ClusterNode) } catch { Stop-Script $null "Cannot read the cluster. $help $_" }
  # PowerShell 7 and remote sessions return copies of cluster objects, which no cmdlet accepts.
  if ($nodes[0].PSObject.TypeNames -like 'Deserialized.*') { Stop-Script $null "This session cannot use cluster objects. $help" }
  $Cache.Roles = @(Get-ClusterResource |
    Where-Object { $_.ResourceType.Name -eq 'Virtual Machine' -or "$($_.ResourceType)" -eq 'Virtual Machine' } |
    ForEach-Object {
      @{ Id = "$((Get-ClusterParameter -InputObject $_ -Name VmID).Value)"; Resource = $_.Name; Group = "$($_.OwnerGroup)" }
    })
}

# Returns the ids of the VMs with this name. A cluster group may have a different name than its VM.
function Get-VmId([string] $Name) {
  if (-not $Cache.Names) {
    $Cache.Names = @(Get-ClusterNode | Where-Object { "$($_.State)" -ne 'Down' } | ForEach-Object {
      if ($Is2008R2) {
        Get-WmiObject -ComputerName $_.Name -Namespace root\virtualization -Class Msvm_ComputerSystem |
          ForEach-Object { @{ Name = $_.ElementName; Id = $_.Name } }
      } else {
        Hyper-V\Get-VM -ComputerName $_.Name | ForEach-Object { @{ Name = $_.Name; Id = "$($_.VMId)" } }
      }
    })
  }
  $Cache.Names | Where-Object { $_.Name -eq $Name } | ForEach-Object { $_.Id }
}

function Find-Vm($Step) {
  $ids = if ($Step.Id) { @($Step.Id) } else { @(Get-VmId $Step.Name) }
  Select-One $Step @($Cache.Roles | Where-Object { $ids -contains $_.Id })
}

# Objects are selected here, so that no cmdlet reads a name as a pattern.
function Get-Role($Vm) { Get-ClusterGroup | Where-Object { $_.Name -eq $Vm.Group } }

function Get-VmResource($Vm) {
  Get-ClusterResource -InputObject (Get-Role $Vm) | Where-Object { $_.Name -eq $Vm.Resource }
}

function Get-Place($Step) {
  $group = Select-One $Step @(Get-Role $Step.Vm)
  $state = switch -Wildcard ("$($group.State) $((Get-VmResource $Step.Vm).State)") {
    '*Pending*' { 'busy'; break }
    '* Online' { 'running'; break }
    '* Offline' { 'stopped'; break }
    default { 'failed' }
  }
  @{ At = "$($group.OwnerNode)"; State = $state }
}

function Assert-Target($Step) {
  if (-not (Get-ClusterNode | Where-Object { $_.Name -eq $Step.To -and "$($_.State)" -eq 'Up' })) { Stop-BadTarget $Step }
}
