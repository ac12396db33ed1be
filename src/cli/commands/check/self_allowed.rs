//! Judges chaos by the policies and in the world of the base too, so that a change cannot allow itself.

use jiff::Timestamp;

use super::gate::Gate;
use super::old_findings::Behavior;
use super::verdicts::ClusterVerdicts;
use crate::admit::{Context, admit};
use crate::base::object::short_list;
use crate::base::request::Request;
use crate::cli::inputs::policies::is_policy_kind;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, Reason, Violation};

impl Gate<'_> {
    /// `worlds` are the clusters of the base that stand for the one in `context`.
    pub(super) fn judge_by_both(
        &self,
        worlds: &[&ClusterVerdicts],
        context: Context<'_>,
        request: &Request,
        now: Timestamp,
    ) -> Verdict {
        let mut verdict = admit(context, request, now);
        if verdict.passed.is_some()
            || verdict.decision == Decision::Deny
            || request.object.iter().any(is_policy_kind)
        {
            return verdict;
        }
        let behavior = Behavior::of(request, &verdict);
        let earlier =
            self.clusters.iter().flat_map(|cluster| cluster.verdicts_on(&verdict.subject));
        let unchanged: Vec<_> =
            earlier.filter(|old| self.is_unchanged(old, behavior.as_ref())).collect();
        // To allow chaos that is already there, a change has to weaken something, which is reported by itself.
        if unchanged.iter().any(|old| old.verdict.decision == Decision::Deny) {
            return verdict;
        }
        let found = worlds.iter().find_map(|world| {
            let by_policies = self.denial_by_policies(world, context, request, now);
            by_policies.or_else(|| {
                self.denial_in_world(world, context, request).filter(|_| unchanged.is_empty())
            })
        });
        if let Some(violation) = found {
            let mut violations = std::mem::take(&mut verdict.violations);
            violations.push(violation);
            verdict.set_violations(violations);
        }
        verdict
    }

    fn denial_by_policies(
        &self,
        world: &ClusterVerdicts,
        context: Context<'_>,
        request: &Request,
        now: Timestamp,
    ) -> Option<Violation> {
        let verdict = admit(Context { policies: &world.rules.set, ..context }, request, now);
        if verdict.decision != Decision::Deny {
            return None;
        }
        let reasons = short_list(verdict.enforced(Enforcement::Deny).map(Violation::reason_name));
        Some(Self::self_allowed(
            format!(
                "the policies of {} deny it for {reasons}, and only those of this change allow it",
                self.base.checkout.name
            ),
            "merge the change of the policy or the Exemption first, in a pull request of its own",
        ))
    }

    fn denial_in_world(
        &self,
        world: &ClusterVerdicts,
        context: Context<'_>,
        request: &Request,
    ) -> Option<Violation> {
        let in_base =
            Context { inventory: &world.loaded.inventory, policies: &world.rules.set, ..context };
        let verdict = admit(in_base, request, world.loaded.now);
        // The base may well lack an object that the chaos refers to, such as its ServiceAccount.
        let mut denials = verdict.enforced(Enforcement::Deny);
        let denial =
            denials.find(|denial| denial.group.is_some() && !denial.reason.needs_no_policy())?;
        Some(Self::self_allowed(
            format!(
                "as {} has the cluster, it is denied for {}: {}; only this change's edits of workloads, labels or the snapshot allow it",
                self.base.checkout.name,
                denial.reason_name(),
                denial.message
            ),
            "merge those edits first, in a pull request of their own",
        ))
    }

    fn self_allowed(message: String, remedy: &str) -> Violation {
        Violation {
            message,
            remedy: remedy.into(),
            enforcement: Enforcement::Deny,
            ..Violation::new(Reason::PolicyWeakened)
        }
    }
}
