# Prints the inventory of a Hyper-V failover cluster as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names.
# On a node, run as an administrator: powershell.exe -ExecutionPolicy Bypass -File .\hyper-v.ps1
# $env:HEADROOM_PAGE is the address of the web app.
& {
    $ErrorActionPreference = 'Stop'

    # Older versions of Windows lack some cmdlets.
    function Test-Cmdlet([string] $Name) { [bool] (Get-Command $Name -ErrorAction SilentlyContinue) }
    # The display name of a resource type can be translated.
    function Get-TypeName($Type) { if ($Type.Name) { $Type.Name } else { "$Type" } }
    function Get-Owner($Object) { ($Object | Get-ClusterOwnerNode).OwnerNodes | ForEach-Object { $_.Name } }
    # The adapters of a node that live migration may use. Without them, Headroom assumes a link.
    function Get-MigrationAdapter([string] $Node) {
        try {
            $type = Get-ClusterResourceType -Name 'Virtual Machine'
            $order = "$(($type | Get-ClusterParameter MigrationNetworkOrder).Value)".ToLower() -split ';'
            $excluded = "$(($type | Get-ClusterParameter MigrationExcludeNetworks).Value)" -split ';'
            $adapters = Get-SmbClientNetworkInterface -CimSession $Node
            # A team may report the sum of its links.
            $fastest = ((Get-NetAdapter -Physical -CimSession $Node).Speed | Measure-Object -Maximum).Maximum
            foreach ($interface in Get-ClusterNetworkInterface -Node $Node) {
                $id = "$($interface.Network.Id)".ToLower()
                $adapter = $adapters | Where-Object { $_.IpAddresses -contains $interface.Address } | Select-Object -First 1
                if (-not $adapter -or $excluded -contains $id -or "$($interface.Network.Role)" -in 'None', '0') { continue }
                @{ megabits = [long] ([math]::Min([double] $adapter.LinkSpeed, [double] $fastest) / 1e6)
                    rdma = $adapter.RdmaCapable; rank = [array]::IndexOf($order, $id) }
            }
        } catch { Write-Verbose "Cannot read the adapters of $Node. $_" }
    }
    # The SMB limit for live migration in bytes per second. It is 0 without a limit, and null if it is unknown.
    function Get-MigrationLimit([string] $Node) {
        try { $limits = @(Get-SmbBandwidthLimit -CimSession $Node -ErrorAction Stop) } catch { return $null }
        [long] ($limits | Where-Object { "$($_.Category)" -in 'LiveMigration', '2' }).BytesPerSecond
    }
    # The number of GPU partitions of a node, or null if it is unknown.
    function Get-PartitionCount([string] $Node) {
        try { [int] (@(Get-VMHostPartitionableGpu -ComputerName $Node).PartitionCount | Measure-Object -Sum).Sum } catch { $null }
    }
    # The thumbprints of the certificates with which a node can open a virtual TPM, or null if they are unknown.
    function Get-GuardianText([string] $Node) {
        try {
            (@(Invoke-Command -ComputerName $Node -ErrorAction Stop -ScriptBlock {
                Get-ChildItem 'Cert:\LocalMachine\Shielded VM Local Certificates' -ErrorAction SilentlyContinue |
                    Where-Object { $_.HasPrivateKey } | ForEach-Object { $_.Thumbprint }
            }) | Sort-Object) -join ' '
        } catch { $null }
    }
    # The files on which a differencing disk is based. A VM has at most 50 checkpoints.
    function Get-ParentPath($Disk, [string] $Node) {
        for ($depth = 0; $Disk.ParentPath -and $depth -lt 64; $depth++) {
            $Disk.ParentPath
            $Disk = Get-VHD -Path $Disk.ParentPath -ComputerName $Node -ErrorAction SilentlyContinue
        }
    }

    $help = 'On a node, run as an administrator: powershell.exe -ExecutionPolicy Bypass -File .\hyper-v.ps1'
    try { $nodes = @(Get-ClusterNode) } catch { throw "Cannot read the cluster. $help $_" }
    # PowerShell 7 and remote sessions return copies of cluster objects, which no cmdlet accepts.
    if ($nodes[0].PSObject.TypeNames -like 'Deserialized.*') { throw "This session cannot use cluster objects. $help" }
    $reachable = @($nodes | Where-Object { "$($_.State)" -in 'Up', 'Paused' } | ForEach-Object { $_.Name })
    $quorum = Get-ClusterQuorum
    $hasSwitches = Test-Cmdlet Get-VMSwitch
    $hasProcessors = Test-Cmdlet Get-VMProcessor
    $hasDisks = Test-Cmdlet Get-VHD
    $hasDevices = Test-Cmdlet Get-VMAssignableDevice
    $hasPartitions = Test-Cmdlet Get-VMGpuPartitionAdapter
    $hasSans = Test-Cmdlet Get-VMSan
    $hasSecurity = Test-Cmdlet Get-VMSecurity
    $inventory = @{
        quorum = @{
            cluster = "$($quorum.Cluster)"; type = "$($quorum.QuorumType)"
            witness = Get-TypeName $quorum.QuorumResource.ResourceType; state = "$($quorum.QuorumResource.State)"
        }
        nodes = @(foreach ($node in $nodes) {
            @{ name = $node.Name; state = "$($node.State)"; weight = $node.NodeWeight; build = $node.BuildNumber
                faultDomains = @($node.FaultDomain) }
        })
        hosts = @(foreach ($vmHost in Get-VMHost -ComputerName $reachable) {
            $processors = @(Get-CimInstance Win32_Processor -ComputerName $vmHost.Name)
            $system = Get-CimInstance Win32_OperatingSystem -ComputerName $vmHost.Name
            # Win32_Processor omits the load of the guests. A host without this counter has no measured load.
            $counters = Get-CimInstance Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor `
                -ComputerName $vmHost.Name -ErrorAction SilentlyContinue
            $balancers = Get-CimInstance Win32_PerfFormattedData_BalancerStats_HyperVDynamicMemoryBalancer `
                -ComputerName $vmHost.Name -ErrorAction SilentlyContinue
            @{ name = $vmHost.Name; memory = $vmHost.MemoryCapacity; threads = $vmHost.LogicalProcessorCount
                cores = [int] ($processors | Measure-Object NumberOfCores -Sum).Sum; mhz = $processors[0].MaxClockSpeed
                networks = @(if ($hasSwitches) { Get-VMSwitch -ComputerName $vmHost.Name | ForEach-Object { $_.Name } })
                sans = @(if ($hasSans) { Get-VMSan -ComputerName $vmHost.Name | ForEach-Object { $_.Name } })
                gpuPartitions = Get-PartitionCount $vmHost.Name
                cpuPercent = ($counters | Where-Object { $_.Name -eq '_Total' }).PercentTotalRunTime
                availableMiB = ($balancers | Where-Object { $_.Name -eq 'System Balancer' }).AvailableMemory
                processor = $processors[0].Description; migrations = $vmHost.MaximumVirtualMachineMigrations
                transport = "$($vmHost.VirtualMachineMigrationPerformanceOption)"
                adapters = @(Get-MigrationAdapter $vmHost.Name); smbLimit = Get-MigrationLimit $vmHost.Name
                freeKiB = $system.FreePhysicalMemory; system = $system.Caption }
        })
        vms = @(foreach ($vm in Get-VM -ComputerName $reachable) {
            $disks = @(if ($hasDisks) { Get-VHD -VMId $vm.VMId -ComputerName $vm.ComputerName -ErrorAction SilentlyContinue })
            $processor = if ($hasProcessors) { Get-VMProcessor -VM $vm }
            @{ name = $vm.Name; id = "$($vm.VMId)"; host = $vm.ComputerName; state = "$($vm.State)"
                clustered = $vm.IsClustered; vcpus = $vm.ProcessorCount; dynamic = $vm.DynamicMemoryEnabled
                assigned = $vm.MemoryAssigned; startup = $vm.MemoryStartup
                minimum = $vm.MemoryMinimum; maximum = $vm.MemoryMaximum
                compatible = $processor.CompatibilityForMigrationEnabled; cpuReserve = $processor.Reserve
                tpm = $(if ($hasSecurity) { (Get-VMSecurity -VM $vm).TpmEnabled })
                disk = [long] ($disks.Size | Measure-Object -Sum).Sum
                # The file of a differencing disk holds only a part of its data.
                diskUsed = [long] ($disks | ForEach-Object { if ($_.ParentPath) { $_.Size } else { $_.FileSize } } | Measure-Object -Sum).Sum
                paths = @($vm.ConfigurationLocation; $vm.HardDrives | ForEach-Object { $_.Path })
                parents = @($disks | ForEach-Object { Get-ParentPath $_ $vm.ComputerName })
                networks = @($vm.NetworkAdapters | ForEach-Object { $_.SwitchName })
                images = @($vm.DvdDrives | ForEach-Object { $_.Path })
                sans = @($vm.FibreChannelHostBusAdapters | ForEach-Object { $_.SanName })
                gpuPartitions = @(if ($hasPartitions) {
                    Get-VMGpuPartitionAdapter -VM $vm | ForEach-Object { @{ live = $_.SupportsOutgoingLiveMigration } }
                })
                devices = @(if ($hasDevices) { Get-VMAssignableDevice -VM $vm }).Count }
        })
        groups = @(foreach ($group in Get-ClusterGroup) {
            @{ name = $group.Name; state = "$($group.State)"; priority = $group.Priority
                antiAffinity = @($group.AntiAffinityClassNames); preferredOwners = @(Get-Owner $group) }
        })
        resources = @(foreach ($resource in Get-ClusterResource) {
            $type = Get-TypeName $resource.ResourceType
            $id = if ($type -eq 'Virtual Machine') { ($resource | Get-ClusterParameter VmID).Value }
            @{ type = $type; group = "$($resource.OwnerGroup)"; vmId = "$id"; possibleOwners = @(Get-Owner $resource) }
        })
    }
    if ($inventory.vms | Where-Object { $_.tpm }) {
        foreach ($record in $inventory.hosts) { $record.guardians = Get-GuardianText $record.name }
    }
    if (Test-Cmdlet Get-Cluster) {
        $cluster = Get-Cluster
        $inventory.cluster = @{ s2d = $cluster.S2DEnabled; dynamicQuorum = $cluster.DynamicQuorum
            enforcedAntiAffinity = $cluster.ClusterEnforcedAntiAffinity; autoBalancer = $cluster.AutoBalancerMode
            migrations = $cluster.MaximumParallelMigrations; resiliency = "$($cluster.ResiliencyLevel)"
            heartbeatDelay = $cluster.SameSubnetDelay; heartbeatThreshold = $cluster.SameSubnetThreshold
            resiliencySeconds = $cluster.ResiliencyDefaultPeriod }
        if ($cluster.S2DEnabled -and (Test-Cmdlet Get-VirtualDisk)) {
            $inventory.volumes = @(foreach ($disk in Get-VirtualDisk) {
                # A tiered volume has its resiliency on its tiers.
                $tiers = if ($disk.ResiliencySettingName) { $disk } else { Get-StorageTier -VirtualDisk $disk }
                @{ name = $disk.FriendlyName; health = "$($disk.HealthStatus)"
                    tiers = @(foreach ($tier in $tiers) {
                        @{ type = $tier.ResiliencySettingName; copies = $tier.NumberOfDataCopies
                            redundancy = $tier.PhysicalDiskRedundancy }
                    }) }
            })
        }
    }
    if (Test-Cmdlet Get-ClusterSharedVolume) {
        $inventory.sharedVolumes = @(foreach ($volume in (Get-ClusterSharedVolume).SharedVolumeInfo) {
            @{ name = $volume.FriendlyVolumeName; fault = "$($volume.FaultState)"; free = $volume.Partition.FreeSpace }
        })
    }
    if (Test-Cmdlet Get-ClusterAffinityRule) {
        $inventory.rules = @(foreach ($rule in Get-ClusterAffinityRule) {
            @{ name = $rule.Name; type = "$($rule.RuleType)"; groups = @($rule.Groups); enabled = $rule.Enabled
                soft = $rule.SoftAntiAffinity }
        })
    }

    $json = ConvertTo-Json $inventory -Depth 6 -Compress
    $bytes = [Text.Encoding]::UTF8.GetBytes("#headroom-inventory 1 hyper-v`n#section revision`n3`n#section date`n$([DateTime]::UtcNow.ToString('s'))Z`n#section inventory`n$json`n#end`n")
    $packed = New-Object IO.MemoryStream
    $gzip = New-Object IO.Compression.GZipStream($packed, [IO.Compression.CompressionMode]::Compress)
    $gzip.Write($bytes, 0, $bytes.Length)
    $gzip.Dispose()
    $link = [Convert]::ToBase64String($packed.ToArray()).TrimEnd('=').Replace('+', '-').Replace('/', '_')
    if ($link.Length -le 1000000) {
        "$env:HEADROOM_PAGE#i1$link"
    } else {
        [IO.File]::WriteAllBytes("$PWD/headroom-inventory.txt", $bytes)
        'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
    }
}
