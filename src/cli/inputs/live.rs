//! Reads a live cluster for a command: once, with the caller's RBAC permissions, and using only
//! list requests.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::OnceLock;

use anyhow::{Context as _, bail};
use kube::{Client, Config};
use tokio::runtime::Runtime;
use tokio::time::error::Elapsed;

use super::policies::Permitted;
use crate::cli::report::{Failure, Source};
use crate::cli::shown::say;
use crate::fault;
use crate::inventory::Cluster;
use crate::k8s::client::{Access, Place, client, config};
use crate::k8s::watch::{Seen, Served, read};
use crate::object::Object;
use crate::policy::spec::{GROUP, POLICY};

/// Arguments that select a live cluster and the user to read it as.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct Live {
    /// Name of the kubeconfig context whose live cluster to read instead of recorded files. Without
    /// a name, the current context is used
    #[arg(long, value_name = "NAME", num_args = 0..=1, default_missing_value = "")]
    pub context: Option<String>,
    /// Path to the kubeconfig file of the live cluster, instead of the one that kubectl uses.
    /// Without --context, its current context is used
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,
    /// Username to impersonate when reading the live cluster, like `kubectl --as`
    #[arg(long, value_name = "USER")]
    pub read_as: Option<String>,
    /// Group to impersonate when reading the live cluster. Can be repeated
    #[arg(long, value_name = "GROUP", requires = "read_as")]
    pub read_as_group: Vec<String>,
    /// Cached kubeconfig. A pipe, as in `--kubeconfig <(...)`, can be read only once.
    #[arg(skip)]
    known: OnceLock<Box<Config>>,
}

/// State read from a live cluster.
#[derive(Default)]
pub struct Found {
    /// The objects that verdicts depend on.
    pub cluster: Cluster,
    /// Policies and Exemptions of the cluster.
    pub permitted: Permitted,
}

impl Live {
    /// Whether a live cluster is selected.
    ///
    /// # Errors
    /// Fails if `--read-as` is given without `--context` or `--kubeconfig`.
    pub fn is_asked(&self) -> anyhow::Result<bool> {
        let asked = self.context.is_some() || self.kubeconfig.is_some();
        if let (false, Some(user)) = (asked, &self.read_as) {
            bail!("--read-as {user:?} requires a live cluster, expected --context or --kubeconfig");
        }
        Ok(asked)
    }

    /// Reads the cluster, including its policies if `with_policies` is set. A kind that cannot be
    /// listed is reported on standard error, and every verdict assumes the worst case for it.
    ///
    /// # Errors
    /// Fails if the API server does not respond.
    pub fn read(&self, wanted: bool) -> anyhow::Result<Found> {
        let put = |list: &mut Cluster, object| list.put(object);
        let mut found = Found::default();
        for Seen { served, objects } in self.lists(|it| wanted || it.group != GROUP, put)? {
            let (group, kind) = (served.group.as_str(), served.kind.as_str());
            match objects {
                Ok(list) if group == GROUP => {
                    found.permitted.found.extend(list.all(group, kind).cloned());
                    found.cluster.adopt(group, kind, list);
                }
                Ok(list) => found.cluster.adopt(group, kind, list),
                Err(why) => {
                    say(&format!(
                        "{why}; verdicts assume the worst case for this kind"
                    ));
                    if (group, kind) == (GROUP, POLICY) {
                        found.permitted.untold = Some(why.clone());
                    }
                    found.cluster.mark(group, kind, Some(why));
                }
            }
        }
        Ok(found)
    }

    /// Lists each kind that verdicts depend on and that `filter` accepts. `put` adds each object to
    /// its list as soon as it is read.
    ///
    /// # Errors
    /// Fails if the API server does not respond.
    pub fn lists<T: Default>(
        &self,
        wanted: impl Fn(&Served) -> bool,
        put: impl Fn(&mut T, Object),
    ) -> anyhow::Result<Vec<Seen<T>>> {
        let lists = self.asking(async |client| read(&client, wanted, put).await)?;
        lists.with_context(|| format!("no response from the API server of {}", self.access().place))
    }

    /// Runs `call` with an API client and blocks until it completes.
    ///
    /// # Errors
    /// Fails if no client can be created.
    pub fn asking<T>(&self, ask: impl AsyncFnOnce(Client) -> T) -> anyhow::Result<T> {
        // Boxing the future instantiates `block_on` once per result type instead of once per
        // caller.
        let asked: Pin<Box<dyn Future<Output = anyhow::Result<T>> + '_>> =
            Box::pin(async { Ok(ask(self.client().await?).await) });
        runtime()?.block_on(asked)
    }

    /// Returns the namespace of the context, which kubectl uses for objects that do not specify
    /// one.
    ///
    /// # Errors
    /// Fails if the kubeconfig cannot be read or has no such context.
    pub fn home(&self) -> anyhow::Result<String> {
        let config = runtime()?.block_on(self.config())?;
        Ok(config.default_namespace)
    }

    async fn client(&self) -> anyhow::Result<Client> {
        client(self.config().await?, &self.access())
    }

    async fn config(&self) -> anyhow::Result<Config> {
        if let Some(known) = self.known.get() {
            return Ok(Config::clone(known));
        }
        let read = config(&self.access().place).await?;
        Ok(Config::clone(self.known.get_or_init(|| Box::new(read))))
    }

    /// Runs a fallible `call` with an API client and blocks until it completes.
    ///
    /// # Errors
    /// Fails if no client can be created or `call` fails. Client errors and timeouts name the
    /// cluster.
    pub fn told<T>(&self, ask: impl AsyncFnOnce(Client) -> anyhow::Result<T>) -> anyhow::Result<T> {
        self.asking(ask)?.map_err(|error| {
            if error.is::<kube::Error>() || error.is::<Elapsed>() {
                let place = self.access().place;
                error.context(format!("no response from the API server of {place}"))
            } else {
                error
            }
        })
    }

    fn access(&self) -> Access {
        let context = self.context.clone().filter(|name| !name.is_empty());
        let path = self.kubeconfig.clone();
        Access {
            place: Place::Kubeconfig { path, context },
            user: self.read_as.clone(),
            groups: self.read_as_group.clone(),
        }
    }
}

fn runtime() -> anyhow::Result<Runtime> {
    let mut runtime = tokio::runtime::Builder::new_current_thread();
    runtime.enable_all().build().context("runtime")
}

/// Returns a failure for each chaos kind that could not be listed. `missed` names what was not done
/// to its objects, such as `judged`.
#[must_use]
pub fn unlisted(cluster: &Cluster, missed: &str) -> Vec<Failure> {
    let kinds: BTreeSet<(&str, &str)> = fault::kinds().collect();
    let why = kinds
        .into_iter()
        .filter_map(|(group, kind)| cluster.unlisted(group, kind));
    let failure = |why: &str| {
        let message = format!("{why}; objects of this kind were not {missed}");
        Failure::at(Source::whole("the live cluster"), message)
    };
    why.map(failure).collect()
}
