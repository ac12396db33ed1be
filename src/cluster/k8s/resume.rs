//! Restarts paused chaos. The controller and the CLI both use this, each with its own credentials.

use kube::api::{Patch, PatchParams};
use serde_json::{Value, json};

use super::dynamic::{self, ApiError, DynamicClient, kind_ref};
use crate::admit::ping;
use crate::api::policy::{GROUP, VERSION};
use crate::base::object::Object;

/// Field manager whose updates the ValidatingAdmissionPolicy `firebreak-stops` leaves to the webhook.
const FIELD_MANAGER: &str = "firebreak-resume";

/// Resumes an object. An update is admitted unjudged while the webhook is down, so a dry run that the
/// webhook must deny comes first.
pub(crate) async fn unpause(
    client: &DynamicClient,
    object: &Object,
    patch: &Value,
) -> Result<(), ApiError> {
    let api = client.api(object.reference())?;
    let name = &object.reference().name;
    let send = async |patch: &Value, dry_run: bool| {
        let params = PatchParams {
            dry_run,
            field_manager: Some(FIELD_MANAGER.to_owned()),
            ..PatchParams::default()
        };
        let patched = dynamic::with_timeout(api.patch(name, &params, &Patch::Merge(patch))).await;
        patched.map(drop)
    };
    let mut dry_run = patch.clone();
    dry_run["metadata"]["annotations"][ping::ANNOTATION] = json!("true");
    match send(&dry_run, true).await {
        Err(error) if error.to_string().contains(ping::RESPONSE) => send(patch, false).await,
        Err(error) => Err(error),
        Ok(()) if !is_installed(client).await => send(patch, false).await,
        Ok(()) => {
            let message = "it cannot be judged now: firebreak's webhook does not respond";
            Err(ApiError::Unavailable(message.to_owned()))
        }
    }
}

/// Whether firebreak's CRDs exist, or may.
async fn is_installed(client: &DynamicClient) -> bool {
    let stops = client.find(&kind_ref(GROUP, VERSION, "EmergencyStop", "")).await;
    !stops.is_err_and(|error| error.is_not_found())
}
