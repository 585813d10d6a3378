# Stand-ins for a model-written failover cluster; $case selects a fault. The properties follow
# learn.microsoft.com/powershell/module/failoverclusters and /hyper-v.
function Assert-Call($Name) { if ($case -eq "fail-$Name") { Write-Error "$Name failed" } }
function Get-Cluster { [pscustomobject]@{ S2DEnabled = [int] ($case -like 's2d*'); MaximumParallelMigrations = 4; ResiliencyLevel = 'AlwaysIsolate'; ResiliencyDefaultPeriod = 30
    DynamicQuorum = 1; AutoBalancerMode = 2 * ($case -eq 'balancer'); ClusterEnforcedAntiAffinity = [int] ($case -eq 'enforced') } }
function Get-ClusterQuorum {
    Assert-Call quorum
    $witness = @{ ResourceType = 'File Share Witness'; PrimaryKey = 'S3CRET'; State = $(if ($case -eq 'failed-witness') { 'Failed' } else { 'Online' }) }
    [pscustomobject]@{ Cluster = 'lab'; QuorumType = 'Majority'; QuorumResource = $(if ($case -ne 'no-witness') { $witness }) }
}
function Get-ClusterNode {
    if ($case -eq 'remote') { return [pscustomobject]@{ PSTypeName = 'Deserialized.ClusterNode'; Name = 'hv1'; State = 'Up' } }
    foreach ($name in 'hv1', 'hv2') {
        $state = if ($name -eq 'hv2' -and $case -in 'Paused', 'Down') { $case } else { 'Up' }
        [pscustomobject]@{ Name = $name; State = $state; NodeWeight = 1; BuildNumber = 17763; FaultDomain = 'Site:Main', 'Rack:', 'Chassis:' }
    }
}
function Get-VMHost($ComputerName) {
    if ($case -eq 'Down' -and $ComputerName -contains 'hv2') { Write-Error 'hv2 is unreachable' }
    $ComputerName | ForEach-Object { [pscustomobject]@{ Name = $_.ToUpper(); LogicalProcessorCount = 32; MemoryCapacity = 64GB
        MaximumVirtualMachineMigrations = 2; VirtualMachineMigrationPerformanceOption = 'SMB' } }
}
function Get-CimInstance($ClassName, $ComputerName) {
    Assert-Call cim
    if ($ClassName -like '*HvStats*') { return @{ Name = '_Total'; PercentTotalRunTime = $(if ($case -eq 'busy') { 80 } else { 3 }) } }
    if ($ClassName -like '*BalancerStats*' -and $case -eq 's2d') { return @{ Name = 'System Balancer'; AvailableMemory = 53 * 1024 } }
    $model = if ($case -eq 's2d' -and $ComputerName -eq 'hv2') { 106 } else { 85 }
    [pscustomobject]@{ Description = "Intel64 Family 6 Model $model Stepping 6"; NumberOfCores = 16; MaxClockSpeed = 2400; FreePhysicalMemory = 48GB / 1KB }
}
function Get-VM($ComputerName) {
    Assert-Call vm
    foreach ($number in 1, 2 | Where-Object { $ComputerName -contains "hv$_" }) {
        $disk = if ($case -in 'local-disk', 'own-disk') { 'D:\vm.vhdx' } elseif ($case -eq 'node-share') { '\\hv1.example.com\vms\vm.vhdx' } else { 'C:\ClusterStorage\Volume1\vm.vhdx' }
        [pscustomobject]@{ Name = "vm$number"; VMId = [guid] "0000000a-0000-0000-0000-00000000000$number"; State = 'Running'
            ProcessorCount = $(@{ 'reserve-fits' = 16; 'reserve-full' = 17 }[$case] ?? 4); MemoryAssigned = 8GB; MemoryDemand = 6GB; MemoryStartup = 4GB; MemoryMinimum = 2GB
            MemoryMaximum = 16GB; DynamicMemoryEnabled = $true; IsClustered = $case -ne 'not-clustered'; ComputerName = "HV$number"
            ConfigurationLocation = '\\files\vms'; HardDrives = @(@{ Path = $disk })
            Notes = 'S3CRET'; NetworkAdapters = @(@{ SwitchName = 'LAN' })
            FibreChannelHostBusAdapters = @(if ($case -like 'san*') { @{ SanName = 'Fabric A' } })
            DvdDrives = @(@{ Path = $(if ($case -eq 'local-image') { 'C:\setup.iso' }) }) }
    }
}
function Get-VMSwitch($ComputerName) { if ($case -ne 'network' -or $ComputerName -eq 'hv1') { @{ Name = 'lan'; Notes = 'S3CRET' } } }
function Get-VMAssignableDevice($VM) { if ($case -eq 'device') { @{ LocationPath = 'PCIROOT(0)' } } }
function Get-VMSan($ComputerName) { if ($case -eq 'san' -or $ComputerName -eq 'hv1') { @{ Name = 'Fabric A'; Note = 'S3CRET' } } }
function Get-VMGpuPartitionAdapter($VM) { if ($case -like 'gpu*') { @{ SupportsOutgoingLiveMigration = $case -ne 'gpu-offline' } } }
function Get-VMHostPartitionableGpu($ComputerName) {
    if ($case -eq 'gpu-unknown') { Write-Error 'Access denied' }
    1..$(if ($case -eq 'gpu-full') { 1 } else { 2 }) | ForEach-Object { [pscustomobject]@{ PartitionCount = 1 } }
}
function Get-ClusterGroup {
    foreach ($number in 1, 2) {
        [pscustomobject]@{ Name = "Role $number"; State = 'Online'; Description = 'S3CRET'; Priority = 4000 - 1000 * $number; Owners = @("hv$number")
            AntiAffinityClassNames = @(if ($case -eq 'enforced') { 'apart' }) }
    }
}
function Get-ClusterResource {
    foreach ($number in 1, 2) {
        $owners = if ($case -eq 'possible-owners') { "hv$number" } else { 'hv1', 'hv2' }
        foreach ($type in @('Virtual Machine'; if ($case -eq 'own-disk') { 'Physical Disk' })) {
            [pscustomobject]@{ ResourceType = $type; OwnerGroup = "Role $number"; Owners = $owners; Number = $number }
        }
    }
}
function Get-ClusterParameter($Name) {
    process {
        $networks = @{ MigrationNetworkOrder = 'N1;N2;N3'; MigrationExcludeNetworks = 'N3' }
        @{ Value = $(if ($networks["$Name"]) { $networks[$Name] } else { "0000000A-0000-0000-0000-00000000000$($_.Number)" }) }
    }
}
function Get-ClusterResourceType($Name) { if ($case -like 'links*') { @{ Name = $Name } } else { Write-Error 'Access denied' } }
function Get-ClusterNetworkInterface($Node) { 0..3 | ForEach-Object { @{ Address = "192.0.2.$_"; Network = @{ Id = "n$_"; Role = 'Cluster' } } } }
function Get-NetAdapter([switch] $Physical, $CimSession) { [pscustomobject]@{ Speed = 25e9 } }
function Get-SmbClientNetworkInterface($CimSession) {
    0..3 | ForEach-Object { @{ IpAddresses = @("192.0.2.$_"); LinkSpeed = $(if ($_) { 25e9 } else { 1e9 }); RdmaCapable = $_ -gt 0 } }
}
function Get-SmbBandwidthLimit($CimSession) {
    @{ Category = 'Default'; BytesPerSecond = 2000000 }
    if ($case -eq 'links') { @{ Category = 'LiveMigration'; BytesPerSecond = 1250000000 } }
}
function Get-ClusterOwnerNode { process { Assert-Call owners; @{ OwnerNodes = @($_.Owners | ForEach-Object { @{ Name = $_ } }) } } }
function Get-ClusterAffinityRule {
    [pscustomobject]@{ Name = 'apart'; RuleType = 'DifferentNode'; Groups = 'Role 1', 'Role 2'; Enabled = [int] ($case -eq 'rule') }
}
function Get-VMProcessor($VM) { @{ CompatibilityForMigrationEnabled = $VM.Name -eq 'vm1'; Reserve = 100 * ($case -like 'reserve*') } }
function Get-VMSecurity($VM) { @{ TpmEnabled = $case -like 'tpm*' } }
function Invoke-Command($ComputerName, $ScriptBlock) {
    if ($case -eq 'tpm-unknown') { throw 'Access denied' }
    if ($case -eq 'tpm-shared') { 'HV1', 'HV2' | Sort-Object -Descending:($ComputerName -eq 'hv1') } else { $ComputerName }
}
if ($case -like 'parent*') {
    function Get-VHD($VMId, $Path, $ComputerName) {
        $base = if ($case -eq 'parent-local') { 'D:\base.vhdx' } else { 'C:\ClusterStorage\Volume2\base.vhdx' }
        $parent = if ($VMId) { 'C:\ClusterStorage\Volume1\checkpoint.avhdx' } elseif ($Path -like '*.avhdx') { $base }
        [pscustomobject]@{ Size = 40GB; FileSize = 1GB; ParentPath = $parent }
    }
}
function Get-VirtualDisk {
    [pscustomobject]@{ FriendlyName = 'Tiered'; HealthStatus = $(if ($case -eq 's2d-degraded') { 'Warning' } else { 'Healthy' }) }
    $type, $copies = if ($case -eq 's2d-simple') { 'Simple', 1 } else { 'Mirror', 2 }
    [pscustomobject]@{ FriendlyName = 'Plain'; HealthStatus = 'Healthy'; ResiliencySettingName = $type; NumberOfDataCopies = $copies; PhysicalDiskRedundancy = $copies - 1 }
}
function Get-StorageTier($VirtualDisk) {
    if ($VirtualDisk.FriendlyName -eq 'Tiered') { [pscustomobject]@{ ResiliencySettingName = 'Mirror'; NumberOfDataCopies = 4; PhysicalDiskRedundancy = 3 } }
}
