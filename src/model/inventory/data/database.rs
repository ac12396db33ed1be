//! The volumes in which each database keeps its data, and the objects whose deletion takes them along.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::claim::is_auxiliary_claim;
use super::volume::{ClaimOrigin, ClaimState, DataVolume};
use crate::base::object::group_version;
use crate::model::inventory::cache::kinds::{CRON_JOB, RESTORE_TEST, STATEFUL_SET};
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::stopped;
use crate::model::inventory::database::workload_role::is_auxiliary;
use crate::model::inventory::objects::claims::{StoredClaim, mounted_claims};
use crate::model::inventory::objects::lenient;
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::profile::is_custom_group;
use crate::model::inventory::{
    BackupSource, Group, GroupId, Inventory, Need, Owner, PodId, SharedStr,
};
use crate::operators::{DatabaseOperator, Undelete};

/// Maximum length of a chain of owners. Owner references can form a cycle.
const MAX_DEPTH: usize = 5;

/// Annotation of what `undelete` has created, with the UID of the deleted database.
pub(crate) const UNDELETED_FROM: &str = "firebreak.dev/undeleted-from";

/// Annotation of a RestoreTest that holds the record of a deleted database, for those who can read only its namespace.
pub(crate) const DELETION_NOTICE: &str = "firebreak.dev/deletion";

/// Where a database keeps its data.
#[derive(Debug, Clone, Default)]
pub(crate) struct DatabaseData {
    /// The workloads and custom resources that it consists of.
    pub(crate) owners: BTreeSet<Owner>,
    /// The topmost of them.
    pub(crate) resource: Owner,
    /// Whether that object exists, if its kind is read at all.
    pub(crate) has_resource: bool,
    /// Whether that object is being deleted.
    pub(crate) is_terminating: bool,
    /// Whether its operator is configured not to delete the claims with that object.
    pub(crate) keeps_claims: bool,
    pub(crate) created: Option<Timestamp>,
    /// Grows with each change to the spec of an owner.
    pub(crate) generation: i64,
    /// When an earlier database of its name was last seen to be deleted.
    pub(crate) predecessor_deleted: Option<Timestamp>,
    /// For a database that is gone, the objects whose deletion would delete its last backup.
    pub(crate) backup_holders: Vec<Owner>,
    pub(crate) volumes: Vec<DataVolume>,
    /// What its workloads need besides their volumes, unless an operator creates them.
    pub(crate) needs: BTreeSet<Need>,
    /// The claims of its pgBackRest repositories, or with the dumps of its backup CronJob.
    pub(crate) repositories: Vec<SharedStr>,
}

impl DatabaseData {
    /// Whether it is a Ceph cluster, whose data is with the OSDs and not with the monitors that are its members.
    pub(crate) fn is_storage_system(&self) -> bool {
        self.owners.iter().any(|owner| owner.kind == "CephCluster")
    }

    /// Whether its owner has chosen that every volume outlives its claim.
    pub(crate) fn has_only_retained_volumes(&self) -> bool {
        !self.volumes.is_empty() && self.volumes.iter().all(|volume| volume.retained_as.is_some())
    }
}

/// The databases of one namespace, while their claims are being found.
pub(super) struct NamespaceData<'a> {
    world: &'a World<'a>,
    inventory: &'a Inventory,
    namespace: &'a SharedStr,
    pub(super) databases: BTreeMap<GroupId, DatabaseData>,
    by_owner: BTreeMap<Owner, GroupId>,
    /// The StatefulSet and database of each claim template, by the part of its claims' names that
    /// precedes the ordinal.
    templates: BTreeMap<String, (&'a Workload, GroupId)>,
}

impl<'a> NamespaceData<'a> {
    pub(super) fn new(
        world: &'a World<'a>,
        inventory: &'a Inventory,
        namespace: &'a SharedStr,
        groups: &[(GroupId, &Group)],
    ) -> Self {
        let mut this = Self {
            world,
            inventory,
            namespace,
            databases: BTreeMap::new(),
            by_owner: BTreeMap::new(),
            templates: BTreeMap::new(),
        };
        for (id, group) in groups {
            this.add_database(*id, group);
        }
        this.add_templates();
        for (id, group) in groups {
            this.add_mounted_claims(*id, group);
        }
        this.add_other_claims();
        // A resource can own the claims without controlling any workload, as a KafkaNodePool does.
        for data in this.databases.values_mut() {
            let owners =
                data.volumes.iter().flat_map(|volume| volume.collected_with.iter().flatten());
            data.owners.extend(owners.filter(|owner| is_custom_group(&owner.api_group)).cloned());
        }
        this
    }

    /// Returns an object and its controllers, from the bottom up.
    fn chain(&self, first: Owner) -> impl Iterator<Item = Owner> {
        std::iter::successors(Some(first), |owner| {
            self.world.workload(self.namespace, owner)?.controller.as_deref().cloned()
        })
        .take(MAX_DEPTH)
    }

    fn add_database(&mut self, id: GroupId, group: &Group) {
        let own = match group.identity() {
            Some(identity) => Owner {
                api_group: group_version(&identity.api_version).0.into(),
                kind: identity.kind.as_str().into(),
                name: identity.name.as_str().into(),
            },
            None => Owner::from(group),
        };
        let mut lowest: BTreeSet<Owner> = group.workloads(self.inventory).cloned().collect();
        let operator =
            DatabaseOperator::all().find(|operator| own.resource() == operator.family.resource);
        if operator.is_some_and(|operator| operator.data.may_lack_owner_references) {
            lowest.insert(Owner::app(STATEFUL_SET.name(), group.name.clone()));
        }
        let start = lowest.first().filter(|_| !is_custom_group(&own.api_group)).unwrap_or(&own);
        let exists = |owner: &Owner| self.world.workload(self.namespace, owner);
        let resource = match self.chain(start.clone()).last() {
            Some(top) if !is_custom_group(&own.api_group) => top,
            Some(_) | None => own.clone(),
        };
        let created = exists(&own).and_then(|workload| workload.created);
        lowest.insert(own);
        lowest.extend(super::owner_kinds::owner_by_label(group, self.inventory));
        let notices =
            self.world.with_field(RESTORE_TEST, self.namespace, "/spec/database/name", &group.name);
        let workloads = lowest.iter().filter(|_| resource.api_group == "apps").filter_map(exists);
        let data = DatabaseData {
            needs: workloads.flat_map(|workload| workload.needs.iter().cloned()).collect(),
            created,
            generation: lowest.iter().filter_map(|owner| exists(owner)?.generation).sum(),
            predecessor_deleted: notices
                .into_iter()
                .filter(|notice| notice.annotation(DELETION_NOTICE).is_some())
                .filter_map(|notice| {
                    lenient::timestamp(notice.value(), "/metadata/creationTimestamp")
                })
                .max(),
            owners: lowest.into_iter().flat_map(|owner| self.chain(owner)).collect(),
            has_resource: exists(&resource).is_some(),
            is_terminating: exists(&resource).is_some_and(|workload| workload.terminating),
            keeps_claims: DatabaseOperator::all().any(|operator| {
                resource.resource() == operator.family.resource
                    && (operator.data.keeps_claims)(self.world)
            }),
            resource,
            ..DatabaseData::default()
        };
        for owner in &data.owners {
            self.by_owner.entry(owner.clone()).or_insert(id);
        }
        self.databases.insert(id, data);
    }

    fn database_of(&self, owner: Owner) -> Option<GroupId> {
        self.chain(owner).find_map(|owner| self.by_owner.get(&owner).copied())
    }

    /// Finds the StatefulSets of the databases, also those without pods.
    fn add_templates(&mut self) {
        // Some operators have a kind of their own in place of the StatefulSet.
        for (owner, id) in
            self.by_owner.iter().filter(|(owner, _)| is_custom_group(&owner.api_group))
        {
            if let Some(workload) = self.world.workload(self.namespace, owner) {
                self.templates.extend(
                    workload
                        .claims
                        .iter()
                        .map(|template| (format!("{template}-{}", workload.name), (workload, *id))),
                );
            }
        }
        for workload in self.world.workloads_in(STATEFUL_SET, self.namespace) {
            let owner = Owner::app(STATEFUL_SET.name(), workload.name.clone());
            let component = workload.labels.get("app.kubernetes.io/component").unwrap_or_default();
            if is_auxiliary(&[component]) && !self.by_owner.contains_key(&owner) {
                continue;
            }
            let Some(id) = self.database_of(owner.clone()) else {
                continue;
            };
            for template in workload.claims.iter() {
                self.templates.insert(format!("{template}-{}", workload.name), (workload, id));
            }
            if let Some(data) = self.databases.get_mut(&id).filter(|_| !workload.claims.is_empty())
            {
                data.owners.insert(owner);
            }
        }
    }

    fn template_of(&self, claim: &str) -> Option<(&'a Workload, GroupId, u32)> {
        let (prefix, ordinal) = claim.rsplit_once('-')?;
        let (workload, id) = self.templates.get(prefix)?;
        Some((workload, *id, ordinal.parse().ok()?))
    }

    fn add_mounted_claims(&mut self, id: GroupId, group: &Group) {
        let mut volumes: Vec<DataVolume> = Vec::new();
        for member in &group.members {
            let pod = self.inventory.pod(*member);
            let workload = self.world.workload(self.namespace, &pod.workload());
            let templates = workload.iter().flat_map(|workload| workload.claims.iter());
            let mut claims: BTreeSet<SharedStr> = pod.claims.iter().cloned().collect();
            claims.extend(templates.map(|template| format!("{template}-{}", pod.name).into()));
            for claim in claims {
                let is_data = self.inventory.holds_data(pod, &claim)
                    || self.template_of(&claim).is_some() && !is_auxiliary_claim(&claim, group);
                if is_data {
                    volumes.push(self.volume(claim, Some(*member)));
                }
            }
        }
        if let Some(data) = self.databases.get_mut(&id) {
            data.volumes = volumes;
        }
    }

    /// Adds the claims that no member mounts: those of a database that is shut down, of a member that
    /// is being replaced, and of backup repositories.
    fn add_other_claims(&mut self) {
        let world = self.world;
        // A claim that a lasting pod mounts is of another component. A Job or a bare pod only works on the data, as an upgrade does.
        let pods = world
            .pods_in(self.namespace)
            .filter(|pod| pod.controller.as_ref().is_some_and(|owner| owner.kind != "Job"));
        let mounted: BTreeSet<&SharedStr> = pods.flat_map(|pod| pod.claims.iter()).collect();
        let volumes = self.databases.values().flat_map(|data| &data.volumes);
        let known: BTreeSet<SharedStr> = volumes.map(|volume| volume.claim.clone()).collect();
        let named_by_workloads = self.claims_in_pod_templates();
        let dumps = self.claims_with_dumps();
        let mut without_members: Vec<GroupId> = self.databases.keys().copied().collect();
        without_members.retain(|id| self.inventory.group(*id).members.is_empty());
        let stored = world.store.claims.get(self.namespace).into_iter().flatten();
        for (name, claim) in stored.filter(|(name, _)| !known.contains(*name)) {
            let by_owner =
                || claim.owners.iter().find_map(|owner| self.database_of(Owner::clone(owner)));
            let by_template = self.template_of(name).map(|(_, id, _)| id);
            let repository_of =
                self.by_repository(name).or_else(|| dumps.get(name.as_str()).copied());
            let by_mount = || named_by_workloads.get(name).copied();
            let by_labels = || {
                let owns = |id: &GroupId| stopped::owns(world, self.inventory.group(*id), claim);
                without_members.iter().copied().find(owns)
            };
            let found = by_template.or_else(by_owner).or(repository_of).or_else(by_mount);
            let Some(id) = found.or_else(by_labels) else {
                continue;
            };
            let is_repository = repository_of == Some(id)
                && by_template.is_none()
                && (by_mount().is_none() || is_auxiliary_claim(name, self.inventory.group(id)));
            let is_data = !is_repository
                && !is_auxiliary_claim(name, self.inventory.group(id))
                && (by_template.is_some()
                    || !mounted.contains(name)
                    || self.databases[&id].is_storage_system());
            let volume = is_data.then(|| self.volume(name.clone(), None));
            if let Some(data) = self.databases.get_mut(&id) {
                data.volumes.extend(volume);
                data.repositories.extend(is_repository.then(|| name.clone()));
            }
        }
    }

    /// Returns the database of each claim that a workload names, also while that has no pods.
    fn claims_in_pod_templates(&self) -> BTreeMap<SharedStr, GroupId> {
        let mut claims = BTreeMap::new();
        for (owner, id) in &self.by_owner {
            let workload = self.world.workload(self.namespace, owner);
            if let Some(template) = workload.and_then(|workload| workload.template.as_ref()) {
                claims.extend(template.claims.iter().map(|claim| (claim.clone(), *id)));
            }
        }
        claims
    }

    /// Returns the database of each claim that is mounted by the CronJob that took its latest backup.
    fn claims_with_dumps(&self) -> BTreeMap<&'a str, GroupId> {
        let cron_job_of = |id: GroupId| {
            let database = self.inventory.group(id).database.as_ref()?;
            let (namespace, name) = database.backed_up_by.as_ref()?;
            let mut points = database.backup_facts.points.iter();
            let has_dump =
                points.next().is_some_and(|latest| latest.source == BackupSource::CronJob)
                    && self.namespace == namespace;
            self.world.find(CRON_JOB, namespace, name).filter(|_| has_dump)
        };
        let mut claims = BTreeMap::new();
        for id in self.databases.keys() {
            claims.extend(
                cron_job_of(*id).into_iter().flat_map(mounted_claims).map(|claim| (claim, *id)),
            );
        }
        claims
    }

    /// Returns the database that a claim such as `hippo-repo1` is a backup repository of.
    fn by_repository(&self, claim: &str) -> Option<GroupId> {
        DatabaseOperator::all().find_map(|operator| {
            let name = (operator.data.repository_of)(claim)?;
            let owner = Owner {
                api_group: operator.group.into(),
                kind: operator.kind.into(),
                name: name.into(),
            };
            self.by_owner.get(&owner).copied()
        })
    }

    fn volume(&self, claim: SharedStr, member: Option<PodId>) -> DataVolume {
        let stored = self.world.store.claims.get(self.namespace).and_then(|all| all.get(&claim));
        let bound = self.inventory.bound_volume(self.namespace, &claim);
        let template = self.template_of(&claim);
        let is_running = member.is_some_and(|pod| self.inventory.pod(pod).phase == "Running");
        let mut collected_with = stored.map(|stored| self.collected_with(stored));
        if let Some((workload, ..)) = template.filter(|(workload, ..)| workload.deletes_claims) {
            let chain = self.chain(Owner::app(STATEFUL_SET.name(), workload.name.clone()));
            collected_with.get_or_insert_default().extend(chain);
        }
        let pod = member.map(|pod| self.inventory.pod(pod));
        let labelled = Undelete::member_labels().find_map(|key| {
            stored.and_then(|stored| stored.labels.get(key)).or_else(|| pod?.labels.get(key))
        });
        let member_name = match (labelled, pod, template) {
            (Some(name), ..) => name.into(),
            (None, Some(pod), _) => pod.name.clone(),
            (None, None, Some((workload, _, ordinal))) => {
                format!("{}-{ordinal}", workload.name).into()
            }
            (None, None, None) => claim.clone(),
        };
        DataVolume {
            member,
            member_name,
            template: template.map(|(workload, _, ordinal)| ClaimOrigin {
                stateful_set: workload.name.clone(),
                ordinal,
                is_deleted_when_scaled: workload.deletes_scaled_claims,
            }),
            collected_with,
            is_lost: stored.is_some_and(|stored| stored.is_lost),
            bytes: stored.and_then(|stored| stored.bytes).or_else(|| bound?.bytes),
            retained_as: bound.and_then(|volume| volume.retained_as.clone()),
            keeping: bound.map(|volume| volume.keeping).unwrap_or_default(),
            created: bound.and_then(|volume| volume.created),
            state: match stored {
                Some(stored) if stored.is_terminating => ClaimState::Terminating,
                Some(stored) if stored.is_pending && !is_running => ClaimState::Empty,
                Some(_) | None => ClaimState::InUse,
            },
            claim,
        }
    }

    /// Returns the objects that are, or control, every owner of a claim.
    fn collected_with(&self, claim: &StoredClaim) -> Vec<Owner> {
        let chains = claim.owners.iter().map(|owner| -> Vec<Owner> {
            let pod = (owner.kind == "Pod").then(|| self.world.pod(self.namespace, &owner.name));
            let controller = pod.flatten().and_then(|pod| pod.controller.as_ref());
            self.chain(Owner::clone(controller.unwrap_or(owner))).collect()
        });
        chains
            .reduce(|common, chain| common.into_iter().filter(|one| chain.contains(one)).collect())
            .unwrap_or_default()
    }
}
