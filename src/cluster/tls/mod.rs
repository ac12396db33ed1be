//! Certificate management and TLS. This is the only module that uses rustls directly.
//!
//! Supports TLS 1.2 with authenticated encryption and TLS 1.3, using rustls with ring. ALPN
//! negotiates HTTP/2 or HTTP/1.1.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

pub mod cert_info;
pub mod cert_pair;
pub mod client_ca;
pub(crate) mod serving;
pub mod files;
pub(crate) mod self_signed;
pub mod ca;
pub mod rotation;
pub(crate) mod ca_bundle;
pub mod secret;
mod client_tls;
pub(crate) mod http_client;

use std::sync::Arc;

use anyhow::Context as _;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use rustls::{ClientConfig, RootCertStore};

pub(crate) use client_tls::{connect, public_client_config};
pub use self_signed::EphemeralCa;
pub(crate) use serving::HttpVersion;
pub use serving::ServingCert;

/// Error in loading or issuing a certificate, key or CA.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CertError {
    /// The PEM data contains no certificate.
    #[error("no certificate found in PEM data")]
    NoCertificate,
    /// The PEM data contains no usable private key.
    #[error("no private key found in PEM data")]
    NoKey,
    /// A certificate cannot be parsed.
    #[error("failed to parse certificate")]
    Unreadable,
    /// The private key does not match the certificate.
    #[error("the private key does not match the certificate")]
    Mismatch,
    /// The certificate has expired.
    #[error("the certificate expired at {0}")]
    Expired(jiff::Timestamp),
    /// Any other error.
    #[error("{0}")]
    Refused(String),
}

/// Builds a client configuration that trusts only the PEM certificates in `ca`.
///
/// # Errors
///
/// Fails if `ca` contains no valid certificate.
pub fn client_config_with_ca(ca: &str) -> anyhow::Result<ClientConfig> {
    let mut roots = RootCertStore::empty();
    for certificate in parse_certificates(ca.as_bytes()).context("invalid CA certificate")? {
        roots.add(certificate).context("invalid CA certificate")?;
    }
    let config = ClientConfig::builder_with_provider(provider())
        .with_safe_default_protocol_versions()
        .context("failed to select TLS protocol versions")?;
    Ok(config.with_root_certificates(roots).with_no_client_auth())
}

/// Parses the certificates in PEM data. Fails if there are none.
pub(crate) fn parse_certificates(pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, CertError> {
    let parsed: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
    let parsed = parsed.map_err(|_| CertError::Unreadable)?;
    if parsed.is_empty() {
        return Err(CertError::NoCertificate);
    }
    Ok(parsed)
}

fn provider() -> Arc<rustls::crypto::CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}
