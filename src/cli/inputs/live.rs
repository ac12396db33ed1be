//! The live cluster as a command reads it: once, with the rights of whoever calls, and by lists alone.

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

/// Which live cluster, and who reads it.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct Live {
    /// Read the live cluster of this context of the kubeconfig, in place of recorded files; that of
    /// the current context where no name follows
    #[arg(long, value_name = "NAME", num_args = 0..=1, default_missing_value = "")]
    pub context: Option<String>,
    /// The kubeconfig in which the live cluster is found, in place of that of kubectl; without
    /// --context its current context
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,
    /// Read the live cluster as somebody else, as `kubectl --as` does
    #[arg(long, value_name = "USER")]
    pub read_as: Option<String>,
    /// Groups of whoever reads the live cluster
    #[arg(long, value_name = "GROUP", requires = "read_as")]
    pub read_as_group: Vec<String>,
    /// What the kubeconfig says, once that was read: a pipe, as in `--kubeconfig <(...)`, says it once.
    #[arg(skip)]
    known: OnceLock<Box<Config>>,
}

/// A cluster as it was found.
#[derive(Default)]
pub struct Found {
    /// What a decision needs of it.
    pub cluster: Cluster,
    /// Its policies and exemptions.
    pub permitted: Permitted,
}

impl Live {
    /// Whether a live cluster is asked for.
    ///
    /// # Errors
    /// When it is said who reads it, and not which it is.
    pub fn is_asked(&self) -> anyhow::Result<bool> {
        let asked = self.context.is_some() || self.kubeconfig.is_some();
        if let (false, Some(user)) = (asked, &self.read_as) {
            bail!("--read-as {user:?} reads a live cluster, expected --context or --kubeconfig");
        }
        Ok(asked)
    }

    /// Reads the cluster, and its policies where they are `wanted`. What cannot be listed is told on
    /// standard error, and counts as the worst in every verdict.
    ///
    /// # Errors
    /// When the cluster does not answer.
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
                        "{why}; verdicts count what it may hold as the worst"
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

    /// Every list that a verdict depends on and that is `wanted`; each object is `put` into it as soon
    /// as it is read.
    ///
    /// # Errors
    /// When the cluster does not answer.
    pub fn lists<T: Default>(
        &self,
        wanted: impl Fn(&Served) -> bool,
        put: impl Fn(&mut T, Object),
    ) -> anyhow::Result<Vec<Seen<T>>> {
        let lists = self.asking(async |client| read(&client, wanted, put).await)?;
        lists.with_context(|| format!("no answer from the API server of {}", self.access().place))
    }

    /// Asks the API server.
    ///
    /// # Errors
    /// When there is no way to it.
    pub fn asking<T>(&self, ask: impl AsyncFnOnce(Client) -> T) -> anyhow::Result<T> {
        // What waits is in the program once for each kind of answer, not once for each that asks.
        let asked: Pin<Box<dyn Future<Output = anyhow::Result<T>> + '_>> =
            Box::pin(async { Ok(ask(self.client().await?).await) });
        runtime()?.block_on(asked)
    }

    /// The namespace of its context, into which kubectl puts what names none.
    ///
    /// # Errors
    /// When the kubeconfig cannot be read, or has no such context.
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

    /// Asks the API server for what it may refuse.
    ///
    /// # Errors
    /// When there is no way to it, or it refuses; and when there is no answer, with the cluster that was asked.
    pub fn told<T>(&self, ask: impl AsyncFnOnce(Client) -> anyhow::Result<T>) -> anyhow::Result<T> {
        self.asking(ask)?.map_err(|error| {
            if error.is::<kube::Error>() || error.is::<Elapsed>() {
                let place = self.access().place;
                error.context(format!("no answer from the API server of {place}"))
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

/// The kinds of chaos objects that could not be listed, each with why and with what does not happen to those that there
/// may be, such as `judged`.
#[must_use]
pub fn unlisted(cluster: &Cluster, missed: &str) -> Vec<Failure> {
    let kinds: BTreeSet<(&str, &str)> = fault::kinds().collect();
    let why = kinds
        .into_iter()
        .filter_map(|(group, kind)| cluster.unlisted(group, kind));
    let failure = |why: &str| {
        let message = format!("{why}; what there is of it is not {missed}");
        Failure::at(Source::whole("the live cluster"), message)
    };
    why.map(failure).collect()
}
