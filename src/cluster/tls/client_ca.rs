//! CA bundle for client authentication.

use std::fmt;
use std::sync::Arc;

use rustls::RootCertStore;
use rustls::server::WebPkiClientVerifier;
use rustls::server::danger::ClientCertVerifier;

use super::{CertError, parse_certificates, provider};

/// Verifier that accepts client certificates signed by one of a set of CAs.
#[derive(Clone)]
pub struct ClientCa {
    pub(super) verifier: Arc<dyn ClientCertVerifier>,
}

impl ClientCa {
    /// Parses a PEM CA bundle.
    ///
    /// # Errors
    ///
    /// Fails if it has no certificate or an invalid one.
    pub fn from_pem(pem: &[u8]) -> Result<Self, CertError> {
        let mut roots = RootCertStore::empty();
        for ca in parse_certificates(pem)? {
            roots.add(ca).map_err(|_| CertError::Unreadable)?;
        }
        let verifier = WebPkiClientVerifier::builder_with_provider(roots.into(), provider());
        let verifier = verifier.build();
        Ok(Self { verifier: verifier.map_err(|error| CertError::Refused(error.to_string()))? })
    }
}

impl fmt::Debug for ClientCa {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientCa").finish_non_exhaustive()
    }
}
