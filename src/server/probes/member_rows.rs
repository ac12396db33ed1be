//! Compares the rows of a write probe on all members. Its own reads see only the one that writes.

use std::time::Duration;

use futures::future::join_all;
use tokio::time::{Instant, sleep, timeout};

use super::sql::{RowSummary, SqlProbe};
use crate::run::clients::RowComparison;
use crate::run::observed::Member;

const INTERVAL: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(5);
const MAX_MEMBERS: usize = 32;

/// Reads the rows that have been written so far until all members agree, or `patience` has run out.
pub(super) async fn compare(
    probe: &SqlProbe,
    members: &[Member],
    patience: Duration,
) -> RowComparison {
    let last = probe.writes().map_or(0, |writes| writes.last_seq());
    let started = Instant::now();
    loop {
        let reads = members.iter().take(MAX_MEMBERS).map(|member| async move {
            let rows = timeout(TIMEOUT, probe.member_rows(&member.ip, last)).await;
            (member.name.as_str(), rows.ok().flatten())
        });
        let comparison = conclude(&join_all(reads).await);
        if !matches!(comparison, RowComparison::Different(_)) || started.elapsed() > patience {
            return comparison;
        }
        sleep(INTERVAL).await;
    }
}

fn conclude(reads: &[(&str, Option<RowSummary>)]) -> RowComparison {
    let read: Vec<(&str, RowSummary)> =
        reads.iter().filter_map(|(name, rows)| Some((*name, (*rows)?))).collect();
    if read.windows(2).all(|pair| pair[0].1 == pair[1].1) {
        let unread = reads.iter().filter(|(_, rows)| rows.is_none());
        return RowComparison::Same {
            compared: read.len(),
            unread: unread.map(|(name, _)| (*name).to_owned()).collect(),
        };
    }
    let counts: Vec<String> =
        read.iter().map(|(name, rows)| format!("{name} has {}", rows.count)).collect();
    RowComparison::Different(format!(
        "the members have different probe rows: {}",
        counts.join(", ")
    ))
}
