//! A TLS client for calling the webhook, and a CA that issues test certificates.

use std::net::SocketAddr;
use std::sync::Arc;

use axum::body::Bytes;
use axum::http::{Request, StatusCode};
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::{http1, http2};
use hyper_util::rt::{TokioExecutor, TokioIo};
use jiff::{Span, Timestamp};
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, KeyUsagePurpose,
};
use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, RootCertStore};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

/// A certificate and its private key, PEM-encoded.
#[derive(Clone)]
pub(crate) struct CertAndKey {
    pub(crate) certificate: String,
    pub(crate) key: String,
}

/// A self-signed CA for tests.
pub(crate) struct TestCa(CertifiedIssuer<'static, KeyPair>);

impl TestCa {
    pub(crate) fn new(name: &str) -> Self {
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, name);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
        let key = KeyPair::generate().unwrap();
        Self(CertifiedIssuer::self_signed(params, key).unwrap())
    }

    pub(crate) fn pem(&self) -> String {
        self.0.pem()
    }

    /// Issues a certificate for `name` that expires on the date of `until`.
    pub(crate) fn issue_until(&self, name: &str, until: Timestamp) -> CertAndKey {
        let mut params = CertificateParams::new(vec![name.to_owned()]).unwrap();
        params.distinguished_name.push(DnType::CommonName, name);
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let end = jiff::tz::TimeZone::UTC.to_datetime(until);
        let year = end.year();
        let month = end.month();
        let day = end.day();
        params.not_after = rcgen::date_time_ymd(
            i32::from(year),
            u8::try_from(month).unwrap(),
            u8::try_from(day).unwrap(),
        );
        let key = KeyPair::generate().unwrap();
        CertAndKey {
            certificate: params.signed_by(&key, &self.0).unwrap().pem(),
            key: key.serialize_pem(),
        }
    }

    /// Issues a certificate for `name` that is valid for a year.
    pub(crate) fn issue(&self, name: &str) -> CertAndKey {
        let year = Span::new().hours(24 * 365);
        self.issue_until(name, Timestamp::now() + year)
    }
}

/// An HTTPS client with configurable cipher suites, ALPN protocols and client certificate.
pub(crate) struct TlsClient {
    provider: CryptoProvider,
    protocols: Vec<Vec<u8>>,
    roots: RootCertStore,
    client_cert: Option<CertAndKey>,
}

impl TlsClient {
    /// Creates an HTTP/1.1 client that trusts the CA certificates in `ca_pem`.
    pub(crate) fn trusting(ca_pem: &str) -> Self {
        let mut roots = RootCertStore::empty();
        for certificate in CertificateDer::pem_slice_iter(ca_pem.as_bytes()) {
            roots.add(certificate.unwrap()).unwrap();
        }
        Self {
            provider: rustls::crypto::ring::default_provider(),
            protocols: vec![b"http/1.1".to_vec()],
            roots,
            client_cert: None,
        }
    }

    pub(crate) fn with_http2(mut self) -> Self {
        self.protocols = vec![b"h2".to_vec()];
        self
    }

    pub(crate) fn with_client_cert(mut self, certificate: CertAndKey) -> Self {
        self.client_cert = Some(certificate);
        self
    }

    /// Returns the names of the enabled cipher suites.
    pub(crate) fn suites(&self) -> Vec<String> {
        let suites = self.provider.cipher_suites.iter();
        suites.map(|suite| format!("{:?}", suite.suite())).collect()
    }

    pub(crate) fn with_suite(mut self, name: &str) -> Self {
        let suites = &mut self.provider.cipher_suites;
        suites.retain(|suite| format!("{:?}", suite.suite()) == name);
        assert_eq!(suites.len(), 1, "{name}");
        self
    }

    fn config(&self) -> ClientConfig {
        let provider = Arc::new(self.provider.clone());
        // Enable only the TLS versions that still have a cipher suite.
        let versions: Vec<_> = rustls::ALL_VERSIONS
            .iter()
            .copied()
            .filter(|version| {
                let suites = provider.cipher_suites.iter();
                suites.map(rustls::SupportedCipherSuite::version).any(|it| it == *version)
            })
            .collect();
        let config = ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&versions)
            .unwrap()
            .with_root_certificates(self.roots.clone());
        let mut config = match &self.client_cert {
            None => config.with_no_client_auth(),
            Some(CertAndKey { certificate, key }) => {
                let chain = vec![CertificateDer::from_pem_slice(certificate.as_bytes()).unwrap()];
                let key = PrivateKeyDer::from_pem_slice(key.as_bytes()).unwrap();
                config.with_client_auth_cert(chain, key).unwrap()
            }
        };
        config.alpn_protocols.clone_from(&self.protocols);
        config.resumption = rustls::client::Resumption::disabled();
        config
    }

    /// Connects and completes the TLS handshake.
    pub(crate) async fn connect(
        &self,
        address: SocketAddr,
    ) -> std::io::Result<TlsStream<TcpStream>> {
        let stream = TcpStream::connect(address).await?;
        let name = ServerName::try_from("localhost").unwrap();
        let connector = TlsConnector::from(Arc::new(self.config()));
        connector.connect(name, stream).await
    }

    /// Sends a POST request on a new connection.
    pub(crate) async fn post(
        &self,
        address: SocketAddr,
        path: &str,
        body: impl Into<Bytes>,
    ) -> Result<(StatusCode, String), String> {
        let stream = self.connect(address).await.map_err(|it| it.to_string())?;
        let is_http2 = stream.get_ref().1.alpn_protocol() == Some(b"h2");
        let request = Request::post(format!("https://localhost{path}"))
            .header("host", "localhost")
            .body(Full::new(body.into()))
            .unwrap();
        let io = TokioIo::new(stream);
        let response = if is_http2 {
            let (mut sender, connection) =
                http2::handshake(TokioExecutor::new(), io).await.map_err(|it| it.to_string())?;
            tokio::spawn(connection);
            sender.send_request(request).await
        } else {
            let (mut sender, connection) =
                http1::handshake(io).await.map_err(|it| it.to_string())?;
            tokio::spawn(connection);
            sender.send_request(request).await
        };
        let response = response.map_err(|it| format!("{it:?}"))?;
        let status = response.status();
        let body = response.into_body().collect().await;
        let body = body.map_err(|it| it.to_string())?.to_bytes();
        Ok((status, String::from_utf8_lossy(&body).into_owned()))
    }
}
