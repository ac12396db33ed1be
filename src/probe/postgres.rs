//! Connection to PostgreSQL. It uses the simple query protocol and no prepared statements, so that
//! it works behind a transaction pooler.

use futures::FutureExt as _;
use futures::future::{BoxFuture, Fuse};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_postgres::config::SslMode;
use tokio_postgres::error::SqlState;
use tokio_postgres::{Client, Config, Error, NoTls, SimpleQueryMessage};

use super::secrets::Login;
use super::sql::{Refused, Rows};
use crate::run::spec::probe::{SqlSpec, TlsWord};
use crate::tls;
use crate::tls::http_client::chain;

const PORT: u16 = 5432;
/// SQLSTATE class of authorization failures.
const NO_ENTRY: &str = "28";
/// The `SSLRequest` message: its length, and a code that is not a protocol version.
const ENCRYPT: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];

/// An open PostgreSQL connection.
pub(super) struct Session {
    client: Client,
    /// Drives the connection's I/O while it is polled.
    line: Fuse<BoxFuture<'static, Result<(), Error>>>,
}

impl Session {
    pub(super) async fn open(spec: &SqlSpec, login: &Login) -> Result<Self, Refused> {
        let port = spec.port.unwrap_or(PORT);
        let stream = TcpStream::connect((spec.host.as_str(), port)).await;
        let stream = stream.map_err(|error| Refused::new(error.to_string()))?;
        match spec.tls {
            TlsWord::Disable => Self::start(spec, login, stream).await,
            TlsWord::Verify | TlsWord::Encrypt => {
                let stream = encrypted(spec, login, stream).await?;
                Self::start(spec, login, stream).await
            }
        }
    }

    async fn start<S>(spec: &SqlSpec, login: &Login, stream: S) -> Result<Self, Refused>
    where
        S: AsyncRead + AsyncWrite + Send + Unpin + 'static,
    {
        let mut config = Config::new();
        config
            .user(&login.username)
            .password(&login.password)
            .dbname(&spec.database)
            .application_name("firebreak")
            // The stream is already encrypted if TLS is configured.
            .ssl_mode(SslMode::Disable);
        let started = config.connect_raw(stream, NoTls).await;
        let (client, connection) = started.map_err(|error| refused(&error))?;
        Ok(Self {
            client,
            line: connection.boxed().fuse(),
        })
    }

    pub(super) async fn run(&mut self, statement: &str) -> Result<(), Refused> {
        self.query(statement).await.map(drop)
    }

    pub(super) async fn rows(&mut self, statement: &str) -> Result<Rows, Refused> {
        let messages = self.query(statement).await?;
        let row = |message| {
            if let SimpleQueryMessage::Row(row) = message {
                Some(row)
            } else {
                None
            }
        };
        let rows = messages.into_iter().filter_map(row);
        let number = |text: Option<&str>| text.and_then(|it| it.parse::<u64>().ok());
        let pairs = rows.map(|row| Some((number(row.get(0))?, number(row.get(1))?)));
        let pairs: Option<Rows> = pairs.collect();
        pairs.ok_or_else(|| {
            Refused::new("unexpected query result, expected two integers per row".to_owned())
        })
    }

    /// Disconnects gracefully.
    pub(super) async fn close(self) {
        drop(self.client);
        // The session ends even if this fails.
        self.line.await.ok();
    }

    async fn query(&mut self, statement: &str) -> Result<Vec<SimpleQueryMessage>, Refused> {
        let Self { client, line } = self;
        tokio::select! {
            biased;
            ended = line => Err(match ended {
                Ok(()) => Refused::new("the connection was closed".to_owned()),
                Err(error) => refused(&error),
            }),
            answer = client.simple_query(statement) => answer.map_err(|error| refused(&error)),
        }
    }
}

/// Upgrades the stream to TLS. Only the one-byte reply to `SSLRequest` is read, so plaintext
/// injected before the handshake is never trusted.
async fn encrypted(
    spec: &SqlSpec,
    login: &Login,
    mut stream: TcpStream,
) -> Result<impl AsyncRead + AsyncWrite + Send + Unpin + use<>, Refused> {
    let failed = |error: std::io::Error| Refused::new(error.to_string());
    stream.write_all(&ENCRYPT).await.map_err(failed)?;
    if stream.read_u8().await.map_err(failed)? != b'S' {
        return Err(Refused::new("the server does not support TLS".to_owned()));
    }
    let config = match (spec.tls, &login.authority) {
        (TlsWord::Verify, Some(authority)) => tls::client(authority),
        (TlsWord::Verify, None) => tls::outside(true),
        (TlsWord::Encrypt | TlsWord::Disable, _) => tls::outside(false),
    };
    let config = config.map_err(|error| Refused::new(error.to_string()))?;
    let stream = tls::encrypt(config, &spec.host, stream).await;
    stream.map_err(|error| Refused::new(error.to_string()))
}

fn refused(error: &Error) -> Refused {
    let Some(said) = error.as_db_error() else {
        return Refused::new(chain(error));
    };
    Refused {
        no_table: *said.code() == SqlState::UNDEFINED_TABLE,
        no_entry: said.code().code().starts_with(NO_ENTRY),
        seen: format!("{} ({})", said.message(), said.code().code()),
    }
}
