//! Has the server stop or restart one chaos object for a user who may not patch it. The request is an
//! EmergencyStop whose scope is that object.

use std::io::Write;
use std::time::Duration;

use anyhow::Context as _;
use jiff::Timestamp;
use tokio::time::{Instant, sleep};

use super::all::SERVER_TIMEOUT;
use super::progress::POLL_INTERVAL;
use crate::api::stop::EmergencyStopStatus;
use crate::base::advice::{Advice, Destination, advice, command};
use crate::base::object::{Object, ObjectRef};
use crate::cli::inputs::lookup::NamespacedName;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref};
use crate::cluster::k8s::object_stop::{STOP, request, stop_name};
use crate::cluster::k8s::stored_runs::{self, EMERGENCY_STOP, firebreak_ref};

/// Time for which the server is awaited to restart an object. It lists all chaos first.
const RESUME_TIMEOUT: Duration = SERVER_TIMEOUT.saturating_mul(3);

/// Whether the server may be allowed what the user was refused. It gets the same verdict from firebreak.
pub(in crate::cli::commands) fn may_succeed(error: &ApiError) -> bool {
    error.has_code(403) && !error.to_string().contains(".firebreak.dev\" denied")
}

/// Creates the EmergencyStop for one object.
pub(in crate::cli::commands) async fn stop(
    client: &DynamicClient,
    object: &ObjectRef,
    reason: &str,
) -> Option<Object> {
    request(client, &stop_name(STOP, object), object, reason, false).await
}

/// Deletes the EmergencyStop for one object. Returns its name if there was one.
pub(in crate::cli::commands) async fn release(
    client: &DynamicClient,
    object: &ObjectRef,
) -> Option<String> {
    let name = stop_name(STOP, object);
    let stop = client.get(&firebreak_ref(EMERGENCY_STOP, "", &name)).await.ok()??;
    client.delete(stop.reference(), stop.uid()?, None).await.ok().map(|()| name)
}

/// Has the server delete a pod in which a fault outlasts its stop.
pub(in crate::cli::commands) async fn delete_pod(
    client: kube::Client,
    pod: &NamespacedName,
    destination: &Destination,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let reference = named_ref("", "v1", "Pod", &pod.namespace, &pod.name);
    let result = resume(&DynamicClient::new(client), &reference).await.context("failed to create the EmergencyStop that asks the server; the role firebreak-on-call may do that")?;
    match &result {
        Ok(()) => writeln!(
            out,
            "{}",
            advice![
                format!("the server has deleted pod {pod}; "),
                command!("firebreak databases"),
                " shows when it is back"
            ]
            .text(destination)
        )?,
        Err(cause) => print_diagnostic(
            &advice![format!("pod {pod} was not deleted: "), cause]
                .and(advice![
                    command!("firebreak status"),
                    " names the pods that are still down, with their commands"
                ])
                .text(destination),
        ),
    }
    Ok(Outcome::from_counts(usize::from(result.is_err()), 0))
}

/// Has the server restart an object. Returns `None` if it cannot be asked, and otherwise why the object
/// stays paused, if it does.
pub(in crate::cli::commands) async fn resume(
    client: &DynamicClient,
    object: &ObjectRef,
) -> Option<Result<(), Advice>> {
    let name = stop_name(&format!("resume-{}", Timestamp::now().as_second()), object);
    let reason = format!("not a stop, but a request to restart {object}");
    let request = request(client, &name, object, &reason, true).await?;
    let deadline = Instant::now() + RESUME_TIMEOUT;
    let mut result =
        Err(advice!["firebreak's server has not responded; run ", command!("firebreak doctor")]);
    while Instant::now() < deadline {
        sleep(POLL_INTERVAL).await;
        let stored = client.get(request.reference()).await.ok().flatten();
        let status: EmergencyStopStatus =
            stored.as_ref().map(stored_runs::status).unwrap_or_default();
        if status.complete.is_some() {
            result =
                status.objects.first().map_or(Ok(()), |paused| Err(paused.message.clone().into()));
            break;
        }
    }
    // A request that stays is harmless, because the server acts on it at most once, and only while it is new.
    drop(client.delete(request.reference(), request.uid().unwrap_or_default(), None).await);
    Some(result)
}
