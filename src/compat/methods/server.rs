//! Old methods of the types in `server`.

use crate::cluster::config::Config;
use crate::cluster::k8s::Clock;
use crate::cluster::tls::ServingCert;
use crate::server::process::serve::{Server, ServerDeps};
use std::sync::Arc;

impl ServerDeps {
    deprecated! {
        pub async fn of(config: &Config, now: Clock) -> anyhow::Result<Self> { Self::from_config(config, now).await }
    }
}

impl Server {
    deprecated! {
        pub fn live(&self) -> Arc<ServingCert> { self.serving_cert() }
    }
}
