//! Judges a native fault as what it actually does. Its stand-in in the ledger is an object of
//! another kind, which only informs other verdicts. Policies and exemptions apply to the run
//! itself.

use jiff::Timestamp;

use crate::api::experiment::native::NativeSpec;
use crate::base::request::{Request, User};
use crate::chaos::Experiment;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::guard::judge::evaluate_experiment;
use crate::guard::policy::{PolicySet, Violation};
use crate::model::inventory::Inventory;
use crate::run::native;
use crate::run::pin::Victim;

/// A native fault and the request that it is judged as.
pub(super) struct NativeFault {
    spec: NativeSpec,
    experiment: Experiment,
    request: Request,
}

impl NativeFault {
    /// Returns the run's native fault on `victims`, or `None` if a chaos tool injects the fault.
    pub(super) fn new(loaded: &LoadedRun, victims: &[Victim<'_>], account: &str) -> Option<Self> {
        let native = loaded.spec.native.as_ref()?;
        let run = &loaded.stored.object;
        Some(Self {
            spec: native.clone(),
            experiment: native::experiment(native, run.reference(), victims),
            request: Request::create(run.as_ref().clone(), User::named(account)),
        })
    }

    /// Returns the run's native fault on its pinned pods.
    pub(super) fn pinned(loaded: &LoadedRun, account: &str) -> Option<Self> {
        let pinned = loaded.run.status.pinned.iter().flatten();
        let victims =
            pinned.map(|it| Victim { namespace: &it.namespace, name: &it.name, node: &it.node });
        Self::new(loaded, &victims.collect::<Vec<_>>(), account)
    }

    /// Returns the policy violations of the fault.
    pub(super) fn violations(
        &self,
        inventory: &Inventory,
        policies: &PolicySet,
        now: Timestamp,
    ) -> Vec<Violation> {
        let mut experiment = self.experiment.clone();
        native::size_stress(&mut experiment, &self.spec, inventory);
        evaluate_experiment(&experiment, &self.request, inventory, policies, now).0
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::reservation::ledger_object;
    use super::*;
    use crate::base::object::Object;
    use crate::chaos::ReferencedObjects;
    use crate::cluster::k8s::stored_runs::StoredRun;
    use crate::guard::judge::{Decision, judge};
    use crate::model::inventory::Origin;

    #[test]
    fn run_is_judged_as_its_fault_not_as_its_stand_in() {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
            "spec": {"experiment": "drill", "frozen": {"hypothesis": "it holds",
                "workload": {"kind": "StatefulSet", "name": "pg"},
                "native": {"partition": {"duration": "60s"}}}},
            "status": {"phase": "Reserving",
                "pinned": [{"namespace": "db", "name": "pg-1", "uid": "u1", "node": "n1"}]}});
        let stored = StoredRun::read(Object::new(run).unwrap()).unwrap();
        let loaded = LoadedRun::load(stored, ReferencedObjects::NONE).unwrap();
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pg-1", "namespace": "db"},
            "spec": {"containers": []},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
        let inventory = Inventory::from_objects(&[Object::new(pod).unwrap()], Origin::Recorded);
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "partitions"}, "spec": {"limits": {"actions": {"allow": ["NetworkPartition"]}}}});
        let policies = PolicySet::compile([&Object::new(policy).unwrap()]).unwrap();
        let now = Timestamp::UNIX_EPOCH;
        let fault = NativeFault::pinned(&loaded, "alice").unwrap();
        assert_eq!(fault.violations(&inventory, &policies, now), Vec::new());
        let request = Request::create(ledger_object(&loaded).unwrap(), User::named("alice"));
        let other = judge(&inventory, &policies, &request, now);
        assert_eq!(other.decision, Decision::Deny);
    }
}
