//! Every printed quantity parses back to the same value, and no text is ambiguous.

use headroom_model::base::form_text::{MemoryOwner, ambiguous_memory_warning};
use headroom_model::model::{fresh_name, member_name};
use headroom_model::units::{
    BitRate, ByteRate, CpuRatio, Megahertz, Memory, Money, Percent, parse_bit_rate,
    parse_byte_rate, parse_count, parse_cpu_ratio, parse_links, parse_megahertz, parse_memory,
    parse_percent,
};
use proptest::prelude::*;

/// Generates round binary amounts, round decimal amounts and arbitrary ones, of every magnitude.
fn amount() -> impl Strategy<Value = u64> {
    let round =
        (0u64..5_000, 0u32..5).prop_map(|(mantissa, power)| mantissa * 1024u64.pow(power) / 8);
    let decimal = (0u64..5_000, 0u32..15).prop_map(|(mantissa, power)| mantissa * 10u64.pow(power));
    prop_oneof![round, decimal, 0u64..9_000_000_000_000_000_000]
}

/// Formats `number` with `separator` between groups of three digits.
fn group_thousands(number: u64, separator: &str) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push_str(separator);
        }
        text.push(digit);
    }
    text
}

#[test]
fn percentages_round_to_nearest() {
    assert_eq!(Percent::from_ratio(1, 32).to_string(), "3.13%");
    assert_eq!(Percent::from_ratio(1, 3).to_string(), "33.3%");
    assert_eq!(Percent::from_ratio(u64::MAX, u64::MAX), Percent::HUNDRED);
}

proptest! {
    #[test]
    fn exact_formatting_round_trips(amount in amount(), gib in any::<bool>()) {
        let memory = Memory::from_kib(amount);
        let default_unit = if gib { Memory::from_gib(1) } else { Memory::from_mib(1) };
        prop_assert_eq!(parse_memory(&memory.exact(), default_unit), Ok(memory));
        let bits = BitRate::from_bits_per_second(amount);
        prop_assert_eq!(parse_bit_rate(&bits.exact()), Ok(bits));
        let bytes = ByteRate::from_bytes_per_second(amount);
        prop_assert_eq!(parse_byte_rate(&bytes.exact()), Ok(bytes));
        let clock = Megahertz::new(amount);
        prop_assert_eq!(parse_megahertz(&clock.exact()), Ok(clock));
        let share = Percent::from_hundredths(amount);
        prop_assert_eq!(parse_percent(&share.exact()), Ok(share));
        let ratio = CpuRatio::from_thousandths(amount);
        prop_assert_eq!(parse_cpu_ratio(&ratio.exact()), Ok(ratio));
        prop_assert_eq!(parse_count(&amount.to_string()), Ok(amount));
    }

    #[test]
    fn memory_is_formatted_as_entered(integer in prop_oneof![1u64..1_000, 1u64..100_000], fraction in 0u32..1_000) {
        let text = match fraction {
            0 => format!("{integer} GiB"),
            _ => format!("{integer}.{fraction:03}").trim_end_matches('0').to_owned() + " GiB",
        };
        // Three decimals may be refused, because they could be thousands. A fourth makes them clear.
        let clear = format!("{integer}.{fraction:03}0 GiB");
        let entered = if fraction % 10 == 0 { &text } else { &clear };
        let memory = parse_memory(entered, Memory::from_mib(1));
        let expected = match fraction {
            _ if fraction % 10 == 0 || integer >= 1_000 => &text,
            _ if fraction % 125 == 0 => &format!("{} MiB", integer * 1024 + u64::from(fraction) * 1024 / 1000),
            _ => &clear,
        };
        prop_assert_eq!(memory.map(Memory::exact), Ok(expected.clone()));
    }

    #[test]
    fn accepts_thousands_separators_but_rejects_two_numbers(
        number in 0u64..1_000_000_000_000,
        separator in prop::sample::select(vec![",", " ", "'", "\u{a0}", "\u{202f}", "_"]),
        other in 0u64..1_000_000,
    ) {
        let text = group_thousands(number, separator);
        prop_assert_eq!(parse_count(&text), Ok(number));
        let gib = Memory::from_gib(1);
        prop_assert_eq!(parse_memory(&format!("{text} KiB"), gib), Ok(Memory::from_kib(number)));
        // Two numbers are rejected, unless the second could be a thousands group of the first.
        if number > 999 || !(100..1_000).contains(&other) {
            let two_numbers = format!("{number} {other} GiB");
            prop_assert!(parse_memory(&two_numbers, gib).is_err(), "{}", two_numbers);
        }
    }

    #[test]
    fn parsers_never_panic(text in "[0-9.,' _\u{a0}kKmMgGtTiIbBpPsS/e%:+-]{0,24}|\\PC{0,12}") {
        let _ = parse_memory(&text, Memory::from_gib(1));
        let _ = parse_bit_rate(&text);
        let _ = parse_byte_rate(&text);
        let _ = parse_count(&text);
        let _ = ambiguous_memory_warning(&text, MemoryOwner::Host);
        let _ = ambiguous_memory_warning(&text, MemoryOwner::Vm);
    }

    #[test]
    fn byte_rate_is_eight_times_bit_rate(number in 1u64..10_000, prefix in "[MGT]") {
        let bits = parse_bit_rate(&format!("{number} {prefix}bit/s"));
        let bytes = parse_bit_rate(&format!("{number} {prefix}B/s"));
        let eightfold = bits.map(|rate| BitRate::from_bits_per_second(rate.bits_per_second() * 8));
        prop_assert_eq!(bytes, eightfold);
        let amount = parse_bit_rate(&format!("{number} {prefix}B"));
        prop_assert!(amount.is_err());
    }

    #[test]
    fn fresh_name_collides_with_no_existing_member(
        groups in prop::collection::vec(("(vm|esx|db|a0?)(0{0,2}[0-9]{0,2})", 0u32..30), 0..8),
        template in "(vm|esx|db|a0?)(0{0,2}[0-9]{0,2})",
        count in 1u32..12,
    ) {
        let taken = groups.iter().map(|(name, count)| (name.as_str(), *count));
        let fresh = fresh_name(taken, &template, count);
        let members = |name: &str, count: u32| -> Vec<String> {
            (0..count).map(|index| member_name(name, count, index)).collect()
        };
        let new_members = members(&fresh, count);
        for (name, count) in &groups {
            for member in members(name, *count) {
                prop_assert!(!new_members.contains(&member), "{} of {} is {}", member, name, fresh);
            }
        }
    }
}

#[test]
fn links_are_read_with_or_without_a_count_and_a_unit() {
    for (text, count, megabits) in
        [("2.5", None, 2_500), ("2x25G", Some(2), 25_000), ("4 × 10 GbE", Some(4), 10_000)]
    {
        assert_eq!(parse_links(text), Ok((count, BitRate::from_megabits(megabits))), "{text}");
    }
    for text in ["0x10G", "2x", "x10", "1000"] {
        assert!(parse_links(text).is_err(), "{text}");
    }
}

#[test]
fn prices_are_read_as_people_type_them() {
    for text in
        ["16500", "16,500", "16.500", "16,500.00", "16.500,00 €", "$16,500", "CHF 16'500", "16 500"]
    {
        assert_eq!(Money::parse(text), Ok(Money::new(16_500)), "{text}");
    }
    for text in ["29.50", "29,50", "29.5", "£29.50"] {
        assert_eq!(Money::parse(text).map(|price| price.to_string()), Ok("29.50".into()), "{text}");
    }
    for text in ["", "free", "-5", "16k", "1e9", "99999999999"] {
        assert!(Money::parse(text).is_err(), "{text}");
    }
}
