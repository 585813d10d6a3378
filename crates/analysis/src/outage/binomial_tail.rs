//! Calculates the binomial probability that more hosts are down than the cluster tolerates.
//!
//! Each of n hosts is down independently, with the steady-state probability u = MTTR / (MTBF +
//! MTTR). The probability that more than k are down simultaneously is
//!
//! P(X > k) = Σ C(n, i)·uⁱ·(1 − u)ⁿ⁻ⁱ for i from k + 1 to n
//!
//! Invariant: all terms are positive, so there is no cancellation. The factors of a term are
//! multiplied in an order that keeps the product near 1, which avoids intermediate underflow and
//! overflow. 1 − u is calculated as MTBF / (MTBF + MTTR), not by subtraction.
//!
//! MTBF is the mean time between failures, and MTTR the mean time to repair.

/// The probability that more than `tolerated` of `hosts` are down simultaneously. `mtbf` and `mttr`
/// are in hours. Returns `None` if both are zero.
pub fn exceedance_probability(hosts: u32, tolerated: u32, mtbf: f64, mttr: f64) -> Option<f64> {
    let cycle = mtbf + mttr;
    if cycle <= 0.0 {
        return None;
    }
    let (down, up) = (mttr / cycle, mtbf / cycle);
    // Add the rarest outcomes first, so that rounding does not absorb the small terms.
    let terms = (tolerated.saturating_add(1)..=hosts).rev();
    let terms = terms.map(|failed| binomial_term(hosts, failed, down, up));
    // `Iterator::sum` would return negative zero if there are no terms.
    Some(terms.fold(0.0, |sum, term| sum + term).min(1.0))
}

/// The expected fraction of hosts that are down in excess of `tolerated`. It estimates the fraction
/// of VMs without a host.
pub fn mean_excess_share(hosts: u32, tolerated: u32, mtbf: f64, mttr: f64) -> f64 {
    let cycle = mtbf + mttr;
    if cycle <= 0.0 || hosts == 0 {
        return 0.0;
    }
    let (down, up) = (mttr / cycle, mtbf / cycle);
    let terms = (tolerated.saturating_add(1)..=hosts).rev();
    let excess =
        terms.map(|failed| binomial_term(hosts, failed, down, up) * f64::from(failed - tolerated));
    excess.fold(0.0, |sum, excess| sum + excess) / f64::from(hosts)
}

/// The probability that exactly `failed` of the hosts are down.
fn binomial_term(hosts: u32, failed: u32, down: f64, up: f64) -> f64 {
    let (mut product, mut down_factors, mut up_factors_left) = (1.0, 0, hosts - failed);
    // Multiply by `up` whenever the product reaches 1. Each `down` factor brings one factor of the
    // binomial coefficient with it, which can make the product grow.
    while down_factors < failed || up_factors_left > 0 {
        if up_factors_left > 0 && (product >= 1.0 || down_factors == failed) {
            product *= up;
            up_factors_left -= 1;
        } else {
            product *= f64::from(hosts - down_factors) / f64::from(down_factors + 1) * down;
            down_factors += 1;
        }
    }
    product
}

/// Formats a probability as a percentage or, below 0.1%, as "1 in N" with two significant digits.
pub fn chance(chance: f64) -> String {
    match chance {
        c if c <= 0.0 => "0".to_owned(),
        c if c >= 0.001 => format!("{}%", headroom_model::units::significant(100.0 * c)),
        c if c > 1e-15 => {
            let one_in = 1.0 / c;
            // The place value of the second digit. For example, 48,630 has a step of 1,000.
            let rounding_step = libm::pow(10.0, (libm::floor(libm::log10(one_in)) - 1.0).max(0.0));
            let rounded = libm::floor(one_in / rounding_step + 0.5) * rounding_step;
            format!("1 in {}", headroom_model::units::count(rounded as u64))
        }
        _ => "less than 1 in 1,000,000,000,000,000".to_owned(),
    }
}
