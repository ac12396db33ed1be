//! Ephemeral CAs for one test run, and the certificates they issue.

use rcgen::string::Ia5String;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, KeyUsagePurpose, SanType,
};

/// An ephemeral CA.
pub(crate) struct TestCa(CertifiedIssuer<'static, KeyPair>);

/// A certificate and its private key, in PEM.
pub(crate) struct IssuedCert {
    pub(crate) certificate: String,
    pub(crate) key: String,
}

impl TestCa {
    /// Creates a self-signed CA with this common name.
    pub(crate) fn new(name: &str) -> Self {
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, name);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        let key = KeyPair::generate().expect("key generation should succeed");
        Self(CertifiedIssuer::self_signed(params, key).expect("the CA should sign itself"))
    }

    /// Returns the CA certificate in PEM.
    pub(crate) fn pem(&self) -> String {
        self.0.pem()
    }

    /// Issues a server certificate for the loopback address and for `names`.
    pub(crate) fn issue_server(&self, names: &[&str]) -> IssuedCert {
        let mut params = CertificateParams::default();
        let dns = |name: &&str| {
            SanType::DnsName(Ia5String::try_from(*name).expect("the DNS name should be ASCII"))
        };
        params.subject_alt_names = names.iter().map(dns).collect();
        let loopback = SanType::IpAddress(std::net::Ipv4Addr::LOCALHOST.into());
        params.subject_alt_names.push(loopback);
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        self.issue(&params)
    }

    /// Issues a client certificate for a user and, optionally, a group.
    pub(crate) fn issue_client(&self, name: &str, group: Option<&str>) -> IssuedCert {
        let mut params = CertificateParams::default();
        let subject = &mut params.distinguished_name;
        subject.push(DnType::CommonName, name);
        if let Some(group) = group {
            subject.push(DnType::OrganizationName, group);
        }
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
        self.issue(&params)
    }

    fn issue(&self, params: &CertificateParams) -> IssuedCert {
        let key = KeyPair::generate().expect("key generation should succeed");
        let certificate =
            params.signed_by(&key, &self.0).expect("the CA should sign the certificate");
        IssuedCert { certificate: certificate.pem(), key: key.serialize_pem() }
    }
}

/// Generates a key pair. Returns the private and the public key in PEM.
pub(crate) fn key_pair() -> (String, String) {
    let key = KeyPair::generate().expect("key generation should succeed");
    (key.serialize_pem(), key.public_key_pem())
}
