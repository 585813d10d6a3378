//! The measured CPU load of a cluster.
//!
//! The load is stored with the number of vCPUs that caused it. It therefore follows the VMs when hosts
//! are replaced, and grows when VMs are added.

use super::{Plan, Power};
use crate::units::Megahertz;

impl Plan {
    /// The vCPUs of all running VMs.
    pub fn running_vcpus(&self) -> u64 {
        let running = self.vms.iter().filter(|vm| vm.power == Power::Running);
        running
            .map(|vm| u64::from(vm.vcpus) * u64::from(vm.count))
            .fold(0, u64::saturating_add)
    }

    /// Records the load of all hosts, measured while the plan's present VMs ran.
    pub fn set_cpu_load(&mut self, load: Megahertz, is_peak: bool) {
        self.policy.cpu_load = Some(load);
        self.policy.cpu_load_vcpus = u32::try_from(self.running_vcpus())
            .ok()
            .filter(|vcpus| *vcpus > 0);
        self.policy.cpu_load_is_peak = is_peak.then_some(true);
    }

    /// The expected load of this many vCPUs. `None`: no load was measured.
    pub fn cpu_load_of(&self, vcpus: u64) -> Option<Megahertz> {
        let (load, measured) = self.cpu_measurement()?;
        let scaled = (load * u128::from(vcpus)).div_ceil(measured);
        Some(Megahertz::new(u64::try_from(scaled).unwrap_or(u64::MAX)))
    }

    /// The most vCPUs whose expected load fits in a capacity. `None`: no load was measured.
    pub fn vcpus_within(&self, capacity: Megahertz) -> Option<u64> {
        let (load, measured) = self.cpu_measurement()?;
        let vcpus = (u128::from(capacity.mhz()) * measured).checked_div(load)?;
        Some(u64::try_from(vcpus).unwrap_or(u64::MAX))
    }

    /// The load in MHz, and the vCPUs that caused it.
    fn cpu_measurement(&self) -> Option<(u128, u128)> {
        let load = self.policy.cpu_load?;
        let stated = self.policy.cpu_load_vcpus.filter(|vcpus| *vcpus > 0);
        let vcpus = stated.map_or_else(|| self.running_vcpus(), u64::from);
        (vcpus > 0).then_some((load.mhz().into(), vcpus.into()))
    }
}
