//! The windows of policies, held against ticks to come as whoever makes runs of them will.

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

/// Arguments that say which policies are held against something, and in which cluster.
#[derive(Debug, Clone, Args)]
pub struct Beside {
    /// Policies, files or directories, in place of those of the world or of the live cluster
    #[arg(long)]
    policy: Vec<String>,
    #[command(flatten)]
    meant: Meant,
}

/// Policies, and the cluster that tells whom they protect.
pub struct Held {
    /// The cluster.
    pub inventory: Inventory,
    /// The policies.
    pub policies: PolicySet,
}

/// A window that keeps a tick from starting a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Closed {
    /// The policy.
    policy: String,
    /// What of it is closed: a blackout by its name, or the hours allowed.
    window: String,
    /// The same as a phrase, with the time.
    message: String,
    /// Whether the policy protects what the tick is for; else nobody knows what that is.
    certain: bool,
}

impl Beside {
    /// Whether any of them is given.
    ///
    /// # Errors
    /// When there are policies and no cluster, or two clusters.
    pub fn is_given(&self) -> anyhow::Result<bool> {
        let cluster = self.meant.is_live()? || !self.meant.world.is_empty();
        if !cluster && !self.policy.is_empty() {
            bail!("--policy protects what is in a cluster, expected --world or --context");
        }
        Ok(cluster)
    }

    /// Reads them. Where no cluster is named the manifests are it, as for `check`.
    ///
    /// # Errors
    /// When something cannot be read or used: no policy would look like one that permits everything.
    pub fn read(&self, manifests: &mut Reading) -> anyhow::Result<Held> {
        let instead = Instead::read(&self.policy)?;
        let policed = !instead.has_policies();
        let (inventory, permitted) = self.meant.read(manifests, policed)?;
        let policies = Rules::choose(instead, permitted)?.set;
        if let Some(broken) = policies.broken().first() {
            bail!("policies are not known, expected --policy: {broken}");
        }
        Ok(Held {
            inventory,
            policies,
        })
    }
}

impl Held {
    /// What keeps a run from beginning at a tick. Of an experiment whose database or workload is not known, and of
    /// a bare schedule, that is whatever any policy closes.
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

    /// Why it is not known what an experiment is aimed at; nothing where it is.
    #[must_use]
    pub fn unknown(&self, sanctioned: &Sanctioned) -> Option<String> {
        let at = Timestamp::UNIX_EPOCH;
        let whose = (sanctioned, &*account(NAMESPACE));
        shut(whose, (&self.inventory, &self.policies), at).err()
    }
}

/// What becomes of a tick, a phrase; empty where nothing keeps it.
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
