//! Getting data back: the plans and the state machine behind drills, `restore`, `undelete` and the promise in a verdict.
//! The controller and the commands only read the cluster for them, and carry out their steps.
//!
//! `plan` and `follow` restore a backup, `tables` brings tables from such a copy into the original, and `undelete` starts
//! a deleted database on its volumes. All take their backups, and the member that starts first, from the assessment.
//!
//! An operator's scratch instance is built from a list of allowed fields of the source, so a field that an
//! operator adds later cannot connect the instance to the source or to its archive.

pub(crate) mod reason;
pub(crate) mod target;

pub(crate) mod fields;
pub(crate) mod portable;
pub(crate) mod recipe;
pub(crate) mod postgres;
pub(crate) mod network;
pub(crate) mod inner_database;
pub(crate) mod job;
pub(crate) mod copy;
pub(crate) mod base;
pub(crate) mod new_database;
pub(crate) mod twin;
pub(crate) mod plan;

pub(crate) mod diagnosis;
pub(crate) mod progress;
pub(crate) mod follow;
pub(crate) mod checks;

pub(crate) mod dumps;
pub(crate) mod tables;
pub(crate) mod undelete;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::api::experiment::restore::{RestoreMethod, RestoreSpec};
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::{MANAGED_BY, RUN_KIND, RUN_LABEL};
use crate::api::policy::GROUP;
use crate::backup::OPT_OUT;
use crate::base::object::{Object, ObjectRef};
use crate::base::selector::{LabelSelector, Labelled};
use crate::model::assessment::Base;
use crate::model::inventory::{
    Inventory, Pod, RESTORE_DRILL_LABEL, SCRATCH_PREFIX, SCRATCH_UID_LEN,
};
use crate::operators::DatabaseOperator;
use network::{Direction, Isolation, NamespacePolicies};
use new_database::Replacement;
use plan::Surroundings;
use progress::{Instance, Progress};
use reason::{Ending, NOT_ISOLATED, UNSUPPORTED};
use target::Target;
use twin::Twin;

/// API group, version and kind.
pub(crate) type Kind = (&'static str, &'static str, &'static str);

const DEFAULT_TIMEOUT: Duration = Duration::from_hours(1);
const DEFAULT_SCHEDULING_TIMEOUT: Duration = Duration::from_mins(2);

impl RestoreSpec {
    /// Returns the time allowed until the instance is up.
    pub(crate) fn time_allowed(&self) -> Duration {
        let twice_rto = self.rto.map(|it| it.0.saturating_mul(2));
        let default = twice_rto.unwrap_or_default().max(DEFAULT_TIMEOUT);
        self.timeout.map_or(default, |it| it.0)
    }

    fn time_to_schedule(&self) -> Duration {
        let set = self.scheduling_timeout;
        set.map_or(DEFAULT_SCHEDULING_TIMEOUT, |it| it.0)
    }

    /// Returns the time that a restore which starts at `start` restores to.
    pub(crate) fn target_time(&self, start: Timestamp) -> Option<Timestamp> {
        let ago = self.ago.and_then(|it| start.checked_sub(it.0).ok());
        let time = self.point_in_time.map(|it| it.0).or(ago)?;
        // Not every operator takes fractions of a second.
        Timestamp::from_second(time.as_second()).ok()
    }

    /// Returns what a drill that starts at `start` restores.
    pub(crate) fn target(&self, start: Timestamp) -> Target {
        self.target_time(start).map_or(Target::Latest, Target::Time)
    }

    /// Returns the way in which this database is restored, if there is one.
    pub(crate) fn method(&self, database: &SubjectSpec) -> Option<RestoreMethod> {
        let (kind, group) = database.kind_and_group();
        let restores = |method: &RestoreMethod| {
            let mut first = method.kinds().iter().take(1);
            first.any(|it| it.2 == kind && group.is_none_or(|group| group == it.0))
        };
        match self.job {
            Some(_) => Some(RestoreMethod::Job),
            None => RestoreMethod::of_operators().into_iter().find(restores),
        }
    }
}

/// The way in which an operator's backup is restored into a scratch instance.
pub(crate) struct Drill {
    /// Its name in the status of a run.
    pub(crate) method: RestoreMethod,
    /// The kinds of an instance's objects, in the order of their creation.
    pub(crate) kinds: &'static [Kind],
    /// The kind of the operator's backup objects, if the drill reads them.
    pub(crate) backup_kind: Option<Kind>,
    /// Label with the name of the instance on its pods and PersistentVolumeClaims.
    pub(crate) label: &'static str,
    /// Query that counts the tables of a restored database.
    pub(crate) tables_query: &'static str,
    pub(crate) blueprint: fn(&Restore<'_>) -> Result<Blueprint, Ending>,
    /// Reads the state of the restore from the instance and its first object.
    pub(crate) progress: fn(&Instance, &Value) -> Progress,
    /// Label of a restore pod that never fails, even if it cannot reach its point in time.
    pub(crate) retrying_label: Option<&'static str>,
    /// Takes an object and the name of its instance. Returns the patch that it needs before it is deleted.
    pub(crate) patch_before_deletion: Option<fn(&Object, &str) -> Option<Value>>,
    /// Returns the patch for an object that has been terminating for so long.
    pub(crate) patch_while_terminating: Option<fn(&Object, Duration) -> Option<Value>>,
    /// For a deleted Job that the operator's finalizer holds, returns its owner, and the patch that
    /// releases the Job once that owner is gone.
    pub(crate) orphaned_job: fn(&Object) -> Option<(ObjectRef, Value)>,
    /// Whether it replays an archive of PostgreSQL. The other operators stop at a whole second.
    pub(crate) replays_wal: bool,
    pub(crate) replacement: Option<Replacement>,
    pub(crate) twin: Option<Twin>,
    /// Warning for the author of such a drill.
    pub(crate) caveat: Option<&'static str>,
}

impl Drill {
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        DatabaseOperator::all().filter_map(|operator| operator.drill.as_ref())
    }

    /// Whether the drill patches its instance in order to delete it.
    pub(crate) fn patches(&self) -> bool {
        self.patch_before_deletion.is_some() || self.patch_while_terminating.is_some()
    }
}

/// Returns the owner of a Job that a drill has left behind, and the patch that releases the Job.
pub(crate) fn orphaned_job(job: &Object) -> Option<(ObjectRef, Value)> {
    Drill::all().find_map(|drill| (drill.orphaned_job)(job))
}

impl RestoreMethod {
    /// Returns the methods of the operators, in the order of their declaration.
    pub(crate) fn of_operators() -> Vec<Self> {
        let mut methods: Vec<Self> = Drill::all().map(|drill| drill.method).collect();
        methods.sort_by_key(|method| *method as u8);
        methods
    }

    pub(crate) fn all() -> impl Iterator<Item = Self> {
        Self::of_operators().into_iter().chain([Self::Job])
    }

    /// Returns `None` for the user's Job.
    pub(crate) fn drill(self) -> Option<&'static Drill> {
        Drill::all().find(|drill| drill.method == self)
    }

    /// Returns the kinds of an instance's objects, in the order of their creation.
    pub(crate) fn kinds(self) -> &'static [Kind] {
        self.drill().map_or(&[job::JOB], |drill| drill.kinds)
    }

    /// Returns the kind of the operator's backup objects.
    pub(crate) fn backup_kind(self) -> Option<Kind> {
        self.drill()?.backup_kind
    }

    pub(crate) fn replays_wal(self) -> bool {
        self.drill().is_some_and(|drill| drill.replays_wal)
    }

    /// Returns the label of the pods and PersistentVolumeClaims of the instance with this name and UID.
    fn label(self, name: &str, uid: &str) -> (&'static str, String) {
        match self.drill() {
            Some(drill) => (drill.label, name.to_owned()),
            None => (RESTORE_DRILL_LABEL, uid.to_owned()),
        }
    }

    fn selector(self, name: &str, uid: &str) -> String {
        let (key, value) = self.label(name, uid);
        format!("{key}={value}")
    }
}

/// The scratch instance of one run. Its name comes from the run's UID and never from a field that
/// someone could edit, so it cannot be made to mean another database.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Scratch<'a> {
    pub(crate) namespace: &'a str,
    /// The name of the run that owns it. A copy of `firebreak restore` has none.
    pub(crate) run: Option<&'a str>,
    pub(crate) uid: &'a str,
}

impl<'a> Scratch<'a> {
    /// Returns the instance that an object is a part of. A label alone does not make it one.
    pub(crate) fn of_object(object: &'a Object) -> Option<Self> {
        let scratch = Self {
            namespace: &object.reference().namespace,
            uid: object.label(RESTORE_DRILL_LABEL)?,
            run: Some(object.label(RUN_LABEL)?),
        };
        let mut kinds = RestoreMethod::all().flat_map(RestoreMethod::kinds);
        let is_part = kinds.any(|it| object.is(it.0, it.2));
        (is_part && object.reference().name == scratch.name()).then_some(scratch)
    }

    pub(crate) fn name(self) -> String {
        let letters = self.uid.chars().filter(char::is_ascii_alphanumeric);
        format!("{SCRATCH_PREFIX}{}", letters.take(SCRATCH_UID_LEN).collect::<String>())
    }

    pub(crate) fn reference(self, (group, version, kind): Kind) -> ObjectRef {
        ObjectRef {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: kind.to_owned(),
            namespace: self.namespace.to_owned(),
            name: self.name(),
        }
    }

    /// Returns the label of the instance's pods and PersistentVolumeClaims.
    fn label(self, method: RestoreMethod) -> (&'static str, String) {
        method.label(&self.name(), self.uid)
    }

    /// Returns the label selector of the instance's pods and PersistentVolumeClaims.
    pub(crate) fn selector(self, method: RestoreMethod) -> String {
        method.selector(&self.name(), self.uid)
    }

    /// Returns the patch that an object of the instance needs before it is deleted.
    pub(crate) fn patch_before_deletion(self, object: &Object) -> Option<Value> {
        Drill::all().find_map(|drill| drill.patch_before_deletion?(object, &self.name()))
    }

    /// Returns the patch for an object of an instance that has been terminating for `elapsed`.
    pub(crate) fn patch_while_terminating(
        object: &Object,
        elapsed: std::time::Duration,
    ) -> Option<Value> {
        Drill::all().find_map(|drill| drill.patch_while_terminating?(object, elapsed))
    }

    pub(crate) fn object(self, kind: Kind, spec: &Value) -> Result<Object, Ending> {
        self.named_object(kind, &self.name(), spec)
    }

    /// Builds an object of the instance. The run owns it, so it is deleted with the run even if
    /// firebreak is gone.
    fn named_object(self, kind: Kind, name: &str, spec: &Value) -> Result<Object, Ending> {
        let reference = self.reference(kind);
        let mut metadata = json!({
            "name": name, "namespace": self.namespace,
            "labels": {RESTORE_DRILL_LABEL: self.uid}, "annotations": {OPT_OUT: "ignore"},
        });
        if let Some(run) = self.run {
            metadata["labels"][RUN_LABEL] = run.into();
            metadata["labels"][MANAGED_BY.0] = MANAGED_BY.1.into();
            metadata["ownerReferences"] = json!([
                {"apiVersion": format!("{GROUP}/v1alpha1"), "kind": RUN_KIND, "name": run, "uid": self.uid},
            ]);
        }

        let value = json!({"apiVersion": reference.api_version(), "kind": reference.kind, "metadata": metadata, "spec": spec});
        Object::new(value).map_err(|error| Ending::new(UNSUPPORTED, error.to_string()))
    }
}

/// The database whose backup is restored, and its surroundings.
pub(crate) struct Source<'a> {
    pub(crate) name: &'a str,
    /// The operator's custom resource. Null for a Job.
    pub(crate) resource: &'a Value,
    pub(crate) members: Vec<&'a Pod>,
    pub(crate) surroundings: &'a Surroundings,
    /// The ports that the members of the cluster's databases declare.
    pub(crate) database_ports: BTreeSet<u32>,
}

/// One restore of a source into a scratch instance.
pub(crate) struct Restore<'a> {
    pub(crate) scratch: Scratch<'a>,
    pub(crate) spec: &'a RestoreSpec,
    pub(crate) target: &'a Target,
    /// The backup that it starts from, if the cluster has a record of that.
    pub(crate) base: Option<Base<'a>>,
    pub(crate) source: Source<'a>,
    /// Time allowed for the checks, once the instance is up.
    pub(crate) time_to_check: Duration,
}

/// What a drill creates.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Manifests {
    /// The NetworkPolicies that are still to be created, before any other object.
    pub(crate) policies: Vec<Object>,
    pub(crate) isolation: Isolation,
    /// One object for each of the method's kinds.
    pub(crate) objects: Vec<Object>,
    /// A stand-in for each volume that the operator will claim, to try against the quota.
    pub(crate) claims: Vec<Object>,
}

/// An instance, as one method describes it.
pub(crate) struct Blueprint {
    /// One spec for each of the method's kinds.
    pub(crate) specs: Vec<Value>,
    /// Specs of the PersistentVolumeClaims that the operator will create.
    pub(crate) claims: Vec<Value>,
    /// Labels that the instance's pod will have.
    pub(crate) pod_labels: Value,
    /// Labels that the pods of the operator's restore Jobs will have.
    pub(crate) job_labels: Option<Value>,
}

impl Restore<'_> {
    /// Builds the objects of the instance, or returns why the drill cannot start.
    pub(crate) fn manifests(&self, method: RestoreMethod) -> Result<Manifests, Ending> {
        let blueprint = match method.drill() {
            Some(drill) => (drill.blueprint)(self),
            None => job::blueprint(self),
        }?;
        self.manifests_of(method, &blueprint)
    }

    fn manifests_of(
        &self,
        method: RestoreMethod,
        blueprint: &Blueprint,
    ) -> Result<Manifests, Ending> {
        let labels = strings(&blueprint.pod_labels);
        // Once the instance exists, its operator has given it Services of its own.
        let own_prefix = format!("{}-", self.scratch.name());
        let is_foreign = |service: &&Object| !service.reference().name.starts_with(&own_prefix);
        let mut services = self.source.surroundings.services.iter().filter(is_foreign);
        if let Some(service) = services.find(|it| selects(it, &labels)) {
            let message = format!(
                "{} would send traffic to the scratch pod; narrow its selector, or change the pod's labels",
                service.reference()
            );
            return Err(Ending::new(NOT_ISOLATED, message));
        }
        let object = |(kind, spec): (&Kind, &Value)| self.scratch.object(*kind, spec);
        let objects = method.kinds().iter().zip(&blueprint.specs).map(object);
        let claim = |spec| object((&CLAIM, spec));
        let (policies, isolation) = self.network_policies(method, blueprint)?;
        Ok(Manifests {
            policies,
            isolation,
            objects: objects.collect::<Result<_, _>>()?,
            claims: blueprint.claims.iter().map(claim).collect::<Result<_, _>>()?,
        })
    }

    fn network_policies(
        &self,
        method: RestoreMethod,
        blueprint: &Blueprint,
    ) -> Result<(Vec<Object>, Isolation), Ending> {
        let policies = NamespacePolicies {
            scratch: self.scratch,
            all: &self.source.surroundings.network_policies,
        };
        let pods: Vec<&Value> =
            blueprint.job_labels.iter().chain([&blueprint.pod_labels]).collect();
        if let Some(widened) = policies.widened(Direction::Egress, &pods) {
            policies.require_consent(widened, &pods)?;
            return Ok((Vec::new(), Isolation::widening(widened)));
        }
        let missing = Direction::BOTH
            .into_iter()
            .filter(|direction| policies.widened(*direction, &pods).is_none())
            .filter(|direction| policies.own(*direction).is_none())
            .map(|direction| policies.build(direction, method, &self.source.database_ports));
        Ok((missing.collect::<Result<_, _>>()?, Isolation::Unverified))
    }

    /// Returns the point in time as PostgreSQL and pgBackRest read it.
    pub(crate) fn postgres_target_time(&self) -> Option<String> {
        Some(self.target.time()?.strftime("%F %T%.f+00").to_string())
    }
}

pub(crate) const CLAIM: Kind = ("", "v1", "PersistentVolumeClaim");

fn strings(map: &Value) -> BTreeMap<String, String> {
    let entries = map.as_object().into_iter().flatten();
    let entries = entries.filter_map(|(key, it)| Some((key.clone(), it.as_str()?.to_owned())));
    entries.collect()
}

/// Whether a Service selects a pod with these labels.
fn selects(service: &Object, labels: &impl Labelled) -> bool {
    let selector = strings(&service.value()["spec"]["selector"]);
    !selector.is_empty() && LabelSelector::equalities(&selector).matches(labels)
}

/// Returns the ports that the members of the cluster's databases declare.
pub(crate) fn database_ports(inventory: &Inventory) -> BTreeSet<u32> {
    inventory
        .groups()
        .filter(|(_, group)| group.database.is_some())
        .flat_map(|(_, group)| &group.members)
        .flat_map(|member| &inventory.pod(*member).ports)
        .map(|port| port.number)
        .collect()
}
