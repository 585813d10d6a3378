//! Line icons. They are decorative, so adjacent text or a label must state their meaning.

use yew::prelude::*;

/// An icon on a grid of 24 by 24.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Icon {
    Add,
    Chevron,
    Clusters,
    Copy,
    Dropdown,
    Gauge,
    Help,
    Home,
    Info,
    Layers,
    Link,
    Lock,
    Migrate,
    Redo,
    Report,
    Search,
    Servers,
    Share,
    Shield,
    Undo,
    Upload,
}

const SHIELD: &str = "M12 3 4.5 6v6c0 4.5 3 7.5 7.5 9 4.5-1.5 7.5-4.5 7.5-9V6z";

impl Icon {
    /// The icon as SVG, in the color of the text.
    pub fn html(self) -> Html {
        let path = self.path();
        html! { <svg class="i" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg> }
    }

    fn path(self) -> &'static str {
        match self {
            Icon::Add => "M12 5v14M5 12h14",
            Icon::Chevron => "m9 6 6 6-6 6",
            Icon::Clusters => "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z",
            Icon::Copy => "M9 9h11v11H9zM5 15H4V4h11v1",
            Icon::Dropdown => "m6 9 6 6 6-6",
            Icon::Gauge => "M3.5 18a10 10 0 1 1 17 0M12 14l4-5",
            Icon::Help => {
                "M12 2.5a9.5 9.5 0 1 0 0 19 9.5 9.5 0 0 0 0-19zM9 9.5a3 3 0 1 1 3 3v1M12 17v.1"
            }
            Icon::Home => "M4 11l8-7 8 7v9h-5v-6H9v6H4z",
            Icon::Info => "M12 2.5a9.5 9.5 0 1 0 0 19 9.5 9.5 0 0 0 0-19zM12 11v5M12 8v.1",
            Icon::Layers => "m12 3 9 5-9 5-9-5zM3 12.5l9 5 9-5M3 17l9 5 9-5",
            Icon::Link => {
                "M10 14a4 4 0 0 0 6 0l3-3a4 4 0 0 0-6-6l-1 1M14 10a4 4 0 0 0-6 0l-3 3a4 4 0 0 0 6 6l1-1"
            }
            Icon::Lock => "M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4",
            Icon::Migrate => "M4 8h15l-4-4M20 16H5l4 4",
            Icon::Redo => "m15 14 5-5-5-5M20 9H9.5a5.5 5.5 0 0 0 0 11H13",
            Icon::Report => "M6 3h8l5 5v13H6zM14 3v5h5M9.5 13h6M9.5 17h6",
            Icon::Search => "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16 16l5 5",
            Icon::Servers => "M3 4h18v7H3zM3 13h18v7H3zM7 7.5h.1M7 16.5h.1",
            Icon::Share => "M12 15V3M8 7l4-4 4 4M5 12v8h14v-8",
            Icon::Shield => SHIELD,
            Icon::Undo => "M9 14 4 9l5-5M4 9h10.5a5.5 5.5 0 0 1 0 11H11",
            Icon::Upload => "M12 16V5M8 9l4-4 4 4M4 16v4h16v-4",
        }
    }
}
