//! Renders the plan's link as a QR code.

use headroom::model::Plan;
use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use crate::ask::proposal_link::ToSharedLink;
use crate::browser::{address, worker};
use crate::kit::Shared;
use crate::kit::how::About;

/// The code of a longer link is too fine to scan from paper.
const MAX_LENGTH: usize = 1_200;

/// What the link contains in addition to the plan.
#[derive(Properties, PartialEq)]
pub struct CodeProps {
    /// The proposed plan, if a change is being previewed.
    pub proposed: Option<Shared<Plan>>,
}

/// The link without names, if it is short enough.
#[component]
pub fn Code(props: &CodeProps) -> Html {
    let about = use_context::<About>();
    let link = use_state(String::new);
    {
        let link = link.setter();
        use_effect_with((about, props.proposed.clone()), move |(about, proposed)| {
            let about = about.as_ref().map(|about| &about.0);
            let request = ToSharedLink {
                with_names: false,
                proposed: proposed.clone(),
            };
            worker::ask(request, about, move |text| {
                let link_to = |text| format!("{}#{text}", address::page());
                link.set(text.map(link_to).unwrap_or_default());
            });
        });
    }
    let code = (!link.is_empty() && link.len() <= MAX_LENGTH)
        .then(|| QrCode::encode_text(&link, QrCodeEcc::Low).ok())
        .flatten();
    let Some(code) = code else {
        return Html::default();
    };
    let size = code.size();
    let dots = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
    let dots = dots.filter(|(x, y)| code.get_module(*x, *y));
    let path: String = dots.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect();
    html! {
        <figure class="link-code">
            <svg viewBox={format!("-2 -2 {0} {0}", size + 4)} role="img" aria-label="A link to this plan, without names">
                <rect x="-2" y="-2" width="100%" height="100%" /><path d={path} />
            </svg>
            <figcaption class="caption">{ "Plan link, no names" }</figcaption>
        </figure>
    }
}
