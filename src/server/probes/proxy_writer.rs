//! Asks a database's proxy which member it sends writes to.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;
use tokio::time::timeout;

use super::secrets::Credentials;
use super::session::Session;
use super::{Prober, RunDatabase};
use crate::api::experiment::probe::SqlEngine;
use crate::run::sql_endpoint::SqlEndpoint;

/// ProxySQL sends a plain SELECT to a reader, and this one to the writer.
const QUERY: &str = "SELECT @@hostname AS name FOR UPDATE";

/// A Service spreads connections over the pods of the proxy, and each of those chooses its writer by itself.
const CONNECTIONS: usize = 8;

const TIMEOUT: Duration = Duration::from_secs(3);

impl Prober {
    /// Returns the names of the members that the proxy leads to. Returns `None` unless every connection has named one.
    pub(crate) async fn proxy_writers(&self, run: &RunDatabase<'_>) -> Option<BTreeSet<String>> {
        let mut endpoints = run.endpoints().into_iter();
        let endpoint = endpoints
            .find(|endpoint| endpoint.leads_to_writer && endpoint.engine == SqlEngine::MySQL)?;
        let secrets = self.secrets(run.namespace);
        let asking = async {
            let credentials = secrets.read_credentials(&endpoint.login).await.ok()?;
            let names = join_all((0..CONNECTIONS).map(|_| host_name(&endpoint, &credentials)));
            names.await.into_iter().collect::<Option<BTreeSet<String>>>()
        };
        let names = timeout(TIMEOUT, Box::pin(asking)).await.ok()??;
        let is_member =
            |name: &String| run.subject.members.iter().any(|member| member.name == *name);
        names.iter().all(is_member).then_some(names)
    }
}

async fn host_name(endpoint: &SqlEndpoint, credentials: &Credentials) -> Option<String> {
    let mut session = Session::open(endpoint, credentials).await.ok()?;
    let rows = session.rows(QUERY).await;
    session.close().await;
    Some(rows.ok()?.first()?.get("name")?.to_owned())
}
