//! Completes contexts, namespaces and the names of objects, for the shells and for kubectl.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::PathBuf;
use std::sync::mpsc::channel;
use std::time::Duration;

use clap::{Arg, Command};

use super::flags::{CommandLine, context_names, flag_value, strip_flag};
use crate::api::policy::POLICY;
use crate::base::object::{Object, ObjectRef};
use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::terminal::sanitize::redirect_diagnostics;
use crate::cluster::k8s::chaos;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::model::inventory::{Inventory, Origin};
use crate::run::sanctioned::KIND;
use crate::run::sanctioned::RUN_KIND;
use crate::run::supervise::existing::ExistingChaos;

/// Time after which a cluster is given up, and nothing is offered.
const TIMEOUT: Duration = Duration::from_secs(2);

/// The names that an argument takes.
#[derive(Clone, Copy, PartialEq)]
enum Names {
    Contexts,
    Namespaces,
    Databases,
    /// The objects of one of firebreak's kinds.
    Objects(&'static str),
    UnfinishedRuns,
    /// Unfinished runs and live chaos objects.
    Stoppable,
}

impl Names {
    fn of(command: &Command, arg: &Arg) -> Option<Self> {
        let name = arg.get_long().unwrap_or(arg.get_id().as_str());
        Some(match (command.get_name(), name) {
            (_, "context" | "contexts") => Self::Contexts,
            (_, "namespace") => Self::Namespaces,
            ("databases" | "backups", "name")
            | ("risks" | "stop" | "drill" | "backup-defaults", "database")
            | ("experiment", "target") => Self::Databases,
            ("run" | "resume", "experiment") => Self::Objects(KIND),
            ("status" | "report", "run") => Self::Objects(RUN_KIND),
            ("approve", "run") => Self::UnfinishedRuns,
            ("stop", "run") => Self::Stoppable,
            ("resume", "stop") => Self::Objects("EmergencyStop"),
            ("test", "route") => Self::Objects("NotificationRoute"),
            ("denials", "policy") => Self::Objects(POLICY),
            _ => return None,
        })
    }

    /// Returns the namespace and name of each candidate. The namespace is empty if it can be omitted.
    fn read(self, cluster: &ClusterArgs, namespace: Option<&str>) -> Option<Vec<(String, String)>> {
        let kind = match self {
            Self::Contexts => {
                let names = context_names(cluster.live.kubeconfig.as_deref())?;
                return Some(names.into_iter().map(|name| (String::new(), name)).collect());
            }
            Self::Databases => {
                let inventory = cluster.read_visible_inventory(&[], namespace, None).ok()?;
                let databases = inventory.groups().filter(|(_, group)| group.database.is_some());
                let names = databases
                    .map(|(_, group)| (group.namespace.to_string(), group.name.to_string()));
                return Some(names.collect());
            }
            Self::Namespaces => kind_ref("", "v1", "Namespace", ""),
            Self::Objects(kind) => firebreak_ref(kind, "", ""),
            Self::UnfinishedRuns | Self::Stoppable => firebreak_ref(RUN_KIND, "", ""),
        };
        let list =
            async |client| Box::pin(self.list(&DynamicClient::new(client), kind, namespace)).await;
        let references = cluster.live.with_client(list).ok()?.into_iter();
        Some(references.map(|object| (object.namespace, object.name)).collect())
    }

    /// Lists a kind in all namespaces, or in one if that is forbidden.
    async fn list(
        self,
        client: &DynamicClient,
        mut kind: ObjectRef,
        namespace: Option<&str>,
    ) -> Vec<ObjectRef> {
        let mut objects = client.list(&kind, "", Consistency::Cached).await;
        if objects.as_ref().is_err_and(|error| error.has_code(403)) {
            kind.namespace = namespace
                .map_or_else(|| client.client().default_namespace().to_owned(), str::to_owned);
            objects = client.list(&kind, "", Consistency::Cached).await;
        }
        let mut objects = objects.unwrap_or_default();
        if matches!(self, Self::UnfinishedRuns | Self::Stoppable) {
            objects.retain(|run| run.value()["status"]["phase"] != "Closed");
        }
        let mut references: Vec<_> = objects.iter().map(Object::reference).cloned().collect();
        if self == Self::Stoppable {
            let objects = chaos::list(client).await.objects;
            let inventory = Inventory::from_objects(&objects, Origin::Recorded);
            let existing = ExistingChaos::find(objects.iter(), &inventory);
            let live = existing.iter().filter(|chaos| chaos.is_active);
            references.extend(live.map(|chaos| chaos.reference().clone()));
        }
        references
    }

    /// Returns the candidates as the user would type them after these arguments.
    fn candidates(self, root: &Command, args: &[OsString], is_qualified: bool) -> Vec<String> {
        let value = |id| flag_value(root, id, args);
        let mut cluster = ClusterArgs::default();
        cluster.live.context = value("--context");
        // The shell has not expanded the words yet.
        let path = |id| match (value(id)?, std::env::home_dir()) {
            (path, Some(home)) if path.starts_with("~/") => Some(home.join(&path[2..])),
            (path, _) => Some(PathBuf::from(path)),
        };
        cluster.live.kubeconfig = path("--kubeconfig");
        cluster.world.extend(path("--world").map(|world| world.display().to_string()));
        let selected = value("--namespace");
        let (sender, receiver) = channel();
        // The thread is never joined, because a credential plugin can block it for ever.
        std::thread::spawn(move || {
            redirect_diagnostics(|_| {});
            let names = self.read(&cluster, selected.as_deref()).unwrap_or_default();
            let own = selected.clone().or_else(|| cluster.live.default_namespace().ok());
            let typed = |(namespace, name): (String, String)| {
                let is_own = own.as_ref() == Some(&namespace);
                if namespace.is_empty() {
                    Some(name)
                } else if selected.is_some() && !is_own {
                    None
                } else if !is_qualified && (is_own || self == Self::Databases) {
                    Some(name)
                } else {
                    Some(format!("{namespace}/{name}"))
                }
            };
            drop(sender.send(names.into_iter().filter_map(typed).collect()));
        });
        receiver.recv_timeout(TIMEOUT).unwrap_or_default()
    }
}

/// The last word of a command line, which is being completed.
pub(super) struct Completion<'a> {
    root: &'a Command,
    command: &'a Command,
    /// The words before it.
    args: &'a [OsString],
    word: &'a str,
    /// The argument that takes the word as a value, and the length of what precedes that value in the word.
    value_of: Option<(&'a Arg, usize)>,
}

impl<'a> Completion<'a> {
    pub(super) fn new(root: &'a Command, words: &'a [OsString]) -> Self {
        let (word, args) = words
            .split_last()
            .map_or(("", words), |(word, args)| (word.to_str().unwrap_or_default(), args));
        let command = CommandLine::split(root, args).command;
        let flags = || {
            let own = command.get_arguments();
            own.chain(root.get_arguments()).filter(|flag| flag.get_action().takes_values())
        };
        let previous = args.last().and_then(|arg| arg.to_str()).unwrap_or_default();
        let value_of = if word.starts_with('-') {
            let flag = flags().find(|flag| strip_flag(flag, word).is_some());
            flag.zip(word.find('=').map(|index| index + 1))
        } else {
            let flag = flags().find(|flag| strip_flag(flag, previous) == Some(""));
            flag.or_else(|| command.get_positionals().next()).map(|arg| (arg, 0))
        };
        Self { root, command, args, word, value_of }
    }

    /// Returns the matching names, or `None` if the word is not the name of a context or object.
    pub(super) fn names(&self) -> Option<BTreeSet<String>> {
        let (arg, start) = self.value_of?;
        let names = Names::of(self.command, arg)?;
        let start = self.word.rfind(',').map_or(start, |comma| comma + 1);
        let candidates = names.candidates(self.root, self.args, self.word.contains('/'));
        Some(self.matching(start, candidates))
    }

    /// Returns the matching subcommands, flags or enum values, or `None` if the word may be a path.
    pub(super) fn keywords(&self) -> Option<BTreeSet<String>> {
        let Some((arg, start)) = self.value_of else {
            let subcommands = self
                .command
                .get_subcommands()
                .filter(|command| !command.is_hide_set())
                .map(|command| command.get_name().to_owned());
            let flags = self.command.get_arguments().filter_map(Arg::get_long);
            return Some(if self.word.starts_with('-') {
                self.matching(0, flags.map(|long| format!("--{long}")))
            } else {
                self.matching(0, subcommands)
            });
        };
        let values = arg.get_possible_values();
        let names = values.iter().map(|value| value.get_name().to_owned());
        (!values.is_empty()).then(|| self.matching(start, names))
    }

    fn matching(&self, start: usize, values: impl IntoIterator<Item = String>) -> BTreeSet<String> {
        values
            .into_iter()
            .map(|value| format!("{}{value}", &self.word[..start]))
            .filter(|candidate| {
                candidate.starts_with(self.word) && !candidate.contains(char::is_control)
            })
            .collect()
    }
}
