//! Fixture for unit tests: one StatefulSet, one fault and its blast radius.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::compile::PolicySet;
use super::context::{LimitContext, ReachedGroup, SharedContext};
use super::limits::LIMITS;
use super::{PolicyCase, Violation};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Request, User};
use crate::chaos::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Mode, Overlap, Recurrence,
    Selection, Target, Tool,
};
use crate::guard::blast::{BlastRadius, FaultReach, Impact};
use crate::model::inventory::{
    BackupFacts, BackupSource, Database, Group, GroupId, Inventory, Origin, PodId, RestorePoint,
    Writer,
};

/// A case that tests modify before evaluating it.
pub(super) struct Fixture {
    pub(super) inventory: Inventory,
    pub(super) group: Group,
    pub(super) experiment: Experiment,
    pub(super) blast: BlastRadius,
    pub(super) request: Request,
    pub(super) now: Timestamp,
}

pub(super) fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

/// Returns a policy with this `spec`.
pub(super) fn policy(spec: &Value) -> Object {
    object(json!({
        "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "production"}, "spec": spec
    }))
}

/// Builds an inventory with a StatefulSet and its pods `shop/ledger-0`, `shop/ledger-1` and so on.
/// The first pod is labelled as the primary.
fn world(pods: u32) -> Inventory {
    let pod = |index: u32| {
        let role = if index == 0 { "primary" } else { "replica" };
        object(json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "name": format!("ledger-{index}"), "namespace": "shop",
                "labels": {"app": "ledger", "cnpg.io/instanceRole": role, "role": role},
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet",
                    "name": "ledger", "uid": "1", "controller": true}],
            },
            "spec": {"containers": [{"name": "db"}], "nodeName": "n1"},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
        }))
    };
    let mut objects: Vec<Object> = (0..pods).map(pod).collect();
    objects.push(object(json!({
        "apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "ledger", "namespace": "shop"},
        "spec": {"replicas": pods, "selector": {"matchLabels": {"app": "ledger"}}},
    })));
    objects.push(object(json!({
        "apiVersion": "v1", "kind": "Namespace",
        "metadata": {"name": "shop", "labels": {"environment": "production"}},
    })));
    Inventory::from_objects(&objects, Origin::Recorded)
}

/// Builds an inventory with the database `shop/ledger` of this engine, and none of its three pods.
pub(super) fn without_pods(engine: &str) -> Inventory {
    let database = object(json!({
        "apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "ledger", "namespace": "shop",
            "annotations": {"firebreak.dev/database": engine}},
        "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "ledger"}}},
    }));
    Inventory::from_objects(&[database], Origin::Recorded)
}

pub(super) fn every_ten_minutes() -> Recurrence {
    Recurrence {
        schedules: vec!["@every 10m".to_owned()],
        field: "spec.schedule".to_owned(),
        time_zone: None,
        shortest_gap: Duration::from_mins(10),
    }
}

fn fault() -> Fault {
    Fault {
        action: Action::PodFailure,
        effect: Effect::Down,
        aim: FaultTarget::Pods(Target {
            selection: Selection::default(),
            mode: Mode::Percent(60),
            mode_field: "spec.mode".to_owned(),
            value_field: "spec.value".to_owned(),
            selector_field: "spec.selector".to_owned(),
        }),
        lifetime: Lifetime::For(Duration::from_mins(5)),
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: "spec".to_owned(),
        duration_field: "spec.duration".to_owned(),
        later: false,
    }
}

pub(super) fn database(standbys: u32) -> Database {
    Database {
        engine: "postgresql".to_owned(),
        recognised_by: "its operator".to_owned(),
        doubt: None,
        writer: Writer::Known(vec![PodId(0)]),
        standbys: (1..=standbys).map(PodId).collect(),
        ..Database::with_backups(BackupFacts::default())
    }
}

impl Fixture {
    #[allow(clippy::disallowed_fields, reason = "tests set the facts")]
    pub(super) fn backup_facts(&mut self) -> &mut BackupFacts {
        &mut self.database_mut().backup_facts
    }

    /// Gives the database one backup, which completed at this time.
    pub(super) fn set_backup(&mut self, time: &str) {
        let point = RestorePoint::new(
            "Backup nightly".to_owned(),
            time.parse().unwrap(),
            BackupSource::Operator,
        );
        self.backup_facts().points = vec![point];
    }

    /// Creates a case whose fault hits `hits` of `pods` healthy pods, drawn with
    /// `mode: fixed-percent`.
    pub(super) fn new(pods: u32, hits: u32) -> Self {
        let inventory = world(pods);
        let ids: Vec<PodId> = (0..pods).map(PodId).collect();
        let group = inventory.group(GroupId(0)).clone();
        let impact = Impact {
            group: GroupId(0),
            size: pods,
            healthy: pods,
            candidates: pods,
            hits,
            lost: hits,
            remaining: pods - hits,
            primary: false,
            standbys_left: None,
            quorum_kept: None,
            voters_lost: None,
            effect: Effect::Down,
            effects: vec![Effect::Down],
            faults: vec![0],
            witness: ids.iter().take(hits as usize).copied().collect(),
        };
        let reach = FaultReach { candidates: ids.clone(), hits, ..FaultReach::default() };
        let object = object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "kill-half", "namespace": "chaos-testing"}
        }));
        Self {
            inventory,
            group,
            experiment: Experiment {
                object: object.reference().clone(),
                tool: Tool::ChaosMesh,
                faults: vec![fault()],
                schedule: None,
                notes: Vec::new(),
                refusals: Vec::new(),
                dormant: false,
                declared: true,
            },
            blast: BlastRadius {
                impacts: vec![impact],
                faults: vec![reach],
                pods: hits,
                candidates: ids,
                namespaces: vec!["shop".to_owned()],
                ..BlastRadius::default()
            },
            request: Request::create(object, User::default()),
            now: "2026-11-21T10:00:00Z".parse().unwrap(),
        }
    }

    /// Like [`Self::new`], but on a database whose first pod is the primary.
    pub(super) fn database(pods: u32, hits: u32) -> Self {
        let mut fixture = Self::new(pods, hits);
        fixture.group.database = Some(Box::new(database(pods - 1)));
        fixture
    }

    pub(super) fn fault(&mut self) -> &mut Fault {
        &mut self.experiment.faults[0]
    }

    pub(super) fn target(&mut self) -> &mut Target {
        match &mut self.experiment.faults[0].aim {
            FaultTarget::Pods(target) => target,
            FaultTarget::Each { .. }
            | FaultTarget::Cut { .. }
            | FaultTarget::Nodes(_)
            | FaultTarget::Isolation(_)
            | FaultTarget::Unknown(_) => {
                panic!("the fault does not target pods")
            }
        }
    }

    pub(super) fn impact(&mut self) -> &mut Impact {
        &mut self.blast.impacts[0]
    }

    pub(super) fn database_mut(&mut self) -> &mut Database {
        self.group.database.as_mut().unwrap()
    }

    pub(super) fn case(&self) -> PolicyCase<'_> {
        PolicyCase {
            request: &self.request,
            experiment: &self.experiment,
            blast: &self.blast,
            inventory: &self.inventory,
            now: self.now,
        }
    }

    /// Returns the violations of a policy with this `spec`, regardless of what it protects.
    pub(super) fn violations(&self, spec: &Value) -> Vec<Violation> {
        let set = PolicySet::compile(&[policy(spec)]).unwrap();
        let case = self.case();
        let shared = SharedContext::of(&case, &set);
        let mut context = LimitContext::new(&set.policies()[0], &shared);
        let group = &self.group;
        let impacts = self.blast.impacts.iter();
        context.reached = impacts.map(|impact| ReachedGroup { impact, group }).collect();
        LIMITS.iter().flat_map(|limit| (limit.check)(&context)).collect()
    }

    /// Returns the violation of these limits, and asserts that there is exactly one.
    pub(super) fn single_violation(&self, limits: &Value) -> Violation {
        let mut violations = self.violations(&json!({"limits": limits}));
        assert_eq!(violations.len(), 1, "{violations:#?}");
        violations.remove(0)
    }

    /// Asserts that these limits are satisfied.
    pub(super) fn assert_satisfies(&self, limits: &Value) {
        assert_eq!(self.violations(&json!({"limits": limits})), Vec::new());
    }

    /// Adds another experiment that has been live on the same group since `started`.
    pub(super) fn with_live_experiment(mut self, started: Option<Timestamp>) -> Self {
        let mut experiment = self.experiment.clone();
        experiment.object = ObjectRef { name: "other".to_owned(), ..experiment.object };
        let active = crate::model::inventory::ActiveExperiment {
            experiment: std::sync::Arc::new(experiment),
            records: None,
            started,
            workflow: None,
        };
        self.inventory = self.inventory.with_active(vec![active]);
        self.blast.concurrent =
            vec![crate::guard::blast::ConcurrentExperiment { active: 0, group: GroupId(0) }];
        self
    }
}
