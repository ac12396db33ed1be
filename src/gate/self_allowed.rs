//! Judges chaos by the policies and in the world of the base too, so that a change cannot allow itself.

use jiff::Timestamp;

use super::world::identities;
use super::{Behavior, ClusterIdentity, Known, World};
use crate::admit::{Context, admit};
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::short_list;
use crate::base::request::Request;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, Reason, Violation};

impl<'k> Known<'k> {
    /// Returns the clusters of the base that stand for one of the change, each with its own world and policies.
    pub(crate) fn worlds_of(
        &self,
        cluster: &ClusterIdentity,
        clusters: &[&ClusterIdentity],
    ) -> Vec<&'k World<'k>> {
        let worlds = self.base.own_worlds();
        let positions = cluster.counterparts(clusters, &identities(worlds));
        positions.into_iter().map(|position| &worlds[position]).collect()
    }

    /// `worlds` are the clusters of the base that stand for the one in `context`.
    pub(crate) fn judge_by_both(
        &self,
        worlds: &[&World<'_>],
        context: Context<'_>,
        request: &Request,
        now: Timestamp,
    ) -> Verdict {
        let mut verdict = admit(context, request, now);
        let is_policy = request.target.group == GROUP
            && [POLICY, EXEMPTION].contains(&request.target.kind.as_str());
        if verdict.passed.is_some() || verdict.decision == Decision::Deny || is_policy {
            return verdict;
        }

        let unchanged = self.unchanged(&verdict.subject, Behavior::of(request, &verdict).as_ref());
        // To allow chaos that is already there, a change has to weaken something, which is reported by itself.
        if unchanged.iter().any(|(_, old)| old.verdict.decision == Decision::Deny) {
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
        world: &World<'_>,
        context: Context<'_>,
        request: &Request,
        now: Timestamp,
    ) -> Option<Violation> {
        let verdict = admit(Context { policies: world.policies, ..context }, request, now);
        if verdict.decision != Decision::Deny {
            return None;
        }
        let reasons = short_list(verdict.enforced(Enforcement::Deny).map(Violation::reason_name));
        Some(Self::self_allowed(
            format!(
                "the policies of {} deny it for {reasons}, and only those of this change allow it",
                self.base.name
            ),
            "merge the change of the policy or the Exemption first, in a pull request of its own",
        ))
    }

    fn denial_in_world(
        &self,
        world: &World<'_>,
        context: Context<'_>,
        request: &Request,
    ) -> Option<Violation> {
        let in_base = Context { inventory: world.inventory, policies: world.policies, ..context };
        let verdict = admit(in_base, request, world.now);
        // The base may well lack an object that the chaos refers to, such as its ServiceAccount.
        let mut denials = verdict.enforced(Enforcement::Deny);
        let denial =
            denials.find(|denial| denial.group.is_some() && !denial.reason.needs_no_policy())?;
        Some(Self::self_allowed(
            format!(
                "as {} has the cluster, it is denied for {}: {}; only this change's edits of workloads, labels or the snapshot allow it",
                self.base.name,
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
