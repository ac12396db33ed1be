//! Reads and deletes the objects of a restored copy, for a drill and for `firebreak restore`.

use futures::future::try_join_all;
use jiff::Timestamp;
use k8s_openapi::api::core::v1::{Event, Pod};
use kube::Api;
use kube::api::{ListParams, LogParams};
use serde_json::Value;

use super::dynamic::{ApiError, Consistency, DynamicClient, kind_ref, named_ref, with_timeout};
use super::stored_runs::created;
use crate::api::experiment::restore::RestoreMethod;
use crate::base::object::{Object, ObjectRef};
use crate::operators::Undelete;
use crate::recover::diagnosis::diagnose;
use crate::recover::follow::Replay;
use crate::recover::network::{
    CLUSTER_PLUGIN_POLICIES, Direction, NAMESPACED_PLUGIN_POLICIES, NETWORK_POLICY,
    NamespacePolicies,
};
use crate::recover::plan::Surroundings;
use crate::recover::progress::Instance;
use crate::recover::{CLAIM, Kind, Scratch};

pub(crate) const POD: Kind = ("", "v1", "Pod");
const SERVICE: Kind = ("", "v1", "Service");
pub(crate) const BUDGET: Kind = ("policy", "v1", "PodDisruptionBudget");

/// Limits of the end of a log that is searched for the cause of a failure.
const LOG_LINES: i64 = 500;
const LOG_BYTES: i64 = 1 << 20;

fn unreadable_policies(error: ApiError) -> ApiError {
    match error {
        ApiError::Rejected { code, message } => ApiError::Rejected {
            code,
            message: format!(
                "failed to read the network policies, which the copy's own must not widen; an administrator can allow that: {message}"
            ),
        },
        unavailable @ ApiError::Unavailable(_) => unavailable,
    }
}

impl DynamicClient {
    pub(crate) async fn list_in(
        &self,
        (group, version, kind): Kind,
        namespace: &str,
        labels: &str,
    ) -> Result<Vec<Object>, ApiError> {
        self.list(&kind_ref(group, version, kind, namespace), labels, Consistency::Latest).await
    }

    /// Lists what the planner needs of a namespace, all at once. A new database needs no network policy, but must keep
    /// clear of the budgets and poolers there.
    pub(crate) async fn surroundings(
        &self,
        namespace: &str,
        method: RestoreMethod,
        is_for_new_database: bool,
    ) -> Result<Surroundings, ApiError> {
        let list = async |kinds: Vec<Kind>| {
            let lists = kinds.into_iter().map(|kind| self.list_in(kind, namespace, ""));
            Ok::<_, ApiError>(try_join_all(lists).await?.concat())
        };
        let resource = method.kinds()[0];
        let (mut budgets, mut companions) = (Vec::new(), Vec::new());
        if is_for_new_database {
            budgets.push(BUDGET);
            if let Some(own) = Undelete::of(resource.0).and_then(|own| own.companions.as_ref()) {
                companions.extend(own.kinds.iter().map(|kind| (resource.0, own.version, *kind)));
            }
        }
        let network_policies = async {
            if is_for_new_database {
                return Ok(Vec::new());
            }
            self.all_network_policies(namespace).await.map_err(unreadable_policies)
        };

        let (resources, backups, services, network_policies, budgets, companions) = tokio::try_join!(
            list(vec![resource]),
            list(Vec::from_iter(method.backup_kind())),
            list(vec![SERVICE]),
            network_policies,
            list(budgets),
            list(companions),
        )?;
        Ok(Surroundings { resources, backups, services, network_policies, budgets, companions })
    }

    /// Reads all that shows how far a restore is.
    pub(crate) async fn observe_restore(
        &self,
        namespace: &str,
        name: &str,
        method: RestoreMethod,
        selector: &str,
        now: Timestamp,
    ) -> Result<Instance, ApiError> {
        let mut replay = Replay::default();
        let mut instance = self.instance(namespace, name, method, selector).await?;
        instance.refusals = self.refusals(namespace, name, &instance).await?;

        if let Some((pod, containers)) = instance.suspect(now) {
            let log = self.logs(namespace, pod, &containers).await;
            instance.diagnosis = diagnose(&log);
            if instance.diagnosis.is_some() {
                replay.read(&log);
            }
        }
        if method.replays_wal() {
            for (pod, containers) in instance.completed() {
                replay.read(&self.logs(namespace, pod, &containers).await);
            }
        }
        instance.replay = replay;
        Ok(instance)
    }

    /// Gets the objects of an instance, and the pods that a label selector finds.
    async fn instance(
        &self,
        namespace: &str,
        name: &str,
        method: RestoreMethod,
        selector: &str,
    ) -> Result<Instance, ApiError> {
        let reference =
            |(group, version, kind): &Kind| named_ref(group, version, kind, namespace, name);
        let references: Vec<_> = method.kinds().iter().map(reference).collect();
        let objects = try_join_all(references.iter().map(|it| self.get(it))).await?;
        Ok(Instance {
            objects: objects.into_iter().flatten().collect(),
            pods: self.list_in(POD, namespace, selector).await?,
            ..Instance::default()
        })
    }

    /// Lists what is left of an instance. Without a recorded method, it may be of any.
    pub(crate) async fn remains_of_scratch(
        &self,
        scratch: Scratch<'_>,
        recorded: Option<RestoreMethod>,
    ) -> Result<Instance, ApiError> {
        let mut remains = Instance::default();
        for method in RestoreMethod::all().filter(|method| recorded.is_none_or(|of| of == *method))
        {
            let found = self
                .instance(scratch.namespace, &scratch.name(), method, &scratch.selector(method))
                .await?;
            remains.objects.extend(found.objects);
            remains.pods.extend(found.pods);
            let claims = self.list_in(CLAIM, scratch.namespace, &scratch.selector(method)).await?;
            remains.claims.extend(claims);
        }
        remains.policies = self.policies_of_scratch(scratch).await?;
        Ok(remains)
    }

    pub(crate) async fn policies_of_scratch(
        &self,
        scratch: Scratch<'_>,
    ) -> Result<Vec<Object>, ApiError> {
        let all = &self.list_in(NETWORK_POLICY, scratch.namespace, "").await?;
        let policies =
            Direction::BOTH.map(|direction| NamespacePolicies { scratch, all }.own(direction));
        Ok(policies.into_iter().flatten().cloned().collect())
    }

    /// Returns the ends of the logs of some containers of a pod. One that cannot be read is left out.
    async fn logs(&self, namespace: &str, pod: &str, containers: &[&str]) -> String {
        let pods: Api<Pod> = Api::namespaced(self.client(), namespace);
        let mut logs = String::new();
        for container in containers {
            let params = LogParams {
                container: Some((*container).to_owned()),
                tail_lines: Some(LOG_LINES),
                limit_bytes: Some(LOG_BYTES),
                ..LogParams::default()
            };
            match with_timeout(pods.logs(pod, &params)).await {
                Ok(log) => logs.push_str(&log),
                Err(error) => {
                    tracing::warn!(namespace, pod, container, %error, "failed to get the log of a scratch Pod");
                }
            }
        }
        logs
    }

    /// Lists why controllers failed to create the instance's pods, if it has none that runs. A
    /// refusal from before the latest pod was created has been overcome.
    async fn refusals(
        &self,
        namespace: &str,
        name: &str,
        instance: &Instance,
    ) -> Result<Vec<(Timestamp, String)>, ApiError> {
        let has_ended = |it: &Object| {
            let phase = it.at(&["status", "phase"]).and_then(Value::as_str);
            matches!(phase, Some("Succeeded" | "Failed"))
        };
        if instance.objects.is_empty() || !instance.pods.iter().all(has_ended) {
            return Ok(Vec::new());
        }
        let events: Api<Event> = Api::namespaced(self.client(), namespace);
        let params = ListParams::default().fields("reason=FailedCreate");
        let events = match with_timeout(events.list(&params)).await {
            // A restore that has started continues without the role.
            Err(error) if error.has_code(403) => Vec::new(),
            events => events?.items,
        };
        let latest_pod = instance.pods.iter().filter_map(created).max();
        let refusal = |event: Event| {
            let since = event.first_timestamp?.0;
            let is_current = event.involved_object.name?.contains(name) && Some(since) > latest_pod;
            Some((since, event.message?)).filter(|_| is_current)
        };
        Ok(events.into_iter().filter_map(refusal).collect())
    }

    /// Lists the policies of every API that may apply to an instance's pods.
    async fn all_network_policies(&self, namespace: &str) -> Result<Vec<Object>, ApiError> {
        let namespaced = NAMESPACED_PLUGIN_POLICIES.into_iter().chain([NETWORK_POLICY]);
        let kinds = namespaced
            .map(|kind| (kind, namespace))
            .chain(CLUSTER_PLUGIN_POLICIES.map(|kind| (kind, "")));
        let lists = kinds.map(|((group, version, kind), namespace)| async move {
            let kind = kind_ref(group, version, kind, namespace);
            match self.list(&kind, "", Consistency::Latest).await {
                // The API server checks permissions first, and so forbids even a kind that it does not have.
                Err(error) if error.has_code(403) && !self.serves(&kind).await? => Ok(Vec::new()),
                listed => listed,
            }
        });
        Ok(try_join_all(lists).await?.into_iter().flatten().collect())
    }

    /// Whether the API server has a kind. Every user may find that out.
    async fn serves(&self, kind: &ObjectRef) -> Result<bool, ApiError> {
        match with_timeout(self.client().list_api_group_resources(&kind.api_version())).await {
            Ok(served) => Ok(served.resources.iter().any(|resource| resource.kind == kind.kind)),
            Err(error) if error.is_not_found() => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Deletes an object of a scratch instance.
    pub(crate) async fn delete_scratch(
        &self,
        scratch: Scratch<'_>,
        object: &Object,
    ) -> Result<(), ApiError> {
        let it = object.reference();
        if let Some(patch) = scratch.patch_before_deletion(object) {
            self.patch(it, &patch).await?;
        }
        let uid = object.uid().unwrap_or_default();
        self.delete(it, uid, None).await
    }
}
