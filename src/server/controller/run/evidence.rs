//! Looks for the effect of faults that do not change their target pods: connects to the targets of
//! a partition, and reads the pods of a stress Job.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use futures::future::join_all;
use tokio::net::TcpStream;
use tokio::time::timeout;

use super::ReplicaRole;
use crate::api::experiment::status::RunPhase;
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref, named_ref};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::run::evidence::{Confirmation, Partition, confirm_job, confirm_stress, tcp_addresses};
use crate::run::observed::{ChaosObjectState, Member, Observation, ToolState};
use crate::run::pin::RUN_UID_LABEL;

/// Long enough for one lost SYN to be sent again.
pub(super) const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

const MAX_CAUSE_CHARS: usize = 200;

const REPLICATION_NOT_SEEN: &str = "new connections fail, but a NetworkPolicy may leave replication connected, and no sql probe has seen it stop";

async fn accepts(address: SocketAddr) -> bool {
    let connected = timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await;
    matches!(connected, Ok(Ok(_)))
}

/// Returns an address at which each target of a partition accepts connections, by pod name.
pub(super) async fn reachable_endpoints(
    client: &DynamicClient,
    object: Option<&Object>,
    targets: &[&Member],
) -> BTreeMap<String, String> {
    let partition = object.and_then(|it| Partition::of(it.value()));
    if partition.is_none_or(|it| it == Partition::Egress) {
        return BTreeMap::new();
    }
    let endpoints = targets.iter().map(|target| async {
        let pod = named_ref("", "v1", "Pod", &target.namespace, &target.name);
        let addresses = tcp_addresses(&client.get(&pod).await.ok()??);
        let accepted = join_all(addresses.iter().copied().map(accepts)).await;
        let (address, _) = addresses.iter().zip(accepted).find(|it| it.1)?;
        Some((target.name.clone(), address.to_string()))
    });
    join_all(endpoints).await.into_iter().flatten().collect()
}

/// Adds the confirmation to the chaos object of a run that is injecting. Only the leader looks,
/// because another replica may reach other pods.
pub(super) async fn with_confirmation(
    client: &DynamicClient,
    loaded: &LoadedRun,
    mut object: Observation<Option<ChaosObjectState>>,
    role: ReplicaRole,
) -> Observation<Option<ChaosObjectState>> {
    if let Observation::Seen(Some(ChaosObjectState { state: ToolState::Failed(message), .. })) =
        &mut object
        && let Some(cause) = Box::pin(job_failure(client, loaded)).await
    {
        *message = format!("{message}: {cause}");
    }
    if role == ReplicaRole::Leader
        && loaded.run.status.phase == RunPhase::Injecting
        && let Observation::Seen(Some(object)) = &mut object
    {
        let reported = object.confirmation.take();
        let is_starting = object.state == ToolState::Beginning;
        object.confirmation = match confirm(client, loaded, &object.state).await {
            None if is_starting => reported,
            observed => observed,
        };
    }
    object
}

/// Returns the last line of the termination message of the run's Job, whose pod goes with the run. An indented line only
/// continues an earlier one, as in a denial.
async fn job_failure(client: &DynamicClient, loaded: &LoadedRun) -> Option<String> {
    let job = loaded.run.status.chaos_object.as_ref().filter(|object| object.kind == "Job")?;
    let label = format!("{RUN_UID_LABEL}={}", loaded.run.uid);
    let pods = client
        .list(&kind_ref("", "v1", "Pod", &job.namespace), &label, Consistency::Latest)
        .await
        .ok()?;
    let state = &pods.first()?.value()["status"]["containerStatuses"][0]["state"]["terminated"];
    let message = state["message"].as_str().or(state["reason"].as_str())?.trim();
    let line =
        message.lines().rfind(|line| !line.is_empty() && !line.starts_with(char::is_whitespace))?;
    Some(line.chars().take(MAX_CAUSE_CHARS).collect())
}

async fn confirm(
    client: &DynamicClient,
    loaded: &LoadedRun,
    state: &ToolState,
) -> Option<Confirmation> {
    let status = &loaded.run.status;
    // The state machine first records the object's UID.
    let object = status.chaos_object.as_ref().filter(|it| it.uid.is_some())?;
    let targets = status.pinned.as_deref()?;
    if object.kind == "Job" && loaded.spec.native.is_none() {
        return Some(confirm_job(&object.object, state));
    }
    if object.kind == "Job" {
        let kind = kind_ref("", "v1", "Pod", &object.namespace);
        let label = format!("{RUN_UID_LABEL}={}", loaded.run.uid);
        let pods = client.list(&kind, &label, Consistency::Latest).await;
        return Some(match pods {
            Ok(pods) => confirm_stress(targets, &pods),
            Err(error) => Confirmation::Pending(format!("failed to list Pods: {error}")),
        });
    }
    let partition = Partition::of(&object.object).filter(|_| *state == ToolState::InEffect)?;
    let reachable = status.endpoints.iter().map(|(name, address)| async {
        // An address that cannot be tested is no evidence of a partition.
        let blocked = match address.parse() {
            Ok(address) => !accepts(address).await,
            Err(_) => false,
        };
        (!blocked).then_some(name.as_str())
    });
    let reachable: Vec<&str> = join_all(reachable).await.into_iter().flatten().collect();
    let replicates = loaded.spec.database.is_some() && status.before.len() > 1;
    let confirmation = partition.confirm(targets, &status.endpoints, &reachable);
    let is_confirmed = matches!(confirmation, Confirmation::Confirmed(_));
    if is_confirmed && replicates && partition == Partition::Ingress {
        return Some(Confirmation::Unobservable(REPLICATION_NOT_SEEN.to_owned()));
    }
    Some(confirmation)
}
