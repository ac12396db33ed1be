//! Notices that backups are kept for less time. The next run then deletes the older ones.

use serde_json::Value;

use super::harm::Harm;
use crate::base::changes::{self, ChangedField};
use crate::base::object::{Object, short_list};
use crate::model::inventory::{Inventory, is_about_backups};
use crate::operators::BackupTool;

/// A field of backup settings whose name, or that of its section, contains one of these says how much is kept.
const RETENTION_WORDS: [&str; 5] = ["keep", "recoverywindow", "retain", "retention", "ttl"];

/// Takes two versions of an operator's resource, store or schedule.
pub(super) fn harm(old: &Object, new: &Object, inventory: &Inventory) -> Option<Harm> {
    // The gate denies this by itself.
    if inventory.is_from_manifests() {
        return None;
    }

    let lowered = lowered_retention(old, new)?;
    Some(Harm::intent(format!("lowers {lowered}, so its older backups are deleted")))
}

/// Names the fields by which the new version of an object keeps fewer backups, or keeps them for less time.
pub(crate) fn lowered_retention(old: &Object, new: &Object) -> Option<String> {
    let reference = new.reference();
    let is_of_backups = is_about_backups(&reference.kind)
        || BackupTool::all()
            .flat_map(|tool| tool.kinds)
            .any(|kind| kind.row.kind.group() == reference.group);

    let mut changed = changes::of_spec(old.value(), new.value());
    changed.retain(|field| is_retention(field, is_of_backups) && is_less(field.new, field.old));
    if changed.is_empty() {
        return None;
    }

    let describe = |field: &ChangedField<'_>| {
        format!("{} from {} to {}", changes::describe(&field.path), field.old, field.new)
    };
    Some(short_list(changed.iter().map(describe)))
}

fn is_retention(field: &ChangedField<'_>, is_of_backups: bool) -> bool {
    let names: Vec<String> = field.path.iter().map(|step| step.text().to_lowercase()).collect();
    let is_setting = is_of_backups || names.iter().any(|name| is_about_backups(name));

    let mut last_two = names.iter().rev().take(2);
    // `ttlSecondsAfterFinished` removes a Job, and no backup.
    is_setting
        && last_two.any(|name| {
            RETENTION_WORDS.iter().any(|word| name.contains(word)) && !name.contains("finished")
        })
}

fn is_less(new: &Value, old: &Value) -> bool {
    match (amount(new), amount(old)) {
        // Zero turns the deletion of old backups off.
        (Some((new, is_time)), Some((old, was_time))) => {
            is_time == was_time && new > 0 && new < old
        }
        _ => false,
    }
}

/// Returns a number of backups, or a time in hours, and whether it is a time.
fn amount(value: &Value) -> Option<(u64, bool)> {
    if let Some(count) = value.as_u64() {
        return Some((count, false));
    }

    let text = value.as_str()?;
    let (number, unit) = text
        .split_at(text.find(|character: char| !character.is_ascii_digit()).unwrap_or(text.len()));
    let number: u64 = number.parse().ok()?;
    let hours = match unit.trim_start().chars().next() {
        None => return Some((number, false)),
        Some('h') => 1,
        Some('d') => 24,
        Some('w') => 7 * 24,
        // No backup is kept for minutes, and CloudNativePG means months.
        Some('m') => 30 * 24,
        Some('y') => 365 * 24,
        Some(_) => return None,
    };
    Some((number.checked_mul(hours)?, true))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn times_are_compared_across_units_and_never_with_counts() {
        for (new, old, expected) in [
            (json!("7d"), json!("4w"), true),
            (json!("720h0m0s"), json!("2m"), true),
            (json!("5w"), json!("30d"), false),
            (json!("2 days"), json!("1 week"), true),
            (json!("3"), json!(14), true),
            (json!(0), json!(14), false),
            (json!(3), json!("14d"), false),
            (json!("${DAYS}"), json!("14d"), false),
            (json!("99999999999999999999d"), json!("14d"), false),
        ] {
            assert_eq!(is_less(&new, &old), expected, "{new} after {old}");
        }
    }
}
