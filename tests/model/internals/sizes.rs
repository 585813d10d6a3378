//! Tests of `model::platform::sizes`.

use headroom_model::model::platform::RunningVcpus;

#[test]
fn vcpu_ratio_limits_small_hosts() {
    let limit = RunningVcpus { most: 512, each_processor: Some(8) };
    assert_eq!([8, 64, 128].map(|processors| limit.limit_for(processors)), [64, 512, 512]);
}
