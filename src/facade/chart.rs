//! Chart geometry.

pub use headroom_text::chart::{
    Drawing, FULL, Logarithmic, Tick, at, count_ticks, memory_ticks, time_ticks,
};

/// Timeline chart: bars in lanes over a time axis that starts at zero.
pub mod bars {
    pub use headroom_text::chart::bars::{Bars, Span};

    #[doc(hidden)]
    pub use crate::compat::chart::bars::*;
}

/// Grid chart: rows of labeled cells, one column for each number.
pub mod cells {
    pub use headroom_text::chart::cells::{Cell, cells, heads};
}

/// Live migration over memory size and link speed: total time and downtime.
pub mod curves {
    pub use headroom_text::chart::curves::{Curves, SPEEDS, curves};
}

/// Step chart of how many VMs of two sizes fit together.
pub mod frontier {
    pub use headroom_text::chart::frontier::frontier;

    #[doc(hidden)]
    pub use crate::compat::chart::frontier::*;
}

/// Host load chart: one bar for each host, on a common memory scale.
pub mod hosts {
    pub use headroom_text::chart::hosts::{BarState, HostBar, HostChart, hosts, units_on};

    #[doc(hidden)]
    pub use crate::compat::chart::hosts::*;
}

/// Chart of survived failures: one bar for each number of failures.
pub mod levels {
    pub use headroom_text::chart::levels::{Survived, empty, level};

    #[doc(hidden)]
    pub use crate::compat::chart::levels::*;
}

/// Range chart: a bar for each range of times, with a dot at the median, on one logarithmic axis.
pub mod ranges {
    pub use headroom_text::chart::ranges::{Bar, ranges};
}

/// Growth chart with one bar for each month.
pub mod runway {
    pub use headroom_text::chart::runway::{Room, runway};
}

/// A renderer-independent chart, made of rows of marks between a name and a value.
pub mod drawing {
    pub use headroom_text::chart::drawing::{
        BAR, Drawing, GAP, LEAST, Mark, Row, Shape, Tone, legend, part, path,
    };
}

/// Keyboard and pointer navigation between the marks of a chart.
pub mod reading {
    pub use headroom_text::chart::reading::{Direction, Place};
}
