//! The variables that a Flux Kustomization substitutes after its build.

use std::collections::BTreeMap;

use serde_json::Value;

use super::deployers::{RENDER_IT, UNKNOWN_VARIABLE};
use super::envsubst::{self, Variable};
use super::flux_settings::{Data, is_setting, name_of, references};
use super::recognize::is_chaos_or_policy;
use super::unrendered::Problem;
use crate::base::object::Object;
use crate::base::yaml;
use crate::gate::is_deployer;

/// Label or annotation with which an object turns substitution off.
const SUBSTITUTE: &str = "kustomize.toolkit.fluxcd.io/substitute";

pub(super) struct Variables {
    values: BTreeMap<String, String>,
    /// Those that precede a source which is not in the repository, and could be replaced by it.
    uncertain: BTreeMap<String, String>,
    /// The last such source.
    missing_source: Option<String>,
}

impl Variables {
    /// Takes the data for each reference of a deployer. Returns `None` if Flux would substitute nothing.
    pub(super) fn of(deployer: &Object, data: Vec<Data>) -> Option<Self> {
        let post_build = &deployer.value()["spec"]["postBuild"];
        let mut values = BTreeMap::new();
        let mut uncertain = BTreeMap::new();
        let mut missing_source = None;
        for (reference, data) in references(deployer).zip(data) {
            if let Some(data) = data {
                values.extend(data);
            } else {
                uncertain.append(&mut values);
                missing_source = Some(name_of(reference));
            }
        }
        for (name, value) in post_build["substitute"].as_object().into_iter().flatten() {
            let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            values.insert(name.clone(), text);
        }
        for value in values.values_mut().chain(uncertain.values_mut()) {
            value.retain(|letter| letter != '\n');
        }
        let is_active = !values.is_empty()
            || missing_source.is_some()
            || post_build["substituteStrategy"] == "Always";
        is_active.then_some(Self { values, uncertain, missing_source })
    }

    /// Substitutes the variables in `value`, which is the content of `object`. Chaos needs a certain
    /// value for each. Any other object gets what the repository has, and keeps the rest as text.
    pub(super) fn substitute(&self, object: &Object, value: &mut Value) -> Result<(), Problem> {
        if [object.label(SUBSTITUTE), object.annotation(SUBSTITUTE)].contains(&Some("disabled")) {
            return Ok(());
        }
        let is_chaos = is_chaos_or_policy(object);
        let certain = |name: &str| match (self.values.get(name), &self.missing_source) {
            (Some(value), _) => Variable::Set(value),
            (None, Some(_)) => Variable::Unknown,
            (None, None) => Variable::Unset,
        };
        let likely = |name: &str| {
            let found = self.values.get(name).or(self.uncertain.get(name));
            found.map_or(Variable::Unset, |value| Variable::Set(value))
        };
        let mut unknown = Vec::new();
        replace(value, &mut |text| {
            unknown.extend(envsubst::expand(text, &certain).unknown);
            envsubst::expand(text, &likely).text
        });
        let Some(variable) = unknown.first() else {
            return Ok(());
        };
        if is_chaos {
            return Err(self.problem(variable, object));
        }
        if is_deployer(object) || is_setting(object) {
            let mark =
                serde_json::json!({"metadata": {"annotations": {UNKNOWN_VARIABLE: variable}}});
            json_patch::merge(value, &mark);
        }
        Ok(())
    }

    fn problem(&self, variable: &str, object: &Object) -> Problem {
        let object = object.reference();
        let name = variable.strip_prefix("${").and_then(|rest| rest.strip_suffix('}'));
        let is_name =
            |name: &str| name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_');
        if !name.is_some_and(is_name) {
            return Problem::new(
                format!("firebreak cannot expand {variable} in {object}"),
                RENDER_IT,
            );
        }
        let cause = format!("the variable {variable} in {object} is unknown");
        match &self.missing_source {
            Some(source) => Problem::new(
                format!("{cause}, because the repository has no readable {source}"),
                "add that, or set the variable in spec.postBuild.substitute",
            ),
            None => Problem::new(
                cause,
                "set it in spec.postBuild.substitute, or write `$${` if it is not Flux's",
            ),
        }
    }
}

/// Expands the keys and strings of a value. Flux expands the object's YAML, in which a string has
/// quotes only if it needs them, so `"${count}"` can become a number.
fn replace(value: &mut Value, expand: &mut dyn FnMut(&str) -> String) {
    match value {
        Value::String(text) if text.contains('$') => {
            let expanded = expand(text);
            let parsed = needs_no_quotes(text).then(|| parse_scalar(&expanded)).flatten();
            *value = parsed.unwrap_or(Value::String(expanded));
        }
        Value::Array(items) => {
            for item in items {
                replace(item, expand);
            }
        }
        Value::Object(fields) => {
            for (key, mut field) in std::mem::take(fields) {
                replace(&mut field, expand);
                fields.insert(expand(&key), field);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn needs_no_quotes(text: &str) -> bool {
    !text.starts_with(|letter| " #,[]{}&*!|>'\"%@`".contains(letter))
        && !["- ", "? ", "---", "..."].iter().any(|start| text.starts_with(start))
        && !["\n", "\t", ": ", " #"].iter().any(|part| text.contains(part))
        && !text.ends_with([' ', ':'])
}

fn parse_scalar(text: &str) -> Option<Value> {
    let documents = yaml::read(&format!("value: {text}"), yaml::MAX_DOCUMENT_BYTES);
    let mut document = documents.into_iter().next()?.ok()?.value;
    document.get_mut("value").map(Value::take)
}
