//! Deletes the pod that a stop names, for a user who may not delete pods.

use super::Supervisor;
use crate::base::request::Request;
use crate::cluster::k8s::chaos::ChaosListing;
use crate::cluster::k8s::dynamic::named_ref;
use crate::guard::judge::judge;
use crate::guard::policy::Enforcement;
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::replacement::{SHORT_GRACE_SECONDS, advised_pods};
use crate::run::supervise::sidecars::{FailedPods, entry_without_record};

impl Supervisor {
    /// Deletes a pod only if a fault outlasts its stop there, it is the next of its database, and the policies agree.
    pub(super) async fn delete_advised_pod(
        &self,
        namespace: &str,
        name: &str,
        listing: &ChaosListing,
    ) -> Result<(), String> {
        let now = (self.now)();
        let view = self.views.view(now);
        let unknown = || "the server has not found it".to_owned();
        let id = view.inventory.find_pod(namespace, name).ok_or_else(unknown)?;
        let reference = named_ref("", "v1", "Pod", namespace, name);
        let pod = self
            .client
            .get(&reference)
            .await
            .map_err(|error| error.to_string())?
            .ok_or_else(unknown)?;
        let existing = ExistingChaos::find(listing.objects.iter(), &view.inventory);
        let stuck = FailedPods::find(&existing, |_| true, &[])
            .ended()
            .entry_for(&pod)
            .or_else(|| entry_without_record(&pod));
        let is_stuck = stuck.is_some();
        if view.inventory.lacks_ready_pod(&pod)
            || !advised_pods(&existing, stuck.into_iter().collect(), &view.inventory, now)
                .contains(&id)
        {
            return Err(
                "the server deletes only a pod that chaos has left down, and this is none any more"
                    .to_owned(),
            );
        }
        let eviction = Request::eviction(namespace, name).ok_or_else(unknown)?;
        let verdict = judge(&view.inventory, &view.policies, &eviction, now);
        if let Some(denial) = verdict.enforced(Enforcement::Deny).next() {
            return Err(format!(
                "policy {} denies it: {}; {}",
                denial.policy,
                denial.message,
                denial.remedy.gist().for_any_reader()
            ));
        }
        let grace = is_stuck.then_some(SHORT_GRACE_SECONDS);
        self.client.delete(&reference, pod.uid().unwrap_or_default(), grace).await.map_err(|error| {
            format!(
                "{error}; the server may delete pods in the namespaces with the label firebreak.dev/runs=enabled, and a user with the role edit can delete it with kubectl"
            )
        })
    }
}
