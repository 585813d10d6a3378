//! The text form of the sizing options that a plan stores.

use headroom_model::model::SizingOption;

/// The keys that files and links contain, without those of the core prices.
const KEYS: &str = "vms clusters rows typedrows onto platforms memory cores failures storage \
    growth years clock coreprice-today count cputarget drives drivesize exclude \
    gpus grouping hostfile hostprice licenseyears max memorytarget minhosts name \
    protection ratio reduction reserve reservedcores space storagetarget totaldisk \
    totalload totalmemory totalvcpus totalvms";

#[test]
fn every_input_keeps_its_key_and_its_text() {
    let text = Vec::from_iter(KEYS.split(' ').map(|key| format!("{key}=1%3B"))).join(";");
    assert_eq!(SizingOption::parse(&text).to_string(), text);
    let prices = "coreprice-proxmox-ve=;coreprice-proxmox-ve-8=x;coreprice-today=3";
    assert_eq!(SizingOption::parse(prices).to_string(), prices);
}

#[test]
fn unknown_and_repeated_keys_are_ignored_and_the_order_stays() {
    let option = SizingOption::parse("years=3;color=red;coreprice-abacus=1;vms;memory=1;years=4");
    assert_eq!(option.to_string(), "years=3;memory=1");
}
