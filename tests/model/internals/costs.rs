//! Tests of `settings::costs`.

use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::costs::host_watts;

/// 32 cores draw 100 W when idle and 150.4 W at full load: 115 W at 30%, and 40% more for cooling.
#[test]
fn default_host_power_follows_linear_model() {
    let plan = Plan::empty("", PlatformId::Proxmox);
    let watts = [16, 32, 128].map(|cores| host_watts(&plan, cores).value);
    assert_eq!(watts, [140, 161, 378]);
}
