//! Old methods of the types in `tls`.

use crate::cluster::tls::ca_bundle::CaBundleInjector;
use crate::cluster::tls::cert_info::CertInfo;
use crate::cluster::tls::cert_pair::CertPair;
use crate::cluster::tls::client_ca::ClientCa;
use crate::cluster::tls::rotation::CertState;
use crate::cluster::tls::{CertError, ServingCert, TlsConnection};
use jiff::Timestamp;
use kube::Client;
use std::io;
use tokio::net::TcpStream;

impl ServingCert {
    deprecated! {
        pub fn present(&self, pair: Result<CertPair, CertError>) -> Result<(), CertError> { self.set_certificate(pair) }
        pub fn ask(&self, client_ca: Result<ClientCa, CertError>) -> Result<(), CertError> { self.set_client_ca(client_ca) }
        pub fn facts(&self) -> Option<CertInfo> { self.info() }
        pub fn missing(&self, now: Timestamp) -> Option<String> { self.unready_reason(now) }
        pub async fn secure(&self, stream: TcpStream) -> io::Result<TlsConnection> { self.accept(stream).await }
    }
}

impl CaBundleInjector {
    deprecated! {
        pub fn new(client: Client, names: Vec<String>, (namespace, service): (&str, &str)) -> Self { Self::for_service(client, names, namespace, service) }
        pub async fn write(&mut self, cas: &[&str], now: Timestamp) -> kube::Result<()> { self.inject(cas, now).await }
    }
}

impl ClientCa {
    deprecated! {
        pub fn read(pem: &[u8]) -> Result<Self, CertError> { Self::from_pem(pem) }
    }
}

impl CertInfo {
    deprecated! {
        pub fn read(der: &[u8]) -> Result<Self, CertError> { Self::from_der(der) }
    }
}

impl CertPair {
    deprecated! {
        pub fn read(certificate: &[u8], key: &[u8], now: Timestamp) -> Result<Self, CertError> { Self::from_pem(certificate, key, now) }
    }
}

impl CertState {
    deprecated! {
        pub fn is_readable(&self) -> bool { self.has_valid_pair() }
        pub fn wanted(&self) -> impl Iterator<Item = &str> { self.trusted_cas() }
    }
}
