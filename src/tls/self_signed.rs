//! Ephemeral self-signed certificates for the demo and for tests.

use std::sync::Arc;

use anyhow::Context as _;
use jiff::Timestamp;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, KeyUsagePurpose,
};

use super::pair::Pair;
use super::serving::Live;

/// An ephemeral CA and a serving certificate signed by it. The keys exist only in memory.
pub struct Throwaway {
    /// PEM certificate of the CA.
    pub authority: String,
    /// The serving certificate.
    pub live: Arc<Live>,
}

impl Throwaway {
    /// Generates a CA and a certificate for these host names and IP addresses.
    ///
    /// # Errors
    ///
    /// Fails if a name is not valid in a certificate.
    pub fn new(names: &[&str]) -> anyhow::Result<Self> {
        let authority = authority()?;
        let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
        let mut leaf = CertificateParams::new(names).context("invalid certificate names")?;
        leaf.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        let key = KeyPair::generate().context("failed to generate server key")?;
        let certificate = leaf
            .signed_by(&key, &authority)
            .context("failed to sign serving certificate")?;
        let key = key.serialize_pem();
        let pair = Pair::read(
            certificate.pem().as_bytes(),
            key.as_bytes(),
            Timestamp::now(),
        );
        let live = Live::new(false);
        live.present(pair)
            .context("failed to load serving certificate and key")?;
        Ok(Self {
            authority: authority.pem(),
            live: Arc::new(live),
        })
    }
}

fn authority() -> anyhow::Result<CertifiedIssuer<'static, KeyPair>> {
    let mut params = CertificateParams::default();
    params
        .distinguished_name
        .push(DnType::CommonName, "firebreak ephemeral CA");
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    let key = KeyPair::generate().context("failed to generate CA key")?;
    CertifiedIssuer::self_signed(params, key).context("failed to self-sign CA certificate")
}
