//! Creates firebreak's CA and the certificates that it signs.

use std::time::Duration;

use jiff::Timestamp;
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use x509_parser::time::ASN1Time;

use super::CertError;

/// Certificates are backdated by this much to tolerate clock skew.
const BACKDATE: Duration = Duration::from_hours(1);

/// A certificate and its private key, in PEM.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct IssuedCert {
    /// PEM certificate.
    pub certificate: String,
    /// PEM private key.
    pub key: String,
}

/// Validity period of a new certificate.
#[derive(Debug, Clone, Copy)]
pub struct Validity {
    /// Time of issue.
    pub now: Timestamp,
    /// Expiry time.
    pub until: Timestamp,
}

/// Generates a self-signed CA.
///
/// # Errors
///
/// Fails if the validity period cannot be encoded in a certificate.
pub fn generate_ca(validity: Validity) -> Result<IssuedCert, CertError> {
    let mut params = params(Vec::new(), validity)?;
    // Each CA has a unique name, so that a chain is never built with the wrong one.
    let name = format!("firebreak {}", validity.now.as_second());
    params.distinguished_name.push(DnType::CommonName, name);
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::DigitalSignature];
    let key = KeyPair::generate().map_err(to_cert_error)?;
    let certificate = params.self_signed(&key).map_err(to_cert_error)?;
    Ok(IssuedCert { certificate: certificate.pem(), key: key.serialize_pem() })
}

/// Issues a serving certificate for `names`.
///
/// # Errors
///
/// Fails if the CA cannot sign or a name is invalid.
pub fn issue_serving_cert(
    ca: &IssuedCert,
    names: &[String],
    validity: Validity,
) -> Result<IssuedCert, CertError> {
    let der = CertificateDer::from_pem_slice(ca.certificate.as_bytes())
        .map_err(|_| CertError::NoCertificate)?;
    let key = KeyPair::from_pem(&ca.key).map_err(|_| CertError::NoKey)?;
    let issuer = Issuer::from_ca_cert_der(&der, key).map_err(to_cert_error)?;
    let mut params = params(names.to_vec(), validity)?;
    let name = names.first().cloned().unwrap_or_default();
    params.distinguished_name.push(DnType::CommonName, name);
    params.use_authority_key_identifier_extension = true;
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    let key = KeyPair::generate().map_err(to_cert_error)?;
    let certificate = params.signed_by(&key, &issuer).map_err(to_cert_error)?;
    Ok(IssuedCert { certificate: certificate.pem(), key: key.serialize_pem() })
}

fn params(names: Vec<String>, validity: Validity) -> Result<CertificateParams, CertError> {
    let mut params = CertificateParams::new(names).map_err(to_cert_error)?;
    params.distinguished_name = rcgen::DistinguishedName::new();
    let to_asn1 = |at: Timestamp| ASN1Time::from_timestamp(at.as_second());
    let out_of_range =
        |_| CertError::Refused("certificate validity period is out of range".to_owned());
    params.not_before = to_asn1(validity.now - BACKDATE).map_err(out_of_range)?.to_datetime();
    params.not_after = to_asn1(validity.until).map_err(out_of_range)?.to_datetime();
    Ok(params)
}

#[expect(clippy::needless_pass_by_value, reason = "passed to `map_err`")]
fn to_cert_error(error: rcgen::Error) -> CertError {
    CertError::Refused(error.to_string())
}
