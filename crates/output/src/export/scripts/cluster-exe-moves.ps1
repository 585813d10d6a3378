function Invoke-Cluster {
  cluster.exe @args
  if ($LASTEXITCODE -ne 0) { throw "cluster.exe failed with status $LASTEXITCODE." }
}

function Initialize-Tool { Invoke-Cluster node | Out-Null }

function Get-Groups {
  $states = @{ Online = 'running'; Offline = 'stopped'; 'Partially Online' = 'stopped'; Pending = 'busy'; Failed = 'failed' }
  Invoke-Cluster group | ForEach-Object {
    if ($_ -match '^(.+?)\s+(\S+)\s+(Online|Offline|Partially Online|Pending|Failed)\s*$') {
      @{ Name = $Matches[1]; At = $Matches[2]; State = $states[$Matches[3]] }
    }
  }
}

function Find-Vm($Step) {
  $names = $Step.Name, "SCVMM $($Step.Name)", "SCVMM $($Step.Name) Resources"
  (Select-One $Step @(Get-Groups | Where-Object { $names -contains $_.Name })).Name
}

function Get-Place($Step) { Select-One $Step @(Get-Groups | Where-Object { $_.Name -eq $Step.Vm }) }

function Assert-Target($Step) {
  if (-not (@(Invoke-Cluster node) -match "^$([regex]::Escape($Step.To))\s+\d+\s+Up\s*$")) { Stop-BadTarget $Step }
}

# cluster.exe cannot migrate live, and reads some characters in a name as options.
function Test-Movable($Step) { 'quick', 'stopped' -contains $Step.Mode -and $Step.Vm -match '^\w[\w .-]*$' }

function Invoke-Move($Step) { Invoke-Cluster group $Step.Vm "/moveto:$($Step.To)" }
