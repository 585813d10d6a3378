//! Reads a JSON object through the [table of a request's inputs](headroom_model::form), and derives its schema.

use headroom_document::document;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::form::{Form, Input, Kind};
use headroom_model::units::excerpt;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// The fields of a JSON object that were not read yet.
pub(crate) struct Fields {
    /// The object's type in TypeScript.
    pub type_name: &'static str,
    pub values: Map<String, Value>,
}

impl Fields {
    pub fn parse(type_name: &'static str, json: &str) -> Result<Fields, Problem> {
        let empty = Fields { type_name, values: Map::new() };
        let values = serde_json::from_str(json).map_err(|error| empty.unreadable(error))?;
        Ok(Fields { type_name, values })
    }

    /// Removes a field that is no input, such as a nested object. An absent one is read as `null`.
    pub fn take<T: DeserializeOwned>(&mut self, name: &str) -> Result<T, Problem> {
        let value = self.values.remove(name).unwrap_or_default();
        serde_json::from_value(value).map_err(|error| self.unreadable(format!("{name}: {error}")))
    }

    /// Removes the inputs of a request, and sets them.
    pub fn take_inputs<R: Form>(&mut self, request: &mut R) -> Result<(), Problem> {
        for input in R::INPUTS {
            let values: Vec<Value> = if input.is_list {
                self.take::<Option<_>>(input.json)?.unwrap_or_default()
            } else {
                Vec::from_iter(self.take::<Option<Value>>(input.json)?)
            };
            if values.is_empty() && input.is_required {
                return Err(self.unreadable(format!("{} is missing", input.json)));
            }
            values.iter().try_for_each(|value| self.set(input, request, value))?;
        }
        Ok(())
    }

    /// Sets the inputs of a request, and fails if any other field remains.
    pub fn finish<R: Form>(mut self, mut request: R) -> Result<R, Problem> {
        self.take_inputs(&mut request)?;
        match self.values.keys().next() {
            Some(name) => Err(self.unreadable(format!("the field “{}” is unknown", excerpt(name)))),
            None => Ok(request),
        }
    }

    fn set<R: Form>(
        &self,
        input: &Input<R>,
        request: &mut R,
        value: &Value,
    ) -> Result<(), Problem> {
        let invalid = || {
            let value = excerpt(&value.to_string());
            self.unreadable(format!("{value} is not valid for {}", input.json))
        };
        let is_whole = value.as_u64().is_some_and(|number| u32::try_from(number).is_ok());
        match (&input.kind, value) {
            (Kind::Amount { unit, .. }, _) if is_whole || !unit.is_whole_in_json => {
                let amount = value.as_f64().ok_or_else(invalid)? * unit.json_size;
                let cause = format!("The value {value} for {} is out of range.", input.json);
                input.set_amount(request, amount).map_err(|action| R::problem(cause, &action))
            }
            (Kind::Platform(_), Value::String(key)) => {
                input.read(request, key).or_else(|_| document::platform(key).map(drop))
            }
            (Kind::Keyword(..) | Kind::Text(_), Value::String(text)) => {
                input.read(request, text).map_err(|action| Problem { action, ..invalid() })
            }
            (Kind::Switch(set), Value::Bool(is_on)) => {
                if *is_on {
                    set(request);
                }
                Ok(())
            }
            _ => Err(invalid()),
        }
    }

    pub fn unreadable(&self, reason: impl std::fmt::Display) -> Problem {
        Problem::error(
            code::UNREADABLE_OPTIONS,
            Place::Text,
            format!("The input cannot be read: {reason}."),
            &format!("Use the fields and values of the type {}.", self.type_name),
        )
    }
}

/// Adds the inputs of a request to the schema of an object. With `lists_null`, that documents `null` for keywords and
/// switches too.
#[cfg(feature = "schema")]
pub(crate) fn add_to_schema<R: Form>(object: &mut Value, lists_null: bool) {
    use serde_json::json;

    for input in R::INPUTS {
        let mut schema = match input.kind {
            Kind::Amount { unit, .. } if unit.is_whole_in_json => {
                json!({"type": "integer", "minimum": 0, "maximum": u32::MAX})
            }
            Kind::Amount { .. } => json!({"type": "number"}),
            Kind::Keyword(keys, _) => {
                let keys = keys().into_iter().map(Some).chain(lists_null.then_some(None));
                json!({"type": "string", "enum": Vec::from_iter(keys)})
            }
            Kind::Platform(_) | Kind::Text(_) => json!({"type": "string"}),
            Kind::Switch(_) => json!({"type": "boolean"}),
        };
        if input.is_list {
            schema = json!({"type": "array", "items": schema, "default": []});
        } else if matches!(input.kind, Kind::Switch(_)) && !lists_null {
            schema["default"] = false.into();
        } else if !input.is_required {
            schema["type"] = json!([schema["type"], "null"]);
        } else if let Some(required) = object["required"].as_array_mut() {
            required.push(input.json.into());
        }
        if !input.description.is_empty() {
            schema["description"] = input.description.into();
        }
        object["properties"][input.json] = schema;
    }
}

/// The schema of an object with the inputs of a request.
#[cfg(feature = "schema")]
pub(crate) fn schema<R: Form>(description: &str, lists_null: bool) -> Value {
    let mut object = serde_json::json!({
        "type": "object", "description": description, "additionalProperties": false, "required": [],
    });
    add_to_schema::<R>(&mut object, lists_null);
    object
}
