//! Evaluates policy windows against upcoming ticks, as the run controller will.

use std::time::Duration;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;
use serde::Serialize;

use super::inputs::cluster::Meant;
use super::inputs::manifest::Reading;
use super::inputs::policies::{Instead, Rules};
use crate::controller::run::shut;
use crate::inventory::Inventory;
use crate::k8s::account;
use crate::manifests::NAMESPACE;
use crate::policy::{PolicySet, Shut, may_shut};
use crate::run::sanctioned::Sanctioned;

/// Arguments that select the policies and the cluster to evaluate against.
#[derive(Debug, Clone, Args)]
pub struct Beside {
    /// Files or directories with policies to use instead of those in the world or live cluster
    #[arg(long)]
    policy: Vec<String>,
    #[command(flatten)]
    meant: Meant,
}

/// Policies, and the cluster state that determines what they protect.
pub struct Held {
    /// The cluster state.
    pub inventory: Inventory,
    /// The policies.
    pub policies: PolicySet,
}

/// A closed window that prevents a tick from starting a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Closed {
    /// Name of the policy.
    policy: String,
    /// Name of the blackout, or the allowed hours.
    window: String,
    /// Human-readable description of the window, including the time.
    message: String,
    /// True if the policy protects the tick's target. False if the target is unknown.
    certain: bool,
}

impl Beside {
    /// Whether a cluster was specified.
    ///
    /// # Errors
    /// Fails if policies are given without a cluster, or two clusters are given.
    pub fn is_given(&self) -> anyhow::Result<bool> {
        let cluster = self.meant.is_live()? || !self.meant.world.is_empty();
        if !cluster && !self.policy.is_empty() {
            bail!("--policy requires a cluster: specify --world or --context");
        }
        Ok(cluster)
    }

    /// Loads the cluster and the policies. If no cluster is specified, the manifests serve as the
    /// cluster, as in `check`.
    ///
    /// # Errors
    /// Fails if an input is unreadable or invalid. Continuing without a policy would make
    /// everything look permitted.
    pub fn read(&self, manifests: &mut Reading) -> anyhow::Result<Held> {
        let instead = Instead::read(&self.policy)?;
        let policed = !instead.has_policies();
        let (inventory, permitted) = self.meant.read(manifests, policed)?;
        let policies = Rules::choose(instead, permitted)?.set;
        if let Some(broken) = policies.broken().first() {
            bail!("failed to load policies, specify them with --policy: {broken}");
        }
        Ok(Held {
            inventory,
            policies,
        })
    }
}

impl Held {
    /// Returns the windows that prevent a run from starting at `tick`. For a bare schedule, or an
    /// experiment whose database or workload is unknown, returns the closed windows of every
    /// policy.
    #[must_use]
    pub fn closed(&self, sanctioned: Option<&Sanctioned>, tick: Timestamp) -> Vec<Closed> {
        let known = sanctioned.map(|it| {
            shut(
                (it, &account(NAMESPACE)),
                (&self.inventory, &self.policies),
                tick,
            )
        });
        let lasts = sanctioned.map_or(Duration::ZERO, |it| it.plan.longest());
        let (found, certain) = match known {
            Some(Ok(found)) => (found, true),
            Some(Err(_)) | None => (may_shut(&self.policies, (tick, lasts)), false),
        };
        let told = |shut: Shut| Closed {
            policy: shut.policy,
            window: shut.window,
            message: shut.why,
            certain,
        };
        found.into_iter().map(told).collect()
    }

    /// Returns the reason that an experiment's target is unknown, or `None` if it is known.
    #[must_use]
    pub fn unknown(&self, sanctioned: &Sanctioned) -> Option<String> {
        let at = Timestamp::UNIX_EPOCH;
        let whose = (sanctioned, &*account(NAMESPACE));
        shut(whose, (&self.inventory, &self.policies), at).err()
    }
}

/// Describes why a tick is or may be skipped. Returns an empty string if no window is closed.
#[must_use]
pub fn told(closed: &[Closed]) -> String {
    let Some(first) = closed.first() else {
        return String::new();
    };
    let word = if first.certain {
        "skipped"
    } else {
        "may be skipped"
    };
    let all: Vec<&str> = closed.iter().map(|it| it.message.as_str()).collect();
    format!("{word}: {}", all.join("; "))
}
