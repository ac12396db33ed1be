//! The cluster that advice is about, and the flags with which each program reaches it.

use serde::{Deserialize, Serialize};

/// The subcommands of firebreak that read no cluster.
const WITHOUT_CLUSTER: [&str; 9] =
    ["completions", "crds", "demo", "explain", "kinds", "replay", "schema", "serve", "test"];

/// The subcommands whose `--as` names the sender of a judged request, and impersonates nobody.
const WITH_SUBMITTER: [&str; 6] = ["audit", "check", "exempt", "plan", "review", "rules"];

/// With one of these, a call of firebreak already says what it reads.
const OWN_CLUSTER_FLAGS: [&str; 5] =
    ["--all-contexts", "--contexts", "--kubeconfig", "--read-as", "--world"];

/// The subcommands that files cannot answer, or that follow a step which has changed the cluster.
const LIVE_ONLY: [&[&str]; 13] = [
    &["approve"],
    &["backups"],
    &["doctor"],
    &["exempt", "--override"],
    &["exempt", "--webhooks"],
    &["init", "backup-defaults"],
    &["plan"],
    &["restore"],
    &["resume"],
    &["run"],
    &["status"],
    &["stop"],
    &["undelete"],
];

/// Stands for a context that firebreak cannot know. The current one may be any other.
pub(super) const ANY_CONTEXT: &str = "CONTEXT";

/// Where printed commands must go. By default that is the reader's current context.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Destination {
    pub(crate) kubeconfig: Option<String>,
    pub(crate) context: Option<String>,
    /// The user and the groups to impersonate.
    pub(crate) user: Option<String>,
    pub(crate) groups: Vec<String>,
    /// The files that were read in place of a cluster.
    pub(crate) worlds: Vec<String>,
    /// The reader has to fill in the context.
    pub(crate) is_unknown: bool,
}

impl Destination {
    /// For a reader who has just sent a request to the cluster, and for advice that is about no cluster.
    pub const CURRENT: &'static Self = &Self::without_flags(false);

    /// For a status, an Event or a notification. It is read later, from any context, so a command that is pasted
    /// unchanged must fail instead of reaching another cluster.
    pub(crate) const UNKNOWN: &'static Self = &Self::without_flags(true);

    const fn without_flags(is_unknown: bool) -> Self {
        Self {
            kubeconfig: None,
            context: None,
            user: None,
            groups: Vec::new(),
            worlds: Vec::new(),
            is_unknown,
        }
    }

    /// Adds the flags to one call of a program.
    pub(super) fn address<'a>(&'a self, call: &mut Vec<&'a str>) {
        match call.as_slice() {
            // Such a call has no server.
            ["kubectl", "patch", "--local", ..]
            | ["helm", "template" | "pull" | "dependency", ..] => {}
            ["kubectl", verb, ..] => {
                // kubectl finds a plugin only if no flag comes before its name.
                let position = if KUBECTL_VERBS.contains(verb) { 1 } else { 2 };
                call.splice(position..position, self.flags(["--context", "--as", "--as-group"]));
            }
            ["helm", ..] => {
                call.splice(
                    1..1,
                    self.flags(["--kube-context", "--kube-as-user", "--kube-as-group"]),
                );
            }
            ["firebreak", name, ..] if !WITHOUT_CLUSTER.contains(name) => self.address_own(call),
            _ => {}
        }
    }

    fn address_own<'a>(&'a self, call: &mut Vec<&'a str>) {
        // A command that reads files by default has `--context` without a name.
        let context = call.iter().position(|word| *word == "--context");
        let bare =
            context.filter(|place| call.get(place + 1).is_none_or(|next| next.starts_with("--")));
        if context != bare || call.iter().any(|word| OWN_CLUSTER_FLAGS.contains(word)) {
            return;
        }

        let mut flags = Vec::new();
        if self.is_unknown {
            flags.extend(["--context", ANY_CONTEXT]);
        } else if self.worlds.is_empty() {
            // Impersonation needs a live cluster.
            let needs_cluster = bare.is_some() || self.user.is_some();
            if needs_cluster && self.context.is_none() && self.kubeconfig.is_none() {
                flags.push("--context");
            }
            flags.extend(self.flags(if WITH_SUBMITTER.contains(&call[1]) {
                ["--context", "--read-as", "--read-as-group"]
            } else {
                ["--context", "--as", "--as-group"]
            }));
        } else if LIVE_ONLY.iter().any(|words| call[1..].starts_with(words)) {
            flags.extend(["--context", ANY_CONTEXT]);
        } else {
            flags.extend(self.worlds.iter().flat_map(|path| ["--world", path]));
        }

        let place = bare.map_or(call.len()..call.len(), |position| position..position + 1);
        call.splice(place, flags);
    }

    /// Returns the flags of a program that has these names for them.
    fn flags(&self, [context, user, group]: [&'static str; 3]) -> Vec<&str> {
        if self.is_unknown {
            return vec![context, ANY_CONTEXT];
        }

        let mut flags = Vec::new();
        for (flag, values) in [
            ("--kubeconfig", self.kubeconfig.as_slice()),
            (context, self.context.as_slice()),
            (user, self.user.as_slice()),
            (group, self.groups.as_slice()),
        ] {
            flags.extend(values.iter().flat_map(|value| [flag, value]));
        }
        flags
    }
}

/// The commands of kubectl that advice has. Any other word is taken for a plugin, which is right for both.
const KUBECTL_VERBS: [&str; 16] = [
    "annotate", "apply", "cordon", "create", "delete", "describe", "drain", "exec", "get", "label",
    "logs", "patch", "rollout", "scale", "uncordon", "wait",
];
