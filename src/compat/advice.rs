//! Purchase, move and growth advice, with its former names.

#[doc(hidden)]
pub use self::smallest::smallest_host;

/// Modified copies of a plan.
pub mod change {
    use headroom_analysis::advice::change::*;
    use headroom_model::model::{HostGroup, Plan};
    use headroom_model::units::Memory;

    /// Adds one copy of the `template` host with this much memory.
    #[doc(hidden)]
    #[deprecated = "use `headroom::advice::change::with_hosts`"]
    pub fn with_host_of(plan: &Plan, template: &HostGroup, memory: Memory) -> Plan {
        let host = HostGroup { memory, ..template.clone() };
        with_hosts(plan, &host, 1)
    }
}

/// The fewest moves that make a cluster safe.
pub mod moves {
    #[doc(hidden)]
    pub use headroom_analysis::advice::moves::MoveMethod as Way;
}

/// The smallest additional host that makes a cluster safe.
pub mod smallest {
    use headroom_analysis::advice::smallest::*;
    use headroom_model::model::{HostGroup, Plan};
    use headroom_model::settings::Effort;

    /// Finds the least memory that one more host needs; `None` if no host can be added.
    #[doc(hidden)]
    #[deprecated = "use the field `smallest` of `headroom::advice::Purchases`"]
    pub fn smallest_host(
        plan: &Plan,
        failures: u32,
        template: &HostGroup,
        effort: Effort,
    ) -> Option<SmallestHost> {
        smallest_host_like(plan, failures, template, effort)
    }
}
