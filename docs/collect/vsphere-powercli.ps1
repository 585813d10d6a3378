# Prints the inventory of the vCenters of a PowerCLI session as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names.
# $env:HEADROOM_PAGE is the address of the web app.
& {
    $ErrorActionPreference = 'Stop'

    # Ids are unique only within a vCenter, which an object's Uid names: /VIServer=user@vcenter:443/...
    function Get-VCenter($Object) { $Object.Uid -replace '^[^:]*@|:.*' }
    function Get-Key($Object, $Ids) {
        foreach ($id in $Ids) {
            if ($id) { (Get-VCenter $Object) + '/' + ("$id" -creplace '^(VirtualMachine|HostSystem|Datastore)-') }
        }
    }
    function Get-VMotionAdapter($Config) {
        $vmotion = $Config.VirtualNicManagerInfo.NetConfig | Where-Object { $_.NicType -eq 'vmotion' }
        $vmotion.CandidateVnic | Where-Object { $_ -and $vmotion.SelectedVnic -contains $_.Key }
    }
    # The speeds in Mbit/s of the uplinks of the switches that have these adapters.
    function Get-UplinkSpeed($Network, $Adapters) {
        $switches = foreach ($adapter in $Adapters) {
            $Network.Vswitch | Where-Object { $_.Portgroup -contains "key-vim.host.PortGroup-$($adapter.Portgroup)" }
            $Network.ProxySwitch | Where-Object { $_.DvsUuid -eq $adapter.Spec.DistributedVirtualPort.SwitchUuid }
        }
        $Network.Pnic | Where-Object { $_.LinkSpeed -and $switches.Pnic -contains $_.Key } | ForEach-Object { $_.LinkSpeed.SpeedMb }
    }
    # The devices other than DirectPath I/O that a host or a client provides, or that vMotion refuses.
    function Get-HostDevice($Devices) {
        foreach ($device in $Devices) {
            $backing = $device.Backing
            $isOtherKind = $device.MacAddress -or $device.CapacityInKB -or $backing.HostPointingDevice -or $backing.SystemId -or $backing.AllowedDevice
            $isAttached = $null -ne $backing.DeviceName -and -not $isOtherKind -and
                $device.Connectable.Connected -ne $false -and $device.Connected -ne $false
            if ($isAttached -or $backing.DeviceClass -or $device.DvxBackingInfo.DeviceClass -or
                "$($device.SharedBus)" -eq 'virtualSharing' -or $backing.MigrateSupported -eq $false) {
                @{ name = $device.DeviceInfo.Label; live = [bool] $backing.Hostname }
            }
        }
    }

    $networkNames = @{}
    if (Get-Command Get-View -ErrorAction SilentlyContinue) {
        foreach ($network in Get-View -ViewType Network -Property Name) {
            $networkNames["$(([uri] $network.Client.ServiceUrl).Host)/$($network.MoRef.Value)"] = $network.Name
        }
    }

    $inventory = @{
        clusters = @(foreach ($cluster in Get-Cluster) {
            $config = $cluster.ExtensionData.ConfigurationEx
            $datacenter = (Get-Datacenter -Cluster $cluster).Name
            @{ id = "$(Get-VCenter $cluster)/$datacenter/$($cluster.Name)"; name = $cluster.Name
                vCenter = Get-VCenter $cluster; datacenter = $datacenter
                haEnabled = $cluster.HAEnabled; hostMonitoring = $config.DasConfig.HostMonitoring
                priority = "$($cluster.HARestartPriority)"; vsanEsa = $config.VsanConfigInfo.VsanEsaEnabled
                drsEnabled = $cluster.DrsEnabled; drsLevel = "$($cluster.DrsAutomationLevel)"
                admissionControl = $config.DasConfig.AdmissionControlEnabled
                failoverHosts = @(Get-Key $cluster $config.DasConfig.AdmissionControlPolicy.FailoverHosts.Value)
                effectiveMemoryMB = $cluster.ExtensionData.Summary.EffectiveMemory
                options = @($config.DasConfig.Option | Where-Object { $_.Key -eq 'das.respectVmVmAntiAffinityRules' } |
                    ForEach-Object { @{ key = $_.Key; value = "$($_.Value)" } })
                rules = @(
                    foreach ($rule in $cluster | Get-DrsRule) {
                        @{ name = $rule.Name; enabled = $rule.Enabled; vms = @(Get-Key $cluster $rule.VMIds)
                            type = $(if ($rule.KeepTogether) { 'Affinity' } else { 'AntiAffinity' }) }
                    }
                    foreach ($rule in $cluster | Get-DrsVMHostRule) {
                        @{ name = $rule.Name; enabled = $rule.Enabled; type = "$($rule.Type)"
                            vms = @(Get-Key $cluster $rule.VMGroup.Member.Id)
                            hosts = @(Get-Key $cluster $rule.VMHostGroup.Member.Id) }
                    }
                ) }
        })
        hosts = @(foreach ($vmHost in Get-VMHost) {
            $summary = $vmHost.ExtensionData.Summary
            $datacenter = (Get-Datacenter -VMHost $vmHost).Name
            $vmotion = @(Get-VMotionAdapter $vmHost.ExtensionData.Config)
            @{ id = Get-Key $vmHost $vmHost.Id; name = $vmHost.Name; version = $vmHost.Version
                cluster = $(if (-not $vmHost.IsStandalone) { "$(Get-VCenter $vmHost)/$datacenter/$($vmHost.Parent.Name)" })
                vCenter = Get-VCenter $vmHost; datacenter = $datacenter
                state = "$($vmHost.ConnectionState)"; haState = $summary.Runtime.DasHostState.State
                memory = [long] ($vmHost.MemoryTotalGB * 1GB); cores = $vmHost.NumCpu
                threads = $summary.Hardware.NumCpuThreads; totalMhz = $vmHost.CpuTotalMhz; usedMhz = $vmHost.CpuUsageMhz
                vsanMembers = ($summary.Runtime.VsanRuntimeInfo.MembershipList | Measure-Object).Count
                vsanDiskIssues = ($summary.Runtime.VsanRuntimeInfo.DiskIssues | Measure-Object).Count
                tiering = "$($vmHost.ExtensionData.Hardware.MemoryTieringType)"
                networks = @($vmHost.ExtensionData.Network.Value)
                networkNames = @(foreach ($id in $vmHost.ExtensionData.Network.Value) {
                    $name = $networkNames["$(Get-Key $vmHost $id)"]
                    if ($name) { @{ id = $id; name = $name } }
                })
                vmotionAdapters = $vmotion.Count; vmotionMegabits = @(Get-UplinkSpeed $vmHost.ExtensionData.Config.Network $vmotion)
                processor = $vmHost.ProcessorType; maxEvc = $vmHost.MaxEVCMode; evc = $summary.CurrentEVCModeKey }
        })
        vms = @(foreach ($vm in Get-VM) {
            $view = $vm.ExtensionData
            $backings = $view.Config.Hardware.Device | ForEach-Object { $_.Backing; $_.SriovBacking.PhysicalFunctionBacking }
            $images = ($backings | Where-Object { $_.FileName -like '*.iso' }).Datastore.Value
            $attached = ($view.Config.Hardware.Device |
                Where-Object { $_.Connectable.Connected -ne $false -or $_.Connectable.StartConnected }).Backing.Datastore.Value
            $disks = ($backings | Where-Object { $_.FileName -notlike '*.iso' }).Datastore.Value
            @{ id = Get-Key $vm $vm.Id; name = $vm.Name; host = Get-Key $vm $vm.VMHost.Id; power = "$($vm.PowerState)"
                memoryMB = [long] ($vm.MemoryGB * 1024); vcpus = $vm.NumCpu; priority = "$($vm.HARestartPriority)"
                protected = $view.Runtime.DasVmProtection.DasProtected; ftRole = $view.Config.FtInfo.Role
                memoryReservationMB = $view.Summary.Config.MemoryReservation
                cpuReservationMhz = $view.Summary.Config.CpuReservation
                consumedMB = $view.Summary.QuickStats.HostMemoryUsage
                balloonedMB = $view.Summary.QuickStats.BalloonedMemory; swappedMB = $view.Summary.QuickStats.SwappedMemory
                disk = [long] ($vm.ProvisionedSpaceGB * 1GB); diskUsed = [long] ($vm.UsedSpaceGB * 1GB)
                datastores = @(Get-Key $vm $vm.DatastoreIdList); networks = @($view.Network.Value)
                imageDatastores = @(Get-Key $vm ($images | Where-Object { $_ -notin $disks }))
                idleDatastores = @(Get-Key $vm ($images | Where-Object { $_ -notin $attached }))
                path = $view.Summary.Config.VmPathName
                capacityKiB = [long] ($view.Config.Hardware.Device.CapacityInKB | Measure-Object -Sum).Sum
                hostDevices = @(Get-HostDevice $view.Config.Hardware.Device)
                onlyVgpu = -not ($backings | Where-Object { $_.AllowedDevice })
                fixedDevice = [bool] ($backings | Where-Object { $_.SystemId })
                pooledDevice = [bool] ($backings | Where-Object { $_.AllowedDevice -or $_.Vgpu }) }
        })
    }
    if ($inventory.vms | Where-Object { $_.datastores }) {
        $inventory.datastores = @(foreach ($datastore in Get-Datastore) {
            $mounts = $datastore.ExtensionData.Host | Where-Object { $_.MountInfo.Mounted -and $_.MountInfo.Accessible }
            @{ id = Get-Key $datastore $datastore.Id; type = "$($datastore.Type)"
                name = $datastore.Name; free = $datastore.ExtensionData.Summary.FreeSpace
                hosts = @(Get-Key $datastore $mounts.Key.Value) }
        })
    }

    $json = ConvertTo-Json $inventory -Depth 6 -Compress
    $bytes = [Text.Encoding]::UTF8.GetBytes("#headroom-inventory 1 vsphere`n#section revision`n3`n#section date`n$([DateTime]::UtcNow.ToString('s'))Z`n#section inventory`n$json`n#end`n")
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
