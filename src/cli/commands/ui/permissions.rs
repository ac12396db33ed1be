//! Finds out which actions the user may take, so that pages can hide the others.
//!
//! If a check fails, the action is shown: an outage must not hide the emergency stop, and the API
//! server still decides.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use kube::Client;
use kube::api::PostParams;
use kube::core::Request;
use serde_json::{Value, json};
use tokio::runtime::Handle;
use tokio::time::{Instant, sleep, timeout};

use crate::api::policy::GROUP;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{DynamicClient, with_timeout};
use crate::cluster::k8s::resources::of_kind;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::cluster::k8s::watch::Mirror;
use crate::run::sanctioned::RUN_KIND;

const REVIEWS_PATH: &str = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
/// Age at which a check is repeated.
const MAX_AGE: Duration = Duration::from_mins(1);
/// Interval at which new namespaces and runs are noticed.
const SCAN_INTERVAL: Duration = Duration::from_millis(500);

/// Time for which a page waits for a check.
const PAGE_TIMEOUT: Duration = Duration::from_secs(2);

/// Name, verb and resource of each action that a RoleBinding can allow.
const NAMESPACED_ACTIONS: [[&str; 3]; 3] = [
    ["stop", "patch", "experimentruns"],
    ["run", "create", "experimentruns"],
    ["resume", "patch", "sanctionedexperiments"],
];

pub(super) struct Permissions {
    client: Client,
    /// Result and time of each check, by `ACTION:SCOPE`. The scope is empty for the cluster, a
    /// namespace, or `NAMESPACE/NAME`.
    checks: Mutex<BTreeMap<String, (bool, Instant)>>,
}

impl Permissions {
    pub(super) fn new(client: Client) -> Arc<Self> {
        Arc::new(Self { client, checks: Mutex::default() })
    }

    fn checks(&self) -> MutexGuard<'_, BTreeMap<String, (bool, Instant)>> {
        self.checks.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the allowed actions, as `ACTION:SCOPE`.
    pub(super) fn allowed(&self) -> Vec<String> {
        self.checks()
            .iter()
            .filter(|(_, (allowed, _))| *allowed)
            .map(|(key, _)| key.clone())
            .collect()
    }

    pub(super) async fn check_stops(&self) {
        tokio::join!(
            self.review(["stop-all", "create", "emergencystops"], ""),
            self.review(["release", "delete", "emergencystops"], "")
        );
    }

    /// Keeps checking the actions on the mirrored objects.
    pub(super) async fn run(self: Arc<Self>, mirrors: Vec<Arc<Mirror>>) {
        loop {
            self.check_stops().await;
            let objects: Vec<_> =
                mirrors.iter().filter_map(|mirror| mirror.last_known()).flatten().collect();
            let namespaces: BTreeSet<_> =
                objects.iter().map(|object| &object.reference().namespace).collect();
            for action in NAMESPACED_ACTIONS {
                if self.review(action, "").await {
                    continue;
                }
                for namespace in &namespaces {
                    self.review(action, namespace).await;
                }
            }
            for object in &objects {
                if awaits_approval(object) {
                    self.try_approval(object).await;
                }
            }
            sleep(SCAN_INTERVAL).await;
        }
    }

    /// Whether the user may apply a verb to an object. Blocks if the result is not cached.
    pub(super) fn allows(&self, verb: &str, object: &ObjectRef) -> bool {
        let resources = of_kind(&object.group, &object.kind);
        let Some(resource) = resources.iter().find(|row| row.kind == object.kind) else {
            return false;
        };
        // One check for the cluster spares most users one for each namespace.
        ["", &object.namespace].into_iter().any(|namespace| {
            let check = self.request_review([resource.group, resource.plural, verb], namespace);
            let check = async { timeout(PAGE_TIMEOUT, check).await.unwrap_or(true) };
            let key = format!("{verb} {}.{}:{namespace}", resource.plural, resource.group);
            Handle::current().block_on(self.cached(key, Box::pin(check)))
        })
    }

    async fn review(&self, [action, verb, resource]: [&str; 3], namespace: &str) -> bool {
        let check = self.request_review([GROUP, resource, verb], namespace);
        self.cached(format!("{action}:{namespace}"), Box::pin(check)).await
    }

    async fn request_review(&self, [group, resource, verb]: [&str; 3], namespace: &str) -> bool {
        let attributes =
            json!({"group": group, "resource": resource, "verb": verb, "namespace": namespace});
        let body = json!({"spec": {"resourceAttributes": attributes}}).to_string();
        let Ok(request) =
            Request::new(REVIEWS_PATH).create(&PostParams::default(), body.into_bytes())
        else {
            return true;
        };
        let review = with_timeout(self.client.request::<Value>(request)).await;
        !review.is_ok_and(|review| review["status"]["allowed"] == false)
    }

    /// Approves a run in a dry run, because policies and its requester matter in addition to RBAC.
    async fn try_approval(&self, run: &Object) {
        let client = DynamicClient::new(self.client.clone());
        let run = run.reference();
        let check = async {
            let patch = json!({"spec": {"approvedBy": "dry run"}});
            let result = client.dry_run_patch(run, &patch).await;
            !result.is_err_and(|error| error.is_permanent())
        };
        self.cached(format!("approve:{}/{}", run.namespace, run.name), Box::pin(check)).await;
    }

    async fn cached(&self, key: String, check: impl Future<Output = bool>) -> bool {
        let last = self.checks().get(&key).copied();
        if let Some((allowed, _)) = last.filter(|(_, at)| at.elapsed() < MAX_AGE) {
            return allowed;
        }
        let allowed = check.await;
        self.checks().insert(key, (allowed, Instant::now()));
        allowed
    }
}

fn awaits_approval(object: &Object) -> bool {
    // Closed runs are too numerous to parse on every scan.
    object.is(GROUP, RUN_KIND)
        && object.value()["status"]["phase"] != "Closed"
        && StoredRun::read(object.clone()).is_ok_and(|run| run.awaits_approval())
}
