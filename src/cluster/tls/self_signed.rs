//! Ephemeral self-signed certificates for the demo and for tests.

use std::sync::Arc;

use anyhow::Context as _;
use jiff::Timestamp;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, KeyUsagePurpose,
};

use super::cert_pair::CertPair;
use super::serving::ServingCert;

/// An ephemeral CA and a serving certificate signed by it. The keys exist only in memory.
pub struct EphemeralCa {
    /// PEM certificate of the CA.
    pub authority: String,
    /// The serving certificate.
    pub live: Arc<ServingCert>,
}

impl EphemeralCa {
    /// Generates a CA and a certificate for these host names and IP addresses.
    ///
    /// # Errors
    ///
    /// Fails if a name is not valid in a certificate.
    pub fn new(names: &[&str]) -> anyhow::Result<Self> {
        let ca = generate_ca()?;
        let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
        let mut leaf = CertificateParams::new(names).context("invalid certificate names")?;
        leaf.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        let key = KeyPair::generate().context("failed to generate server key")?;
        let certificate =
            leaf.signed_by(&key, &ca).context("failed to sign serving certificate")?;
        let key = key.serialize_pem();
        let pair =
            CertPair::from_pem(certificate.pem().as_bytes(), key.as_bytes(), Timestamp::now());
        let serving_cert = ServingCert::new(false);
        serving_cert.set_certificate(pair).context("failed to load serving certificate and key")?;
        Ok(Self { authority: ca.pem(), live: Arc::new(serving_cert) })
    }
}

fn generate_ca() -> anyhow::Result<CertifiedIssuer<'static, KeyPair>> {
    let mut params = CertificateParams::default();
    params.distinguished_name.push(DnType::CommonName, "firebreak ephemeral CA");
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    let key = KeyPair::generate().context("failed to generate CA key")?;
    CertifiedIssuer::self_signed(params, key).context("failed to self-sign CA certificate")
}
