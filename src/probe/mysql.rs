//! Connection to MySQL, MariaDB or Percona.

use mysql_async::prelude::Queryable as _;
use mysql_async::{Conn, Error, OptsBuilder, SslOpts};

use super::secrets::Credentials;
use super::sql::{RowCounts, SqlError};
use crate::run::spec::probe::{SqlSpec, SqlTlsMode};

const DEFAULT_PORT: u16 = 3306;
/// Maximum packet size in bytes. Setting it saves the driver a query at the start of each session.
const MAX_PACKET_BYTES: usize = 16 << 20;
/// Idle timeout of a session in seconds. Setting it also saves a query.
const IDLE_TIMEOUT_SECONDS: usize = 60;
/// Error code for a missing table.
const ER_NO_SUCH_TABLE: u16 = 1146;
/// Error code for an unknown user or a wrong password.
const ER_ACCESS_DENIED: u16 = 1045;

/// An open MySQL connection.
pub(super) struct Session(Conn);

impl Session {
    pub(super) async fn open(spec: &SqlSpec, login: &Credentials) -> Result<Self, SqlError> {
        let options = OptsBuilder::default()
            .ip_or_hostname(spec.host.clone())
            .tcp_port(spec.port.unwrap_or(DEFAULT_PORT))
            .user(Some(login.username.clone()))
            .pass(Some(login.password.clone()))
            .db_name(Some(spec.database.clone()))
            .ssl_opts(tls_options(spec.tls, login))
            .max_allowed_packet(Some(MAX_PACKET_BYTES))
            .wait_timeout(Some(IDLE_TIMEOUT_SECONDS))
            // Probe the host over TCP, even if it is local.
            .prefer_socket(false);
        let opened = Conn::new(options).await;
        opened.map(Self).map_err(|error| to_sql_error(&error))
    }

    pub(super) async fn execute(&mut self, statement: &str) -> Result<(), SqlError> {
        let result = self.0.query_drop(statement).await;
        result.map_err(|error| to_sql_error(&error))
    }

    pub(super) async fn query_counts(&mut self, statement: &str) -> Result<RowCounts, SqlError> {
        let rows: Result<Vec<(u64, u64)>, Error> = self.0.query(statement).await;
        let rows = rows.map_err(|error| to_sql_error(&error))?;
        Ok(rows.into_iter().collect())
    }

    /// Disconnects gracefully.
    pub(super) async fn close(self) {
        // The session ends even if this fails.
        self.0.disconnect().await.ok();
    }
}

/// Returns the TLS options. If TLS is required, a server without it is rejected.
fn tls_options(mode: SqlTlsMode, login: &Credentials) -> Option<SslOpts> {
    let options = SslOpts::default();
    match (mode, &login.ca) {
        (SqlTlsMode::Disable, _) => None,
        (SqlTlsMode::Encrypt, _) => Some(options.with_danger_accept_invalid_certs(true)),
        (SqlTlsMode::Verify, None) => Some(options),
        (SqlTlsMode::Verify, Some(ca)) => {
            let ca = ca.clone().into_bytes().into();
            let options = options.with_disable_built_in_roots(true);
            Some(options.with_root_certs(vec![ca]))
        }
    }
}

fn to_sql_error(error: &Error) -> SqlError {
    match error {
        Error::Server(server_error) => SqlError {
            table_missing: server_error.code == ER_NO_SUCH_TABLE,
            auth_failed: server_error.code == ER_ACCESS_DENIED,
            message: format!("{} ({})", server_error.message, server_error.code),
        },
        Error::Driver(_) | Error::Io(_) | Error::Other(_) | Error::Url(_) => {
            SqlError::new(error.to_string())
        }
    }
}
