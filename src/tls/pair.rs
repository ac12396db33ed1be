//! A certificate chain with its private key.

use std::fmt;
use std::sync::Arc;

use jiff::Timestamp;
use rustls::pki_types::PrivateKeyDer;
use rustls::pki_types::pem::PemObject as _;
use rustls::sign::CertifiedKey;

use super::facts::Facts;
use super::{Unusable, certificates, provider};

/// A certificate chain and its matching private key.
#[derive(Clone)]
pub struct Pair {
    pub(super) certified: Arc<CertifiedKey>,
    /// Validity period and names of the leaf certificate.
    pub facts: Facts,
}

impl Pair {
    /// Parses a PEM certificate chain and key.
    ///
    /// # Errors
    ///
    /// Fails if either cannot be parsed, they do not match, or the certificate has expired at
    /// `now`.
    pub fn read(certificate: &[u8], key: &[u8], now: Timestamp) -> Result<Self, Unusable> {
        let chain = certificates(certificate)?;
        let first = chain.first().ok_or(Unusable::NoCertificate)?;
        let facts = Facts::read(first)?;
        if facts.until <= now {
            return Err(Unusable::Expired(facts.until));
        }
        let key = PrivateKeyDer::from_pem_slice(key).map_err(|_| Unusable::NoKey)?;
        // Discard the library's error message, which could quote the key.
        let certified = CertifiedKey::from_der(chain, key, &provider()).map_err(|error| {
            let other = matches!(error, rustls::Error::InconsistentKeys(_));
            if other {
                Unusable::Mismatch
            } else {
                Unusable::NoKey
            }
        })?;
        Ok(Self {
            certified: Arc::new(certified),
            facts,
        })
    }
}

/// Omits the private key.
impl fmt::Debug for Pair {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CertPair")
            .field("facts", &self.facts)
            .finish_non_exhaustive()
    }
}
