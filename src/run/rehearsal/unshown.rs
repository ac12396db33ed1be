//! The changes that a twin takes, but whose effect also falls on something that it lacks. They can fail a rehearsal, but
//! they cannot pass one.

use serde_json::Value;

use crate::base::changes::{self, ChangedField, Step};
use crate::recover::postgres::LIBRARIES;

const CLIENTS: &str = "on the original's clients";
const REPLICATION: &str = "on the original's replication slots and subscribers";

/// Fields of which any change has such an effect.
const PARTLY_SHOWN: [(&[&str], &str); 3] = [
    (&["env", "envFrom"], "on backups and the archive"),
    (&["authentication", "ldap", "pg_hba", "pg_ident"], "on clients with other addresses or users"),
    (&["replicationSlots", "use_slots"], REPLICATION),
];

/// The parameters that change only how fast a server works, and what it logs. Any other can break a backup, a subscriber
/// or a client that the twin lacks, as even `statement_timeout` does.
const TUNING_PARAMETERS: [&str; 22] = [
    "compute_query_id",
    "cpu_index_tuple_cost",
    "cpu_operator_cost",
    "cpu_tuple_cost",
    "default_statistics_target",
    "effective_cache_size",
    "effective_io_concurrency",
    "huge_pages",
    "jit",
    "maintenance_io_concurrency",
    "maintenance_work_mem",
    "max_wal_size",
    "min_wal_size",
    "random_page_cost",
    "seq_page_cost",
    "shared_buffers",
    "track_activity_query_size",
    "track_functions",
    "track_io_timing",
    "wal_buffers",
    "wal_compression",
    "work_mem",
];

/// The same, for families of parameters.
const TUNING_PREFIXES: [&str; 11] = [
    "auto_explain.",
    "autovacuum_",
    "bgwriter_",
    "checkpoint_",
    "enable_",
    "jit_",
    "log_",
    "max_parallel_",
    "parallel_",
    "pg_stat_statements.",
    "vacuum_cost_",
];

/// Limits on things of which the original has more than its twin, each with PostgreSQL's default. A server does not
/// even start with more slots or prepared transactions than its limit, and a backup has no slots.
const LIMITS: [(&str, u64, &str); 6] = [
    ("max_connections", 100, CLIENTS),
    ("max_locks_per_transaction", 64, CLIENTS),
    ("max_prepared_transactions", 0, CLIENTS),
    ("max_replication_slots", 10, REPLICATION),
    ("max_wal_senders", 10, REPLICATION),
    ("max_worker_processes", 8, REPLICATION),
];

/// Names the effect of a field that the twin cannot show, if it has one.
pub(super) fn effect_of(field: &ChangedField<'_>) -> Option<String> {
    for (names, effect) in PARTLY_SHOWN {
        if let Some(position) = field.path.iter().position(|step| names.contains(&step.text())) {
            let name = changes::describe(&field.path[..=position]);
            return Some(format!("the effect of {name} {effect}"));
        }
    }

    let [.., Step::Field("parameters"), Step::Field(name)] = field.path[..] else { return None };
    effect_of_parameter(&name.to_lowercase(), field.old, field.new)
}

fn effect_of_parameter(name: &str, old: &Value, new: &Value) -> Option<String> {
    let is_tuning = TUNING_PARAMETERS.contains(&name)
        || TUNING_PREFIXES.iter().any(|prefix| name.starts_with(prefix));
    if is_tuning || name == LIBRARIES {
        return None;
    }

    // Both operators default to `logical`, without which a server that has a logical slot does not start.
    if name == "wal_level" {
        let is_logical = new.is_null() || new == "logical";
        return if is_logical {
            None
        } else {
            Some(format!("the effect of a lower {name} {REPLICATION}"))
        };
    }

    let Some((_, default, effect)) = LIMITS.into_iter().find(|(limit, ..)| *limit == name) else {
        return Some(format!(
            "the effect of {name} on the original's backups, replication and clients"
        ));
    };
    let is_kept_or_raised = match (limit_in(old, default), limit_in(new, default)) {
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
    fn only_tuning_and_higher_limits_have_no_effect_outside_the_twin() {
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
            ("statement_timeout", json!(null), json!("5s"), false),
            ("session_replication_role", json!(null), json!("replica"), false),
            ("autovacuum", json!(null), json!("off"), false),
            ("autovacuum_naptime", json!(null), json!("30s"), true),
            ("work_mem", json!("8MB"), json!("4MB"), true),
        ] {
            let path = ["spec", "postgresql", "parameters", name].map(Step::Field).into();
            let effect = effect_of(&ChangedField { path, old: &old, new: &new });
            assert_eq!(effect.is_none(), is_shown, "{name} from {old} to {new}: {effect:?}");
        }
    }
}
