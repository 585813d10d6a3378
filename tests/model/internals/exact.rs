//! Tests of `units::exact`.

use headroom_model::units::*;

#[track_caller]
fn check_memory(kib: u64, expected: &str) {
    let memory = Memory::from_kib(kib);
    assert_eq!(memory.exact(), expected);
    assert_eq!(parse_memory(expected, Memory::from_gib(1)), Ok(memory));
}

#[test]
fn memory_round_trips() {
    check_memory(0, "0 GiB");
    check_memory(512 << 20, "512 GiB");
    check_memory(3 << 19, "1.5 GiB");
    check_memory(100 << 10, "100 MiB");
    check_memory((1 << 20) + 1, "1048577 KiB");
    check_memory(384 << 10, "384 MiB");
    check_memory(1 << 30, "1024 GiB");
    check_memory(1_073_742, "1.0240 GiB");
    check_memory(102_707, "100.3 MiB");
    check_memory(1_074_266, "1.0245 GiB");
    check_memory(1_000, "1000 KiB");
}

#[test]
fn disk_space_round_trips() {
    for text in ["3.84 TB", "960 GB", "200 GiB", "1.5 TiB", "0 TB", "1 TiB", "700 MiB", "7 bytes"] {
        let space = parse_disk_space(text, DiskSpace::default()).expect(text);
        assert_eq!(space.exact(), text);
    }
}

#[test]
fn formats_rates_and_shares_exactly() {
    assert_eq!(BitRate::from_megabits(2_500).exact(), "2.5 Gbit/s");
    assert_eq!(BitRate::from_megabits(100).exact(), "100 Mbit/s");
    assert_eq!(ByteRate::from_bytes_per_second(1_048_576).exact(), "1.048576 MB/s");
    assert_eq!(Percent::from_hundredths(1_250).exact(), "12.5%");
    assert_eq!(CpuRatio::from_thousandths(1_500).exact(), "1.5:1");
    assert_eq!(Megahertz::new(2_600).exact(), "2.6 GHz");
}
