//! Writes a cutting-planes proof of infeasibility for VeriPB.
//!
//! Each VM has a weight, called its *points* (see [`super::certificate`]). One proof line per host
//! bounds the points on that host. The last line adds these bounds to the required VM counts, which
//! gives a contradiction.
//!
//! A host's line is a weighted sum of its inequalities (*rows*). A row that counts large VMs is a
//! mixed-integer rounding cut (VeriPB's `m`) of the capacity inequality. With parameter q and
//! capacity C, the coefficient of a VM of size s is ⌊(q+1)·s / C⌋, or q·s / C if that division is
//! exact. The coefficients are then weakened to the points of each VM, and the sum is divided by
//! the value of one point. If a bound came from an exhaustive search of a host's packings,
//! [`super::branch_and_bound`] writes that search as a proof.
//!
//! Invariant: every line follows from the formula and earlier lines, so the checker need not trust
//! the solver.

use std::fmt::Write;

use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::prices::{BoundReason, Row};

use super::bits::HostEncoding;
use super::branch_and_bound;
use super::certificate::{Certificate, certificate};
use super::formula::Formula;

/// The step budget of all searches. A longer proof would be too large to check.
const MAX_STEPS: u32 = 400_000;

/// The infeasibility proof for a formula, in VeriPB's format. `None` if the result came from a
/// search over entire placements, which has no such proof, or if a host's bound cannot be derived
/// within the step budget.
pub fn derivation(formula: &Formula, reason: &Reason) -> Option<String> {
    let certificate = certificate(formula, reason)?;
    let mut text = format!("pseudo-Boolean proof version 3.0\nf {};\n", formula.inequalities());
    let mut sum = String::new();
    let mut steps_left = MAX_STEPS;
    let mut used_shared: Vec<u32> = Vec::new();
    for (host_index, (encoding, bound)) in formula.hosts.iter().zip(&certificate.bounds).enumerate()
    {
        if let Some(inequality) = shared_inequality(formula, reason, encoding) {
            if !used_shared.contains(&inequality) {
                used_shared.push(inequality);
                push_term(&mut sum, &inequality.to_string());
            }
            continue;
        }
        let mut host_sum = match &bound.reason {
            _ if !fits_any_points(encoding, &certificate) => String::new(),
            BoundReason::Rows(rows) => sum_of_rows(formula, encoding, &certificate, rows)?,
            BoundReason::Search => {
                let name = format!("@s{host_index}");
                let lines = branch_and_bound::prove_bound(
                    formula,
                    encoding,
                    &certificate,
                    bound.max_points,
                    &name,
                    &mut steps_left,
                )?;
                text += &lines;
                name
            }
        };
        exclude_oversized(formula, encoding, &certificate, &mut text, &mut host_sum);
        if !host_sum.is_empty() {
            let _ = writeln!(text, "@h{host_index} pol {host_sum};");
            push_term(&mut sum, &format!("@h{host_index}"));
        }
    }
    // Add the count inequality of each kind, which has number `index + 1`, weighted by its points.
    for (index, points) in certificate.points.iter().enumerate() {
        match points {
            0 => {}
            1 => push_term(&mut sum, &(index + 1).to_string()),
            _ => push_term(&mut sum, &format!("{} {points} *", index + 1)),
        }
    }
    let _ = writeln!(
        text,
        "pol {sum};\noutput NONE;\nconclusion UNSAT : -1;\nend pseudo-Boolean proof;"
    );
    Some(text)
}

/// The inequality that limits this host's fault domain or site to one member of the oversized group.
fn shared_inequality(formula: &Formula, reason: &Reason, encoding: &HostEncoding) -> Option<u32> {
    let Reason::Exclusion { group, .. } = reason else {
        return None;
    };
    formula.shared_inequality(*group, encoding.host)
}

/// Whether any single VM with points fits on a host.
fn fits_any_points(encoding: &HostEncoding, certificate: &Certificate) -> bool {
    let mut bits = encoding.bits.iter();
    bits.any(|bit| bit.fits && certificate.points[bit.kind] > 0)
}

/// The weighted sum of rows that bounds the points on a host, as an argument for VeriPB's `pol`
/// rule. It is in reverse Polish notation, where `m` is a rounding cut and `d` is a division.
fn sum_of_rows(
    formula: &Formula,
    encoding: &HostEncoding,
    certificate: &Certificate,
    rows: &[(Row, i128)],
) -> Option<String> {
    let denominators = rows.iter().map(|(row, _)| match row {
        Row::Count(_, q) => i128::from(q + 1),
        _ => 1,
    });
    // Scaling by the common denominator makes the coefficients of all cuts integers.
    let scale = denominators.fold(1, least_common_multiple);
    let mut terms = Vec::new();
    let mut coefficients = vec![0i128; encoding.bits.len()];
    for (row, row_multiplier) in rows {
        let inequality = match row {
            Row::Count(dimension, _) => encoding.row(Row::Room(*dimension)),
            row => encoding.row(*row),
        };
        // An inequality without terms is not written.
        let Some(inequality) = inequality else {
            continue;
        };
        let (cut, multiplier) = match row {
            Row::Count(dimension, q) => {
                let capacity = i128::from(encoding.capacity[*dimension]);
                let cut = Cut::new(capacity, i128::from(*q));
                (Some(cut), row_multiplier * capacity * (scale / i128::from(q + 1)))
            }
            _ => (None, row_multiplier * scale),
        };
        if multiplier == 0 {
            continue;
        }
        for (coefficient, bit) in coefficients.iter_mut().zip(&encoding.bits) {
            let weight = formula.weight(*row, bit.kind) * bit.vm_count;
            *coefficient += multiplier * cut.map_or(weight, |cut| cut.coefficient(weight));
        }
        let term = cut.map_or(inequality.to_string(), |cut| {
            format!("{inequality} {} * {} m", cut.multiplier, cut.divisor)
        });
        terms.push((term, multiplier));
    }
    let point_scale = scale * certificate.point_scale;
    // Weaken each coefficient to the bit's points by adding a multiple of the axiom `x >= 0`.
    for (coefficient, bit) in coefficients.iter().zip(&encoding.bits) {
        let points = if bit.fits { certificate.points[bit.kind] * bit.vm_count } else { 0 };
        match coefficient - point_scale * points {
            0 => {}
            // The rows give a VM fewer points than claimed, so there is no proof.
            ..0 => return None,
            excess => terms.push((format!("x{}", bit.number), excess)),
        }
    }
    Some(format_sum(&terms, point_scale))
}

/// Writes the sum of `(term, multiplier)` pairs divided by `divisor`, in lowest terms.
fn format_sum(terms: &[(String, i128)], divisor: i128) -> String {
    let gcd = terms
        .iter()
        .fold(divisor, |gcd, (_, multiplier)| greatest_common_divisor(gcd, *multiplier));
    let mut sum = String::new();
    for (term, multiplier) in terms {
        match multiplier / gcd {
            1 => push_term(&mut sum, term),
            multiplier => push_term(&mut sum, &format!("{term} {multiplier} *")),
        }
    }
    match divisor / gcd {
        1 => sum,
        divisor => format!("{sum} {divisor} d"),
    }
}

/// A mixed-integer rounding cut of a capacity inequality, which counts large VMs.
#[derive(Clone, Copy)]
struct Cut {
    multiplier: i128,
    divisor: i128,
    /// The remainder of the scaled right-hand side modulo `divisor`. Rounding makes each
    /// coefficient a multiple of it, less a correction that is capped at it.
    rounding_step: i128,
}

impl Cut {
    fn new(capacity: i128, q: i128) -> Cut {
        Cut { multiplier: (q + 1) * (q + 1), divisor: capacity * (q + 1) + 1, rounding_step: q + 1 }
    }

    /// The coefficient that VeriPB's `m` rule produces from `weight`.
    fn coefficient(self, weight: i128) -> i128 {
        let weight = weight * self.multiplier;
        let remainder = weight.rem_euclid(self.divisor);
        let padding = (self.divisor - remainder) % self.divisor;
        (weight + padding) / self.divisor * self.rounding_step - padding.min(self.rounding_step)
    }
}

fn greatest_common_divisor(mut a: i128, mut b: i128) -> i128 {
    while b != 0 {
        (a, b) = (b, a % b);
    }
    a
}

fn least_common_multiple(a: i128, b: i128) -> i128 {
    a / greatest_common_divisor(a, b) * b
}

/// Derives `x = 0` for each variable whose VM exceeds the host's capacity, and adds it to the
/// host's sum.
fn exclude_oversized(
    formula: &Formula,
    encoding: &HostEncoding,
    certificate: &Certificate,
    text: &mut String,
    host_sum: &mut String,
) {
    for bit in encoding.bits.iter().filter(|bit| !bit.fits) {
        let points = certificate.points[bit.kind] * bit.vm_count;
        let size = formula.kinds[bit.kind].size;
        let exceeded = encoding.rows.iter().find(|(row, _)| match row {
            Row::Room(dimension) => size[*dimension] > encoding.capacity[*dimension],
            _ => false,
        });
        if let (Some((_, inequality)), 1..) = (exceeded, points) {
            let number = bit.number;
            let _ = writeln!(text, "@u{number} rup +1 ~x{number} >= 1 : {inequality} ~;");
            push_term(host_sum, &format!("@u{number} {points} *"));
        }
    }
}

/// Appends a term to a sum in reverse Polish notation.
pub(super) fn push_term(sum: &mut String, term: &str) {
    if sum.is_empty() {
        sum.push_str(term)
    } else {
        let _ = write!(sum, " {term} +");
    }
}
