//! Evaluates the quorum rules of a DatabaseProfile for one database.

use std::collections::BTreeMap;

use super::facts::{ProfileContext, record};
use crate::base::selector::Requirement;
use crate::model::inventory::database::release::DatabaseWorkload;
use crate::model::inventory::profile::{
    Expression, MemberSelector, QuorumCount, QuorumRule, VoterSet,
};
use crate::model::inventory::{PodId, Quorum, to_u32};

/// The members that a database has, and those that it needs.
pub(super) struct Quorums {
    /// Desired number of members.
    pub(crate) size: u32,
    /// Whether `size` only counts the pods that exist.
    pub(super) is_size_assumed: bool,
    pub(in crate::model::inventory) down: Vec<PodId>,
    /// The quorum of all members.
    pub(crate) quorum: Quorum,
    pub(in crate::model::inventory) voter_sets: Vec<VoterSet>,
    /// A message for each rule of a user's profile that has no voters.
    unmatched: Vec<String>,
}

impl Quorums {
    pub(in crate::model::inventory) fn warning(&self) -> Option<String> {
        (!self.unmatched.is_empty()).then(|| self.unmatched.join("; "))
    }
}

impl ProfileContext<'_> {
    /// Returns the quorums. If a fact that they depend on is unknown, every member must remain.
    pub(super) fn quorums(&self, errors: &mut Vec<String>) -> Quorums {
        let declared = record(self.part_of().and_then(|_| self.declared_size()), errors);
        let size = declared.flatten().unwrap_or(0).max(self.release.size);
        let mut workloads = self.release.workloads.iter();
        let mut quorums = Quorums {
            size,
            is_size_assumed: declared == Some(None)
                && !workloads.all(|workload| workload.set.has_desired_size()),
            down: Vec::new(),
            quorum: Quorum::AtLeast(size.max(1)),
            voter_sets: Vec::new(),
            unmatched: Vec::new(),
        };
        if declared.is_some() {
            errors.extend(self.apply_rules(&mut quorums).err());
        }
        quorums
    }

    /// Sets the quorum of all members, and those of subsets. A rule without voters is skipped.
    fn apply_rules(&self, quorums: &mut Quorums) -> Result<(), String> {
        if let Some(selector) = &self.profile.down {
            quorums.down = self.select(selector)?;
        }
        let size = quorums.size;
        let mut sets = Vec::new();
        for (index, rule) in self.profile.quorum.iter().enumerate() {
            if !self.applies(rule.when.as_ref())? {
                continue;
            }
            let set = self.voter_set(rule, size)?;
            if set.size > 0 {
                sets.push(set);
            } else if let Some(voters) = &rule.voters
                && !self.profile.is_shipped
                && size > 0
            {
                quorums.unmatched.push(format!(
                    "no member matches spec.quorum[{index}].voters ({voters}), so that rule is ignored"
                ));
            }
        }
        let is_whole = |set: &VoterSet| {
            set.members.len() == self.members.len() && set.size == size && set.domains.is_empty()
        };
        let strictest = sets.iter().max_by_key(|set| (set.quorum.needs(), is_whole(set)));
        quorums.quorum = match strictest {
            Some(set) if is_whole(set) => set.quorum,
            Some(set) => Quorum::AtLeast(set.quorum.needs()),
            None => Quorum::Majority(size),
        };
        sets.retain(|set| !is_whole(set));
        quorums.voter_sets = sets;
        Ok(())
    }

    fn voter_set(&self, rule: &QuorumRule, size: u32) -> Result<VoterSet, String> {
        let (members, mut size) = match &rule.voters {
            Some(selector) => {
                let members = self.select(selector)?;
                let missing = self.missing_voters(selector, &members, size);
                let size = to_u32(members.len()).saturating_add(missing);
                (members, size)
            }
            None => (self.members.iter().map(|member| member.id).collect(), size),
        };
        let domains = match &rule.count_by {
            Some(expression) => self.domains(expression, &members)?,
            None => Vec::new(),
        };
        let quorum = if domains.is_empty() {
            self.quorum(&rule.count, size)?
        } else {
            // Each voter without a domain is down, and may have taken any domain with it.
            let unplaced = size.saturating_sub(to_u32(domains.iter().flatten().count()));
            let needs = self.quorum(&rule.count, to_u32(domains.len()))?.needs();
            size = to_u32(domains.len()).saturating_add(unplaced);
            Quorum::AtLeast(needs.saturating_add(unplaced))
        };
        Ok(VoterSet { name: rule.name.clone(), members, domains, size, quorum })
    }

    fn quorum(&self, count: &QuorumCount, voters: u32) -> Result<Quorum, String> {
        Ok(match count {
            QuorumCount::Majority => Quorum::Majority(voters),
            QuorumCount::AllBut(count) => Quorum::AtLeast(voters.saturating_sub(*count).max(1)),
            QuorumCount::AtLeast(count) => Quorum::AtLeast((*count).max(1)),
            QuorumCount::Expression(expression) => {
                let needs = self.counts(Some(&**expression), voters)?.into_iter();
                Quorum::AtLeast(needs.map(|needs| needs.unwrap_or(voters)).fold(1, u32::max))
            }
        })
    }

    /// Groups voters by failure domain. Only one that is not ready may have none.
    fn domains(
        &self,
        expression: &Expression,
        voters: &[PodId],
    ) -> Result<Vec<Vec<PodId>>, String> {
        let mut domains = BTreeMap::<String, Vec<PodId>>::new();
        let members = self.members.iter().zip(self.member_bindings());
        for (member, bindings) in members.filter(|(member, _)| voters.contains(&member.id)) {
            let domain = self.evaluator.text(expression, bindings)?;
            if !domain.is_empty() {
                domains.entry(domain).or_default().push(member.id);
            } else if member.pod.healthy {
                return Err(format!("countBy {expression} is empty for {}", member.pod.name));
            }
        }
        Ok(domains.into_values().collect())
    }

    /// Counts the missing pods that may be voters. Those of a database with voters that cannot be
    /// attributed to a workload all count.
    fn missing_voters(&self, selector: &MemberSelector, voters: &[PodId], size: u32) -> u32 {
        let may_vote = |workload: &&DatabaseWorkload<'_>| {
            let mut members = workload.set.members();
            let may_match = |labels: &crate::model::inventory::Labels| {
                let may_hold = |required: &Requirement| {
                    required.matches(labels) || !labels.contains_key(&required.key)
                };
                selector.labels.requirements.iter().all(may_hold)
            };
            members.any(|(id, _)| voters.contains(&id))
                || workload.set.template_labels().is_some_and(may_match)
        };
        let workloads = self.release.workloads.iter().filter(may_vote);
        let missing =
            workloads.map(|workload| workload.size.saturating_sub(to_u32(workload.set.pods.len())));
        let unattributed = size.saturating_sub(self.release.size);
        missing.fold(unattributed, u32::saturating_add)
    }
}
