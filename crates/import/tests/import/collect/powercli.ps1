# Stand-ins for a model-written vCenter; $case selects a fault. The properties follow Broadcom's
# PowerCLI reference and the vSphere Web Services API reference.
# The second VM also has $givenDevice, if that is set.
$uid = '/VIServer=lab\S3CRET@vc1:443/'
$names = @('A'; if ($case -eq 'two') { 'B' })
$numbers = 1..(2 * $names.Count)
$quickStats = $(if ($case -eq 'balloon') { @{ HostMemoryUsage = 1500; BalloonedMemory = 1000; SwappedMemory = 200 } })
function Get-Datacenter($Cluster, $VMHost) { @{ Name = 'dc' } }
function Get-Cluster {
    foreach ($name in $names) {
        [pscustomobject]@{ Name = $name; Uid = $uid; HAEnabled = $case -ne 'ha-off'; HARestartPriority = 'High'
            DrsEnabled = $case -like 'drs-*'; DrsAutomationLevel = $(if ($case -eq 'drs-manual') { 'Manual' } else { 'FullyAutomated' })
            ExtensionData = @{ Summary = @{ EffectiveMemory = 118784 }; ConfigurationEx = @{ DasConfig = @{ Option = @(@{ Key = 'das.token'; Value = 'S3CRET' }) } } } }
    }
}
$vmotionConfig = @{
    VirtualNicManagerInfo = @{ NetConfig = @(@{ NicType = 'vmotion'; SelectedVnic = @('k1', 'k2'); CandidateVnic = @(
        @{ Key = 'k0'; Portgroup = 'iscsi' }, @{ Key = 'k1'; Portgroup = 'move' }, @{ Key = 'k2'; Spec = @{ DistributedVirtualPort = @{ SwitchUuid = 'u' } } }) }) }
    Network = @{
        Vswitch = @{ Portgroup = @('key-vim.host.PortGroup-iscsi'); Pnic = @('p0') }, @{ Portgroup = @('key-vim.host.PortGroup-move'); Pnic = @('p1') }
        ProxySwitch = @(@{ DvsUuid = 'u'; Pnic = @('p2') })
        Pnic = 0..2 | ForEach-Object { @{ Key = "p$_"; LinkSpeed = @{ SpeedMb = $(if ($_) { 1000 } else { 25000 }) } } }
    }
}
function Get-VMHost {
    foreach ($number in $numbers) {
        [pscustomobject]@{ Name = "esx$number"; Id = "HostSystem-host-$number"; Uid = $uid; Version = '8.0.2'; NumCpu = 16
            CpuUsageMhz = $(if ($case -eq 'busy') { 25000 } else { 900 })
            CpuTotalMhz = 32000; MemoryTotalGB = 64; Parent = @{ Name = $names[[math]::Floor(($number - 1) / 2)] }
            ExtensionData = @{ Config = $(if ($case -eq 'links') { $vmotionConfig })
                Hardware = @{ MemoryTieringType = $(if ($case -eq 'tiering') { 'hardwareTiering' } else { 'noTiering' }) }
                Network = @([pscustomobject]@{ Value = $(if ($case -eq 'network') { "edge-$number" } else { 'edge-1' }) }) }
            ConnectionState = $(if ($case -eq 'maintenance' -and $number -eq 2) { 'Maintenance' } else { 'Connected' }) }
    }
}
$otherDevices = @{
    'idle-devices' = @{ Backing = @{ DeviceName = 'LAN' }; MacAddress = '00:50:56:00:00:01'; Connectable = @{ Connected = $true } },
        @{ Backing = @{ DeviceName = '' }; Connectable = @{ Connected = $false } }, @{ SharedBus = 'physicalSharing' },
        @{ Backing = @{ DeviceName = ''; HostPointingDevice = 'autodetect' } }, @{ Backing = @{ DeviceName = 'vml.02' }; CapacityInKB = 1024 }
    'serial' = @{ DeviceInfo = @{ Label = 'Serial port 1' }; Backing = @{ DeviceName = '/dev/char/serial/uart0' }; Connectable = @{ Connected = $true } }
    'usb' = @{ DeviceInfo = @{ Label = 'USB 1' }; Backing = @{ DeviceName = 'path:1/3' }; Connected = $true }
    'usb-vmotion' = @{ DeviceInfo = @{ Label = 'USB 1' }; Backing = @{ DeviceName = 'path:1/3'; Hostname = 'localhost' }; Connected = $true }
    'shared-bus' = @{ DeviceInfo = @{ Label = 'SCSI controller 1' }; SharedBus = 'virtualSharing' }
    'sr-iov' = @{ MacAddress = '00:50:56:00:00:01'; SriovBacking = @{ PhysicalFunctionBacking = @{ SystemId = 'a-b' } } }
}
function Get-VM {
    foreach ($number in $numbers) {
        $given = $(if ($number -eq 2) { $givenDevice })
        $backing = @{ SystemId = $(if ($case -eq 'device') { 'a-b' }) }
        [pscustomobject]@{ Name = ('erp', 'db')[$number % 2]; Id = "VirtualMachine-vm-$number"; Uid = $uid; PowerState = 'PoweredOn'
            NumCpu = 2; MemoryGB = 8; HARestartPriority = 'ClusterRestartPriority'; VMHost = @{ Id = "HostSystem-host-$number" }
            DatastoreIdList = @('Datastore-datastore-1'; $given.Backing.Datastore.Value); Notes = 'S3CRET'
            ExtensionData = @{ Network = @([pscustomobject]@{ Value = 'edge-1' }); Summary = @{ QuickStats = $quickStats; Config = @{ MemoryReservation = 1024; VmPathName = $givenPath } }; Config = @{ Hardware = @{ Device = @(@{ Backing = $backing }; $otherDevices[$case]; $given) } } } }
    }
}
function Get-Datastore {
    if ($case -eq 'fail-datastore') { Write-Error 'Get-Datastore failed' }
    $mounts = foreach ($number in $numbers) {
        [pscustomobject]@{ Key = @{ Value = "host-$number" }; MountInfo = @{ Mounted = $case -ne 'local-disk' -or $number -eq 1; Accessible = $true } }
    }
    [pscustomobject]@{ Id = 'Datastore-datastore-1'; Uid = $uid; Type = 'VMFS'; ExtensionData = @{ Host = $mounts } }
    if ($givenDevice) { [pscustomobject]@{ Id = 'own'; Name = 'own'; Uid = $uid; ExtensionData = @{ Host = $mounts[1] } } }
}
function Get-DrsRule {
    process { [pscustomobject]@{ Name = 'apart'; Enabled = $case -eq 'rule'; KeepTogether = $false; VMIds = 'VirtualMachine-vm-1', 'VirtualMachine-vm-2' } }
}
function Get-DrsVMHostRule {
    process {
        if ($case -eq 'fail-rules') { Write-Error 'Get-DrsVMHostRule failed' }
        if ($case -eq 'must-not' -or $_.Name -eq 'B') {
            $first = $numbers.Count - 1
            [pscustomobject]@{ Name = 'pin'; Enabled = $true; Type = 'MustNotRunOn'
                VMGroup = @{ Member = @([pscustomobject]@{ Id = "VirtualMachine-vm-$first" }) }
                VMHostGroup = @{ Member = @([pscustomobject]@{ Id = "HostSystem-host-$($first + 1)" }) } }
        }
    }
}
