//! Dispatches to the implementation of each probe type.

use std::time::Duration;

use kube::Client;
use tokio::time::Instant;

use super::auth::AuthClient;
use super::condition::ConditionProbe;
use super::exec::{ExecProbe, Members};
use super::secrets::SecretReader;
use super::sql::SqlProbe;
use super::window::{AttemptResult, ProbeError};
use super::{Measurements, http, promql, tcp};
use crate::api::experiment::probe::{HttpSpec, ProbeSpec, QuerySpec, TcpSpec};
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::base::calendar::format_measured;
use crate::cluster::k8s::Clock;
use crate::run::sql_endpoint::SqlEndpoint;

/// Clients and run identity that a probe needs.
pub(super) struct ProbeContext {
    pub(super) client: Client,
    pub(super) now: Clock,
    pub(super) uid: String,
    pub(super) namespace: String,
    pub(super) members: Members,
    pub(super) database: Option<SubjectSpec>,
}

/// A probe of any type.
pub(super) enum ProbeKind {
    Http(Box<HttpSpec>, AuthClient),
    Tcp(TcpSpec),
    Exec(ExecProbe),
    Sql(Box<SqlProbe>),
    Query(Box<QuerySpec>, AuthClient),
    Condition(ConditionProbe),
    Empty,
}

impl ProbeKind {
    pub(super) fn new(probe_spec: &ProbeSpec, context: ProbeContext) -> Self {
        let ProbeSpec { http, tcp, exec, sql, prometheus, condition, .. } = probe_spec;
        let ProbeContext { client, now, uid, namespace, members, database } = context;
        let secrets = || SecretReader { client: client.clone(), namespace: namespace.clone() };
        if let Some(spec) = http {
            Self::Http(Box::new(spec.clone()), AuthClient::new(spec.into(), secrets()))
        } else if let Some(spec) = tcp {
            Self::Tcp(spec.clone())
        } else if let Some(spec) = exec {
            let spec = spec.clone();
            Self::Exec(ExecProbe::new(
                spec,
                client,
                members,
                super::rule::ProbeRule::from_spec(probe_spec).timeout,
            ))
        } else if let Some(spec) = sql {
            // Validation rejects a spec that does not resolve.
            SqlEndpoint::resolve(spec, database.as_ref(), &namespace).map_or(Self::Empty, |it| {
                let probe = SqlProbe::new(it, spec.mode, secrets(), &uid, writer_token(&now));
                Self::Sql(Box::new(probe))
            })
        } else if let Some(spec) = prometheus {
            Self::Query(Box::new(spec.clone()), AuthClient::new(spec.into(), secrets()))
        } else if let Some(spec) = condition {
            Self::Condition(ConditionProbe::new(client, spec, &namespace))
        } else {
            Self::Empty
        }
    }

    /// Loads the credentials and CA certificates that the probe needs.
    pub(super) async fn prepare(&self) -> Result<(), String> {
        match self {
            Self::Http(_, client) | Self::Query(_, client) => client.prepare().await,
            Self::Sql(sql) => sql.prepare().await,
            Self::Tcp(_) | Self::Exec(_) | Self::Condition(_) | Self::Empty => Ok(()),
        }
    }

    pub(super) async fn probe(&self) -> AttemptResult {
        match self {
            Self::Http(spec, client) => http::probe(spec, client).await,
            Self::Tcp(spec) => tcp::probe(spec).await,
            Self::Exec(exec) => exec.probe().await,
            Self::Sql(sql) => sql.probe().await,
            Self::Query(spec, client) => promql::probe(spec, client).await,
            Self::Condition(condition) => condition.probe().await,
            Self::Empty => Err(ProbeError::Failed("the probe specifies no check".to_owned())),
        }
    }

    /// Returns the error for a probe that exceeded its timeout.
    pub(super) fn timeout_error(&self, limit: Duration) -> ProbeError {
        self.no_response(format!("timed out after {}", format_measured(limit)))
    }

    /// Returns the error for an attempt that got no response.
    pub(super) fn no_response(&self, detail: String) -> ProbeError {
        match self {
            Self::Query(..) => ProbeError::NoData(detail),
            Self::Http(..)
            | Self::Tcp(_)
            | Self::Exec(_)
            | Self::Sql(_)
            | Self::Condition(_)
            | Self::Empty => ProbeError::Failed(detail),
        }
    }

    pub(super) fn sql(&self) -> Option<&SqlProbe> {
        match self {
            Self::Sql(sql) => Some(sql),
            Self::Http(..)
            | Self::Tcp(_)
            | Self::Exec(_)
            | Self::Query(..)
            | Self::Condition(_)
            | Self::Empty => None,
        }
    }

    /// Whether the probe sends requests like a real client, and so counts as traffic.
    pub(super) fn is_traffic(&self) -> bool {
        matches!(self, Self::Http(..) | Self::Tcp(_) | Self::Sql(_))
    }

    /// Whether it fails in a way that one slow attempt does not explain.
    pub(super) fn shows_fault(&self, results: &super::window::ResultWindow) -> bool {
        if let Self::Exec(exec) = self { exec.has_failed() } else { results.fails_repeatedly() }
    }

    pub(super) fn has_open_session(&self) -> bool {
        self.sql().is_some_and(SqlProbe::has_open_session)
    }

    pub(super) fn writes(&self) -> bool {
        self.sql().is_some_and(|it| it.writes().is_some())
    }

    pub(super) fn data_error(&self) -> Option<String> {
        self.sql()?.writes()?.data_error()
    }

    pub(super) fn add_write_stats(&self, measurements: &mut Measurements) {
        let Some((bytes, writes)) = self.sql().and_then(|it| Some((it.row_bytes(), it.writes()?)))
        else {
            return;
        };
        let anomalies = writes.anomalies();
        measurements.acknowledged = writes.acknowledged();
        measurements.lost_span = writes.lost_span();
        let traffic = &mut measurements.traffic;
        traffic.lost = anomalies.lost;
        traffic.lost_bytes = anomalies.lost.saturating_mul(bytes);
        traffic.doubled = anomalies.duplicated;
        traffic.late = anomalies.late;
        traffic.unseen = !writes.is_verified();
        traffic.write_downtime = Some(writes.downtime(Instant::now()));
    }

    /// Discards the write downtime accumulated before `now`.
    pub(super) fn reset_downtime(&self, now: Instant) {
        if let Some(mut writes) = self.sql().and_then(SqlProbe::writes) {
            writes.reset_downtime(now);
        }
    }

    /// Requires another read of the written rows, because the fault has ended.
    pub(super) fn require_recheck(&self) {
        if let Some(mut writes) = self.sql().and_then(SqlProbe::writes) {
            writes.require_recheck();
        }
    }

    pub(super) async fn clean_up(&self) {
        if let Some(sql) = self.sql() {
            sql.clean_up().await;
        }
    }
}

/// Generates a writer token that is unique among probers.
fn writer_token(now: &Clock) -> String {
    let nanos = now().as_nanosecond();
    format!("{:x}{:08x}", nanos & 0xffff_ffff_ffff_ffff, fastrand::u32(..))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use jiff::Timestamp;

    use super::*;

    #[test]
    fn writer_token_is_short_and_hexadecimal() {
        let clock: Clock = Arc::new(Timestamp::now);
        let token = writer_token(&clock);
        assert!(token.len() <= 32 && token.chars().all(|it| it.is_ascii_hexdigit()), "{token}");
    }
}
