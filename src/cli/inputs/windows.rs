//! Evaluates policy windows against upcoming ticks, as the run controller will.

use std::time::Duration;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;
use serde::Serialize;

use super::cluster::ClusterArgs;
use super::manifest::ManifestSet;
use super::policies::{ActivePolicies, PolicyOverride};
use crate::admit::account_in;
use crate::admit::windows::closed_windows;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::guard::policy::{ClosedWindow, PolicySet, Starter, possibly_closed_windows};
use crate::model::inventory::Inventory;
use crate::run::sanctioned::CompiledExperiment;

/// Arguments that select the policies and the cluster to evaluate against.
#[derive(Debug, Clone, Args)]
pub(crate) struct ClusterPolicyArgs {
    /// Files or directories with policies to apply besides those of the cluster and the
    /// built-in ones
    #[arg(long)]
    policy: Vec<String>,
    #[command(flatten)]
    target: ClusterArgs,
}

/// Policies, and the cluster state that determines what they protect.
pub(crate) struct ClusterPolicies {
    /// The cluster state.
    pub(crate) inventory: Inventory,
    /// The policies.
    pub(crate) policies: PolicySet,
}

/// A closed window that prevents a tick from starting a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct BlockingWindow {
    /// Name of the policy.
    policy: String,
    /// Name of the blackout, or the allowed hours.
    window: String,
    /// Human-readable description of the window, including the time.
    message: String,
    /// True if the policy protects the tick's target. False if the target is unknown.
    certain: bool,
}

impl HasInputs for ClusterPolicyArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs {
            cluster: Some(&mut self.target),
            policies: Some(&mut self.policy),
            cluster_is_optional: true,
            ..Inputs::default()
        }
    }
}

impl ClusterPolicyArgs {
    pub(crate) fn cluster(&self) -> &ClusterArgs {
        &self.target
    }

    /// Whether a cluster was specified.
    ///
    /// # Errors
    /// Fails if policies are given without a cluster, or two clusters are given.
    pub(crate) fn is_given(&self) -> anyhow::Result<bool> {
        let has_cluster = self.target.is_live()? || !self.target.world.is_empty();
        if !has_cluster && !self.policy.is_empty() {
            bail!("--policy requires a cluster: specify --world or --context");
        }
        Ok(has_cluster)
    }

    /// Loads the cluster and the policies. If no cluster is specified, the manifests serve as the
    /// cluster, as in `check`.
    ///
    /// # Errors
    /// Fails if an input is unreadable or invalid. Continuing without a policy would make
    /// everything look permitted.
    pub(crate) fn read(&self, manifests: &mut ManifestSet) -> anyhow::Result<ClusterPolicies> {
        let overrides = PolicyOverride::read(&self.policy)?;
        let (inventory, permitted) = self.target.read_with(manifests, overrides.read_options())?;
        let policies = ActivePolicies::choose(&overrides, permitted)?.set;
        if let Some(broken) = policies.broken().first() {
            bail!("failed to load the policies: {broken}");
        }
        Ok(ClusterPolicies { inventory, policies })
    }
}

impl ClusterPolicies {
    /// Returns the windows that prevent a run from starting at `tick`. For a bare schedule, or an
    /// experiment whose database or workload is unknown, returns the closed windows of every
    /// policy.
    #[must_use]
    pub(crate) fn closed_windows(
        &self,
        sanctioned: Option<&CompiledExperiment>,
        tick: Timestamp,
    ) -> Vec<BlockingWindow> {
        let resolved = sanctioned.map(|it| {
            closed_windows(it, &account_in(&self.inventory), &self.inventory, &self.policies, tick)
        });
        let duration = sanctioned.map_or(Duration::ZERO, |it| it.plan.max_duration());
        let starter = sanctioned.map_or(Starter::Anyone, |_| Starter::Schedule);
        let (windows, certain) = match resolved {
            Some(Ok(windows)) => (windows, true),
            Some(Err(_)) | None => {
                (possibly_closed_windows(starter, &self.policies, (tick, duration)), false)
            }
        };
        let convert = |window: ClosedWindow| BlockingWindow {
            policy: window.policy,
            window: window.window,
            message: window.why,
            certain,
        };
        windows.into_iter().map(convert).collect()
    }

    /// Returns the reason that an experiment's target is unknown, or `None` if it is known.
    #[must_use]
    pub(crate) fn unknown_target_reason(&self, sanctioned: &CompiledExperiment) -> Option<String> {
        let at = Timestamp::UNIX_EPOCH;
        closed_windows(
            sanctioned,
            &account_in(&self.inventory),
            &self.inventory,
            &self.policies,
            at,
        )
        .err()
    }
}

/// Describes why a tick is or may be skipped. Returns an empty string if no window is closed.
#[must_use]
pub(crate) fn describe_closed(closed: &[BlockingWindow]) -> String {
    let Some(first) = closed.first() else {
        return String::new();
    };
    let label = if first.certain { "skipped" } else { "may be skipped" };
    let all: Vec<&str> = closed.iter().map(|it| it.message.as_str()).collect();
    format!("{label}: {}", all.join("; "))
}
