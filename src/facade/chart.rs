//! Chart geometry.

pub use headroom_text::chart::{
    AXIS_LENGTH, Drawing, Logarithmic, Tick, count_ticks, format_position, memory_ticks, time_ticks,
};

#[doc(hidden)]
pub use self::navigation as reading;
#[doc(hidden)]
pub use headroom_text::chart::{AXIS_LENGTH as FULL, format_position as at};

/// Timeline chart: bars in lanes over a time axis that starts at zero.
pub mod bars {
    pub use headroom_text::chart::bars::{Bars, Span};

    #[doc(hidden)]
    pub use crate::compat::chart::bars::*;
}

/// Grid chart: rows of labeled cells, one column for each number.
pub mod cells {
    pub use headroom_text::chart::cells::{Cell, cells, headers};

    #[doc(hidden)]
    pub use headroom_text::chart::cells::headers as heads;
}

/// Plots the total time and downtime of a live migration over memory size, with one line per link
/// speed.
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

/// Growth chart with one bar per month.
pub mod runway {
    pub use headroom_text::chart::runway::{MonthCapacity, runway};

    #[doc(hidden)]
    pub use headroom_text::chart::runway::MonthCapacity as Room;
}

/// A renderer-independent chart, made of rows of marks between a name and a value.
pub mod drawing {
    pub use headroom_text::chart::drawing::{
        BAR_HEIGHT, Drawing, MIN_WIDTH, Mark, ROW_GAP, Row, Shape, Tone, legend, path,
        scale_to_axis,
    };

    #[doc(hidden)]
    pub use headroom_text::chart::drawing::{
        BAR_HEIGHT as BAR, MIN_WIDTH as LEAST, ROW_GAP as GAP, scale_to_axis as part,
    };
}

/// Keyboard and pointer navigation between the marks of a chart.
pub mod navigation {
    pub use headroom_text::chart::navigation::{Direction, MarkPosition};

    #[doc(hidden)]
    pub use headroom_text::chart::navigation::MarkPosition as Place;
}
