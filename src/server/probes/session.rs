//! A connection to either SQL engine, with its rows and errors.

use std::collections::BTreeMap;
use std::str::FromStr;
use std::time::Duration;

use tokio::time::timeout;

use super::secrets::Credentials;
use super::{mysql, postgres};
use crate::api::experiment::probe::SqlEngine;
use crate::run::sql_endpoint::SqlEndpoint;

/// Timeout for closing a session.
const CLOSE_TIMEOUT: Duration = Duration::from_millis(250);

/// Row count by sequence number.
pub(super) type RowCounts = BTreeMap<u64, u64>;

/// Values of one row that are not null, by lower-case column name.
#[derive(Default)]
pub(super) struct Row(BTreeMap<String, String>);

impl Row {
    pub(super) fn get(&self, column: &str) -> Option<&str> {
        self.0.get(column).map(String::as_str)
    }

    /// Returns a value, or the empty string if it is null.
    pub(super) fn text(&self, column: &str) -> &str {
        self.get(column).unwrap_or_default()
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &str> {
        self.0.values().map(String::as_str)
    }

    pub(super) fn parse<T: FromStr>(&self, column: &str) -> Option<T> {
        self.get(column)?.parse().ok()
    }
}

impl<K: AsRef<str>, V: Into<String>> FromIterator<(K, V)> for Row {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(columns: I) -> Self {
        let entry = |(name, value): (K, V)| (name.as_ref().to_lowercase(), value.into());
        Self(columns.into_iter().map(entry).collect())
    }
}

/// Error from the database server or the connection to it.
pub(super) struct SqlError {
    /// Whether the table is missing, in which case the statement certainly had no effect.
    pub(super) table_missing: bool,
    /// Whether authentication failed.
    pub(super) auth_failed: bool,
    /// Whether the user lacks a privilege.
    pub(super) denied: bool,
    /// Error message. It may contain the username.
    pub(super) message: String,
}

impl SqlError {
    pub(super) fn new(message: String) -> Self {
        Self { table_missing: false, auth_failed: false, denied: false, message }
    }
}

/// An open connection to either engine.
pub(super) enum Session {
    Postgres(postgres::Session),
    MySql(mysql::Session),
}

impl Session {
    pub(super) async fn open(
        endpoint: &SqlEndpoint,
        credentials: &Credentials,
    ) -> Result<Self, SqlError> {
        match endpoint.engine {
            SqlEngine::PostgreSQL => {
                postgres::Session::open(endpoint, credentials).await.map(Self::Postgres)
            }
            SqlEngine::MySQL => mysql::Session::open(endpoint, credentials).await.map(Self::MySql),
        }
    }

    pub(super) async fn execute(&mut self, statement: &str) -> Result<(), SqlError> {
        match self {
            Self::Postgres(session) => session.execute(statement).await,
            Self::MySql(session) => session.execute(statement).await,
        }
    }

    pub(super) async fn query_counts(&mut self, statement: &str) -> Result<RowCounts, SqlError> {
        match self {
            Self::Postgres(session) => session.query_counts(statement).await,
            Self::MySql(session) => session.query_counts(statement).await,
        }
    }

    pub(super) async fn rows(&mut self, statement: &str) -> Result<Vec<Row>, SqlError> {
        match self {
            Self::Postgres(session) => session.rows(statement).await,
            Self::MySql(session) => session.rows(statement).await,
        }
    }

    /// Like `rows`, but returns `None` if the user lacks a privilege.
    pub(super) async fn rows_if_allowed(
        &mut self,
        statement: &str,
    ) -> Result<Option<Vec<Row>>, SqlError> {
        match self.rows(statement).await {
            Err(error) if error.denied => Ok(None),
            other => other.map(Some),
        }
    }

    pub(super) async fn close(self) {
        let closed = async {
            match self {
                Self::Postgres(session) => session.close().await,
                Self::MySql(session) => session.close().await,
            }
        };
        // Drop the connection if the server does not close it in time.
        timeout(CLOSE_TIMEOUT, closed).await.ok();
    }
}
