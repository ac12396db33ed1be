//! Restarts one paused chaos object on request, for a user who may not patch it.

use jiff::SignedDuration;

use super::Supervisor;
use crate::api::stop::{EmergencyStopStatus, StopState, StoppedObject};
use crate::base::object::Object;
use crate::cluster::k8s::chaos::ChaosListing;
use crate::cluster::k8s::resume::unpause;
use crate::cluster::k8s::stored_runs::{self, created};
use crate::model::inventory::{ActiveStop, Inventory};
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::stop::{STOPPED_BY, restart_patch};

/// Nobody waits for an older request, so chaos would start by surprise.
const MAX_AGE: SignedDuration = SignedDuration::from_secs(30);

impl Supervisor {
    /// Carries out a request unless it has a result, and returns that. It has an entry if the object stays paused.
    pub(super) async fn resume(
        &self,
        request: &Object,
        listing: &ChaosListing,
        inventory: &Inventory,
    ) -> EmergencyStopStatus {
        let stored: EmergencyStopStatus = stored_runs::status(request);
        if stored.complete.is_some() {
            return stored;
        }
        let problem = self.restart(request, listing, inventory).await.err();
        let paused =
            |message| StoppedObject::new(request.reference(), StopState::Stopped, message, None);
        EmergencyStopStatus {
            complete: Some(problem.is_none()),
            objects: problem.map(paused).into_iter().collect(),
            ..EmergencyStopStatus::default()
        }
    }

    async fn restart(
        &self,
        request: &Object,
        listing: &ChaosListing,
        inventory: &Inventory,
    ) -> Result<(), String> {
        if created(request).is_none_or(|time| (self.now)().duration_since(time) > MAX_AGE) {
            return Err("the request has expired".to_owned());
        }
        let scope = ActiveStop::read(request);
        if let Some((namespace, name)) = scope.pod() {
            return Box::pin(self.delete_advised_pod(namespace, name, listing)).await;
        }
        let existing = ExistingChaos::find(listing.objects.iter(), inventory);
        let chaos = existing.iter().find(|chaos| scope.names(chaos.reference()) == Some(true));
        let chaos = chaos.ok_or("the server has not found it")?;
        // An earlier pass may have restarted it, and failed to say so.
        let Some(patch) = restart_patch(chaos, &existing) else {
            return if chaos.is_active { Ok(()) } else { Err("it cannot be restarted".to_owned()) };
        };
        chaos.object.annotation(STOPPED_BY).ok_or("firebreak has not paused it")?;
        unpause(&self.client, chaos.object, &patch).await.map_err(|error| error.to_string())
    }
}
