//! The reloadable serving certificate and the server side of the TLS handshake.

use std::fmt;
use std::io;
use std::sync::{Arc, Mutex, PoisonError};

use arc_swap::ArcSwapOption;
use jiff::Timestamp;
use rustls::ServerConfig;
use rustls::server::{ClientHello, NoClientAuth, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

use super::callers::Callers;
use super::facts::Facts;
use super::pair::Pair;
use super::{Unusable, provider};

/// ALPN protocols, in order of preference.
const PROTOCOLS: [&[u8]; 2] = [b"h2", b"http/1.1"];

/// HTTP version negotiated by ALPN.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Protocol {
    /// HTTP/1.1.
    Http1,
    /// HTTP/2.
    Http2,
}

/// An established TLS connection.
pub struct Secured {
    /// Encrypted stream.
    pub stream: TlsStream<TcpStream>,
    /// Negotiated HTTP version.
    pub protocol: Protocol,
    /// Names in the client certificate. Empty if client authentication is disabled.
    pub caller: Vec<String>,
}

/// The current serving certificate. It can be replaced without closing connections.
pub struct Live {
    parts: Mutex<Parts>,
    served: ArcSwapOption<ServerConfig>,
    changes: watch::Sender<u64>,
}

struct Parts {
    pair: Option<Pair>,
    asked: Asked,
    /// Errors from the latest load of the serving certificate and of the client CA.
    troubles: [Option<String>; 2],
}

/// State of client authentication.
enum Asked {
    No,
    /// Enabled, but the CA has not been loaded yet.
    NotYet,
    By(Callers),
}

impl Live {
    /// Creates an instance without a certificate. With `require_client_cert`, handshakes also fail
    /// until the client CA is loaded.
    #[must_use]
    pub fn new(asks: bool) -> Self {
        let asked = if asks { Asked::NotYet } else { Asked::No };
        Self {
            parts: Mutex::new(Parts {
                pair: None,
                asked,
                troubles: [None, None],
            }),
            served: ArcSwapOption::empty(),
            changes: watch::Sender::new(0),
        }
    }

    /// Serves `pair` from the next handshake on. An `Err` leaves the current certificate in place.
    ///
    /// # Errors
    ///
    /// Returns the error in `pair`.
    pub fn present(&self, pair: Result<Pair, Unusable>) -> Result<(), Unusable> {
        self.change(|parts| {
            parts.troubles[0] = pair
                .as_ref()
                .err()
                .map(|error| format!("certificate: {error}"));
            parts.pair = Some(pair?);
            Ok(())
        })
    }

    /// Requires client certificates signed by `client_ca`. An `Err` leaves the current CA in place.
    ///
    /// # Errors
    ///
    /// Returns the error in `client_ca`.
    pub fn ask(&self, callers: Result<Callers, Unusable>) -> Result<(), Unusable> {
        self.change(|parts| {
            let trouble = |error: &Unusable| format!("clientCaFile: {error}");
            parts.troubles[1] = callers.as_ref().err().map(trouble);
            parts.asked = Asked::By(callers?);
            Ok(())
        })
    }

    fn change(
        &self,
        change: impl FnOnce(&mut Parts) -> Result<(), Unusable>,
    ) -> Result<(), Unusable> {
        let mut parts = self.parts.lock().unwrap_or_else(PoisonError::into_inner);
        let changed = change(&mut parts).and_then(|()| parts.served());
        let outcome = changed.map(|served| self.served.store(served.map(Arc::new)));
        drop(parts);
        self.changes.send_modify(|count| *count += 1);
        outcome
    }

    /// Subscribes to the number of update attempts, successful or not.
    #[must_use]
    pub fn changes(&self) -> watch::Receiver<u64> {
        self.changes.subscribe()
    }

    /// Returns the validity and names of the certificate that is being served.
    #[must_use]
    pub fn facts(&self) -> Option<Facts> {
        self.served.load().as_ref()?;
        let parts = self.parts.lock().unwrap_or_else(PoisonError::into_inner);
        parts.pair.as_ref().map(|pair| pair.facts.clone())
    }

    /// Returns the reason why connections cannot be accepted, or `None` if they can.
    #[must_use]
    pub fn missing(&self, now: Timestamp) -> Option<String> {
        match self.facts() {
            Some(facts) if facts.until > now => None,
            Some(facts) => Some(format!("the certificate expired at {}", facts.until)),
            None => {
                let parts = self.parts.lock().unwrap_or_else(PoisonError::into_inner);
                let troubles: Vec<&str> = parts
                    .troubles
                    .iter()
                    .flatten()
                    .map(String::as_str)
                    .collect();
                Some(match troubles.as_slice() {
                    [] => "no serving certificate loaded yet".to_owned(),
                    troubles => troubles.join("; "),
                })
            }
        }
    }

    /// Performs the server handshake.
    ///
    /// # Errors
    ///
    /// Fails if no certificate is loaded yet or the handshake fails.
    pub async fn secure(&self, stream: TcpStream) -> io::Result<Secured> {
        let Some(config) = self.served.load_full() else {
            return Err(io::Error::other("no serving certificate loaded yet"));
        };
        let stream = TlsAcceptor::from(config).accept(stream).await?;
        let session = stream.get_ref().1;
        let protocol = match session.alpn_protocol() {
            Some(b"h2") => Protocol::Http2,
            Some(_) | None => Protocol::Http1,
        };
        let shown = session.peer_certificates().and_then(|chain| chain.first());
        let facts = shown.and_then(|certificate| Facts::read(certificate).ok());
        let caller = facts.map_or_else(Vec::new, |facts| facts.names);
        Ok(Secured {
            stream,
            protocol,
            caller,
        })
    }
}

impl Parts {
    /// Builds the server configuration. Returns `None` while the certificate or a required client
    /// CA is missing.
    fn served(&self) -> Result<Option<ServerConfig>, Unusable> {
        let verifier = match &self.asked {
            Asked::No => Arc::new(NoClientAuth),
            Asked::NotYet => return Ok(None),
            Asked::By(callers) => Arc::clone(&callers.verifier),
        };
        let Some(pair) = &self.pair else {
            return Ok(None);
        };
        let config = ServerConfig::builder_with_provider(provider())
            .with_safe_default_protocol_versions()
            .map_err(|error| Unusable::Refused(error.to_string()))?;
        let mut config = config
            .with_client_cert_verifier(verifier)
            .with_cert_resolver(Arc::new(Only(Arc::clone(&pair.certified))));
        config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).to_vec();
        Ok(Some(config))
    }
}

/// Resolver that returns the same certificate for every server name.
struct Only(Arc<CertifiedKey>);

impl ResolvesServerCert for Only {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(Arc::clone(&self.0))
    }
}

impl fmt::Debug for Only {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SingleCertResolver").finish_non_exhaustive()
    }
}
