//! Reads the replication state of a PostgreSQL server.

use std::time::Duration;

use super::session::{Row, Session, SqlError};
use crate::run::replication::{Link, Progress, ServerState, Standbys};

/// Query that any user may run. Without `pg_monitor`, the statistics views have their rows, but
/// nothing in them except process IDs.
const STATE: &str = "SELECT pg_is_in_recovery() AS standby, \
    extract(epoch FROM pg_postmaster_start_time()) AS started, \
    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() \
        ELSE pg_current_wal_flush_lsn() END - '0/0'::pg_lsn AS position, \
    extract(epoch FROM now() - pg_last_xact_replay_timestamp()) AS replay_age, \
    CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS paused, \
    (SELECT coalesce(status, '') FROM pg_stat_wal_receiver) AS receiver, \
    (SELECT count(*) FROM pg_stat_replication) AS connected, \
    (SELECT CASE WHEN count(*) >= (SELECT count(*) FROM pg_stat_replication) \
        THEN min(restart_lsn - '0/0'::pg_lsn) END \
        FROM pg_replication_slots WHERE active AND slot_type = 'physical') AS received, \
    CASE WHEN current_setting('synchronous_standby_names') <> '' \
        AND pg_has_role('pg_read_all_stats', 'USAGE') THEN (SELECT count(*) \
        FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')) END AS synchronous";

/// Query for the identifier that a primary shares with its standbys. It may have been revoked.
const LINEAGE: &str = "SELECT system_identifier FROM pg_control_system()";

pub(super) async fn read(session: &mut Session) -> Result<ServerState, SqlError> {
    let state = session.rows(STATE).await?.pop().unwrap_or_default();
    let lineage = session.rows_if_allowed(LINEAGE).await?;
    let lineage = lineage.and_then(|mut it| it.pop()).unwrap_or_default();
    Ok(interpret(&state, lineage.get("system_identifier")))
}

fn interpret(row: &Row, lineage: Option<&str>) -> ServerState {
    let instance = row.text("started");
    let writable = row.text("standby") == "f";
    let broken = |reason: &str| Link::Broken(reason.to_owned());
    let link = match row.get("receiver") {
        _ if writable => Link::None,
        _ if row.text("paused") == "t" => broken("WAL replay is paused"),
        None => broken("the standby is not streaming (it has no WAL receiver)"),
        Some("") => Link::NeedsGrant("pg_monitor"),
        Some("streaming") => Link::Streaming,
        Some(status) => broken(&format!("its WAL receiver is {status}")),
    };
    let replay_age = row.parse("replay_age");
    let progress = row.parse("position").map(|position| Progress::Wal {
        position,
        replay_age: replay_age.and_then(|it| Duration::try_from_secs_f64(it).ok()),
    });
    let standbys = row.parse("connected").map(|connected| Standbys {
        connected,
        synchronous: row.parse("synchronous"),
        received: row.parse("received"),
    });
    ServerState {
        instance: instance.to_owned(),
        lineage: lineage.unwrap_or(instance).to_owned(),
        writable,
        link,
        progress: progress.unwrap_or_default(),
        view: None,
        standbys: standbys.filter(|_| writable),
    }
}
