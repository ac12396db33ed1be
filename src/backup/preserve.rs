//! Preserves previously injected backup configuration when a database is updated.
//!
//! Injected fields keep their old values, even if the defaults have changed since. If they conflict
//! with the user's new spec, the operator would reject the entire database. In that case removed
//! fields are not restored, and fields that are still present cause a warning.

use serde_json::Value;

use super::context::InjectionContext;
use super::defaults::OPT_OUT;
use super::dialect::Dialect;
use super::injection::{BackupSkip, BackupSkipReason, Injection};
use super::merge::{self, ANNOTATION};
use super::{patch_injection, schema_violations};
use crate::object::{Field, Object};
use crate::request::Request;

/// Restores injected fields that an update would remove, or returns why it cannot. Returns `None`
/// if nothing is removed and nothing conflicts.
pub(super) fn preserve_injected(
    request: &Request,
    object: &Object,
    dialect: &Dialect,
    context: &InjectionContext<'_>,
) -> Option<Injection> {
    let old = request.old_object.as_ref()?;
    let annotation = old.annotation(ANNOTATION)?;
    let injected = merge::injected_pointers(annotation);
    let user_only = merge::without(object.value(), &injected);
    let mut removed = merge::removed_fields(&injected, old.value(), object.value());
    if removed.is_empty() {
        let conflict = injected_conflict(dialect, &user_only, object.value())?;
        let injected: Vec<String> = injected
            .iter()
            .map(|pointer| dotted_path(pointer))
            .collect();
        let message = format!(
            "{conflict}; change or remove the previously injected fields: {}",
            injected.join(", ")
        );
        return Some(skip_with_warning(BackupSkipReason::Incomplete, message));
    }
    let violation = match context.schema {
        Some(schema) => schema_violations(schema, &removed).into_iter().next(),
        None => Some("the CRD schema is unavailable".to_owned()),
    };
    if let Some(violation) = violation {
        let message = format!("{violation}; previously injected fields are not restored");
        return Some(skip_with_warning(BackupSkipReason::Unknown, message));
    }
    let restored = removed.iter().map(|(path, _)| path.join("."));
    let warnings = restored.map(|path| format!("{path}: restored the previously injected value; to remove it, set the annotation {OPT_OUT}: ignore"));
    let warnings = warnings.collect();
    removed.add(
        &["metadata", "annotations", ANNOTATION],
        Value::from(annotation),
    );
    let restored = patch_injection(removed, object, warnings, None);
    let after = restored.applied(object);
    match after.and_then(|after| injected_conflict(dialect, &user_only, &after)) {
        Some(conflict) => {
            let message = format!("{conflict}; previously injected fields are not restored");
            Some(skip_with_warning(BackupSkipReason::Incomplete, message))
        }
        None => Some(restored),
    }
}

fn skip_with_warning(reason: BackupSkipReason, message: String) -> Injection {
    Injection::skipped(BackupSkip::new(reason, message), Vec::new())
}

/// Converts a JSON pointer to a dotted field path for messages.
fn dotted_path(pointer: &str) -> String {
    pointer.trim_start_matches('/').replace('/', ".")
}

/// Returns a conflict that the operator rejects in `merged`, provided that it accepts `user_only`,
/// the object without the injected fields.
fn injected_conflict(dialect: &Dialect, user_only: &Value, merged: &Value) -> Option<String> {
    let find_conflict =
        |object: &Value| (dialect.find_conflict)(&Field::at("", object).get("spec"));
    let conflict = find_conflict(merged).filter(|_| find_conflict(user_only).is_none())?;
    Some(format!("{conflict}, which the operator rejects"))
}
