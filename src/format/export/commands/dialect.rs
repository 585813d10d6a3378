//! Which tool moves a VM on which platform, and how is it told?
//!
//! Sources: the tools' own documentation. `Move-ClusterVirtualMachineRole` has
//! `-MigrationType` from Windows Server 2012 on; 2008 R2 moves live with it and saves with
//! `Move-ClusterGroup`; 2008 has `cluster.exe` only.

use super::quote::{plain, powershell, shell};
use super::{Mode, VmMove};
use crate::model::platform::MoveTool;

const STOP: &str = "\n$ErrorActionPreference = 'Stop'\n";

const POWERCLI: &str = "
$ErrorActionPreference = 'Stop'
# Names are compared as they are: PowerCLI itself would read * and ? in them as patterns.
function Move-Exactly([string] $Name, [string] $From, [string] $To) {
  $vms = @(Get-VM | Where-Object { $_.Name -ceq $Name -and $_.VMHost.Name -ceq $From })
  $hosts = @(Get-VMHost | Where-Object { $_.Name -ceq $To })
  if ($vms.Count -ne 1 -or $hosts.Count -ne 1) { throw \"Not exactly one VM and one host: $Name, $To\" }
  Move-VM -VM $vms[0] -Destination $hosts[0] | Out-Null
}
";

const PROXMOX: &str = r#"
set -eu
# The number of the VM with this name: a plan has names only.
number_of() {
  pvesh get /cluster/resources --type vm --output-format json | perl -MJSON -MEncode -e 'my $name = decode("UTF-8", shift); my @found = grep { defined $_->{name} && $_->{name} eq $name } @{decode_json(join "", <STDIN>)}; die "not exactly one VM has this name\n" if @found != 1; print $found[0]{vmid}' -- "$1"
}
# VM, the host on which it runs, the host to which it goes, options.
migrate() {
  number=$(number_of "$1")
  case $number in '' | *[!0-9]*) exit 1 ;; esac
  ssh -n "root@$2" qm migrate "$number" "$3" ${4-}
  # What HA looks after moves only after this returns, and the next one relies on its room.
  tries=0
  until pvesh get "/nodes/$3/qemu/$number/status/current" >/dev/null 2>&1; do
    tries=$((tries + 1))
    if [ "$tries" -ge 720 ]; then exit 1; fi
    sleep 5
  done
}
# The same for a container, which is shut down for it.
restart_on() {
  number=$(number_of "$1")
  case $number in '' | *[!0-9]*) exit 1 ;; esac
  ssh -n "root@$2" pct migrate "$number" "$3" --restart
}
"#;

const LIBVIRT: &str = r#"
set -eu
# VM, the host on which it runs, the host to which it goes, options.
migrate() {
  if crm_resource --locate --resource="$1" >/dev/null 2>&1; then
    crm_resource --move --resource="$1" --node="$3"
    crm_resource --wait
    crm_resource --clear --resource="$1"
  else
    virsh --connect="qemu+ssh://$2/system" migrate ${4-} --persistent --undefinesource --domain="$1" --desturi="qemu+ssh://$3/system"
  fi
}
"#;

/// The script syntax of a platform's tool.
#[derive(Clone, Copy)]
pub(super) struct Dialect(pub(super) MoveTool);

impl Dialect {
    /// Whether PowerShell reads it.
    pub(super) fn is_powershell(self) -> bool {
        matches!(
            self.0,
            MoveTool::ClusterExe
                | MoveTool::FirstPowerShell
                | MoveTool::PowerShell
                | MoveTool::PowerCli
        )
    }

    /// What names of such files end with.
    pub(super) fn ending(self) -> &'static str {
        if self.is_powershell() { "ps1" } else { "sh" }
    }

    /// What such a file begins with.
    pub(super) fn first_line(self) -> &'static str {
        if self.is_powershell() {
            ""
        } else {
            "#!/bin/sh\n"
        }
    }

    /// Whether it can move a running VM by saving and restoring it.
    pub(super) fn saves(self) -> bool {
        !matches!(self.0, MoveTool::PowerCli | MoveTool::Proxmox)
    }

    /// What a reader has to know before running the commands.
    pub(super) fn remarks(self) -> &'static [&'static str] {
        match self.0 {
            MoveTool::ClusterExe => &[
                "Run it in PowerShell on a node. Groups are taken to have the names of their VMs.",
            ],
            MoveTool::FirstPowerShell | MoveTool::PowerShell => &[
                "Run it in PowerShell on a node, or with the module FailoverClusters. Groups are taken to have the names of their VMs.",
            ],
            MoveTool::PowerCli => &["Run it after Connect-VIServer."],
            MoveTool::Xe => &["Run it on the pool's coordinator."],
            MoveTool::Proxmox => &[
                "Run it as root on a node: it looks up the VM's number and runs qm migrate where the VM is.",
            ],
            MoveTool::Libvirt => &[
                "Run it as root on a node. What Pacemaker manages under the VM's name is moved by Pacemaker, anything else by virsh.",
            ],
            MoveTool::Nutanix => &[
                "Run it on a controller VM. acli has no word for a VM that is stopped: it starts where there is room.",
            ],
            MoveTool::Ganeti => &[
                "Run it on the master node. An instance on DRBD moves to its secondary node only: leave out --target-node there.",
            ],
        }
    }

    /// What stands before the first command.
    pub(super) fn beginning(self) -> &'static str {
        match self.0 {
            MoveTool::ClusterExe => {
                "\n$ErrorActionPreference = 'Stop'\nfunction Assert-Moved { if ($LASTEXITCODE -ne 0) { throw 'The group did not move.' } }\n"
            }
            MoveTool::FirstPowerShell => {
                "\n$ErrorActionPreference = 'Stop'\nImport-Module FailoverClusters\n"
            }
            MoveTool::PowerShell => STOP,
            MoveTool::PowerCli => POWERCLI,
            MoveTool::Proxmox => PROXMOX,
            MoveTool::Libvirt => LIBVIRT,
            MoveTool::Xe | MoveTool::Nutanix | MoveTool::Ganeti => "\nset -eu\n",
        }
    }

    /// The command for a step; `None`: its names cannot be passed safely.
    pub(super) fn command(self, step: &VmMove) -> Option<String> {
        if self.is_powershell() {
            return self.cmdlet(step);
        }
        // Hosts are in addresses, and are taken for options where they look like some.
        let (from, to) = (plain(&step.from)?, plain(&step.to)?);
        let vm = shell(&step.vm)?;
        Some(match (self.0, step.way) {
            (MoveTool::Proxmox, Mode::Restarted) => format!("restart_on {vm} '{from}' '{to}'"),
            (MoveTool::Xe, Mode::StartedAnew) => {
                format!("xe vm-shutdown vm={vm}\nxe vm-start vm={vm} on='{to}'")
            }
            // A failover stops what runs, and starts it on the other node.
            (MoveTool::Ganeti, Mode::StartedAnew) => gnt("failover --force", &step.vm, &to)?,
            (_, Mode::Restarted | Mode::StartedAnew) => return None,
            (MoveTool::Proxmox, Mode::Live | Mode::Quick) => {
                format!("migrate {vm} '{from}' '{to}' --online")
            }
            (MoveTool::Libvirt, Mode::Live) => format!("migrate {vm} '{from}' '{to}' --live"),
            (MoveTool::Libvirt, Mode::Stopped) => format!("migrate {vm} '{from}' '{to}' --offline"),
            (MoveTool::Proxmox | MoveTool::Libvirt, _) => format!("migrate {vm} '{from}' '{to}'"),
            (MoveTool::Xe, Mode::Live) => format!("xe vm-migrate vm={vm} host='{to}' live=true"),
            (MoveTool::Xe, Mode::Quick) => {
                format!("xe vm-suspend vm={vm}\nxe vm-resume vm={vm} on='{to}'")
            }
            // A stopped VM is on no host: it is told where it would rather start.
            (MoveTool::Xe, Mode::Stopped) => format!(
                "xe vm-param-set uuid=\"$(xe vm-list name-label={vm} --minimal)\" \
                 affinity=\"$(xe host-list name-label='{to}' --minimal)\""
            ),
            (MoveTool::Nutanix, Mode::Live) => {
                format!(
                    "acli vm.migrate '{}' host='{to}' live=true",
                    plain(&step.vm)?
                )
            }
            (MoveTool::Nutanix, Mode::Quick) => {
                format!(
                    "acli vm.migrate '{}' host='{to}' live=false",
                    plain(&step.vm)?
                )
            }
            (MoveTool::Nutanix, Mode::Stopped) => return None,
            (_, Mode::Live) => gnt("migrate --force", &step.vm, &to)?,
            (_, Mode::Quick) => gnt("migrate --force --non-live", &step.vm, &to)?,
            (_, Mode::Stopped) => gnt("failover --force", &step.vm, &to)?,
        })
    }

    fn cmdlet(self, step: &VmMove) -> Option<String> {
        let (vm, from, to) = (
            powershell(&step.vm)?,
            powershell(&step.from)?,
            powershell(&step.to)?,
        );
        Some(match (self.0, step.way) {
            // The module of Hyper-V came with Windows Server 2012; before, a group that stops saves its VM.
            (MoveTool::PowerShell, Mode::StartedAnew) => format!(
                "Stop-VM -Name {vm} -ComputerName {from}\n\
                 Move-ClusterGroup -Name {vm} -Node {to}\n\
                 Start-ClusterGroup -Name {vm}"
            ),
            (_, Mode::Restarted | Mode::StartedAnew) => return None,
            (MoveTool::ClusterExe, _) => {
                // A program reads its arguments once more, and takes some for options.
                plain(&step.vm.replace(' ', "_")).and(plain(&step.to))?;
                format!("cluster.exe group {vm} ('/moveto:' + {to}); Assert-Moved")
            }
            (MoveTool::PowerCli, _) => format!("Move-Exactly -Name {vm} -From {from} -To {to}"),
            (MoveTool::FirstPowerShell, Mode::Live) => {
                format!("Move-ClusterVirtualMachineRole -Name {vm} -Node {to}")
            }
            (_, Mode::Live) => {
                format!("Move-ClusterVirtualMachineRole -Name {vm} -Node {to} -MigrationType Live")
            }
            (MoveTool::PowerShell, Mode::Quick) => {
                format!("Move-ClusterVirtualMachineRole -Name {vm} -Node {to} -MigrationType Quick")
            }
            _ => format!("Move-ClusterGroup -Name {vm} -Node {to}"),
        })
    }
}

/// Names of instances are names of hosts.
fn gnt(command: &str, vm: &str, to: &str) -> Option<String> {
    Some(format!(
        "gnt-instance {command} --target-node='{to}' '{}'",
        plain(vm)?
    ))
}
