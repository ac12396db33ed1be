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

use super::cert_info::CertInfo;
use super::cert_pair::CertPair;
use super::client_ca::ClientCa;
use super::{CertError, provider};

/// ALPN protocols, in order of preference.
const ALPN_PROTOCOLS: [&[u8]; 2] = [b"h2", b"http/1.1"];

/// HTTP version negotiated by ALPN.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum HttpVersion {
    /// HTTP/1.1.
    Http1,
    /// HTTP/2.
    Http2,
}

/// An established TLS connection.
pub struct TlsConnection {
    /// Encrypted stream.
    pub stream: TlsStream<TcpStream>,
    /// Negotiated HTTP version.
    pub(crate) protocol: HttpVersion,
    /// Names in the client certificate. Empty if client authentication is disabled.
    pub(crate) caller: Vec<String>,
}

/// The current serving certificate. It can be replaced without closing connections.
pub struct ServingCert {
    state: Mutex<State>,
    config: ArcSwapOption<ServerConfig>,
    changes: watch::Sender<u64>,
}

struct State {
    pair: Option<CertPair>,
    client_auth: ClientAuth,
    /// Errors from the latest load of the serving certificate and of the client CA.
    load_errors: [Option<String>; 2],
}

/// State of client authentication.
enum ClientAuth {
    Disabled,
    /// Enabled, but the CA has not been loaded yet.
    Pending,
    Required(ClientCa),
}

impl ServingCert {
    /// Creates an instance without a certificate. With `require_client_cert`, handshakes also fail
    /// until the client CA is loaded.
    #[must_use]
    pub fn new(require_client_cert: bool) -> Self {
        let client_auth =
            if require_client_cert { ClientAuth::Pending } else { ClientAuth::Disabled };
        Self {
            state: Mutex::new(State { pair: None, client_auth, load_errors: [None, None] }),
            config: ArcSwapOption::empty(),
            changes: watch::Sender::new(0),
        }
    }

    /// Serves `pair` from the next handshake on. An `Err` leaves the current certificate in place.
    ///
    /// # Errors
    ///
    /// Returns the error in `pair`.
    pub fn set_certificate(&self, pair: Result<CertPair, CertError>) -> Result<(), CertError> {
        self.update_state(|state| {
            state.load_errors[0] = pair.as_ref().err().map(|error| format!("certificate: {error}"));
            state.pair = Some(pair?);
            Ok(())
        })
    }

    /// Requires client certificates signed by `client_ca`. An `Err` leaves the current CA in place.
    ///
    /// # Errors
    ///
    /// Returns the error in `client_ca`.
    pub fn set_client_ca(&self, client_ca: Result<ClientCa, CertError>) -> Result<(), CertError> {
        self.update_state(|state| {
            let describe = |error: &CertError| format!("clientCaFile: {error}");
            state.load_errors[1] = client_ca.as_ref().err().map(describe);
            state.client_auth = ClientAuth::Required(client_ca?);
            Ok(())
        })
    }

    fn update_state(
        &self,
        apply: impl FnOnce(&mut State) -> Result<(), CertError>,
    ) -> Result<(), CertError> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let changed = apply(&mut state).and_then(|()| state.server_config());
        let outcome = changed.map(|config| self.config.store(config.map(Arc::new)));
        drop(state);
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
    pub fn info(&self) -> Option<CertInfo> {
        self.config.load().as_ref()?;
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        state.pair.as_ref().map(|pair| pair.facts.clone())
    }

    /// Returns the reason why connections cannot be accepted, or `None` if they can.
    #[must_use]
    pub fn unready_reason(&self, now: Timestamp) -> Option<String> {
        match self.info() {
            Some(info) if info.until > now => None,
            Some(info) => Some(format!("the certificate expired at {}", info.until)),
            None => {
                let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
                let errors: Vec<&str> =
                    state.load_errors.iter().flatten().map(String::as_str).collect();
                Some(match errors.as_slice() {
                    [] => "no serving certificate loaded yet".to_owned(),
                    errors => errors.join("; "),
                })
            }
        }
    }

    /// Performs the server handshake.
    ///
    /// # Errors
    ///
    /// Fails if no certificate is loaded yet or the handshake fails.
    pub async fn accept(&self, stream: TcpStream) -> io::Result<TlsConnection> {
        let Some(config) = self.config.load_full() else {
            return Err(io::Error::other("no serving certificate loaded yet"));
        };
        let stream = TlsAcceptor::from(config).accept(stream).await?;
        let session = stream.get_ref().1;
        let protocol = match session.alpn_protocol() {
            Some(b"h2") => HttpVersion::Http2,
            Some(_) | None => HttpVersion::Http1,
        };
        let client_cert = session.peer_certificates().and_then(|chain| chain.first());
        let info = client_cert.and_then(|certificate| CertInfo::from_der(certificate).ok());
        let caller = info.map_or_else(Vec::new, |info| info.names);
        Ok(TlsConnection { stream, protocol, caller })
    }
}

impl State {
    /// Builds the server configuration. Returns `None` while the certificate or a required client
    /// CA is missing.
    fn server_config(&self) -> Result<Option<ServerConfig>, CertError> {
        let verifier = match &self.client_auth {
            ClientAuth::Disabled => Arc::new(NoClientAuth),
            ClientAuth::Pending => return Ok(None),
            ClientAuth::Required(client_ca) => Arc::clone(&client_ca.verifier),
        };
        let Some(pair) = &self.pair else {
            return Ok(None);
        };
        let config = ServerConfig::builder_with_provider(provider())
            .with_safe_default_protocol_versions()
            .map_err(|error| CertError::Refused(error.to_string()))?;
        let mut config = config
            .with_client_cert_verifier(verifier)
            .with_cert_resolver(Arc::new(SingleCertResolver(Arc::clone(&pair.certified))));
        config.alpn_protocols = ALPN_PROTOCOLS.map(<[u8]>::to_vec).to_vec();
        Ok(Some(config))
    }
}

/// Resolver that returns the same certificate for every server name.
struct SingleCertResolver(Arc<CertifiedKey>);

impl ResolvesServerCert for SingleCertResolver {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(Arc::clone(&self.0))
    }
}

impl fmt::Debug for SingleCertResolver {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SingleCertResolver").finish_non_exhaustive()
    }
}
