//! Connection to PostgreSQL. It uses the simple query protocol and no prepared statements, so that
//! it works behind a transaction pooler.

use futures::FutureExt as _;
use futures::future::{BoxFuture, Fuse};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_postgres::config::SslMode;
use tokio_postgres::error::SqlState;
use tokio_postgres::{Client, Config, Error, NoTls, SimpleQueryMessage, SimpleQueryRow};

use super::secrets::Credentials;
use super::session::{Row, RowCounts, SqlError};
use crate::api::experiment::probe::SqlTlsMode;
use crate::cluster::tls;
use crate::cluster::tls::http_client::error_chain;
use crate::run::sql_endpoint::SqlEndpoint;

/// SQLSTATE class of authorization failures.
const AUTH_ERROR_CLASS: &str = "28";
/// The `SSLRequest` message: its length, and a code that is not a protocol version.
const SSL_REQUEST: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];

/// An open PostgreSQL connection.
pub(super) struct Session {
    client: Client,
    /// Drives the connection's I/O while it is polled.
    connection: Fuse<BoxFuture<'static, Result<(), Error>>>,
}

impl Session {
    pub(super) async fn open(
        endpoint: &SqlEndpoint,
        login: &Credentials,
    ) -> Result<Self, SqlError> {
        let stream = TcpStream::connect((endpoint.host.as_str(), endpoint.port)).await;
        let stream = stream.map_err(|error| SqlError::new(error.to_string()))?;
        match endpoint.tls {
            SqlTlsMode::Disable => Self::start(endpoint, login, stream).await,
            SqlTlsMode::Verify | SqlTlsMode::Encrypt => {
                let stream = start_tls(endpoint, login, stream).await?;
                Self::start(endpoint, login, stream).await
            }
        }
    }

    async fn start<S>(
        endpoint: &SqlEndpoint,
        login: &Credentials,
        stream: S,
    ) -> Result<Self, SqlError>
    where
        S: AsyncRead + AsyncWrite + Send + Unpin + 'static,
    {
        let mut config = Config::new();
        config
            .user(&login.username)
            .password(&login.password)
            .dbname(&endpoint.database)
            .application_name("firebreak")
            // The stream is already encrypted if TLS is configured.
            .ssl_mode(SslMode::Disable);
        let started = config.connect_raw(stream, NoTls).await;
        let (client, connection) = started.map_err(|error| to_sql_error(&error))?;
        Ok(Self { client, connection: connection.boxed().fuse() })
    }

    pub(super) async fn execute(&mut self, statement: &str) -> Result<(), SqlError> {
        self.query(statement).await.map(drop)
    }

    pub(super) async fn query_counts(&mut self, statement: &str) -> Result<RowCounts, SqlError> {
        let rows = only_rows(self.query(statement).await?);
        let number = |text: Option<&str>| text.and_then(|it| it.parse::<u64>().ok());
        let pairs = rows.map(|row| Some((number(row.get(0))?, number(row.get(1))?)));
        let pairs: Option<RowCounts> = pairs.collect();
        pairs.ok_or_else(|| {
            SqlError::new("unexpected query result, expected two integers per row".to_owned())
        })
    }

    pub(super) async fn rows(&mut self, statement: &str) -> Result<Vec<Row>, SqlError> {
        let named = |row: SimpleQueryRow| {
            let columns = row.columns().iter().enumerate();
            let values = columns.filter_map(|(index, it)| Some((it.name(), row.get(index)?)));
            values.collect()
        };
        Ok(only_rows(self.query(statement).await?).map(named).collect())
    }

    /// Disconnects gracefully.
    pub(super) async fn close(self) {
        drop(self.client);
        // The session ends even if this fails.
        self.connection.await.ok();
    }

    async fn query(&mut self, statement: &str) -> Result<Vec<SimpleQueryMessage>, SqlError> {
        let Self { client, connection } = self;
        tokio::select! {
            biased;
            closed = connection => Err(match closed {
                Ok(()) => SqlError::new("the connection was closed".to_owned()),
                Err(error) => to_sql_error(&error),
            }),
            response = client.simple_query(statement) => response.map_err(|error| to_sql_error(&error)),
        }
    }
}

fn only_rows(messages: Vec<SimpleQueryMessage>) -> impl Iterator<Item = SimpleQueryRow> {
    messages.into_iter().filter_map(|message| {
        if let SimpleQueryMessage::Row(row) = message { Some(row) } else { None }
    })
}

/// Upgrades the stream to TLS. Only the one-byte reply to `SSLRequest` is read, so plaintext
/// injected before the handshake is never trusted.
async fn start_tls(
    endpoint: &SqlEndpoint,
    login: &Credentials,
    mut stream: TcpStream,
) -> Result<impl AsyncRead + AsyncWrite + Send + Unpin + use<>, SqlError> {
    let io_error = |error: std::io::Error| SqlError::new(error.to_string());
    stream.write_all(&SSL_REQUEST).await.map_err(io_error)?;
    if stream.read_u8().await.map_err(io_error)? != b'S' {
        return Err(SqlError::new("the server does not support TLS".to_owned()));
    }
    let config = match (endpoint.tls, &login.ca) {
        (SqlTlsMode::Verify, Some(ca)) => tls::client_config_with_ca(ca),
        (SqlTlsMode::Verify, None) => tls::public_client_config(true),
        (SqlTlsMode::Encrypt | SqlTlsMode::Disable, _) => tls::public_client_config(false),
    };
    let config = config.map_err(|error| SqlError::new(error.to_string()))?;
    let stream = tls::connect(config, &endpoint.server_name, stream).await;
    stream.map_err(|error| SqlError::new(error.to_string()))
}

fn to_sql_error(error: &Error) -> SqlError {
    let Some(db_error) = error.as_db_error() else {
        return SqlError::new(error_chain(error));
    };
    SqlError {
        table_missing: *db_error.code() == SqlState::UNDEFINED_TABLE,
        auth_failed: db_error.code().code().starts_with(AUTH_ERROR_CLASS),
        denied: *db_error.code() == SqlState::INSUFFICIENT_PRIVILEGE,
        message: format!("{} ({})", db_error.message(), db_error.code().code()),
    }
}
