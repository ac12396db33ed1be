//! Preserves previously injected backup configuration when a database is updated.
//!
//! Injected fields keep their old values, even if the defaults have changed since. If they conflict
//! with the user's new spec, the operator would reject the entire database. In that case removed
//! fields are not restored, and fields that are still present cause a warning.

use serde_json::Value;

use super::defaults::OPT_OUT;
use super::dialect::Dialect;
use super::injection::{Injection, Left, Why};
use super::known::Known;
use super::merge::{self, ANNOTATION};
use super::{misfits, patched};
use crate::object::{Field, Object};
use crate::request::Request;

/// Restores injected fields that an update would remove, or returns why it cannot. Returns `None`
/// if nothing is removed and nothing conflicts.
pub(super) fn keep(
    request: &Request,
    object: &Object,
    dialect: &Dialect,
    known: &Known<'_>,
) -> Option<Injection> {
    let old = request.old_object.as_ref()?;
    let note = old.annotation(ANNOTATION)?;
    let ours = merge::noted(note);
    let own = merge::without(object.value(), &ours);
    let mut lost = merge::lost(&ours, old.value(), object.value());
    if lost.is_empty() {
        let why = refusal(dialect, &own, object.value())?;
        let ours: Vec<String> = ours.iter().map(|pointer| dotted(pointer)).collect();
        let message = format!(
            "{why}; change or remove the previously injected fields: {}",
            ours.join(", ")
        );
        return Some(told(Why::Incomplete, message));
    }
    let misfit = match known.schema {
        Some(schema) => misfits(schema, &lost).into_iter().next(),
        None => Some("the CRD schema is unavailable".to_owned()),
    };
    if let Some(misfit) = misfit {
        let message = format!("{misfit}; previously injected fields are not restored");
        return Some(told(Why::Unknown, message));
    }
    let kept = lost.iter().map(|(path, _)| path.join("."));
    let warnings = kept.map(|path| format!("{path}: restored the previously injected value; to remove it, set the annotation {OPT_OUT}: ignore"));
    let warnings = warnings.collect();
    lost.add(&["metadata", "annotations", ANNOTATION], Value::from(note));
    let kept = patched(lost, object, warnings, None);
    let after = kept.applied(object);
    match after.and_then(|after| refusal(dialect, &own, &after)) {
        Some(why) => {
            let message = format!("{why}; previously injected fields are not restored");
            Some(told(Why::Incomplete, message))
        }
        None => Some(kept),
    }
}

fn told(why: Why, message: String) -> Injection {
    Injection::left(Left::new(why, message), Vec::new())
}

/// Converts a JSON pointer to a dotted field path for messages.
fn dotted(pointer: &str) -> String {
    pointer.trim_start_matches('/').replace('/', ".")
}

/// Returns a conflict that the operator rejects in `merged`, provided that it accepts `user_only`,
/// the object without the injected fields.
fn refusal(dialect: &Dialect, own: &Value, whole: &Value) -> Option<String> {
    let clash = |object: &Value| (dialect.clashes)(&Field::at("", object).get("spec"));
    let found = clash(whole).filter(|_| clash(own).is_none())?;
    Some(format!("{found}, which the operator rejects"))
}
