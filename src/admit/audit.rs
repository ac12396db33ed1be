//! Selects the objects to audit and judges each with the webhook's judge, as if it were being
//! created now.

use jiff::Timestamp;

use super::{Context, admit};
use crate::api::policy::GROUP;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::guard::judge::{Guard, Pass, Verdict, partition_owned, without_status};
use crate::guard::policy::{Enforcement, PolicySet, Reason, Violation};
use crate::model::inventory::{Group, GroupId, Inventory, is_audited, may_inject};
use crate::run::pin::RUN_UID_LABEL;
use crate::run::sanctioned::KIND;
use crate::{backup, chaos};

/// Inputs for judging existing objects.
#[derive(Debug, Clone, Copy)]
pub(crate) struct AuditContext<'a> {
    /// Inventory of the cluster.
    pub(crate) inventory: &'a Inventory,
    /// Policies and exemptions to evaluate.
    pub(crate) policies: &'a PolicySet,
    /// ServiceAccount that creates the runs of sanctioned experiments.
    pub(crate) account: &'a str,
    /// Time of the evaluation.
    pub(crate) now: Timestamp,
}

/// Selects the chaos objects that may still inject, and the objects suspected of injecting. Leaves
/// out those created by another selected object or by an ExperimentRun, because their parent is
/// judged instead.
pub(crate) fn select_chaos<T>(
    objects: impl Iterator<Item = T>,
    as_object: impl Fn(&T) -> &Object,
    inventory: &Inventory,
) -> Vec<T> {
    let has_parent = |it: &Object| it.label(RUN_UID_LABEL).is_some() || chaos::is_internal(it);
    let is_candidate = |it: &Object| {
        !it.is_terminating()
            && !has_parent(it)
            && (may_inject(it, inventory) || is_audited(it, inventory))
    };
    let candidates = objects.filter(|it| is_candidate(as_object(it)));
    let (_, others) = partition_owned(candidates.collect(), as_object);
    others
}

/// Whether a sanctioned experiment has an open run, during which its database is not in its usual
/// state.
#[must_use]
pub(crate) fn has_open_run(experiment: &Object) -> bool {
    let active = experiment.at(&["status", "active"]);
    active.and_then(serde_json::Value::as_array).is_some_and(|it| !it.is_empty())
}

/// Whether the object is a kind of database to which backup defaults can be added.
#[must_use]
pub(crate) fn is_database(object: &Object) -> bool {
    backup::kinds().any(|it| object.is(it.group, it.kind))
}

impl AuditContext<'_> {
    /// Judges an object as if `user` created it. The creator of most objects is unknown, so
    /// `AccountDenied` violations are dropped if `user` has neither a name nor groups.
    #[must_use]
    pub(crate) fn judge(self, object: &Object, user: &User) -> Verdict {
        if is_database(object) {
            return self.judge_database(object);
        }
        let inventory = self.inventory.without_stops();
        let open_runs =
            object.value()["status"]["active"].as_array().filter(|_| object.is(GROUP, KIND));
        let inventory = &inventory.without_matching(|active| {
            let fault = &active.experiment.object;
            fault.namespace == object.reference().namespace
                && open_runs.is_some_and(|runs| runs.iter().any(|run| *run == fault.name))
        });
        let policies = self.policies;
        let request = Request::create(without_status(object.clone()), user.clone());
        let context =
            Context { account: Some(self.account), ..Context::preview(inventory, policies) };
        let mut verdict = admit(context, &request, self.now);
        let is_experiment = object.is(GROUP, KIND);
        if !is_experiment && user.name.is_empty() && user.groups.is_empty() {
            let mut violations = std::mem::take(&mut verdict.violations);
            violations.retain(|violation| violation.reason != Reason::AccountDenied);
            verdict.set_violations(violations);
        }
        // The assessment is large and no longer needed.
        verdict.assessment = None;
        verdict
    }

    /// Checks the backups of a database against what the policies require before chaos may target
    /// it. Missing backups block only chaos and never the database itself, so violations are at
    /// most warnings.
    fn judge_database(self, object: &Object) -> Verdict {
        let it = object.reference();
        let request = Request::create(without_status(object.clone()), User::default());
        let names = [&it.group, &it.kind, &it.namespace, &it.name].map(String::as_str);
        let units = self.inventory.groups_in(&it.namespace);
        let units = units.filter(|(_, group)| group.resource() == names);
        let violations = units.flat_map(|(id, unit)| self.backup_violations(id, unit));
        let violations: Vec<Violation> = violations.collect();
        if violations.is_empty() {
            Verdict::passed(&request, Pass::NO_CHAOS.of_database())
        } else {
            Verdict::of(&request, violations).by(Guard::Chaos)
        }
    }

    fn backup_violations(self, id: GroupId, unit: &Group) -> Vec<Violation> {
        self.policies
            .policies()
            .iter()
            .filter(|policy| policy.protects.covers(unit, &[], self.inventory))
            .flat_map(|policy| policy.backup_violations(unit, self.inventory, self.now))
            .map(|violation| Violation {
                enforcement: violation.enforcement.min(Enforcement::Warn),
                remedy: Advice::default(),
                group: Some(id),
                ..violation
            })
            .collect()
    }
}
