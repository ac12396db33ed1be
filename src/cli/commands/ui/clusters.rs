//! The clusters of a console. Each cluster of a fleet connects on its own thread, so that none delays
//! another.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use serde_json::Value;
use tokio::runtime::Handle;

use super::problem::Problem;
use super::source::{Snapshot, Source};
use crate::cli::inputs::fleet::{Fleet, no_response};
use crate::cli::inputs::live::LiveClusterArgs;

/// Interval between checks that an API server responds. A frozen one keeps its watches open.
const PING_INTERVAL: Duration = Duration::from_secs(3);

pub(super) struct Cluster {
    pub(super) name: String,
    pub(super) source: OnceLock<Source>,
    /// The reason why the API server cannot be used now.
    error: Mutex<Option<String>>,
}

impl Cluster {
    pub(super) fn single(source: Source) -> Arc<Self> {
        Arc::new(Self { name: source.name.clone(), source: source.into(), error: Mutex::default() })
    }

    /// Starts to watch the clusters of a fleet, on the current runtime.
    pub(super) fn connect_all(fleet: &Fleet, namespace: Option<&str>) -> Vec<Arc<Self>> {
        let mut clusters = Vec::new();
        for (name, access) in fleet.clusters.clone() {
            let cluster = Arc::new(Self {
                name,
                source: OnceLock::new(),
                error: Mutex::new(access.as_ref().err().cloned()),
            });
            clusters.push(Arc::clone(&cluster));
            let Ok(access) = access else { continue };
            let runtime = Handle::current();
            let namespace = namespace.map(str::to_owned);
            let timeout = fleet.timeout;
            std::thread::spawn(move || {
                if let Err(error) = runtime
                    .block_on(Box::pin(Arc::clone(&cluster).watch(&access, namespace, timeout)))
                {
                    cluster.set_error(Some(format!("{error:#}; fix this and restart the console")));
                }
            });
        }
        clusters
    }

    async fn watch(
        self: Arc<Self>,
        access: &LiveClusterArgs,
        namespace: Option<String>,
        timeout: Duration,
    ) -> anyhow::Result<()> {
        let client = access.client().await?;
        let cluster = Arc::clone(&self);
        tokio::spawn(async move {
            loop {
                cluster.set_error(
                    match tokio::time::timeout(timeout, client.apiserver_version()).await {
                        // The watches report a response that is an error.
                        Ok(Ok(_) | Err(kube::Error::Api(_))) => None,
                        Ok(Err(error)) => Some(format!("no response from the API server: {error}")),
                        Err(_) => Some(no_response(timeout).to_string()),
                    },
                );
                tokio::time::sleep(PING_INTERVAL).await;
            }
        });
        drop(self.source.set(Box::pin(Source::live(access, namespace)).await?));
        Ok(())
    }

    fn set_error(&self, error: Option<String>) {
        *self.error.lock().unwrap_or_else(PoisonError::into_inner) = error;
    }

    /// Returns whether firebreak is enforcing there, once the cluster is connected.
    pub(super) fn enforcement(&self) -> Option<Value> {
        Some(self.source.get()?.enforcement(&self.snapshot().ok()?))
    }

    /// Returns the current data, or the reason why there is none yet.
    pub(super) fn snapshot(&self) -> Result<Snapshot, Problem> {
        let problem = self
            .error
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
            .map(Problem::disconnected);
        let Some(source) = self.source.get() else {
            return Err(problem.unwrap_or_else(Problem::connecting));
        };
        let mut snapshot = source.snapshot();
        if let Some(problem) = problem {
            snapshot.problems = vec![problem];
        }
        Ok(snapshot)
    }
}
