//! Reads a live cluster for a command: once, with the caller's RBAC permissions, and using only
//! list requests.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::{Once, OnceLock};

use anyhow::{Context as _, bail};
use kube::config::Kubeconfig;
use kube::{Client, Config};
use serde_json::json;
use tokio::runtime::Runtime;
use tokio::time::error::Elapsed;

use super::cluster::is_cluster_state_kind;
use super::location::InputFailure;
use super::lookup::NoResponse;
use super::policies::{ReadOptions, WorldPolicies};
use super::{list_errors, team};
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::Destination;
use crate::base::object::Object;
use crate::base::source::SourceLocation;
use crate::chaos;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::client::{ClientOptions, ConfigSource, client, config, context_configs};
use crate::cluster::k8s::retry::retrying_client;
use crate::cluster::k8s::watch::{ListedKind, ServedKind, namespaced_client, read};
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::inventory::{ClusterCache, OPTIONAL_KINDS, RESTORE_TEST};

/// Arguments that select a live cluster and the user to read it as.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct LiveClusterArgs {
    /// Name of the kubeconfig context whose live cluster to read instead of recorded files. Without
    /// a name, the current context is used
    #[arg(long, value_name = "NAME", num_args = 0..=1, default_missing_value = "")]
    pub(crate) context: Option<String>,
    /// Path to the kubeconfig file of the live cluster, instead of the one that kubectl uses.
    /// Without --context, its current context is used
    #[arg(long, value_name = "FILE")]
    pub(crate) kubeconfig: Option<PathBuf>,
    /// Username to impersonate when reading the live cluster, like `kubectl --as`
    #[arg(long, value_name = "USER")]
    pub(crate) read_as: Option<String>,
    /// Group to impersonate when reading the live cluster. Can be repeated
    #[arg(long, value_name = "GROUP", requires = "read_as")]
    pub(crate) read_as_group: Vec<String>,
    /// Cached kubeconfig. A pipe, as in `--kubeconfig <(...)`, can be read only once.
    #[arg(skip)]
    known: OnceLock<Box<Config>>,
    /// The namespace to read instead of the cluster.
    #[arg(skip)]
    team: Option<String>,
    /// Whether the command itself reports the kinds that it may not list.
    #[arg(skip)]
    pub(super) reports_gaps: bool,
    /// Whether the answer does not depend on chaos, so that the user needs no permission for the chaos tools.
    #[arg(skip)]
    pub(crate) skips_chaos: bool,
    /// The objects of a repository's cluster, which stand in for a live one.
    #[arg(skip)]
    pub(crate) deployed: Option<std::sync::Arc<super::manifest::ManifestSet>>,
    /// Whether that repository has other clusters with workloads, so that this one may be empty.
    #[arg(skip)]
    pub(super) has_siblings: bool,
}

/// State read from a live cluster.
#[derive(Default)]
pub(crate) struct LiveClusterState {
    /// The objects that verdicts depend on.
    pub(crate) cluster: ClusterCache,
    /// Policies and Exemptions of the cluster.
    pub(crate) permitted: WorldPolicies,
}

impl LiveClusterArgs {
    /// Whether a live cluster is selected.
    ///
    /// # Errors
    /// Fails if a user to impersonate is given without `--context` or `--kubeconfig`.
    pub(crate) fn is_selected(&self) -> anyhow::Result<bool> {
        let selected = self.context.is_some() || self.kubeconfig.is_some();
        if let (false, Some(user)) = (selected, &self.read_as) {
            bail!(
                "impersonating {user:?} requires a live cluster, expected --context or --kubeconfig"
            );
        }
        Ok(selected)
    }

    /// Returns where the commands must go that are printed about this cluster.
    pub(crate) fn destination(&self) -> Destination {
        Destination {
            kubeconfig: self.kubeconfig.as_ref().map(|path| path.to_string_lossy().into_owned()),
            context: self.context.clone().filter(|name| !name.is_empty()),
            user: self.read_as.clone(),
            groups: self.read_as_group.clone(),
            ..Destination::default()
        }
    }

    /// Whether neither a context nor a kubeconfig was given.
    pub(crate) fn is_unnamed(&self) -> bool {
        self.context.is_none() && self.kubeconfig.is_none()
    }

    /// Returns the access to each of these contexts, or to all if none is named. An unusable context
    /// does not keep a command from the others.
    pub(crate) fn for_contexts(
        &self,
        names: &[String],
    ) -> anyhow::Result<Vec<(String, Result<Self, String>)>> {
        let configs = context_configs(self.kubeconfig.as_deref())?;
        if configs.is_empty() {
            bail!("the kubeconfig has no contexts");
        }
        let known = || configs.iter().map(|(name, _)| name.as_str());
        let mut names: Vec<&str> = match names {
            [] => known().collect(),
            names => names.iter().map(String::as_str).collect(),
        };
        let mut seen = BTreeSet::new();
        names.retain(|name| seen.insert(*name));
        let access = |name: &str| match configs.iter().find(|(known, _)| known == name) {
            Some((_, Ok(config))) => Ok(Self {
                context: Some(name.to_owned()),
                known: Box::new(config.clone()).into(),
                ..self.clone()
            }),
            Some((_, Err(error))) => Err(format!("{error:#}")),
            None => Err(format!(
                "the kubeconfig has no such context{}",
                did_you_mean(nearest(name, known()))
            )),
        };
        Ok(names.into_iter().map(|name| (name.to_owned(), access(name))).collect())
    }

    /// Limits reads to one namespace if the user may not read more; see [`team::namespace`].
    pub(crate) fn for_team(&self, requested: Option<&str>) -> anyhow::Result<Self> {
        let team =
            self.with_client(async |client| Box::pin(team::namespace(&client, requested)).await)?;
        Ok(Self { team, ..self.clone() })
    }

    /// Like [`Self::for_team`], for a command that reads runs or their history.
    pub(crate) fn for_team_records(&self, requested: Option<&str>) -> anyhow::Result<Self> {
        let find = async |client| Box::pin(team::namespace_of_runs(&client, requested)).await;
        Ok(Self { team: self.with_client(find)?, ..self.clone() })
    }

    /// Returns the namespace that reads are limited to.
    pub(crate) fn team(&self) -> Option<&str> {
        self.team.as_deref()
    }

    /// Reads the cluster, including its policies if `with_policies` is set. A kind that cannot be
    /// listed is reported on standard error, and every verdict assumes the worst case for it.
    ///
    /// # Errors
    /// Fails if the API server does not respond.
    pub(crate) fn read(&self, with_policies: bool) -> anyhow::Result<LiveClusterState> {
        self.read_with(ReadOptions::new(with_policies))
    }

    /// Like [`Self::read`], with additional profiles.
    pub(crate) fn read_with(&self, options: ReadOptions<'_>) -> anyhow::Result<LiveClusterState> {
        self.read_state(options, false)
    }

    /// Reads for a command that acts on one database and judges nothing. That needs no chaos, and none of the kinds
    /// of other operators.
    pub(crate) fn read_for_one_database(&self) -> anyhow::Result<LiveClusterState> {
        self.read_state(ReadOptions::new(false), true)
    }

    fn read_state(
        &self,
        options: ReadOptions<'_>,
        is_for_one_database: bool,
    ) -> anyhow::Result<LiveClusterState> {
        let is_wanted = |it: &ServedKind| {
            if (is_for_one_database || self.skips_chaos) && chaos::is_tool_kind(&it.group, &it.kind)
            {
                return false;
            }
            options.with_policies
                || it.kind == crate::backup::KIND
                || is_cluster_state_kind(&it.group, &it.kind)
        };
        let put = |list: &mut ClusterCache, object| list.put(object);
        let mut state = LiveClusterState::default();
        let lists = self.lists_for(options.profiles, is_wanted, put)?;
        let kinds = lists.len();
        state
            .cluster
            .set_served_groups(|group| lists.iter().any(|list| list.served.group == group));
        let mut errors = Vec::new();
        for ListedKind { served, objects } in lists {
            let group = served.group.as_str();
            let kind = served.kind.as_str();
            match objects {
                Ok(list) if group == GROUP => {
                    state.permitted.found.extend(list.all(group, kind).cloned());
                    state.cluster.replace_kind(group, kind, list);
                }
                Ok(list) => {
                    state.cluster.replace_kind(group, kind, list);
                }
                Err(reason) if self.reports_gaps => {
                    state.cluster.set_list_error(group, kind, Some(reason));
                }
                Err(_) if kind == crate::backup::KIND && !options.with_policies => {}
                // Without them, advice assumes that a volume may not follow its pod.
                Err(_) if OPTIONAL_KINDS.contains(&kind) => {}
                // Only one limit depends on these, and its violation gives the reason.
                Err(reason) if (group, kind) == (GROUP, RESTORE_TEST) => {
                    state.cluster.set_list_error(group, kind, Some(reason));
                }
                Err(reason) => {
                    errors.push(reason.clone());
                    if (group, kind) == (GROUP, POLICY) {
                        state.permitted.untold = Some(reason.clone());
                    }
                    state.cluster.set_list_error(group, kind, Some(reason));
                }
            }
        }
        if self.team.is_some() && is_for_one_database {
            // The user may read that namespace, however many kinds of other tools the cluster has.
            list_errors::print(errors);
        } else {
            list_errors::report(errors, kinds, self.team())?;
        }
        self.add_unlisted(&mut state.cluster, options.profiles)?;
        Ok(state)
    }

    /// Adds the user's own profiles, and the namespace of a team, which may not list namespaces.
    fn add_unlisted(&self, cluster: &mut ClusterCache, profiles: &[Object]) -> anyhow::Result<()> {
        for profile in profiles {
            cluster.put_borrowed(profile);
        }
        if let Some(name) = &self.team {
            let namespace =
                json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}});
            cluster.put(Object::new(namespace)?);
        }
        Ok(())
    }

    /// Lists each kind that verdicts depend on and that `filter` accepts. `put` adds each object to
    /// its list as soon as it is read.
    ///
    /// # Errors
    /// Fails if the API server does not respond.
    pub(crate) fn lists<T: Default>(
        &self,
        filter: impl Fn(&ServedKind) -> bool,
        put: impl Fn(&mut T, Object),
    ) -> anyhow::Result<Vec<ListedKind<T>>> {
        self.lists_for(&[], filter, put)
    }

    /// Like [`Self::lists`], and also lists the custom resources that these profiles read.
    fn lists_for<T: Default>(
        &self,
        profiles: &[Object],
        filter: impl Fn(&ServedKind) -> bool,
        put: impl Fn(&mut T, Object),
    ) -> anyhow::Result<Vec<ListedKind<T>>> {
        let list = async |client| read(&client, profiles, filter, put).await;
        let lists = self.with_client(list)?;
        lists.with_context(|| self.no_response())
    }

    fn no_response(&self) -> NoResponse {
        NoResponse(format!("from the API server of {}", self.access().place))
    }

    /// Runs `call` with an API client and blocks until it completes.
    ///
    /// # Errors
    /// Fails if no client can be created.
    pub(crate) fn with_client<T>(&self, call: impl AsyncFnOnce(Client) -> T) -> anyhow::Result<T> {
        // Boxing the future instantiates `block_on` once per result type instead of once per
        // caller.
        let future: Pin<Box<dyn Future<Output = anyhow::Result<T>> + '_>> =
            Box::pin(async { Ok(call(self.client().await?).await) });
        runtime()?.block_on(future)
    }

    /// Returns the namespace of the context, which kubectl uses for objects that do not specify
    /// one.
    ///
    /// # Errors
    /// Fails if the kubeconfig cannot be read or has no such context.
    pub(crate) fn default_namespace(&self) -> anyhow::Result<String> {
        let config = self.config()?;
        Ok(config.default_namespace)
    }

    /// Fills in the current context, so that output can name it.
    pub(crate) fn with_context_name(&self) -> Self {
        let mut named = self.clone();
        if self.context.as_ref().is_none_or(String::is_empty) {
            let file = match &self.kubeconfig {
                None => Kubeconfig::read().ok(),
                Some(path) if path.is_file() => Kubeconfig::read_from(path).ok(),
                // A pipe can be read only once.
                Some(_) => None,
            };
            named.context = file.and_then(|file| file.current_context).or(named.context);
        }
        named
    }

    /// Returns the name of the context, if it is known, and the address of its API server.
    pub(crate) fn describe(&self) -> anyhow::Result<String> {
        let url = self.config()?.cluster_url;
        let address =
            format!("{}:{}", url.host().unwrap_or_default(), url.port_u16().unwrap_or(443));
        let context = self.with_context_name().context.filter(|it| !it.is_empty());
        Ok(context.map_or(address.clone(), |name| format!("{name} ({address})")))
    }

    #[allow(clippy::unused_async, reason = "kube starts a task, so this has to run in a runtime")]
    pub(crate) async fn client(&self) -> anyhow::Result<Client> {
        let client = retrying_client(client(self.config()?, &self.access())?, say_server_is_slow);
        Ok(match &self.team {
            Some(namespace) => namespaced_client(client, namespace),
            None => client,
        })
    }

    fn config(&self) -> anyhow::Result<Config> {
        if let Some(cached) = self.known.get() {
            return Ok(Config::clone(cached));
        }
        let loaded = config(&self.access().place)?;
        Ok(Config::clone(self.known.get_or_init(|| Box::new(loaded))))
    }

    /// Runs a fallible `call` with an API client and blocks until it completes.
    ///
    /// # Errors
    /// Fails if no client can be created or `call` fails. Client errors and timeouts name the
    /// cluster.
    pub(crate) fn try_with_client<T>(
        &self,
        call: impl AsyncFnOnce(Client) -> anyhow::Result<T>,
    ) -> anyhow::Result<T> {
        self.with_client(call)?.map_err(|error| {
            if error.is::<kube::Error>() || error.is::<Elapsed>() {
                error.context(self.no_response())
            } else {
                error
            }
        })
    }

    fn access(&self) -> ClientOptions {
        let context = self.context.clone().filter(|name| !name.is_empty());
        let path = self.kubeconfig.clone();
        ClientOptions {
            place: ConfigSource::Kubeconfig { path, context },
            user: self.read_as.clone(),
            groups: self.read_as_group.clone(),
        }
    }
}

fn say_server_is_slow() {
    static SAID: Once = Once::new();
    SAID.call_once(|| print_diagnostic("the API server is slow; still waiting for it"));
}

fn runtime() -> anyhow::Result<Runtime> {
    let mut runtime = tokio::runtime::Builder::new_current_thread();
    runtime.enable_all().build().context("runtime")
}

/// Returns a failure for each chaos kind that could not be listed. `missed` names what was not done
/// to its objects, such as `judged`.
#[must_use]
pub(crate) fn list_failures(cluster: &ClusterCache, missed: &str) -> Vec<InputFailure> {
    let kinds: BTreeSet<(&str, &str)> = chaos::kinds().collect();
    let reason = kinds.into_iter().filter_map(|(group, kind)| cluster.list_error(group, kind));
    let failure = |reason: &str| {
        let message = format!("{reason}; objects of this kind were not {missed}");
        InputFailure::at(SourceLocation::without_line("the live cluster"), message)
    };
    reason.map(failure).collect()
}

/// Returns the failure for SanctionedExperiments that could not be listed.
pub(crate) fn experiments_list_failure(error: &str) -> InputFailure {
    InputFailure::at(
        SourceLocation::without_line("the live cluster"),
        format!("skipped SanctionedExperiments: {error}"),
    )
}
