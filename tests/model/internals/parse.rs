//! Tests of `units::parse`.

use headroom_model::units::*;

#[track_caller]
fn check_bits(text: &str, megabits: u64) {
    assert_eq!(parse_bit_rate(text), Ok(BitRate::from_megabits(megabits)), "{text}");
}

#[track_caller]
fn check_bytes(text: &str, bytes: u64) {
    let rate = ByteRate::from_bytes_per_second(bytes);
    assert_eq!(parse_byte_rate(text), Ok(rate), "{text}");
}

#[track_caller]
fn assert_rejected<T: std::fmt::Debug>(result: Result<T, QuantityError>, expected: &str) {
    let cause = result.map_err(|error| error.to_string());
    assert!(cause.as_ref().is_err_and(|cause| cause.contains(expected)), "{cause:?}");
}

#[test]
fn link_speed_distinguishes_bits_from_bytes() {
    for text in ["10", "10G", "10 Gbit/s", "10 Gb/s", "10 Gbps", "10gbps", "10GbE", "10GBE"] {
        check_bits(text, 10_000);
    }
    for text in ["10 gb/s", "10 Gb", "10 gigabits per second", "1.25 GB/s", "1,25 GBps"] {
        check_bits(text, 10_000);
    }
    check_bits("1 GB/s", 8_000);
    check_bits("100 Mb/s", 100);
    check_bits("100 MB/s", 800);
    check_bits("1 024 Mbit/s", 1_024);
    check_bits("1 gigabyte per second", 8_000);
    for text in ["1 GB", "1 GiB", "1 gigabyte", "10 GBPS"] {
        assert_rejected(parse_bit_rate(text), "Gbit/s or GB/s");
    }
    assert_rejected(parse_bit_rate("1024 1024"), "more than one number");
    assert_rejected(parse_bit_rate("10 furlongs"), "unit");
}

#[test]
fn throughput_distinguishes_bytes_from_bits() {
    for text in ["400", "400M", "400 MB/s", "400 MBps", "400 MB", "0.4 GB/s", "3.2 Gbit/s"] {
        check_bytes(text, 400_000_000);
    }
    check_bytes("400 Mb/s", 50_000_000);
    check_bytes("400 Mbps", 50_000_000);
    check_bytes("1 MiB/s", 1_048_576);
    check_bytes("12 B/s", 12);
    for text in ["400 mb/s", "400 mbps", "400 Mb", "400 MBPS"] {
        assert_rejected(parse_byte_rate(text), "Mbit/s or MB/s");
    }
}

#[test]
fn memory_accepts_one_number_with_optional_unit() {
    let gib = Memory::from_gib(1);
    for text in ["1024", "1 024 GiB", "1'024 gb", "1 TiB", "1024G", "1048576 MiB"] {
        assert_eq!(parse_memory(text, gib), Ok(Memory::from_gib(1024)), "{text}");
    }
    let rounded = Memory::from_kib(1_073_742);
    assert_eq!(parse_memory("1.0240 GiB", gib), Ok(rounded));
    assert_eq!(parse_memory("16.384 MB", gib), Ok(Memory::from_gib(16)));
    for text in ["1.024 GiB", "1,024", "512.000 MB"] {
        assert_rejected(parse_memory(text, gib), "thousands or decimals");
    }
    for text in ["1024 1024", "8 16 GiB", "1 24"] {
        assert_rejected(parse_memory(text, gib), "more than one number");
    }
    for text in ["8 GiB/s", "8 Gbit", "8 GHz"] {
        assert_rejected(parse_memory(text, gib), "unit");
    }
    assert_rejected(parse_memory("99999999999999999999 TiB", gib), "too large");
}

#[test]
fn count_accepts_only_integers() {
    for text in ["8000", "8,000", "8 000", "8'000", " 8000 "] {
        assert_eq!(parse_count(text), Ok(8000), "{text}");
    }
    for text in ["1,5", "10 20", "1 0", "+5", "1.000", "", ",", "8,00"] {
        assert_rejected(parse_count(text), "whole number");
    }
}
