//! Judges what a commit leaves of each database, as the webhook will judge the updates of its sync.

use std::borrow::Cow;

use super::causes::with_cause;
use super::comparison::{Comparison, sync_request};
use super::{Placed, World};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::guard::case::{Author, Case};
use crate::guard::deletion::may_hold_data;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, PolicySet};
use crate::guard::update::{self, Harm};
use crate::model::inventory::{Inventory, RELEASE_CONTENTS, is_rendered};

impl Comparison<'_> {
    pub(super) fn of_update(&self, old: &Placed, new: &Placed) -> Vec<Verdict> {
        let request = || sync_request(&old.object, Some(&new.object), new.deployer.as_ref());
        let is_edited = old.object != new.object;
        let mut verdicts = Vec::new();

        if is_edited && may_hold_data(&old.object) {
            let on_data = self.judge_data(&request(), self.inventory());
            let cause = "the commit changes it";
            verdicts.extend(on_data.map(|verdict| with_cause(verdict, cause, Enforcement::Deny)));
        }

        // The values and the version of a release can be in other objects, so it may change without an edit.
        if let Some(harms) = self.harms_of_release(&old.object, &new.object) {
            if !harms.is_empty() {
                verdicts.extend(self.weigh(&request(), &harms, self.after.inventory));
            }
        } else if is_edited && update::may_harm(&old.object) {
            verdicts.extend(self.judge_harms(&request()));
        }

        // The webhook answers once, so an object that one guard denies is not also shown as allowed.
        if verdicts.iter().any(|verdict| verdict.decision == Decision::Deny) {
            verdicts.retain(|verdict| verdict.decision == Decision::Deny);
        }
        verdicts
    }

    /// Judges a workload that takes the claims of a removed one. `as_update` is the old one with the pods of the new.
    pub(super) fn of_takeover(
        &self,
        old: &Placed,
        new: &Placed,
        as_update: &Object,
    ) -> Vec<Verdict> {
        let inventory = self.declared.inventory();
        let request = sync_request(&old.object, Some(as_update), new.deployer.as_ref());

        let mut harms = update::harms(&request, inventory);
        harms.push(update::handover(&new.object));
        Vec::from_iter(self.weigh(&request, &harms, inventory))
    }

    /// Returns what a commit does to the databases of a Helm release. Returns `None` for any other object, and if a
    /// cluster shows what the release has installed.
    fn harms_of_release(&self, old: &Object, new: &Object) -> Option<Vec<Harm>> {
        if !update::is_release(old) {
            return None;
        }
        if is_rendered(old) && is_rendered(new) {
            return Some(Vec::new());
        }
        // If only one side has the templates, the values are all that can be compared.
        if is_rendered(old) || is_rendered(new) {
            let [old, new] = [old, new].map(as_unrendered);
            let [before, after] = [&old, &new].map(update::alone);
            return Some(update::declared_harms((&old, &before), (&new, &after)));
        }

        if self.commit.has_cluster {
            return None;
        }
        let before = self.before?;
        let after = self.after.inventory;
        if !after.has_release(new.reference()) {
            return Some(Vec::new());
        }
        Some(update::declared_harms((old, before.inventory), (new, after)))
    }

    pub(super) fn judge_harms(&self, request: &Request) -> Option<Verdict> {
        if let Some(cluster) = self.cluster() {
            let harms = update::harms(request, &self.with_synced_namespace(cluster, request));
            if !harms.is_empty() || update::concerns(request, cluster) {
                return self.weigh(request, &harms, cluster);
            }
        }

        // A database that a snapshot lacks is still in the base.
        let declared = self.declared.inventory();
        let harms = update::harms(request, &self.with_synced_namespace(declared, request));
        self.weigh(request, &harms, declared)
    }

    fn with_synced_namespace<'i>(
        &self,
        inventory: &'i Inventory,
        request: &Request,
    ) -> Cow<'i, Inventory> {
        match self.changed_namespaces.get(request.target.namespace.as_str()) {
            Some(namespace) => inventory.with_pod_security_of(namespace),
            None => Cow::Borrowed(inventory),
        }
    }

    fn weigh(&self, request: &Request, harms: &[Harm], inventory: &Inventory) -> Option<Verdict> {
        self.by_both_policies(|policies| weigh_in(self.after, policies, request, harms, inventory))
    }
}

pub(super) fn weigh_in(
    world: &World<'_>,
    policies: &PolicySet,
    request: &Request,
    harms: &[Harm],
    inventory: &Inventory,
) -> Option<Verdict> {
    let case = Case::of_request(request, inventory, policies, world.now);
    Case { author: Author::Commit, ..case }.verdict_on_harms(harms)
}

fn as_unrendered(release: &Object) -> Object {
    let mut value = release.value().clone();
    value[RELEASE_CONTENTS] = serde_json::Value::Null;
    let Ok(changed) = Object::new(value) else { return release.clone() };
    changed.in_namespace(&release.reference().namespace)
}
