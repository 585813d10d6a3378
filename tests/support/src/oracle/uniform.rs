//! Cases with identical hosts, for sizing.

use headroom_model::model::{AfterFailure, FailureOrder, FailureUnit, HostState, Shed};

use super::{Case, OracleHost, OracleVm, Random};

impl Case {
    /// A case with identical hosts. Each VM is given as its memory in GiB and whether it belongs to
    /// the single hard anti-affinity rule.
    pub fn uniform(hosts: usize, gib: u64, reserve_mib: u64, vms: &[(u64, bool)]) -> Case {
        let host = OracleHost {
            memory: gib,
            cores: 16,
            threads: None,
            domain: None,
            site: None,
            reserve_mib,
            clock_mhz: 2_500,
            gpus: 0,
            state: HostState::InService,
            has_drives: true,
        };
        let vm = |&(gib, has_anti_affinity): &(u64, bool)| OracleVm {
            anti_affinity: has_anti_affinity.then_some(0),
            ..OracleVm::new(gib, 1)
        };
        Case {
            hosts: vec![host; hosts],
            vms: vms.iter().map(vm).collect(),
            anti_affinity_by: [FailureUnit::Host; 2],
            hard: true,
            max_vms_per_host: None,
            shed: Shed::Nothing,
            failure_unit: FailureUnit::Host,
            order: FailureOrder::AtOnce,
            after_failure: AfterFailure::RestartOnly,
            ..Case::random(&mut Random::new(0), false)
        }
    }
}
