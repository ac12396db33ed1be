//! The certificate fields that firebreak uses.

use jiff::Timestamp;
use x509_parser::prelude::{FromDer as _, GeneralName, X509Certificate};

use super::CertError;

/// Validity period and names of a certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CertInfo {
    /// Start of the validity period (`notBefore`).
    pub from: Timestamp,
    /// End of the validity period (`notAfter`).
    pub until: Timestamp,
    /// Common names and DNS subject alternative names.
    pub(crate) names: Vec<String>,
}

impl CertInfo {
    /// Parses a DER certificate.
    ///
    /// # Errors
    ///
    /// Fails if `der` is not a certificate.
    pub fn from_der(der: &[u8]) -> Result<Self, CertError> {
        let (_, certificate) = X509Certificate::from_der(der).map_err(|_| CertError::Unreadable)?;
        let validity = certificate.validity();
        let to_timestamp =
            |seconds| Timestamp::from_second(seconds).map_err(|_| CertError::Unreadable);
        Ok(Self {
            from: to_timestamp(validity.not_before.timestamp())?,
            until: to_timestamp(validity.not_after.timestamp())?,
            names: names(&certificate),
        })
    }
}

fn names(certificate: &X509Certificate<'_>) -> Vec<String> {
    let common = certificate.subject().iter_common_name();
    let mut names: Vec<String> =
        common.filter_map(|name| name.as_str().ok().map(str::to_owned)).collect();
    if let Ok(Some(alternatives)) = certificate.subject_alternative_name() {
        let hosts = alternatives.value.general_names.iter();
        names.extend(hosts.filter_map(|name| {
            let GeneralName::DNSName(name) = name else {
                return None;
            };
            Some((*name).to_owned())
        }));
    }
    names
}
