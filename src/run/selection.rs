//! Selects the members that a run hits. The controller passes the members that it has just fetched,
//! and a preview those of the inventory.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::observed::{Member, TargetingError, TargetingErrorReason};
use super::pin::Victim;
use super::sanctioned::CompiledExperiment;
use super::target::{is_primary, scaled_members};
use super::{native, pin};
use crate::api::experiment::sanctioned::TargetRole;
use crate::model::inventory::{Group, Inventory, Owner, PodId};

/// The members that a run may hit, and how many it needs.
pub(crate) struct Selection<'a> {
    pub(crate) candidates: Vec<&'a Member>,
    pub(crate) count: usize,
    /// The workload that the fault scales, and its number of members.
    pub(crate) scaled: Option<(&'a Owner, usize)>,
    sanctioned: &'a CompiledExperiment,
    group: &'a Group,
}

impl<'a> Selection<'a> {
    /// Finds the candidates among the `members` of `group`.
    pub(crate) fn of(
        sanctioned: &'a CompiledExperiment,
        group: &'a Group,
        members: &'a [Member],
        inventory: &'a Inventory,
    ) -> Result<Self, TargetingError> {
        let spec = &sanctioned.spec;
        let mut selection = Self {
            candidates: members.iter().collect(),
            count: 0,
            scaled: None,
            sanctioned,
            group,
        };
        let Some(fault) = &spec.native else {
            let invalid = |message| refusal(TargetingErrorReason::Invalid, message);
            let template = sanctioned
                .template
                .as_ref()
                .ok_or_else(|| invalid("the experiment has no chaos object".to_owned()))?;
            let experiment = pin::experiment(template, inventory.referenced_objects())
                .map_err(|error| invalid(error.to_string()))?;
            selection.keep(pin::candidate_pods(&experiment, inventory), inventory);
            selection.candidates.retain(|member| is_eligible(member, spec.targets));
            selection.count = pin::target_count(&experiment, selection.candidates.len());
            return Ok(selection);
        };
        if fault.scale.is_some() {
            let (workload, pods) = scaled_members(spec, group, inventory)
                .map_err(|message| refusal(TargetingErrorReason::NotScalable, message))?;
            selection.scaled = Some((workload, pods.len()));
            selection.keep(pods, inventory);
            if workload.kind == "StatefulSet" {
                selection.count = native::target_count(fault, selection.candidates.len());
                return selection.with_highest_ordinals();
            }
        }
        selection.candidates.retain(|member| is_eligible(member, spec.targets));
        selection.count = native::target_count(fault, selection.candidates.len());
        Ok(selection)
    }

    fn keep(&mut self, pods: impl IntoIterator<Item = PodId>, inventory: &Inventory) {
        let names: BTreeSet<(&str, &str)> = pods
            .into_iter()
            .map(|id| inventory.pod(id))
            .map(|pod| (&*pod.namespace, &*pod.name))
            .collect();
        self.candidates.retain(|member| names.contains(&(&*member.namespace, &*member.name)));
    }

    /// A StatefulSet removes its highest ordinals, so each of those must be eligible.
    fn with_highest_ordinals(mut self) -> Result<Self, TargetingError> {
        let targets = self.sanctioned.spec.targets;
        self.candidates.sort_by_key(|member| Reverse(ordinal(&member.name)));
        self.candidates.truncate(self.count);
        let Some(member) = self.candidates.iter().find(|member| !is_eligible(member, targets))
        else {
            return Ok(self);
        };
        let cause = if member.ready {
            format!(
                "does not match spec.targets: {targets:?}; change spec.targets, or use podDelete"
            )
        } else {
            "is not ready".to_owned()
        };
        let message = format!("scaling down {} removes {}, which {cause}", self.group, member.name);
        Err(refusal(TargetingErrorReason::NoTarget, message))
    }

    /// Fails unless there are enough candidates for a run.
    pub(crate) fn check(&self) -> Result<(), TargetingError> {
        if (1..=self.candidates.len()).contains(&self.count) {
            return Ok(());
        }
        let spec = &self.sanctioned.spec;
        let fix = match (self.candidates.is_empty(), &spec.native) {
            (true, Some(_)) => "change spec.targets",
            (true, None) => "change spec.targets or the selector of spec.template",
            (false, _) => "change the number of pods to hit",
        };
        let message = format!(
            "it needs {} of the members of {}, and {} match spec.targets: {:?}; {fix}",
            self.count.max(1),
            self.group,
            self.candidates.len(),
            spec.targets
        );
        Err(refusal(TargetingErrorReason::NoTarget, message))
    }

    /// Returns the members that a run hits if it starts at this offset. Offsets wrap around.
    pub(crate) fn draw(&self, offset: usize) -> Vec<&'a Member> {
        let total = self.candidates.len();
        let start = if total > self.count { offset % total } else { 0 };
        let candidates = self.candidates.iter().copied().cycle();
        candidates.skip(start).take(self.count.min(total)).collect()
    }
}

/// Returns the members of a group as the inventory has them.
pub(crate) fn cached_members(group: &Group, inventory: &Inventory) -> Vec<Member> {
    let member = |id: &PodId| {
        let pod = inventory.pod(*id);
        Member {
            namespace: pod.namespace.to_string(),
            name: pod.name.to_string(),
            uid: String::new(),
            node: pod.node_name.to_string(),
            ip: String::new(),
            container: String::new(),
            ready: pod.healthy,
            hidden: false,
            restarts: 0,
            primary: group.database.iter().any(|database| is_primary(database, *id)),
        }
    };
    group.members.iter().map(member).collect()
}

pub(crate) fn as_victims<'m>(members: &[&'m Member]) -> Vec<Victim<'m>> {
    let victim = |member: &&'m Member| Victim {
        namespace: &member.namespace,
        name: &member.name,
        node: &member.node,
    };
    members.iter().map(victim).collect()
}

fn is_eligible(member: &Member, targets: TargetRole) -> bool {
    member.ready
        && match targets {
            TargetRole::Replicas => !member.primary,
            TargetRole::Primary => member.primary,
            TargetRole::Any => true,
        }
}

fn ordinal(pod: &str) -> u64 {
    let suffix = pod.rsplit('-').next().unwrap_or_default();
    suffix.parse().unwrap_or_default()
}

fn refusal(reason: TargetingErrorReason, message: String) -> TargetingError {
    TargetingError { reason, message }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinal_is_parsed_from_the_name_suffix() {
        assert_eq!(ordinal("ledger-10"), 10);
        assert_eq!(ordinal("ledger"), 0);
    }
}
