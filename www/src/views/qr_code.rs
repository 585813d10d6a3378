//! Renders the plan's link as a QR code.

use headroom_model::model::Plan;
use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use crate::browser::{address, worker};
use crate::kit::placeholder;
use crate::requests::proposal_link::ToSharedLink;
use crate::shared::{Shared, ShownPlan};

/// The QR code of a longer link is too dense to scan from paper.
const MAX_LINK_LENGTH: usize = 1_200;

/// The content of the link in addition to the plan.
#[derive(Properties, PartialEq)]
pub struct LinkQrCodeProps {
    /// The proposed plan, if a change is being previewed.
    pub proposed: Option<Shared<Plan>>,
}

/// Renders the anonymized link as a QR code, or nothing if the link is too long or has no site.
#[component]
pub fn LinkQrCode(props: &LinkQrCodeProps) -> Html {
    let plan = use_context::<ShownPlan>();
    let link = use_state(String::new);
    {
        let link = link.setter();
        use_effect_with((plan, props.proposed.clone()), move |(plan, proposed)| {
            let plan = plan.as_ref().map(|plan| &plan.0);
            let request = ToSharedLink { with_names: false, proposed: proposed.clone() };
            worker::send(request, plan, move |text| {
                let base = Some(address::shared_base()).filter(|base| !base.is_empty());
                link.set(
                    base.zip(text).map(|(base, text)| format!("{base}#{text}")).unwrap_or_default(),
                );
            });
        });
    }
    let code = (!link.is_empty() && link.len() <= MAX_LINK_LENGTH)
        .then(|| QrCode::encode_text(&link, QrCodeEcc::Low).ok())
        .flatten();
    let Some(code) = code else {
        return placeholder();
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
