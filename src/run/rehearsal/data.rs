//! Compares the data of a twin before and after a rehearsal.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::Conclusion;
use super::client::Attempt;
use crate::api::experiment::clients::WritesStatus;
use crate::recover::fields::items;
use crate::recover::postgres;

/// Returns the names of a server's databases, as JSON.
pub(crate) const DATABASES_QUERY: &str =
    "SELECT json_agg(datname) FROM pg_database WHERE datallowconn AND NOT datistemplate";

/// Returns a summary of one database, as JSON. PostgreSQL knows the version of a database's collation from 15 on, so that
/// query is only parsed there.
pub(crate) const CONTENT_QUERY: &str = "SELECT json_build_object(
    'tables', (SELECT count(*) FROM pg_tables WHERE schemaname NOT IN ('information_schema', 'pg_catalog') AND schemaname !~ '^pg_temp'),
    'extensions', (SELECT json_agg(extname) FROM pg_extension),
    'missing', (SELECT json_agg(extname) FROM pg_extension WHERE extname NOT IN (SELECT name FROM pg_available_extensions)),
    'libraries', (SELECT json_agg(file) FROM pg_config, pg_ls_dir(setting) AS file WHERE name = 'PKGLIBDIR'),
    'hasOtherCollation', CASE WHEN current_setting('server_version_num')::int >= 150000 THEN query_to_xml(
        'SELECT 1 FROM pg_database WHERE datname = current_database() AND datcollversion <> pg_database_collation_actual_version(oid)',
        false, true, '')::text <> '' END)";

/// The answers to [`CONTENT_QUERY`], by database.
pub(crate) type Content = BTreeMap<String, Value>;

/// Returns a library that a change adds, and for which the data may hold jobs or subscriptions that it would start.
pub(crate) fn library_with_work<'l>(content: &Content, added: &'l [String]) -> Option<&'l str> {
    let is_installed = |library: &str| {
        let extension = library.trim_end_matches(".so");
        content
            .values()
            .any(|database| items(&database["extensions"]).any(|name| name == extension))
    };
    added
        .iter()
        .map(String::as_str)
        .find(|library| !postgres::is_inert(library) && is_installed(library))
}

/// Returns the first way in which the data is worse off.
pub(crate) fn damage(before: &Content, after: &Content) -> Option<Conclusion> {
    for (name, old) in before {
        let Some(new) = after.get(name) else {
            return Some(Conclusion::failed("DataLost", &format!("the database {name} is gone")));
        };

        if new["tables"].as_u64() < old["tables"].as_u64() {
            let message = format!(
                "the database {name} has {} of its {} tables",
                new["tables"], old["tables"]
            );
            return Some(Conclusion::failed("DataLost", &message));
        }
        if let Some(extension) = items(&new["missing"])
            .find(|extension| items(&old["missing"]).all(|other| other != *extension))
        {
            let message = format!(
                "the database {name} uses the extension {extension}, which the new image lacks"
            );
            return Some(Conclusion::failed("ExtensionMissing", &message));
        }
        if new["hasOtherCollation"] == true && old["hasOtherCollation"] != true {
            let message = format!(
                "the new image may sort text differently, so the indexes of the database {name} need a REINDEX"
            );
            return Some(Conclusion::failed("CollationChanged", &message));
        }
    }
    None
}

/// Returns the failure for a library that the original preloads, and that only the old image has. The twin does not load
/// every library, so it starts without one that the original would miss.
pub(crate) fn lost_library(
    before: &Content,
    after: &Content,
    preloaded: &[&str],
) -> Option<Conclusion> {
    let has_file = |content: &Content, library: &str| {
        let wanted = format!("{}.so", library.trim_end_matches(".so"));
        content.values().any(|database| items(&database["libraries"]).any(|file| *file == wanted))
    };

    let library =
        preloaded.iter().find(|library| has_file(before, library) && !has_file(after, library))?;
    let message = format!(
        "the new image lacks the library {library}, without which the original would not start"
    );
    Some(Conclusion::failed("ExtensionMissing", &message))
}

/// Counts the acknowledged writes that any member lacks.
pub(crate) fn writes(attempts: &[Attempt], rows_of_members: &[BTreeSet<u64>]) -> WritesStatus {
    let acknowledged: Vec<&Attempt> =
        attempts.iter().filter(|attempt| attempt.error.is_none()).collect();
    let mut lost = acknowledged.clone();
    lost.retain(|attempt| rows_of_members.iter().any(|rows| !rows.contains(&attempt.row)));

    let span =
        lost.first().zip(lost.last()).map(|(first, last)| last.time.duration_since(first.time));
    WritesStatus {
        acknowledged: acknowledged.len() as u64,
        lost: lost.len() as u64,
        lost_seconds: span.unwrap_or_default().as_secs_f64(),
        members_compared: rows_of_members.len(),
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use serde_json::json;

    use super::*;

    fn content(database: Value) -> Content {
        Content::from([("shop".to_owned(), database)])
    }

    #[test]
    fn only_what_the_rehearsal_has_damaged_counts() {
        let before = content(json!({"tables": 4, "missing": ["old"], "hasOtherCollation": false}));

        for (after, reason) in [
            (before.clone(), None),
            (Content::new(), Some("DataLost")),
            (content(json!({"tables": 3})), Some("DataLost")),
            (content(json!({"tables": 4, "missing": ["old", "vector"]})), Some("ExtensionMissing")),
            (content(json!({"tables": 4, "hasOtherCollation": true})), Some("CollationChanged")),
        ] {
            assert_eq!(damage(&before, &after).map(|found| found.reason), reason, "{after:?}");
        }
    }

    #[test]
    fn new_image_must_have_the_libraries_that_the_twin_does_not_load() {
        let before = content(json!({"libraries": ["pg_cron.so", "pgaudit.so", "unused.so"]}));
        let after = content(json!({"libraries": ["pgaudit.so"]}));

        assert_eq!(lost_library(&before, &after, &["pgaudit", "elsewhere"]), None);
        let failure = lost_library(&before, &after, &["pgaudit", "pg_cron"]).unwrap();
        assert!(failure.message.contains("lacks the library pg_cron"), "{failure:?}");
    }

    #[test]
    fn added_library_is_refused_only_if_the_data_may_have_work_for_it() {
        let content = content(json!({"extensions": ["pg_cron", "pg_stat_statements"]}));

        for (added, is_refused) in
            [("pg_cron", true), ("pglogical", false), ("pg_stat_statements", false)]
        {
            assert_eq!(
                library_with_work(&content, &[added.to_owned()]).is_some(),
                is_refused,
                "{added}"
            );
        }
    }

    #[test]
    fn row_is_lost_if_it_was_acknowledged_and_any_member_lacks_it() {
        let attempt = |row: u8, error: Option<&str>| Attempt {
            row: row.into(),
            time: Timestamp::from_second(row.into()).unwrap(),
            error: error.map(str::to_owned),
        };
        let attempts =
            [attempt(1, None), attempt(2, None), attempt(3, Some("refused")), attempt(4, None)];

        let counted = writes(&attempts, &[[1, 2].into(), [1, 4].into()]);
        let expected =
            WritesStatus { acknowledged: 3, lost: 2, lost_seconds: 2.0, members_compared: 2 };
        assert_eq!(counted, expected);
    }
}
