//! Builds a plan, and prints its three answers. Run it with `cargo run --example three_answers`.

use headroom::{HostGroup, Memory, Plan, PlatformId, VmGroup};

fn main() -> Result<(), &'static str> {
    let mut plan = Plan::empty("Example", PlatformId::HyperV2022);
    for name in ["hv1", "hv2", "hv3"] {
        plan.hosts.push(HostGroup::new(name, Memory::from_gib(128), 32));
    }
    for (name, gib, host) in
        [("db1", 64, "hv1"), ("app1", 64, "hv2"), ("web1", 32, "hv3"), ("web2", 32, "hv3")]
    {
        let mut vm = VmGroup::new(name, Memory::from_gib(gib), 4);
        vm.current_hosts.push(host.to_owned());
        plan.vms.push(vm);
    }

    let analysis = headroom::analyze(&plan);
    let overview = analysis.overview().ok_or("The plan has errors.")?;

    println!("Hosts that can fail: {}", overview.failures().count().unwrap_or(0));
    if let Some(slowest) = overview.migration().slowest() {
        let (vm, total, pause) = (slowest.vm().name(), slowest.total(), slowest.pause());
        println!("{vm} migrates in {total:.0?}, and pauses for {pause:.0?}.");
    }
    for step in overview.moves() {
        println!("Move {} from {} to {}.", step.vms().join(", "), step.source(), step.target());
    }
    Ok(())
}
