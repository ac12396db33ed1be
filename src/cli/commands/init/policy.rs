//! `firebreak init policy`: prints commented policies in Audit mode.

use std::collections::BTreeSet;
use std::io::Write;

use clap::Args;
use jiff::Timestamp;

use super::{SYSTEM_NAMESPACES, ScopeArgs, comment_list, is_system};
use crate::api::policy::edition::Edition;
use crate::base::request::User;
use crate::base::selector_text::is_dns_label;
use crate::cli::inputs::edition::EditionArgs;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::yaml_text::{list, scalar};
use crate::model::assessment::{Assessment, NoBackup};
use crate::model::inventory::{Group, Inventory, Writer};
use crate::run::restore::warnings::installed_account;
use crate::server::manifests::rbac::may_keep_volumes;

const INTRODUCTION: &str = "\
# These policies are in Audit mode: they record violations and deny nothing. To roll them out:
#   1. Try them on your chaos objects: firebreak check FILES --policy THIS_FILE --context
#   2. Apply them, and read what they would deny: firebreak audit --context, and later
#      firebreak denials --audit --context
#   3. Change each `enforcement` to Deny. `firebreak doctor` prints one command for that.
# With `judgeAs: Maintenance`, limits and windows bind only chaos. A pod may be evicted or deleted
# whenever its database keeps serving and keeps its data.
# `kubectl explain blastradiuspolicy.spec.limits` describes all limits.
";

const WORKLOAD_LIMITS: &str =
    "  # With `enforcement: Deny`, the author of an experiment needs the RBAC permission for its fault, and
  # backup CronJobs count only in their database's namespace, or in the `trustedNamespaces` here.
  # An experiment from another namespace needs that trust too, whoever applies it.
  teams: {isolate: true, requireConsent: true}
  limits:
    # Healthy pods that must remain in each workload, in the worst case.
    minHealthy: 1
    # Percentage of a workload that one experiment may hit at once.
    maxSharePercent: 50
    # Chaos tools themselves ignore PodDisruptionBudgets.
    respectBudgets: true
    # A fault without a duration exceeds this too.
    maxDuration: 1h
    maxDurations: {NetworkPartition: 10m}
    intensity: {cpuPercent: 95}
  # To allow chaos only during working hours:
  # windows:
  #   timeZone: UTC
  #   allow: [{days: [Mon, Tue, Wed, Thu], from: \"09:00\", to: \"16:00\"}]
";

const DELETIONS: &str =
    "  # With `enforcement: Deny`, live chaos is stopped if it comes to violate this policy.
  onBreach: Abort
  # Denies the deletion of a database until it is confirmed. This needs the chart value `webhooks.guardData=true`.
  # To leave previews out, label their namespaces, and add this to `protects`:
  # namespaces: {matchExpressions: [{key: preview, operator: DoesNotExist}]}
  deletions:
    require: Confirmation
    maxConfirmationAge: 24h
    evenIfDataStays: true
    # Lets `firebreak undelete` bring back every row. This needs the chart value `rbac.keepVolumes=true`.
";

const DATABASE_LIMITS: &str = "  limits:
    # Experiments on one database at a time.
    maxConcurrent: 1
    database:
      primary: Never
      # Only a SanctionedExperiment may test a failover. Where any member can take writes, as in
      # Galera, the quorum is protected instead.
      primaryInRuns: WithHealthyStandby
      quorum: Keep
      # Warn allows cutting off a member that commits wait for.
      writeStalls: Deny
      # Shards of one database that an experiment may hit at once.
      maxUnits: 1
      # No chaos during an upgrade, a restore or a backup, or while a member is down.
      state: Healthy
";

const INTRODUCTION_WITH_EDITION: &str = "\
# These are the built-in policies, in Audit mode: a cluster records violations and denies nothing.
# `firebreak check` enforces them in any case. To enforce them in a cluster too:
#   1. Apply them, and later read what they would have denied: firebreak denials --audit --context
#   2. Change each `enforcement` to Deny.
# To make `check` allow more than the built-in ones do, set the limit here, and give that policy the
# annotation `firebreak.dev/relaxed-because` with your reason.
";

const WITHOUT_KEPT_VOLUMES: &str = "  # Set the chart value `rbac.keepVolumes=true` and remove this, so that `firebreak undelete` can bring back every row.
  deletions: {keepVolumes: false}
";

/// Returns the built-in policies of an edition, in Audit mode.
pub(super) fn draft(edition: Edition) -> String {
    let policies = edition.built_in_policies();
    let start = policies.find("---").unwrap_or(0);
    let audited = policies[start..].replace("enforcement: Deny", "enforcement: Audit");
    format!("{INTRODUCTION_WITH_EDITION}{audited}")
}

/// Arguments of `init policy`.
#[derive(Debug, Clone, Args)]
pub(super) struct PolicyArgs {
    #[command(flatten)]
    pub(super) scope: ScopeArgs,
    /// Name of the policy for workloads, and prefix of the other names
    #[arg(long, default_value = "baseline", value_parser = parse_name)]
    name: String,
    #[command(flatten)]
    pub(super) edition: EditionArgs,
}

fn parse_name(text: &str) -> Result<String, &'static str> {
    let name = is_dns_label(text).then(|| text.to_owned());
    name.ok_or("expected at most 63 lower-case letters, digits and '-'")
}

impl PolicyArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if let Some(edition) = self.edition.defaults().baseline {
            write!(out, "{}", self.draft_of(edition)?)?;
            return Ok(Outcome::Fine);
        }
        let (inventory, _) = self.scope.read(super::ReadOptions::new(false))?;
        let groups = self.scope.groups(&inventory);
        write!(out, "{INTRODUCTION}")?;
        for policy in
            [self.system(&inventory), self.workloads(&groups), self.databases(&inventory, &groups)]
        {
            write!(out, "---\n{policy}")?;
        }
        Ok(Outcome::Fine)
    }

    /// Adapts the draft of an edition to the arguments, and to the cluster if there is one.
    fn draft_of(&self, edition: Edition) -> anyhow::Result<String> {
        let mut text = draft(edition)
            .replace(
                "name: baseline-system\n",
                &format!("name: {}\n", scalar(&format!("{}-system", self.name))),
            )
            .replace("name: baseline\n", &format!("name: {}\n", scalar(&self.name)));
        let inventory = if self.scope.cluster.is_absent()? {
            Inventory::default()
        } else {
            self.scope.read(super::ReadOptions::new(false))?.0
        };
        text = text.replace(&list(SYSTEM_NAMESPACES), &self.system_namespaces(&inventory));
        if !self.scope.namespaces.is_empty() {
            let own = format!("  protects:\n    namespaces: {}\n", list(&self.scope.namespaces));
            text = text.replace("  protects: {}\n", &own);
        }
        if installed_account(inventory.referenced_objects()).is_some()
            && !may_keep_volumes(&inventory)
        {
            text = text.replace(
                "  enforcement: Audit\n",
                &format!("  enforcement: Audit\n{WITHOUT_KEPT_VOLUMES}"),
            );
        }
        Ok(text)
    }

    fn header(&self, suffix: &str) -> String {
        let name = scalar(&format!("{}{suffix}", self.name));
        format!(
            "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata:\n  name: {name}\n  \
             annotations: {{argocd.argoproj.io/sync-wave: \"-1\"}}\nspec:\n  enforcement: Audit\n  drains: {{judgeAs: Maintenance}}\n"
        )
    }

    /// Lists the system namespaces, also those that do not exist yet.
    fn system_namespaces(&self, inventory: &Inventory) -> String {
        let existing = inventory.namespaces().map(|(name, _)| name);
        let others = existing.filter(|name| is_system(name) && !SYSTEM_NAMESPACES.contains(name));
        let account = installed_account(inventory.referenced_objects());
        let own = account.as_ref().and_then(User::as_service_account);
        let own = own.map(|(namespace, _)| namespace).filter(|name| !is_system(name));
        let names = SYSTEM_NAMESPACES.into_iter().chain(others).chain(own);
        let names = names.filter(|name| self.scope.namespaces.iter().all(|wanted| wanted != name));
        list(names)
    }

    fn system(&self, inventory: &Inventory) -> String {
        format!(
            "# No chaos may reach Kubernetes, firebreak, the chaos tools or shared infrastructure.\n\
             {}  protects:\n    namespaces: {}\n  limits:\n    protected: true\n",
            self.header("-system"),
            self.system_namespaces(inventory)
        )
    }

    fn workloads(&self, groups: &[&Group]) -> String {
        let mut text = "# Limits for every workload and database.\n".to_owned();
        let single: Vec<String> =
            groups.iter().filter(|it| it.size == 1).map(ToString::to_string).collect();
        if !single.is_empty() {
            text += "# These have one pod, so any chaos that takes it down violates the limits:\n";
            text += &comment_list(single.into_iter());
        }
        text += &self.header("");
        let found: BTreeSet<&str> = groups.iter().map(|it| it.namespace.as_str()).collect();
        if !self.scope.namespaces.is_empty() {
            text.extend(["  protects:\n    namespaces: ", &list(&self.scope.namespaces), "\n"]);
        } else if !found.is_empty() {
            text +=
                "  # All namespaces are protected, including future ones. To protect only some:\n";
            text.extend(["  # protects:\n  #   namespaces: ", &list(found), "\n"]);
        }
        text + WORKLOAD_LIMITS
    }

    fn databases(&self, inventory: &Inventory, groups: &[&Group]) -> String {
        let now = Timestamp::now();
        let databases: Vec<_> =
            groups.iter().filter_map(|group| Assessment::of(inventory, group, now)).collect();
        let mut text = "# Additional limits for every database, including future ones. ".to_owned();
        text += if databases.is_empty() {
            "None was recognized yet.\n"
        } else {
            "These were recognized:\n"
        };
        text += &comment_list(databases.iter().copied().map(describe));
        text += &self.header("-databases");
        text += "  protects:\n    databases: [\"*\"]\n";
        if !self.scope.namespaces.is_empty() {
            text.extend(["    namespaces: ", &list(&self.scope.namespaces), "\n"]);
        }
        text += DELETIONS;
        text += if may_keep_volumes(inventory) {
            "    keepVolumes: true\n"
        } else {
            "    # keepVolumes: true\n"
        };
        text += DATABASE_LIMITS;
        let has_backup = |database: &Assessment<'_>| database.latest().is_ok();
        text += if !databases.is_empty() && databases.iter().all(has_backup) {
            "      # Age of the latest completed backup.\n      backup: {maxAge: 26h}\n"
        } else {
            "      # Once every database has backups, require a recent one:\n      # backup: {maxAge: 26h}\n"
        };
        text
    }
}

fn describe(database: Assessment<'_>) -> String {
    let group = database.group;
    let primary = match group.database.as_ref().map(|facts| &facts.writer) {
        Some(Writer::Untold { .. }) => ", primary unknown, so every member counts as the primary",
        Some(Writer::Known(_) | Writer::Any { .. }) | None => "",
    };
    let backup = match database.latest() {
        Ok(_) => "",
        Err(NoBackup::Missing | NoBackup::Unusable(_)) => ", no backup",
        Err(NoBackup::Unknown(_)) => ", backups unknown",
    };
    format!("{group}: size {}{primary}{backup}", group.size)
}
