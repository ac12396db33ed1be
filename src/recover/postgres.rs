//! Settings that keep a restored PostgreSQL data directory from acting by itself.

use serde_json::{Map, Value};

/// Parameters that turn off what the data starts. A restored subscription would consume the
/// source's replication slot on its publisher, and the source would never get those rows.
pub(crate) const INERT_PARAMETERS: [(&str, &str); 3] = [
    ("max_logical_replication_workers", "0"),
    ("timescaledb.max_background_workers", "0"),
    ("timescaledb.telemetry_level", "off"),
];

/// Libraries that restored data or its queries may need, and that connect nowhere by themselves.
/// Any other could start a worker that no parameter turns off, as pglogical and older `pg_cron` do.
const INERT_LIBRARIES: [&str; 13] = [
    "age",
    "anon",
    "auto_explain",
    "orioledb",
    "pg_hint_plan",
    "pg_search",
    "pg_stat_statements",
    "pg_tde",
    "pgaudit",
    "pgsodium",
    "timescaledb",
    "vchord",
    "vectors",
];

pub(crate) const LIBRARIES: &str = "shared_preload_libraries";

/// Parameters that write to an archive, wait for standbys, or make an operator load a library.
const DROPPED_PREFIXES: [&str; 5] =
    ["archive_", "pg_failover_slots.", "recovery_", "synchronous_standby_names", LIBRARIES];

/// Returns the source's parameters for an instance that neither archives, waits nor replicates.
pub(crate) fn parameters(source: &Value) -> Value {
    let mut parameters: Map<String, Value> = source.as_object().cloned().unwrap_or_default();
    parameters.retain(|key, _| {
        let key = key.to_lowercase();
        !DROPPED_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
    });
    parameters.extend(INERT_PARAMETERS.map(|(key, value)| (key.to_owned(), value.into())));
    Value::Object(parameters)
}

/// Returns those of the source's libraries that the instance may load.
pub(crate) fn libraries(settings: &Value) -> Vec<&str> {
    libraries_with(settings, &[])
}

/// Like [`libraries`], for a twin that may also load those that a change has `added`.
pub(crate) fn libraries_with<'s>(settings: &'s Value, added: &[&str]) -> Vec<&'s str> {
    let mut listed = listed_libraries(settings);
    listed.retain(|name| is_inert(name) || added.contains(name));
    listed
}

pub(crate) fn is_inert(library: &str) -> bool {
    INERT_LIBRARIES.contains(&library.trim_end_matches(".so"))
}

/// `settings` has `shared_preload_libraries` as a list or as PostgreSQL's comma-separated string.
pub(crate) fn listed_libraries(settings: &Value) -> Vec<&str> {
    let listed = &settings[LIBRARIES];
    let entries = listed.as_array().into_iter().flatten().chain([listed]);
    entries
        .filter_map(Value::as_str)
        .flat_map(|entry| entry.split(','))
        .map(|name| name.trim_matches([' ', '"']))
        .map(|name| name.trim_start_matches("$libdir/"))
        .filter(|name| !name.is_empty())
        .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_inert_libraries_are_loaded() {
        let expected = ["timescaledb", "vectors.so"];
        for listed in [
            json!("pg_cron, \"timescaledb\",pglogical,$libdir/vectors.so,citus,$(reboot)"),
            json!(["pg_cron", "timescaledb", "new_extension", "vectors.so"]),
        ] {
            assert_eq!(libraries(&json!({LIBRARIES: listed})), expected);
        }
    }

    #[test]
    fn parameters_of_the_source_cannot_turn_anything_on_again() {
        let source = json!({"max_logical_replication_workers": 8, "work_mem": "1GB",
            "Archive_Command": "cp", "shared_preload_libraries": "pg_cron",
            "pg_failover_slots.drop_extra_slots": "on", "recovery_end_command": "rm"});
        let mut expected = json!({"work_mem": "1GB"});
        for (key, value) in INERT_PARAMETERS {
            expected[key] = value.into();
        }
        assert_eq!(parameters(&source), expected);
    }
}
