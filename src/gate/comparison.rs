//! Compares one cluster before and after a commit.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::changes::Change;
use super::{Commit, Deployer, Finding, Judgement, Placed, World, unseen};
use crate::api::policy::GROUP;
use crate::base::object::{Object, ObjectRef, escape_to_one_line};
use crate::base::request::{Operation, Request, User};
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::PolicySet;
use crate::guard::update;
use crate::model::inventory::{Group, Inventory, Origin, is_profile, is_rendered, mounted_claims};

/// What a revision declares for one cluster.
pub(super) struct Declared<'d> {
    pub(super) objects: Vec<&'d Placed>,
    profiles: &'d [Object],
    /// Most commits leave most clusters alone, so this is built only when it is needed.
    inventory: OnceCell<Inventory>,
}

impl<'d> Declared<'d> {
    pub(super) fn by_cluster(all: &'d [Placed], profiles: &'d [Object]) -> BTreeMap<usize, Self> {
        let mut clusters = BTreeMap::new();
        for placed in all {
            for cluster in &placed.clusters {
                let empty = || Self { objects: Vec::new(), profiles, inventory: OnceCell::new() };
                clusters.entry(*cluster).or_insert_with(empty).objects.push(placed);
            }
        }
        clusters
    }

    /// Returns the Namespaces that the base does not declare in the same way, by name.
    pub(super) fn namespaces_changed_since(&self, base: &Self) -> BTreeMap<&'d str, &'d Object> {
        let earlier = base.namespaces();
        let mut changed = self.namespaces();
        changed.retain(|name, namespace| earlier.get(name) != Some(&*namespace));
        changed
    }

    fn namespaces(&self) -> BTreeMap<&'d str, &'d Object> {
        let objects = self.objects.iter().copied().map(|placed| &placed.object);
        let namespaces = objects.filter(|object| object.is("", "Namespace"));
        namespaces.map(|namespace| (namespace.reference().name.as_str(), namespace)).collect()
    }

    /// Returns the database that a CronJob backs up.
    pub(super) fn backed_up_by(&self, cron_job: &Object) -> Option<&Group> {
        let ObjectRef { namespace, name, .. } = cron_job.reference();
        let mut groups = self.inventory().groups_in(namespace).map(|(_, group)| group);
        groups.find(|group| {
            let backup = group.database.as_ref().and_then(|facts| facts.backed_up_by.as_ref());
            backup.is_some_and(|backup| (&backup.0, &backup.1) == (namespace, name))
        })
    }

    /// Returns the database whose dumps go to a claim.
    pub(super) fn dumped_to(&self, claim: &Object) -> Option<&Group> {
        if !claim.is("", "PersistentVolumeClaim") {
            return None;
        }

        let ObjectRef { namespace, name, .. } = claim.reference();
        let objects = self.objects.iter().map(|placed| &placed.object);
        let mut writers = objects.filter(|object| {
            object.reference().namespace == *namespace
                && mounted_claims(object).any(|mounted| mounted == name)
        });
        writers.find_map(|cron_job| self.backed_up_by(cron_job))
    }

    /// Returns the cluster as it would be if all ran as it is written.
    pub(super) fn inventory(&self) -> &Inventory {
        self.inventory.get_or_init(|| {
            let objects = self.objects.iter().map(|placed| &placed.object);
            let objects =
                objects.filter(|object| object.reference().group != GROUP || is_profile(object));
            let objects: Vec<Object> = objects.chain(self.profiles).cloned().collect();
            Inventory::from_objects(&objects, Origin::Manifests)
        })
    }
}

pub(super) struct Comparison<'c> {
    pub(super) commit: &'c Commit<'c>,
    /// `None` if the base could not be judged.
    pub(super) before: Option<&'c World<'c>>,
    pub(super) after: &'c World<'c>,
    /// What the base declares.
    pub(super) declared: &'c Declared<'c>,
    /// The Namespaces that the commit adds or edits, by name. A sync applies them before their workloads.
    pub(super) changed_namespaces: &'c BTreeMap<&'c str, &'c Object>,
}

impl<'c> Comparison<'c> {
    /// Judges what has become of each object that the base deploys to this cluster.
    pub(super) fn judge(&self, changes: &[&(&Placed, Change<'_>)], judgement: &mut Judgement) {
        for (old, change) in changes {
            let (place, verdicts) = match change {
                Change::Kept(new) => (*new, self.of_update(old, new)),
                Change::TakenOver(new, as_update) => (*new, self.of_takeover(old, new, as_update)),
                Change::Removed(removal) => (*old, self.of_removal(old, removal)),
            };

            if matches!(change, Change::Removed(_)) && self.commit.broken.is_some() {
                if verdicts.iter().any(|verdict| verdict.decision == Decision::Deny) {
                    judgement.doubt = Some(format!(
                        "this can no longer be read or rendered, so it is unknown whether the change removes {}; correct it first",
                        old.object.reference()
                    ));
                }
                continue;
            }

            if verdicts.is_empty() && self.changes_unknown_store(old, change) {
                judgement.unknown_stores.insert(old.object.reference().to_string());
            }
            if verdicts.is_empty() && self.changes_unknown_volume(old, change) {
                judgement.unknown_volumes.insert(old.object.reference().name.clone());
            }

            if verdicts.is_empty()
                && let Change::Kept(new) = change
            {
                judgement.remarks.extend(self.edited_dump(&old.object, &new.object));
            }

            let locate = |verdict| Finding::at(place.source.clone(), verdict);
            judgement.findings.extend(verdicts.into_iter().map(locate));
        }
    }

    /// Returns a warning if a commit edits the command of a dump. Only its script knows what it covers and keeps.
    fn edited_dump(&self, old: &Object, new: &Object) -> Option<String> {
        let commands = |cron_job: &Object| -> Vec<Value> {
            let pod = &cron_job.value()["spec"]["jobTemplate"]["spec"]["template"]["spec"];
            let lists = ["initContainers", "containers"].map(|list| pod[list].as_array());
            let containers = lists.into_iter().flatten().flatten();
            containers.map(|container| json!([container["command"], container["args"]])).collect()
        };
        if !old.is("batch", "CronJob") || commands(old) == commands(new) {
            return None;
        }

        let database = self.declared.backed_up_by(old)?;
        Some(escape_to_one_line(&format!(
            "warning: not checked whether the new command of {} dumps as much of {database}, and keeps the dumps as long",
            new.reference()
        )))
    }

    /// Whether the commit edits or removes something that may be a database, and that no guard has looked at.
    fn changes_unknown_store(&self, old: &Placed, change: &Change<'_>) -> bool {
        let object = &old.object;
        if change.keeps_spec_of(old) || !unseen::may_be_store(object) || is_rendered(object) {
            return false;
        }

        let deletion = sync_request(object, None, None);
        let declared = self.declared.inventory();
        !update::concerns(&deletion, declared)
            && !update::concerns(&deletion, self.inventory())
            && update::declared_engine(object, Some(declared)).is_none()
    }

    /// Whether the commit edits or removes a PersistentVolume. Manifests do not say which claim it is bound to.
    fn changes_unknown_volume(&self, old: &Placed, change: &Change<'_>) -> bool {
        old.object.is("", "PersistentVolume")
            && !self.commit.has_cluster
            && !change.keeps_spec_of(old)
    }

    /// Returns the cluster or the snapshot, if one was given.
    pub(super) fn cluster(&self) -> Option<&'c Inventory> {
        self.commit.has_cluster.then_some(self.after.inventory)
    }

    /// Returns what the requests of a sync would meet.
    pub(super) fn inventory(&self) -> &'c Inventory {
        self.cluster().unwrap_or_else(|| self.declared.inventory())
    }

    /// Returns the verdict of the cluster's policies. A commit cannot allow itself, so a denial by those of the base stands.
    pub(super) fn by_both_policies(
        &self,
        judge: impl Fn(&PolicySet) -> Option<Verdict>,
    ) -> Option<Verdict> {
        let is_denial = |verdict: &Verdict| verdict.decision == Decision::Deny;

        let verdict = judge(self.after.policies);
        if verdict.as_ref().is_some_and(is_denial) {
            return verdict;
        }
        let earlier = self.before.and_then(|before| judge(before.policies));
        earlier.filter(is_denial).or(verdict)
    }
}

/// Returns the request with which a sync updates an object, or without `new` deletes it.
pub(super) fn sync_request(
    old: &Object,
    new: Option<&Object>,
    deployer: Option<&Deployer>,
) -> Request {
    // Without a known deployer, any sync stands for it.
    let user = deployer.map_or_else(
        || User::service_account("flux-system", "kustomize-controller"),
        Deployer::user,
    );
    Request {
        operation: if new.is_some() { Operation::Update } else { Operation::Delete },
        object: new.cloned(),
        old_object: Some(old.clone()),
        ..Request::create(old.clone(), user)
    }
}
