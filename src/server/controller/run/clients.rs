//! Connects a run to what its probes know: the names with which they log in, the state of the standbys,
//! and what clients have seen.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use super::{ReplicaRole, Scheduler};
use crate::api::experiment::status::CheckOutcome;
use crate::chaos::Action;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::model::inventory::Inventory;
use crate::operators::LoginNames;
use crate::run::clients::ClientView;
use crate::run::default_probe;
use crate::run::history::first_action;
use crate::run::logins;
use crate::run::observed::Observed;
use crate::run::plan::InjectionEvidence;
use crate::run::region;
use crate::run::replication::FaultEffect;
use crate::server::probes::{ClientSettings, ExpectedEffect, FaultedRun, SafetyProbes};

/// Time for which a server that is being stopped may refuse new connections before the probes close theirs.
const SHUTDOWN_PATIENCE: Duration = Duration::from_secs(1);

const SLOWING_ACTIONS: [Action; 7] = [
    Action::NetworkDelay,
    Action::NetworkLoss,
    Action::NetworkCorrupt,
    Action::NetworkBandwidth,
    Action::IoDelay,
    Action::IoFault,
    Action::IoStress,
];

/// The login names of each run's database, by run UID. A run keeps the first that it sees, because a
/// probe with other names would be another probe.
#[derive(Default)]
pub(super) struct KnownLogins(Mutex<BTreeMap<String, LoginNames>>);

impl KnownLogins {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, LoginNames>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn fill(&self, loaded: &mut LoadedRun, inventory: &Inventory) {
        let run = &loaded.run;
        let mut known = self.lock();
        if let Some(names) = logins::names_of(&loaded.spec, &run.namespace, inventory) {
            known.entry(run.uid.clone()).or_insert(names);
        }
        if let Some(names) = known.get(&run.uid) {
            if run.status.has_default_probe() {
                let probe = default_probe::for_run(&loaded.spec, &run.namespace, names);
                loaded.spec.safety.probes.extend(probe);
            }
            logins::fill(&mut loaded.spec, &run.namespace, names);
        }
    }

    pub(super) fn forget(&self, uid: &str) {
        self.lock().remove(uid);
    }
}

pub(super) fn safety_probes(loaded: &LoadedRun) -> SafetyProbes {
    let plan = &loaded.run.plan;
    let objectives = loaded.spec.objectives.unwrap_or_default();
    let settings = ClientSettings {
        load: loaded.spec.load,
        patience: if plan.evidence == InjectionEvidence::Pods || region::is_drill(&loaded.spec) {
            SHUTDOWN_PATIENCE
        } else {
            plan.max_no_primary
        },
        max_data_loss: objectives.max_data_loss.map(|limit| limit.0),
    };
    let targets = loaded.run.status.pinned.iter().flatten().map(|pod| pod.name.clone());
    SafetyProbes::new(&loaded.spec.safety, settings)
        .with_evidence(loaded.spec.evidence_probe.clone(), targets.collect())
}

fn expected_effect(loaded: &LoadedRun) -> Option<ExpectedEffect> {
    let action = first_action(&loaded.spec)?;
    if loaded.spec.template.as_ref().is_some_and(|template| template["kind"] == "Job") {
        return Some(ExpectedEffect::ClientsWait);
    }
    if action == Action::NetworkPartition.name() {
        return (loaded.run.status.before.len() > 1).then_some(ExpectedEffect::ReplicationStops);
    }
    SLOWING_ACTIONS
        .iter()
        .any(|slowing| slowing.name() == action)
        .then_some(ExpectedEffect::LagOrLatency)
}

/// Returns the failure of the evidence probe, which passed before the fault.
fn declared_effect(name: &str, observed: &Observed) -> Option<FaultEffect> {
    let probe = observed
        .probes
        .iter()
        .find(|probe| probe.name == name && probe.result == CheckOutcome::Waiting)?;
    Some(FaultEffect::Seen(format!("the probe {name} failed, as expected: {}", probe.seen)))
}

impl Scheduler {
    pub(super) fn client_view(
        &self,
        loaded: &LoadedRun,
        observed: &Observed,
        role: ReplicaRole,
    ) -> ClientView {
        if role == ReplicaRole::Any {
            return ClientView::default();
        }
        let view = self.prober.client_view(&FaultedRun {
            uid: &loaded.run.uid,
            status: &loaded.run.status,
            members: observed.subject.value().map_or(&[], |subject| &subject.members),
            expected: expected_effect(loaded),
            max_lag: loaded.run.plan.max_lag,
        });
        let objectives = loaded.spec.objectives.unwrap_or_default();
        let effect = loaded.spec.evidence_probe.as_ref().map_or(view.effect, |name| {
            declared_effect(name, observed)
                .filter(|_| self.prober.shows_fault(&loaded.run.uid, name))
        });
        let view = ClientView { objectives, effect, ..view };
        let inventory = self.views.view((self.now)()).inventory;
        match logins::wrong_database(&loaded.spec, &loaded.run.namespace, &inventory) {
            None => view,
            wrong_database => ClientView {
                wrong_database,
                objectives: view.objectives,
                breach: view.breach,
                ..ClientView::default()
            },
        }
    }
}
