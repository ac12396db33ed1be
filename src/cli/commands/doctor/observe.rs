//! Sends the requests of `doctor`: gets, lists, dry runs and SubjectAccessReviews.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use k8s_openapi::api::admissionregistration::v1::{
    ValidatingWebhook, ValidatingWebhookConfiguration,
};
use k8s_openapi::api::authorization::v1::{
    ResourceAttributes, SubjectAccessReview, SubjectAccessReviewSpec,
};
use k8s_openapi::api::core::v1::{ConfigMap, Event, Pod};
use kube::api::{ApiResource, DynamicObject, ListParams, PostParams};
use kube::{Api, Client};
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::access::{self, Access};
use super::observation::{DryRun, Observation, StopDryRuns, Webhook};
use super::{confinement, lost_guards, ports, rollback, stops};
use crate::admit::ping;
use crate::admit::ping::DRY_RUN_NAME;
use crate::api::policy::{BlastRadiusPolicy, GROUP, VERSION};
use crate::api::stop::EmergencyStop;
use crate::base::request::User;
use crate::base::yaml;
use crate::chaos::Accounts;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::live_runs::whoami;
use crate::cli::inputs::webhook_state::{deleted_resources, policy_ping, stop_ping};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref, named_ref};
use crate::cluster::k8s::request_timeout::{self, describe_timeout};
use crate::cluster::k8s::watch::{ListedKind, ServedKind};
use crate::cluster::tls::cert_info::CertInfo;
use crate::cluster::tls::parse_certificates;
use crate::model::inventory::ClusterCache;
use crate::server::manifests::{NAME, NAMESPACE, PODS_GUARD_NAME, data_guard};
use crate::server::process::webhook_configurations::LIFTED;

/// An installation needs a few hundred reviews. They are cheap, because the API server stores nothing for them.
const MAX_CONCURRENT_REVIEWS: usize = 32;

/// Reads the cluster. Fails only if the API server does not respond at all.
pub(super) fn observe(
    live: &LiveClusterArgs,
    namespace: Option<&str>,
) -> anyhow::Result<Observation> {
    let (served, cluster) = list_cluster(live)?;
    // Requests that need no other's result are sent together, because a slow API server delays each.
    live.with_client(async |client| {
        let dynamic = DynamicClient::new(client.clone());
        let kind = kind_ref(GROUP, VERSION, "SanctionedExperiment", "");
        let (webhooks, deletion_webhooks, data_webhooks, experiments, ports) = tokio::join!(
            read_webhooks(&client, NAME),
            read_webhooks(&client, PODS_GUARD_NAME),
            read_webhooks(&client, data_guard::NAME),
            Box::pin(dynamic.list(&kind, "", Consistency::Cached)),
            Box::pin(ports::ask(&dynamic)),
        );
        let of_service = webhooks.iter().flatten().find_map(|it| it.namespace.as_deref());
        let namespace = namespace.or(of_service).unwrap_or(NAMESPACE).to_owned();
        let needed = access::needed(&served, experiments.as_deref().unwrap_or_default());
        let deployment = named_ref("apps", "v1", "Deployment", &namespace, NAME);
        let now = Timestamp::now();
        let (
            dry_runs,
            of_account,
            granted,
            deployment,
            config,
            unrecognized,
            stored,
            interventions,
        ) = tokio::join!(
            Box::pin(ping_webhooks(&client)),
            Box::pin(dry_runs_as_account(live, &dynamic, &namespace)),
            review_all(&client, &namespace, needed),
            Box::pin(dynamic.list_one(&deployment)),
            read_config(&client, &namespace),
            list_unrecognized(&client),
            Box::pin(rollback::list(&client)),
            Box::pin(lost_guards::recent_interventions(&dynamic, now)),
        );
        let [policy_dry_run, data_dry_run, eviction_dry_run] = dry_runs;
        Observation {
            deployment: deployment.ok().flatten(),
            now,
            deletion_webhooks,
            data_webhooks,
            policy_dry_run,
            data_dry_run,
            eviction_dry_run,
            accounts: config.as_ref().map(accounts).unwrap_or_default(),
            ports,
            unrecognized,
            experiments: experiments.map_err(|error| error.to_string()),
            granted,
            is_confined: of_account.0,
            stop_dry_runs: of_account.1,
            stored,
            interventions,
            namespace,
            served,
            cluster,
            webhooks,
        }
    })
}

fn list_cluster(live: &LiveClusterArgs) -> anyhow::Result<(Vec<ServedKind>, ClusterCache)> {
    let mut served = Vec::new();
    let mut cluster = ClusterCache::default();
    for ListedKind { served: kind, objects } in live.lists(|_| true, ClusterCache::put)? {
        match objects {
            Ok(list) => {
                cluster.replace_kind(&kind.group, &kind.kind, list);
            }
            Err(error) => cluster.set_list_error(&kind.group, &kind.kind, Some(error)),
        }
        served.push(kind);
    }
    cluster.set_served_groups(|group| served.iter().any(|kind| kind.group == group));
    Ok((served, cluster))
}

/// Returns the dry runs that reach the webhooks for policies, for data and for evictions.
async fn ping_webhooks(client: &Client) -> [DryRun; 3] {
    tokio::join!(ping_webhook(client), create_stop(client, ping::OF_DATA_GUARD), evict_pod(client))
        .into()
}

/// Finds out whether firebreak's ServiceAccount is confined, and whether it can stop chaos.
async fn dry_runs_as_account(
    live: &LiveClusterArgs,
    client: &DynamicClient,
    namespace: &str,
) -> (Result<bool, String>, Result<StopDryRuns, String>) {
    let account = Box::pin(impersonate(live, namespace)).await;
    let is_confined = async { confinement::is_confined(&account.clone()?, namespace).await };
    tokio::join!(Box::pin(is_confined), Box::pin(stops::dry_runs(client, account.clone())))
}

/// Returns a client that acts as firebreak's ServiceAccount.
async fn impersonate(live: &LiveClusterArgs, namespace: &str) -> Result<Client, String> {
    let mut impersonated = live.clone();
    impersonated.read_as = Some(User::service_account(namespace, NAME).name);
    impersonated.read_as_group.clear();
    let client = impersonated.client().await.map_err(|error| format!("{error:#}"))?;
    let user = whoami(client.clone()).await;
    user.map_err(|error| error.root_cause().to_string())?;
    Ok(client)
}

pub(super) async fn send<T>(request: impl Future<Output = kube::Result<T>>) -> Result<T, String> {
    let limit = request_timeout::or(request_timeout::DEFAULT);
    match timeout(limit, Box::pin(request)).await {
        Ok(Ok(response)) => Ok(response),
        Ok(Err(kube::Error::Api(status))) => Err(status.message.clone()),
        Ok(Err(error)) => Err(error.to_string()),
        Err(_) => Err(format!("request {}", describe_timeout(limit))),
    }
}

async fn read_webhooks(client: &Client, name: &str) -> Result<Vec<Webhook>, String> {
    let api: Api<ValidatingWebhookConfiguration> = Api::all(client.clone());
    let webhooks = send(api.get_opt(name)).await?.and_then(|it| it.webhooks);
    Ok(webhooks.into_iter().flatten().map(summarize).collect())
}

fn summarize(webhook: ValidatingWebhook) -> Webhook {
    let deleted_resources = deleted_resources(&webhook);
    let bundle = webhook.client_config.ca_bundle.unwrap_or_default();
    let certificates = parse_certificates(&bundle.0).unwrap_or_default();
    let certificates = certificates.iter().filter_map(|it| CertInfo::from_der(it).ok());
    Webhook {
        deleted_resources,
        is_lifted: webhook
            .match_conditions
            .iter()
            .flatten()
            .any(|condition| condition.name == LIFTED),
        name: webhook.name,
        fails_closed: webhook.failure_policy.as_deref() != Some("Ignore"),
        namespace: webhook.client_config.service.map(|it| it.namespace),
        ca_expiry: certificates.map(|it| it.until).max(),
    }
}

pub(super) fn dry_run() -> PostParams {
    PostParams { dry_run: true, ..PostParams::default() }
}

/// Creates a policy, whose webhook fails closed and so says why a call fails. On-call may create only a stop.
async fn ping_webhook(client: &Client) -> DryRun {
    let of_policy =
        create(client, &ApiResource::erase::<BlastRadiusPolicy>(&()), policy_ping()).await;
    if !matches!(of_policy, DryRun::NotSent(_)) {
        return of_policy;
    }
    let of_stop = create_stop(client, "true").await;
    if matches!(of_stop, DryRun::NotSent(_)) { of_policy } else { of_stop }
}

async fn create_stop(client: &Client, label: &str) -> DryRun {
    create(client, &ApiResource::erase::<EmergencyStop>(&()), stop_ping(label)).await
}

async fn create(client: &Client, resource: &ApiResource, object: Value) -> DryRun {
    let api: Api<DynamicObject> = Api::all_with(client.clone(), resource);
    DryRun::classify(match serde_json::from_value(object) {
        Ok(object) => send(api.create(&dry_run(), &object)).await.err(),
        Err(error) => Some(error.to_string()),
    })
}

/// Dry-runs the eviction of a pod that does not exist. Admission comes before the lookup of the pod.
async fn evict_pod(client: &Client) -> DryRun {
    let metadata = json!({"name": DRY_RUN_NAME, "annotations": {ping::ANNOTATION: "true"}});
    let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": metadata});
    let pods = Api::<Pod>::default_namespaced(client.clone());
    let params = dry_run();
    let request =
        pods.create_subresource::<Value, Value>("eviction", DRY_RUN_NAME, &params, &eviction);
    DryRun::classify(send(request).await.err())
}

async fn read_config(client: &Client, namespace: &str) -> Option<Value> {
    let api: Api<ConfigMap> = Api::namespaced(client.clone(), namespace);
    let text = send(api.get(NAME)).await.ok()?.data?.remove("config.yaml")?;
    Some(yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).pop()?.ok()?.value)
}

fn accounts(config: &Value) -> Accounts {
    let names =
        |key: &str| serde_json::from_value(config["accounts"][key].clone()).unwrap_or_default();
    Accounts { tools: names("tools"), operators: names("operators") }
}

async fn list_unrecognized(client: &Client) -> Result<Vec<String>, String> {
    let api: Api<Event> = Api::all(client.clone());
    let params = ListParams::default().fields("reason=ControllerNotRecognized");
    let events = send(api.list(&params)).await?.items;
    let messages: BTreeSet<String> = events.into_iter().filter_map(|it| it.message).collect();
    Ok(messages.into_iter().collect())
}

/// Checks permissions of firebreak's ServiceAccount. Fails at the first review that fails.
async fn review_all(
    client: &Client,
    namespace: &str,
    needed: BTreeSet<Access>,
) -> Result<BTreeMap<Access, bool>, String> {
    let user = User::service_account(namespace, NAME);
    let mut waiting = needed.into_iter();
    let mut running = JoinSet::new();
    let mut granted = BTreeMap::new();
    loop {
        for access in waiting.by_ref().take(MAX_CONCURRENT_REVIEWS - running.len()) {
            running.spawn(review(client.clone(), user.clone(), access));
        }
        let Some(finished) = running.join_next().await else {
            return Ok(granted);
        };
        let (access, allowed) = finished.map_err(|error| error.to_string())??;
        granted.insert(access, allowed);
    }
}

async fn review(client: Client, user: User, access: Access) -> Result<(Access, bool), String> {
    let mut parts = access.resource.split('/').map(str::to_owned);
    let attributes = ResourceAttributes {
        verb: Some(access.verb.clone()),
        group: Some(access.group.clone()),
        resource: parts.next(),
        subresource: parts.next(),
        namespace: Some(access.namespace.clone()),
        name: Some(access.name.clone()),
        ..ResourceAttributes::default()
    };
    let review = SubjectAccessReview {
        spec: SubjectAccessReviewSpec {
            user: Some(user.name),
            groups: Some(user.groups),
            resource_attributes: Some(attributes),
            ..SubjectAccessReviewSpec::default()
        },
        ..SubjectAccessReview::default()
    };
    let api: Api<SubjectAccessReview> = Api::all(client);
    let status = send(api.create(&PostParams::default(), &review)).await?.status;
    Ok((access, status.is_some_and(|it| it.allowed)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_of_rbac_and_other_webhooks_say_nothing_about_firebreak() {
        for error in [
            r#"admission webhook "validate.kyverno.svc" denied the request: no"#,
            r#"Internal error occurred: failed calling webhook "validate.kyverno.svc": EOF"#,
            r#"User "a" cannot create resource "blastradiuspolicies" in API group "firebreak.dev""#,
        ] {
            assert_eq!(DryRun::classify(Some(error.to_owned())), DryRun::NotSent(error.to_owned()));
        }
        let older = r#"admission webhook "write.policy.firebreak.dev" denied the request: invalid"#;
        assert_eq!(DryRun::classify(Some(older.to_owned())), DryRun::DeniedByEarlierRelease);
    }
}
