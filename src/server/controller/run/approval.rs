//! Approvals and Exemptions of a run: what an approver is shown, and what is recorded.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::Scheduler;
use super::reservation::run_verdict;
use crate::admit::identities::second_person_policy;
use crate::admit::view::View;
use crate::admit::{Context, admit, reach};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase, TimelineEntry};
use crate::base::gitops::Deployer;
use crate::base::identity::{self, APPLIED_BY, APPROVER, AUTHOR, REQUESTER};
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::cluster::k8s::stored_runs::{
    AWAITING_APPROVAL, EXEMPTED_BY, LoadedRun, StoredRun, exemptions_of,
};
use crate::guard::policy::Enforcement;
use crate::run::history::first_action;
use crate::run::sanctioned::CompiledExperiment;
use crate::server::webhook::exemption_usage::ExemptionUsage;

/// Maximum number of lines on the worst case. A node fault can reach many workloads.
const MAX_IMPACT_LINES: usize = 3;

/// Returns the policy that requires a second person for a run that has none.
pub(super) fn lacks_second_person<'v>(loaded: &LoadedRun, view: &'v View) -> Option<&'v str> {
    if loaded.run.spec.dry_run || identity::has_second_person(&loaded.stored.object, REQUESTER) {
        return None;
    }
    second_person_policy(&loaded.spec, &loaded.run.namespace, view).or_else(|| {
        (view.policies.guards_runs() && loaded.spec.restore().is_none()).then_some(())?;
        let experiment = loaded.stored.frozen_object().ok()?;
        let inventory = &view.inventory;
        let mut hit = reach::groups(&experiment, view, loaded.stored.created()).into_iter();
        hit.find_map(|id| view.policies.second_person_for_runs(inventory.group(id), inventory))
    })
}

/// Copies the approval of an experiment with `approval: Once` to the manifest or patch of a run.
pub(super) fn copy_approval(experiment: &Object, sanctioned: &CompiledExperiment, run: &mut Value) {
    let Some(comment) = sanctioned.approved_by() else {
        return;
    };
    run["spec"]["approvedBy"] = json!(comment);
    if let Some(approver) = experiment.annotation(APPROVER) {
        run["metadata"]["annotations"][APPROVER] = json!(approver);
    }
}

/// Makes the author of an experiment the requester of a scheduled run.
pub(super) fn copy_author(experiment: &Object, run: &mut Value) {
    if let Some(author) = experiment.annotation(AUTHOR) {
        run["metadata"]["annotations"][REQUESTER] = json!(author);
    }
    if let Some(deployer) = Deployer::of(experiment) {
        run["metadata"]["annotations"][APPLIED_BY] = json!(deployer.to_string());
    }
}

impl Scheduler {
    /// Decides whether a pending run must wait for approval. Returns a new status if the stored one does
    /// not say so, or no longer describes what is to be approved.
    pub(super) fn approval_status(
        &self,
        loaded: &mut LoadedRun,
        view: &View,
    ) -> Option<ExperimentRunStatus> {
        if loaded.run.status.phase != RunPhase::Pending || loaded.run.spec.dry_run {
            return None;
        }
        let policy = lacks_second_person(loaded, view);
        loaded.run.unapproved |= policy.is_some();
        let run = &loaded.run;
        let status = &loaded.run.status;
        let waits = run.unapproved && !run.spec.abort && !run.deleting;
        let message = waits.then(|| self.approval_request(loaded, policy, view));
        let is_ours = status.reason.as_deref().is_none_or(|reason| reason == AWAITING_APPROVAL);
        (is_ours && message != status.message).then(|| ExperimentRunStatus {
            reason: waits.then(|| AWAITING_APPROVAL.to_owned()),
            message,
            epoch: Some(status.epoch.unwrap_or(0).saturating_add(1)),
            ..status.clone()
        })
    }

    /// Describes the worst run that an approval allows, one fact on each line.
    fn approval_request(&self, loaded: &LoadedRun, policy: Option<&str>, view: &View) -> String {
        let spec = &loaded.spec;
        let target = spec.subject().map(|subject| {
            let namespace = subject.namespace.as_deref().unwrap_or(&loaded.run.namespace);
            format!("{} {namespace}/{}", subject.kind, subject.name)
        });
        let mut lines = vec![
            format!(
                "Fault: {} on {}",
                first_action(spec).unwrap_or("unknown"),
                target.unwrap_or_default()
            ),
            format!(
                "Requested by: {}",
                identity::requester(&loaded.stored.object).as_deref().unwrap_or("not recorded")
            ),
        ];
        lines.extend(policy.map(|name| format!("Second person: required by policy {name}")));
        if let (None, Ok(experiment)) = (spec.restore(), loaded.stored.frozen_object()) {
            lines.push(format!("Targets: {:?}", spec.targets));
            lines.extend(worst_case(experiment, view, &self.account, (self.now)()));
        }
        lines.join("\n")
    }

    /// Adds the Exemptions that admit a run to the status with which it starts to inject.
    pub(super) fn record_exemptions(
        &self,
        loaded: &LoadedRun,
        next: &mut ExperimentRunStatus,
        view: &View,
    ) {
        if (loaded.run.status.phase, next.phase) != (RunPhase::Reserving, RunPhase::Injecting) {
            return;
        }
        let now = next.since.map_or_else(|| (self.now)(), |since| since.0);
        let names = run_verdict(loaded, &self.account, view, now)
            .map(|verdict| verdict.exemptions())
            .unwrap_or_default();
        next.timeline.extend(names.iter().map(|name| TimelineEntry {
            at: Rfc3339Time(now),
            phase: RunPhase::Injecting,
            what: format!("{EXEMPTED_BY}{name}"),
        }));
    }

    /// Counts the uses by a native fault. The webhook counts those by a chaos object.
    pub(super) fn count_exemptions(&self, run: &StoredRun, after: &ExperimentRunStatus) {
        let names: BTreeSet<String> = exemptions_of(after).map(str::to_owned).collect();
        if run.spec.frozen.as_ref().is_none_or(|spec| spec.native.is_none()) || names.is_empty() {
            return;
        }
        let usage = self.exemption_usage.get_or_init(|| {
            let (usage, writer) = ExemptionUsage::new(self.client.client());
            tokio::spawn(writer);
            usage
        });
        usage.add(names, (self.now)());
    }
}

fn worst_case(experiment: Object, view: &View, account: &str, now: Timestamp) -> Vec<String> {
    let context =
        Context { account: Some(account), ..Context::preview(&view.inventory, &view.policies) };
    let verdict = admit(context, &Request::create(experiment, User::default()), now);
    let Some(assessment) = &verdict.assessment else {
        return vec![format!(
            "Worst case: unknown: {}",
            verdict.no_run().unwrap_or("the run cannot be judged now")
        )];
    };
    let hits_primary = assessment.blast.impacts.iter().any(|impact| impact.primary);
    let exemptions = Vec::from_iter(verdict.exemptions()).join(", ");
    let denials: BTreeSet<&str> = verdict
        .enforced(Enforcement::Deny)
        .map(crate::guard::policy::Violation::reason_name)
        .collect();
    let mut lines = vec![
        format!("Primary: {}", if hits_primary { "may be hit" } else { "not hit" }),
        format!("Exemption: {}", if exemptions.is_empty() { "none" } else { &exemptions }),
    ];
    lines.extend(denials.iter().map(|reason| format!("Would be denied: {reason}")));
    lines.extend(
        verdict
            .headline
            .iter()
            .take(MAX_IMPACT_LINES)
            .map(|impact| format!("Worst case: {impact}")),
    );
    if let more @ 1.. = verdict.headline.len().saturating_sub(MAX_IMPACT_LINES) {
        lines.push(format!("Worst case: and {more} more"));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::ReferencedObjects;
    use crate::guard::policy::PolicySet;
    use crate::model::inventory::{Inventory, Origin};

    const FAILOVER: &str = include_str!("../../../../tests/data/teams/failover.yaml");

    fn parse(text: &str) -> Vec<Object> {
        crate::base::yaml::read(text, usize::MAX)
            .into_iter()
            .map(|document| Object::new(document.unwrap().value).unwrap())
            .collect()
    }

    #[test]
    fn approver_is_shown_whether_the_primary_may_be_hit() {
        let world = parse(include_str!("../../../../tests/data/teams/vaults.yaml"));
        let view = View {
            inventory: Inventory::from_objects(&world, Origin::Recorded).into(),
            policies: PolicySet::default().into(),
        };
        for (targets, expected) in
            [("Primary", "may be hit"), ("Any", "may be hit"), ("Replicas", "not hit")]
        {
            let experiment = parse(&FAILOVER.replace("Primary", targets)).remove(0);
            let lines = worst_case(experiment, &view, "firebreak", Timestamp::UNIX_EPOCH);
            assert_eq!(lines[0], format!("Primary: {expected}"), "{targets}");
        }
    }

    #[test]
    fn scheduled_run_has_a_second_person_only_if_another_user_approved_this_generation() {
        for (approver, approved, expected) in
            [("bob", "2", true), ("alice", "2", false), ("bob", "1", false)]
        {
            let mut value = parse(FAILOVER).remove(0).into_value();
            value["spec"]["approval"] = json!("Once");
            value["metadata"]["generation"] = json!(2);
            value["metadata"]["annotations"] =
                json!({AUTHOR: "alice", APPROVER: approver, "firebreak.dev/approved": approved});
            let experiment = Object::new(value).unwrap();
            let sanctioned =
                CompiledExperiment::compile(&experiment, ReferencedObjects::NONE).unwrap();
            let mut run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun"});
            copy_author(&experiment, &mut run);
            copy_approval(&experiment, &sanctioned, &mut run);
            assert_eq!(
                identity::has_second_person(&Object::new(run).unwrap(), REQUESTER),
                expected
            );
        }
    }
}
