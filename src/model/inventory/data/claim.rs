//! Distinguishes the PVCs that hold a member's data from archives, dumps and other shared files.

use crate::model::inventory::{Group, GroupId, Inventory, Pod};

/// Parts of a PVC name that mark it as something other than data.
const AUXILIARY: &[&str] =
    &["archive", "backup", "config", "dump", "export", "import", "script", "snapshot", "tmp"];

/// Likelihood that a PVC holds a member's data, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likelihood {
    Auxiliary,
    SharedByMembers,
    Exclusive,
    /// Named after the member or its database, or after data.
    Named,
}

/// Whether the name of a database's PVC marks it as something other than data.
pub(super) fn is_auxiliary_claim(claim: &str, group: &Group) -> bool {
    has_auxiliary_part(&claim.replace(group.name.as_str(), ""))
}

pub(super) fn has_auxiliary_part(name: &str) -> bool {
    name.split(['-', '.']).any(|part| AUXILIARY.contains(&part.trim_end_matches('s')))
}

impl Inventory {
    /// Returns true if a pod mounts a PVC, and, for a database member, none of its other PVCs is more likely to hold its
    /// data.
    pub(crate) fn holds_data(&self, pod: &Pod, claim: &str) -> bool {
        if !pod.mounts(claim) {
            return false;
        }
        if self.group(pod.group).database.is_none() {
            return true;
        }
        if let Some(facts) = self.group(pod.group).profile() {
            let is_data = |claim: &str| {
                let mut volumes = facts.profile.data_volumes.iter();
                volumes.any(|volume| format!("-{claim}-").contains(&format!("-{volume}-")))
            };
            // If no PVC has such a name, the guess below protects more than the profile would.
            if is_data(claim) || pod.claims.iter().any(|it| is_data(it)) {
                return is_data(claim);
            }
        }
        // The PVCs that a StatefulSet would create for an assumed pod are not listed.
        let least = if pod.assumed { Likelihood::Exclusive } else { Likelihood::SharedByMembers };
        let all = pod.claims.iter().map(|it| self.likelihood(pod, it));
        self.likelihood(pod, claim) >= all.fold(least, Ord::max)
    }

    /// Returns the PVC in which several members of a database keep their data, if there is one.
    pub(crate) fn shared_data_claim(&self, id: GroupId) -> Option<&str> {
        let group = self.group(id);
        if group.size < 2 || self.has_claim_templates(id) {
            return None;
        }
        group.members.iter().map(|member| self.pod(*member)).find_map(|pod| {
            let claim = pod.claims.iter().max_by_key(|claim| self.likelihood(pod, claim))?;
            (self.likelihood(pod, claim) == Likelihood::SharedByMembers).then_some(claim.as_str())
        })
    }

    fn likelihood(&self, pod: &Pod, claim: &str) -> Likelihood {
        let group = self.group(pod.group);
        let rest = claim.replace(pod.name.as_str(), "");
        let rest = rest.replace(group.name.as_str(), "");
        let mut others = group.members.iter().map(|id| self.pod(*id));
        let is_shared = others
            .any(|other| other.name != pod.name && other.claims.iter().any(|own| own == claim));

        // A word such as `config` may be a part of the application's name, and the data has to be somewhere.
        let has_unlisted_claims = pod.assumed && self.has_claim_templates(pod.group);
        let is_only_place = pod.claims.len() == 1
            && !has_unlisted_claims
            && !is_shared
            && pod.unmounted_data.is_none();

        if has_auxiliary_part(&rest) && !is_only_place {
            Likelihood::Auxiliary
        } else if is_shared {
            Likelihood::SharedByMembers
        } else if rest != claim || rest.contains("data") || rest.ends_with("wal") {
            Likelihood::Named
        } else {
            Likelihood::Exclusive
        }
    }
}
