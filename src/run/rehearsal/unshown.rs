//! The changes that a twin takes, but whose effect also falls on something that it lacks. They can fail a rehearsal, but
//! they cannot pass one.

use serde_json::Value;

use crate::base::changes::{self, ChangedField, Step};
use crate::recover::postgres::is_inert;

const OTHER_CLIENTS: &str = "on clients with other addresses or users";
const REPLICATION: &str = "on the original's replication slots and subscribers";

/// Fields and parameters of which any change has such an effect.
const PARTLY_SHOWN: [(&[&str], &str); 4] = [
    (&["env", "envFrom"], "on backups and the archive"),
    (&["authentication", "ldap", "pg_hba", "pg_ident"], OTHER_CLIENTS),
    (
        &[
            "password_encryption",
            "ssl_ciphers",
            "ssl_max_protocol_version",
            "ssl_min_protocol_version",
            "ssl_tls13_ciphers",
        ],
        "on clients with other drivers",
    ),
    (
        &[
            "idle_replication_slot_timeout",
            "max_slot_wal_keep_size",
            "replicationSlots",
            "use_slots",
        ],
        REPLICATION,
    ),
];

/// Limits on things of which the original has more than its twin, each with PostgreSQL's default. A server does not
/// even start with more slots or prepared transactions than its limit, and a backup has no slots.
const LIMITS: [(&str, u64, &str); 5] = [
    ("max_connections", 100, "on the original's clients"),
    ("max_prepared_transactions", 0, "on the original's clients"),
    ("max_replication_slots", 10, REPLICATION),
    ("max_wal_senders", 10, REPLICATION),
    ("max_worker_processes", 8, REPLICATION),
];

/// Whether a field may be a parameter of a library that the twin does not load. A server accepts any value for one.
pub(super) fn is_for_unloaded_library(field: &ChangedField<'_>, unloaded: &[&str]) -> bool {
    let [.., Step::Field("parameters"), Step::Field(name)] = field.path[..] else { return false };

    // The prefix need not be the name of its library: that of `pg_cron` is `cron`.
    match name.split_once('.') {
        Some((prefix, _)) => !unloaded.is_empty() && !is_inert(&prefix.to_lowercase()),
        None => false,
    }
}

/// Names the effect of a field that the twin cannot show, if it has one.
pub(super) fn effect_of(field: &ChangedField<'_>) -> Option<String> {
    for (names, effect) in PARTLY_SHOWN {
        let is_listed =
            |step: &Step<'_>| names.iter().any(|name| name.eq_ignore_ascii_case(step.text()));
        if let Some(position) = field.path.iter().position(is_listed) {
            let name = changes::describe(&field.path[..=position]);
            return Some(format!("the effect of {name} {effect}"));
        }
    }

    let [.., Step::Field("parameters"), Step::Field(name)] = field.path[..] else { return None };
    let name = name.to_lowercase();

    // Both operators default to `logical`, without which a server that has a logical slot does not start.
    if name == "wal_level" && !field.new.is_null() && field.new != "logical" {
        return Some(format!("the effect of a lower wal_level {REPLICATION}"));
    }

    let (_, default, effect) = LIMITS.into_iter().find(|(limit, ..)| *limit == name)?;
    let is_kept_or_raised = match (limit_in(field.old, default), limit_in(field.new, default)) {
        (Some(old), Some(new)) => new >= old,
        _ => false,
    };
    if is_kept_or_raised { None } else { Some(format!("the effect of a lower {name} {effect}")) }
}

fn limit_in(value: &Value, default: u64) -> Option<u64> {
    match value {
        Value::Null => Some(default),
        Value::String(text) => text.trim().parse().ok(),
        Value::Number(number) => number.as_u64(),
        Value::Bool(_) | Value::Array(_) | Value::Object(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_lower_limit_or_level_has_an_effect_outside_the_twin() {
        for (name, old, new, is_shown) in [
            ("max_connections", json!(null), json!("120"), true),
            ("max_connections", json!(null), json!(50), false),
            ("MAX_CONNECTIONS", json!("300"), json!("200"), false),
            ("max_connections", json!("300"), json!(null), false),
            ("max_replication_slots", json!("32"), json!("64"), true),
            ("max_replication_slots", json!("32"), json!("0x4"), false),
            ("wal_level", json!("replica"), json!("logical"), true),
            ("wal_level", json!("logical"), json!("replica"), false),
            ("max_slot_wal_keep_size", json!(null), json!("1GB"), false),
            ("work_mem", json!("8MB"), json!("4MB"), true),
        ] {
            let path = ["spec", "postgresql", "parameters", name].map(Step::Field).into();
            let effect = effect_of(&ChangedField { path, old: &old, new: &new });
            assert_eq!(effect.is_none(), is_shown, "{name} from {old} to {new}: {effect:?}");
        }
    }
}
