//! The GPU columns of generic tables. The inputs are model-written.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::CheckKind;

use crate::helpers::{is_unconfirmed, open, open_reading, status};

/// Three hosts with these GPUs. The first runs two VMs that have `needed`, and the second one VM without a GPU.
fn cluster(host_header: &str, gpus: [&str; 3], vm_header: &str, needed: &str) -> String {
    let [first, second, third] = gpus;
    format!(
        "Host,RAM (GB),Cores,{host_header}\nn1,384,32,{first}\nn2,384,32,{second}\nn3,384,32,{third}\n\n\
         VM,RAM (GB),vCPU,Host,{vm_header}\nml1,16,4,n1,{needed}\nml2,16,4,n1,{needed}\nmail,16,4,n2,\n"
    )
}

#[test]
fn counted_gpus_decide_the_status() {
    for header in ["GPUs", "GPU count", "# GPUs", "GPU partitions", "Grafikkarte", "Accelerator"] {
        let on_vsphere = |gpus| {
            let mut plan = open(&cluster(header, gpus, header, "1")).plan;
            plan.set_platform(headroom_model::model::PlatformId::Vsphere8);
            plan
        };
        let short = on_vsphere(["2", "1", "0"]);
        assert_eq!((short.hosts[0].gpu_parts, short.vms[0].gpu_parts), (Some(2), 1), "{header}");
        assert_eq!(status(&short), SummaryStatus::NotSafe, "{header}");
        let enough = on_vsphere(["2", "1", "1"]);
        assert_ne!(status(&enough), SummaryStatus::NotSafe, "{header}");
    }
}

#[test]
fn a_vm_needs_the_model_that_it_has() {
    let plan = open(&cluster("GPU", ["2x L40S", "2x T4", ""], "GPU", "L40S")).plan;
    assert_eq!(status(&plan), SummaryStatus::NotSafe);
}

#[test]
fn slices_are_not_counted_as_cards_until_the_user_says_so() {
    let text = cluster("GPUs", ["2", "1", "0"], "vGPU", "1");
    let plan = open(&text).plan;
    assert_eq!(plan.vms[0].gpu_parts, 0);
    assert!(is_unconfirmed(&plan, CheckKind::Rules));
    assert_eq!(status(&open_reading(&text, "vGPU", "gpus").plan), SummaryStatus::NotSafe);
    assert_eq!(status(&open_reading(&text, "vGPU", "ignore").plan), SummaryStatus::Safe);
}

#[test]
fn a_device_of_the_vms_alone_leaves_the_rules_unconfirmed() {
    for (header, cell) in [
        ("GPUs", "1"),
        ("GPU model", "A16"),
        ("GPU memory (GB)", "24"),
        ("vGPU profile", "grid_a16-4q"),
        ("Graphics card", "yes"),
        ("PCI device", "0000:3b:00.0"),
        ("hostpci0", "0000:3b:00.0"),
        ("DDA", "yes"),
        ("License dongle", "yes"),
    ] {
        let with = |cell| open(&cluster("Vendor", ["Dell"; 3], header, cell)).plan;
        assert!(is_unconfirmed(&with(cell), CheckKind::Rules), "{header}");
        assert_eq!(status(&with("")), SummaryStatus::Safe, "{header}");
    }
}
