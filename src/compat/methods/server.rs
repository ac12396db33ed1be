//! Old methods of the types in `server`.

use crate::config::Config;
use crate::k8s::Clock;
use crate::server::serve::{Server, ServerDeps};
use crate::tls::ServingCert;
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
