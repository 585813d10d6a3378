//! Growth chart with one bar per month. Bars above the capacity line show how many more VMs fit,
//! and bars below it show the excess.
//!
//! Bar heights are relative to the last month that is Safe or Tight, or to the first that is ruled
//! out. Any other month before that one is unconfirmed, and shows no number of VMs.

use headroom_analysis::advice::Growth;

use super::drawing::{Row, Shape, Tone, legend, scale_to_axis};
use super::{AXIS_LENGTH, Drawing, Tick, count_ticks, plot};

/// The share of a month's width that its bar fills.
const BAR_WIDTH_SHARE: f64 = 0.8;
/// In pixels.
const MIN_BAR_HEIGHT: f64 = 3.0;

/// The free capacity in one month of the forecast.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MonthCapacity {
    /// Every check passes, with capacity for at least this many more of the same mix.
    Left(u64),
    /// The month is neither Safe or Tight, nor ruled out.
    Undecided,
    /// The month is ruled out. The value counts the VMs added since the first such month, inclusive.
    Beyond(u64),
}

impl MonthCapacity {
    /// The state of one month of the forecast.
    fn for_month(growth: &Growth, month: u32) -> MonthCapacity {
        let vms = growth.vms_in(month);
        match (growth.last_safe_month(), growth.end()) {
            (Some((last, _)), _) if month <= last => {
                MonthCapacity::Left(growth.vms_in(last).saturating_sub(vms))
            }
            (_, Some(end)) if month >= end => {
                MonthCapacity::Beyond(vms.saturating_sub(growth.vms_in(end).saturating_sub(1)))
            }
            _ => MonthCapacity::Undecided,
        }
    }
}

/// Builds the chart without a title. Returns `None` if not even the existing VMs fit.
pub(crate) fn runway(
    growth: &Growth,
    tooltip: impl Fn(u32, MonthCapacity) -> String,
) -> Option<Drawing> {
    let last_fitting = growth.months.below.as_ref()?.number;
    // Show a sixth more months than the growth can take, and at least one, within the forecast.
    let last_month =
        growth.end().map_or(last_fitting, |end| (end + end / 6 + 1).min(growth.most.max(end)));
    let months: Vec<(u32, MonthCapacity)> =
        (0..=last_month).map(|month| (month, MonthCapacity::for_month(growth, month))).collect();
    let max_over_months =
        |value: fn(MonthCapacity) -> u64| months.iter().map(|(_, capacity)| value(*capacity)).max();
    let max_headroom =
        max_over_months(|capacity| if let MonthCapacity::Left(vms) = capacity { vms } else { 0 })?;
    let max_headroom = max_headroom.max(1);
    let max_excess =
        max_over_months(
            |capacity| {
                if let MonthCapacity::Beyond(vms) = capacity { vms } else { 0 }
            },
        )?;
    // The y-axis runs from the largest excess at the bottom to the largest headroom at the top.
    let y_span = (max_headroom + max_excess) as f64;
    let to_y = |vms: f64| scale_to_axis(max_excess as f64 + vms, y_span);
    let y_ticks = count_ticks(max_headroom.min(u64::from(u32::MAX)) as u32).into_iter();
    // These ticks span the whole axis. Compress them into the part above the capacity line.
    let y_ticks =
        y_ticks.map(|tick| Tick { at: to_y(tick.at / AXIS_LENGTH * max_headroom as f64), ..tick });
    let month_width = AXIS_LENGTH / months.len() as f64;
    // Center each tick under its month's bar.
    let x_ticks = count_ticks(last_month).into_iter().map(|tick| Tick {
        at: tick.at / AXIS_LENGTH * (AXIS_LENGTH - month_width) + month_width / 2.0,
        label: match tick.label.as_str() {
            "0" => "now".to_owned(),
            _ => tick.label,
        },
    });
    let x_ticks: Vec<Tick> = x_ticks.collect();
    let mut area = plot::area(
        "Additional VMs of the current mix that fit, by month",
        &x_ticks,
        &y_ticks.collect::<Vec<_>>(),
    );
    let limit_y = plot::y_pixels(to_y(0.0));
    for (month, capacity) in &months {
        let (tone, vms) = match capacity {
            MonthCapacity::Left(vms) => (Tone::Good, *vms as f64),
            MonthCapacity::Undecided => (Tone::Open, 0.0),
            MonthCapacity::Beyond(vms) => (Tone::Bad, -(*vms as f64)),
        };
        let end = plot::y_pixels(to_y(vms));
        let height = (end - limit_y).abs().max(MIN_BAR_HEIGHT);
        let bar = Shape::Area {
            x: month_width * (f64::from(*month) + (1.0 - BAR_WIDTH_SHARE) / 2.0),
            width: month_width * BAR_WIDTH_SHARE,
            y: if vms < 0.0 { limit_y } else { limit_y - height },
            height,
        };
        area.draw_with_tooltip(tone, bar, tooltip(*month, *capacity));
    }
    let line = vec![(0.0, limit_y), (AXIS_LENGTH, limit_y)];
    area.draw(Tone::Limit, Shape::Lines(vec![line]));
    let legend_entries = [
        (Tone::Good, "additional VMs that fit"),
        (Tone::Open, "unconfirmed"),
        (Tone::Bad, "ruled out"),
    ];
    let is_used = |(tone, _): &(Tone, &str)| area.marks.iter().any(|mark| mark.tone == *tone);
    Some(Drawing {
        legend: legend(legend_entries.into_iter().filter(is_used)),
        rows: vec![area, Row::axis(&x_ticks)],
        ..Drawing::default()
    })
}

#[cfg(test)]
mod tests {
    use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
    use headroom_model::settings::Effort;
    use headroom_model::units::{Memory, Percent};

    use super::super::drawing::Mark;
    use super::*;

    /// The forecast for 64 GiB hosts and 8 GiB VMs at 25% growth per month.
    fn forecast(hosts: u32, vms: u32) -> Growth {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.hosts
            .push(HostGroup { count: hosts, ..HostGroup::new("h", Memory::from_gib(64), 64) });
        plan.vms.push(VmGroup { count: vms, ..VmGroup::new("vm", Memory::from_gib(8), 1) });
        plan.growth_per_month = Some(Percent::new(25));
        headroom_analysis::advice::growth(&plan, Effort::THOROUGH).unwrap()
    }

    /// The (tone, top, bottom) of each bar, in pixels.
    fn bars(growth: &Growth) -> Vec<(Tone, f64, f64)> {
        let drawing = runway(growth, |month, _| month.to_string()).unwrap();
        let bar = |mark: &Mark| match mark.shape {
            Shape::Area { y, height, .. } => Some((mark.tone, y, y + height)),
            _ => None,
        };
        drawing.rows[0].marks.iter().filter_map(bar).collect()
    }

    #[test]
    fn bars_shrink_to_the_limit_and_then_extend_below_it() {
        let growth = forecast(3, 4);
        let bars = bars(&growth);
        let last = growth.last_safe_month().unwrap().0 as usize;
        let first_full = growth.end().unwrap() as usize;
        let limit_y = bars[0].2;
        for (month, (tone, top, bottom)) in bars.iter().enumerate() {
            let (expected, edge) = match month {
                month if month <= last => (Tone::Good, bottom),
                month if month >= first_full => (Tone::Bad, top),
                _ => (Tone::Open, bottom),
            };
            assert_eq!(*tone, expected, "month {month}");
            assert!((edge - limit_y).abs() < 1e-6, "month {month}: {edge}, {limit_y}");
        }
        assert!(bars.len() > first_full, "the first full month is shown");
        // Pixels count from the top, so a shorter bar has a larger `top`.
        let tops = bars[..=last].windows(2);
        assert!(tops.into_iter().all(|pair| pair[0].1 <= pair[1].1), "{bars:?}");
    }

    #[test]
    fn a_cluster_that_is_not_safe_has_no_month_with_more_vms() {
        let mut growth = forecast(3, 4);
        growth.verified = None;
        let bars = bars(&growth);
        assert!(!bars.is_empty() && bars.iter().all(|(tone, ..)| *tone != Tone::Good), "{bars:?}");
    }

    #[test]
    fn hosts_that_do_not_suffice_now_have_no_runway() {
        assert_eq!(runway(&forecast(2, 40), |_, _| String::new()), None);
    }
}
