//! A certificate chain with its private key.

use std::fmt;
use std::sync::Arc;

use jiff::Timestamp;
use rustls::pki_types::PrivateKeyDer;
use rustls::pki_types::pem::PemObject as _;
use rustls::sign::CertifiedKey;

use super::cert_info::CertInfo;
use super::{CertError, parse_certificates, provider};

/// A certificate chain and its matching private key.
#[derive(Clone)]
pub struct CertPair {
    pub(super) certified: Arc<CertifiedKey>,
    /// Validity period and names of the leaf certificate.
    pub(crate) facts: CertInfo,
}

impl CertPair {
    /// Parses a PEM certificate chain and key.
    ///
    /// # Errors
    ///
    /// Fails if either cannot be parsed, they do not match, or the certificate has expired at
    /// `now`.
    pub fn from_pem(certificate: &[u8], key: &[u8], now: Timestamp) -> Result<Self, CertError> {
        let chain = parse_certificates(certificate)?;
        let leaf = chain.first().ok_or(CertError::NoCertificate)?;
        let info = CertInfo::from_der(leaf)?;
        if info.until <= now {
            return Err(CertError::Expired(info.until));
        }
        let key = PrivateKeyDer::from_pem_slice(key).map_err(|_| CertError::NoKey)?;
        // Discard the library's error message, which could quote the key.
        let certified = CertifiedKey::from_der(chain, key, &provider()).map_err(|error| {
            let is_mismatch = matches!(error, rustls::Error::InconsistentKeys(_));
            if is_mismatch { CertError::Mismatch } else { CertError::NoKey }
        })?;
        Ok(Self { certified: Arc::new(certified), facts: info })
    }
}

/// Omits the private key.
impl fmt::Debug for CertPair {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CertPair").field("facts", &self.facts).finish_non_exhaustive()
    }
}
