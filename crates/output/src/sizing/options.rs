//! The JSON form of a sizing request, which the JavaScript module takes.

use headroom_analysis::sizing::{HostModel, Request, Totals};
use headroom_document::document;
use headroom_model::base::problem::Problem;
use headroom_model::model::Platform;
use headroom_model::units::{Memory, Money};
use serde::Deserialize;

use crate::form::Fields;

const OPTIONS: &str = "SizingOptions";

/// The yearly price of a licensed core on one platform.
#[derive(Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct SizingCorePrice {
    platform: String,
    price: f64,
}

/// Reads a request from the JSON of the type `SizingOptions`.
///
/// # Errors
///
/// Fails on unknown fields or platforms, on values that are out of range, and on growth without years.
pub fn request(json: &str) -> Result<Request, Problem> {
    let (mut fields, mut request) = (Fields::parse(OPTIONS, json)?, Request::default());
    for values in fields.take::<Vec<_>>("hosts")? {
        let (mut fields, mut host) =
            (Fields { type_name: "SizingHost", values }, HostModel::new(Memory::ZERO, 0));
        fields.take_inputs(&mut host.details)?;
        request.hosts.push(fields.finish(host)?);
    }
    finish(fields, request)
}

/// Reads a request for given hosts. Its JSON is that of `SizingOptions`, with the clock, the drives and the GPUs
/// of a `SizingHost` in place of `hosts`. An empty text and `null` select the defaults.
///
/// # Errors
///
/// The same as for [`request`].
pub fn onto_request(json: &str) -> Result<Request, Problem> {
    let json = if ["", "null"].contains(&json) { "{}" } else { json };
    let (mut fields, mut request) = (Fields::parse(OPTIONS, json)?, Request::default());
    if fields.values.contains_key("hosts") {
        return Err(fields.unreadable("the target replaces hosts"));
    }
    fields.take_inputs(&mut request.given_hosts)?;
    finish(fields, request)
}

/// Reads everything but the hosts.
fn finish(mut fields: Fields, mut request: Request) -> Result<Request, Problem> {
    let has = |name| fields.values.get(name).is_some_and(|value| !value.is_null());
    if has("growthPercent") != has("years") {
        return Err(fields.unreadable("growthPercent and years are required together"));
    }
    if let Some(values) = fields.take("totals")? {
        let fields = Fields { type_name: "SizingTotals", values };
        request.totals = Some(fields.finish(Totals::new(0, 0, Memory::ZERO))?);
    }
    for entry in fields.take::<Option<Vec<SizingCorePrice>>>("corePrices")?.unwrap_or_default() {
        let platform = Platform::from_key(&entry.platform)
            .map_or_else(|| document::platform(&entry.platform), |facts| Ok(facts.id))?;
        let price = Money::from_amount(entry.price)
            .ok_or_else(|| fields.unreadable("a price is out of range"))?;
        request.core_prices.push((platform, price));
    }
    fields.finish(request)
}

/// The schemas of the options and of their parts, by name.
#[cfg(feature = "schema")]
pub(crate) fn option_schemas() -> [(&'static str, serde_json::Value); 3] {
    use crate::form::{add_to_schema, schema};
    use serde_json::json;

    let mut host = schema::<HostModel>("A host model.", false);
    add_to_schema::<headroom_analysis::sizing::HostDetails>(&mut host, false);
    let mut options = schema::<Request>("What the new cluster must provide.", false);
    options["required"] = json!(["hosts"]);
    let properties = &mut options["properties"];
    properties["hosts"] = json!({
        "description": "The host models to compare.",
        "type": "array", "items": {"$ref": "#/$defs/SizingHost"},
    });
    properties["totals"] = json!({
        "description": "VMs known only by their totals. Pass an empty array of plans to size only these.",
        "anyOf": [{"$ref": "#/$defs/SizingTotals"}, {"type": "null"}],
    });
    properties["corePrices"] =
        json!({"type": "array", "items": {"$ref": "#/$defs/SizingCorePrice"}});
    let totals = schema::<Totals>("The sums over a set of VMs.", false);
    [(OPTIONS, options), ("SizingHost", host), ("SizingTotals", totals)]
}
