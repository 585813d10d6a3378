$ServiceState = 'Up'; $MaintenanceState = 'Paused'

function Get-HostState([string] $Name) {
  Invoke-Cluster node | ForEach-Object { if ($_ -match "^$([regex]::Escape($Name))\s+\d+\s+(\S+)\s*$") { $Matches[1] } }
}

function Get-VmKey([string] $Vm) { $Vm }

function Get-Occupant([string] $Name, [bool] $IncludesStopped) {
  Get-Groups | Where-Object { $_.At -eq $Name -and ($IncludesStopped -or $_.State -ne 'stopped') -and 'Cluster Group', 'Available Storage' -notcontains $_.Name } |
    ForEach-Object { @{ Name = $_.Name; Key = $_.Name } }
}

function Enter-Maintenance([hashtable] $Step) { Invoke-Cluster node $Step.Drain /pause }

function Exit-Maintenance([string] $Name) { Invoke-Cluster node $Name /resume }
