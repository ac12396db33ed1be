//! Connection to MySQL, MariaDB or Percona.

use mysql_async::prelude::Queryable as _;
use mysql_async::{Conn, Error, OptsBuilder, SslOpts, Value};

use super::secrets::Credentials;
use super::session::{Row, RowCounts, SqlError};
use crate::api::experiment::probe::SqlTlsMode;
use crate::run::sql_endpoint::SqlEndpoint;

/// Maximum packet size in bytes. Setting it saves the driver a query at the start of each session.
const MAX_PACKET_BYTES: usize = 16 << 20;
/// Idle timeout of a session in seconds. Setting it also saves a query.
const IDLE_TIMEOUT_SECONDS: usize = 60;
/// Error code for a missing table.
const ER_NO_SUCH_TABLE: u16 = 1146;
/// Error code for an unknown user or a wrong password.
const ER_ACCESS_DENIED: u16 = 1045;
/// Error codes for a missing privilege on a table, and for a missing global one.
const ER_PRIVILEGE_DENIED: [u16; 2] = [1142, 1227];

/// An open MySQL connection.
pub(super) struct Session(Conn);

impl Session {
    pub(super) async fn open(
        endpoint: &SqlEndpoint,
        login: &Credentials,
    ) -> Result<Self, SqlError> {
        let options = OptsBuilder::default()
            .ip_or_hostname(endpoint.host.clone())
            .tcp_port(endpoint.port)
            .user(Some(login.username.clone()))
            .pass(Some(login.password.clone()))
            .db_name(Some(endpoint.database.clone()))
            .ssl_opts(tls_options(endpoint, login))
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

    pub(super) async fn rows(&mut self, statement: &str) -> Result<Vec<Row>, SqlError> {
        let rows: Result<Vec<mysql_async::Row>, Error> = self.0.query(statement).await;
        let rows = rows.map_err(|error| to_sql_error(&error))?;
        Ok(rows.iter().map(to_row).collect())
    }

    /// Disconnects gracefully.
    pub(super) async fn close(self) {
        // The session ends even if this fails.
        self.0.disconnect().await.ok();
    }
}

/// Converts a row of the text protocol, in which every value is a string or null.
fn to_row(row: &mysql_async::Row) -> Row {
    let columns = row.columns_ref().iter().enumerate();
    let values = columns.filter_map(|(index, column)| {
        let Value::Bytes(bytes) = row.as_ref(index)? else {
            return None;
        };
        Some((column.name_str(), String::from_utf8_lossy(bytes)))
    });
    values.collect()
}

/// Returns the TLS options. If TLS is required, a server without it is rejected.
fn tls_options(endpoint: &SqlEndpoint, login: &Credentials) -> Option<SslOpts> {
    let name = Some(endpoint.server_name.clone());
    let options = SslOpts::default().with_danger_tls_hostname_override(name);
    match (endpoint.tls, &login.ca) {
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
            denied: ER_PRIVILEGE_DENIED.contains(&server_error.code),
            message: format!("{} ({})", server_error.message, server_error.code),
        },
        Error::Driver(_) | Error::Io(_) | Error::Other(_) | Error::Url(_) => {
            SqlError::new(error.to_string())
        }
    }
}
