//! Reads the replication state of a MySQL or MariaDB server: Galera, Group Replication, or
//! replication from a source.

use std::time::Duration;

use super::session::{Row, Session, SqlError};
use crate::run::replication::{Link, Progress, ServerState, View};

const VARIABLES: &str = "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'hostname', \
    'port', 'datadir', 'server_id', 'server_uuid', 'read_only', 'wsrep_on', 'wsrep_provider', \
    'group_replication_group_name')";
const GALERA_STATUS: &str = "SHOW GLOBAL STATUS LIKE 'wsrep%'";
/// Query for the end of MariaDB's binary log. Unlike `SHOW MASTER STATUS`, it needs no privilege.
const MARIADB_BINLOG: &str = "SHOW STATUS LIKE 'binlog_snapshot%'";
const GROUP_MEMBERS: &str = "SELECT member_id, member_state \
    FROM performance_schema.replication_group_members ORDER BY member_id";
/// Query for the age of the oldest transaction that a group member is applying.
const GROUP_LAG: &str = "SELECT COALESCE(MAX(GREATEST(0, TIMESTAMPDIFF(SECOND, \
    applying_transaction_original_commit_timestamp, NOW()))), 0) AS seconds \
    FROM performance_schema.replication_applier_status_by_worker \
    WHERE channel_name = 'group_replication_applier' AND applying_transaction <> ''";

pub(super) async fn read(session: &mut Session) -> Result<ServerState, SqlError> {
    let variables = pivot(&session.rows(VARIABLES).await?);
    let provider = variables.text("wsrep_provider");
    if !["", "none"].contains(&provider) && variables.text("wsrep_on") != "OFF" {
        let status = pivot(&session.rows(GALERA_STATUS).await?);
        return Ok(galera(&variables, &status));
    }
    if variables.text("group_replication_group_name").is_empty() {
        return read_replica(session, &variables).await;
    }
    let Some(members) = session.rows_if_allowed(GROUP_MEMBERS).await? else {
        return Ok(needs_grant(&variables, "SELECT on performance_schema"));
    };
    // MySQL 5.7 has no such columns.
    let lag = session.rows(GROUP_LAG).await.ok();
    let lag = lag.and_then(|it| it.first()?.parse("seconds"));
    Ok(group_member(&variables, &members, lag))
}

async fn read_replica(session: &mut Session, variables: &Row) -> Result<ServerState, SqlError> {
    let (statement, grant) = replica_statement(variables.text("version"));
    let Some(channels) = session.rows_if_allowed(statement).await? else {
        return Ok(needs_grant(variables, grant));
    };
    let mut state = replica(variables, &channels);
    if state.writable
        && let Some(position) = read_binlog_end(session, variables.text("version")).await?
    {
        state.progress = Progress::Binlog { position, applier_lag: None };
    }
    Ok(state)
}

/// Returns the position at which the binary log ends, if the server writes one.
async fn read_binlog_end(session: &mut Session, version: &str) -> Result<Option<u64>, SqlError> {
    if version.contains("MariaDB") {
        let status = pivot(&session.rows(MARIADB_BINLOG).await?);
        return Ok(position(
            status.text("binlog_snapshot_file"),
            status.text("binlog_snapshot_position"),
        ));
    }
    let statement =
        if is_before(version, [8, 2, 0]) { "SHOW MASTER STATUS" } else { "SHOW BINARY LOG STATUS" };
    let rows = session.rows_if_allowed(statement).await?.unwrap_or_default();
    Ok(rows.first().and_then(|row| position(row.text("file"), row.text("position"))))
}

/// Combines the number of a binary log file and an offset in it. Replicas track both, with or
/// without GTIDs. They count offsets in 32 bits.
fn position(file: &str, offset: &str) -> Option<u64> {
    let number: u32 = file.rsplit_once('.')?.1.parse().ok()?;
    let offset: u32 = offset.parse().ok()?;
    Some((u64::from(number) << 32) | u64::from(offset))
}

fn is_before(version: &str, other: [u32; 3]) -> bool {
    let numbers = version.split(['.', '-']).map_while(|number| number.parse::<u32>().ok());
    numbers.take(3).lt(other)
}

/// Returns the statement that lists all replication channels, and the privilege that it needs.
fn replica_statement(version: &str) -> (&'static str, &'static str) {
    match version.contains("MariaDB") {
        true if is_before(version, [10, 5, 9]) => ("SHOW ALL SLAVES STATUS", "REPLICATION CLIENT"),
        true => ("SHOW ALL SLAVES STATUS", "REPLICA MONITOR"),
        false if is_before(version, [8, 0, 22]) => ("SHOW SLAVE STATUS", "REPLICATION CLIENT"),
        false => ("SHOW REPLICA STATUS", "REPLICATION CLIENT"),
    }
}

/// Turns rows of names and values into one row.
fn pivot(rows: &[Row]) -> Row {
    let pairs = rows.iter();
    let pairs = pairs.map(|it| (it.text("variable_name"), it.text("value")));
    pairs.collect()
}

/// Returns the state of a server without a replication source.
fn standalone(variables: &Row) -> ServerState {
    let identity = ["hostname", "port", "datadir", "server_id", "server_uuid"];
    ServerState {
        instance: identity.map(|it| variables.text(it)).join(" "),
        lineage: variables.text("server_id").to_owned(),
        writable: variables.text("read_only") == "OFF",
        ..ServerState::default()
    }
}

fn needs_grant(variables: &Row, grant: &'static str) -> ServerState {
    ServerState {
        // It may be a replica that is not read-only.
        writable: false,
        link: Link::NeedsGrant(grant),
        ..standalone(variables)
    }
}

fn galera(variables: &Row, status: &Row) -> ServerState {
    let base = standalone(variables);
    let component = status.text("wsrep_cluster_status");
    let state = status.text("wsrep_local_state_comment");
    let is_primary = component == "Primary";
    let detail = format!("its Galera state is {state}");
    let link = match state {
        _ if !is_primary => Link::Broken(format!("its Galera component is {component}")),
        "Synced" => Link::Streaming,
        "Donor/Desynced" => Link::Donor(detail),
        _ => Link::Broken(detail),
    };
    let view = status
        .parse("wsrep_cluster_size")
        .map(|size| View { id: status.text("wsrep_cluster_conf_id").to_owned(), size });
    ServerState {
        lineage: status.text("wsrep_cluster_state_uuid").to_owned(),
        writable: base.writable && is_primary && status.text("wsrep_ready") == "ON",
        // Flow control keeps a synced member current.
        progress: lag((link == Link::Streaming).then_some(0)),
        view: view.filter(|_| is_primary),
        link,
        ..base
    }
}

fn group_member(variables: &Row, members: &[Row], seconds: Option<u64>) -> ServerState {
    let base = standalone(variables);
    let is_own = |it: &&Row| it.text("member_id") == variables.text("server_uuid");
    let own = members.iter().find(is_own);
    let state = own.map_or("OFFLINE", |it| it.text("member_state"));
    if state != "ONLINE" {
        return ServerState {
            link: Link::Broken(format!("its Group Replication state is {state}")),
            ..base
        };
    }
    let reachable = members.iter();
    let reachable = reachable.filter(|it| it.text("member_state") != "UNREACHABLE");
    let reachable = reachable.count();
    let size = members.len();
    if reachable * 2 <= size {
        return ServerState {
            writable: false,
            link: Link::Broken(format!("it reaches {reachable} of {size} group members")),
            ..base
        };
    }
    let ids: Vec<&str> = members.iter().map(|it| it.text("member_id")).collect();
    let id = ids.join(" ");
    ServerState {
        lineage: variables.text("group_replication_group_name").to_owned(),
        link: Link::Streaming,
        progress: lag(seconds),
        view: Some(View { id, size }),
        ..base
    }
}

/// Returns a column of a channel, by its name in MySQL 8.0.22 and later or by its older name.
fn column<'a>(channel: &'a Row, name: &str) -> &'a str {
    let old = name.replace("replica", "slave").replace("source", "master");
    channel.get(name).unwrap_or_else(|| channel.text(&old))
}

fn replica(variables: &Row, channels: &[Row]) -> ServerState {
    let base = standalone(variables);
    let is_stopped = |it: &Row| {
        let threads = ["replica_io_running", "replica_sql_running"];
        threads.iter().all(|name| column(it, name) == "No")
    };
    // A promoted replica may retain its stopped channel.
    if channels.is_empty() || base.writable && channels.iter().all(is_stopped) {
        return base;
    }
    let lags = channels.iter().filter_map(|it| {
        let behind: u64 = column(it, "seconds_behind_source").parse().ok()?;
        Some(behind.saturating_sub(it.parse("sql_delay").unwrap_or(0)))
    });
    let problem = channels.iter().find_map(thread_problem);
    let source = channels.first().map(|it| column(it, "source_server_id"));
    // `Seconds_Behind_Source` is 0 on a stalled link: it counts only what has been received.
    let received = channels.first().and_then(|channel| {
        position(column(channel, "source_log_file"), column(channel, "read_source_log_pos"))
    });
    let progress = match (received, &problem) {
        (Some(position), None) => {
            Progress::Binlog { position, applier_lag: lags.max().map(Duration::from_secs) }
        }
        _ => lag(lags.max()),
    };
    ServerState {
        lineage: source.unwrap_or_default().to_owned(),
        // Many charts do not make their replicas read-only.
        writable: false,
        link: problem.map_or(Link::Streaming, Link::Broken),
        progress,
        ..base
    }
}

/// Describes a thread that is not running. Only the error's number is reported, because its message
/// may contain a username or row data.
fn thread_problem(channel: &Row) -> Option<String> {
    ["io", "sql"].into_iter().find_map(|thread| {
        let state = match column(channel, &format!("replica_{thread}_running")) {
            "Yes" => return None,
            "No" => "stopped",
            _ => "not connected to its source",
        };
        let error = match channel.text(&format!("last_{thread}_errno")) {
            "" | "0" => String::new(),
            number => format!(" (error {number})"),
        };
        let thread = thread.to_uppercase();
        Some(format!("its replica {thread} thread is {state}{error}"))
    })
}

fn lag(seconds: Option<u64>) -> Progress {
    seconds.map_or(Progress::Unknown, |it| Progress::Lag(Duration::from_secs(it)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses `name=value` pairs.
    fn row(text: &str) -> Row {
        let pairs = text.split_whitespace();
        pairs.filter_map(|it| it.split_once('=')).collect()
    }

    fn summary(state: &ServerState) -> String {
        let size = state.view.as_ref().map(|it| it.size);
        let ServerState { writable, link, progress, .. } = state;
        format!("{writable} {link:?} {progress:?} {size:?}")
    }

    #[test]
    fn replica_is_read_under_old_and_new_column_names() {
        let stopped = "Slave_IO_Running=No Slave_SQL_Running=No";
        for (read_only, channel, expected) in [
            (
                "OFF",
                "Replica_IO_Running=Yes Replica_SQL_Running=Yes Seconds_Behind_Source=7",
                "false Streaming Lag(7s) None",
            ),
            (
                "ON",
                "Slave_IO_Running=Yes Slave_SQL_Running=Yes Seconds_Behind_Master=61 SQL_Delay=60",
                "false Streaming Lag(1s) None",
            ),
            (
                "OFF",
                "Slave_IO_Running=Yes Slave_SQL_Running=No Last_SQL_Errno=1062",
                "false Broken(\"its replica SQL thread is stopped (error 1062)\") Unknown None",
            ),
            ("ON", stopped, "false Broken(\"its replica IO thread is stopped\") Unknown None"),
            ("OFF", stopped, "true None Unknown None"),
        ] {
            let state = replica(&row(&format!("read_only={read_only}")), &[row(channel)]);
            assert_eq!(summary(&state), expected);
        }
    }

    #[test]
    fn positions_are_ordered_by_file_and_offset_and_reject_anything_else() {
        let numbers = ["000000", "000009", "999999", "1000000", "4294967295"];
        let mut last = None;
        for file in numbers {
            for offset in numbers {
                let next = position(&format!("db.1-bin.{file}"), offset);
                assert!(next > last, "{file} {offset}");
                last = next;
            }
            for junk in ["", ".", "-1", "1 ", "é", "1e3", "4294967296"] {
                assert_eq!(position(&format!("bin.{file}"), junk), None);
                assert_eq!(position(&format!("bin.{junk}"), file), None);
            }
        }
    }

    #[test]
    fn galera_member_replicates_if_synced_in_a_primary_component() {
        for (component, state, ready, expected) in [
            ("Primary", "Synced", "ON", "true Streaming Lag(0ns) Some(3)"),
            (
                "Primary",
                "Donor/Desynced",
                "ON",
                "true Donor(\"its Galera state is Donor/Desynced\") Unknown Some(3)",
            ),
            (
                "Primary",
                "Joined",
                "OFF",
                "false Broken(\"its Galera state is Joined\") Unknown Some(3)",
            ),
            (
                "non-Primary",
                "Initialized",
                "OFF",
                "false Broken(\"its Galera component is non-Primary\") Unknown None",
            ),
        ] {
            let status = row(&format!(
                "wsrep_cluster_status={component} wsrep_local_state_comment={state} \
                 wsrep_ready={ready} wsrep_cluster_size=3"
            ));
            assert_eq!(summary(&galera(&row("read_only=OFF"), &status)), expected);
        }
    }

    #[test]
    fn group_member_replicates_if_online_with_a_majority() {
        for (states, expected) in [
            ("ONLINE ONLINE UNREACHABLE", "true Streaming Lag(2s) Some(3)"),
            (
                "ONLINE UNREACHABLE UNREACHABLE",
                "false Broken(\"it reaches 1 of 3 group members\") Unknown None",
            ),
            ("OFFLINE", "true Broken(\"its Group Replication state is OFFLINE\") Unknown None"),
        ] {
            let member = |(id, state)| row(&format!("MEMBER_ID={id} MEMBER_STATE={state}"));
            let members: Vec<Row> = states.split(' ').enumerate().map(member).collect();
            let state = group_member(&row("read_only=OFF server_uuid=0"), &members, Some(2));
            assert_eq!(summary(&state), expected);
        }
    }

    #[test]
    fn statement_and_grant_depend_on_the_version() {
        for (version, statement, grant) in [
            ("10.11.19-MariaDB-0", "ALL SLAVES", "REPLICA MONITOR"),
            ("10.4.1-MariaDB", "ALL SLAVES", "REPLICATION CLIENT"),
            ("5.7.44-log", "SLAVE", "REPLICATION CLIENT"),
            ("8.4.5-5", "REPLICA", "REPLICATION CLIENT"),
        ] {
            let expected = format!("SHOW {statement} STATUS");
            assert_eq!(replica_statement(version), (expected.as_str(), grant));
        }
    }
}
