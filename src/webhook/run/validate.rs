//! Validates SanctionedExperiments at admission.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use crate::admit::experiment::{BEING_DELETED, verdict_from_errors, written_experiment};
use crate::admit::obstacles::{Obstacle, obstacles};
use crate::admit::policy_preview::PreviewContext;
use crate::admit::run_verdict::denied_run_warnings;
use crate::admit::{DEFAULT_NAMESPACE, account};
use crate::fault::ReferencedObjects;
use crate::judge::Verdict;
use crate::k8s::Clock;
use crate::k8s::view::ViewSource;
use crate::object::{Object, Unreadable};
use crate::request::Request;
use crate::run::restore::warnings::warnings as drill_warnings;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::target;

/// Time to wait for a target that may have been applied just before. It is shorter than
/// the webhook timeout.
const TARGET_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Returns the verdict on a SanctionedExperiment, or `None` if the request writes none. Objects
/// that its templates refer to may be applied later, so missing ones are only detected when a run
/// starts.
pub async fn verdict(request: &Request, views: &dyn ViewSource, now: &Clock) -> Option<Verdict> {
    let object = written_experiment(request)?;
    // Boxed, so that this rare case does not enlarge the future of every review.
    Some(Box::pin(validate(request, object, views, now)).await)
}

async fn validate(
    request: &Request,
    object: &Object,
    views: &dyn ViewSource,
    now: &Clock,
) -> Verdict {
    if object.is_terminating() {
        return Verdict::passed(request, BEING_DELETED);
    }
    let sanctioned = match CompiledExperiment::compile(object, ReferencedObjects::NONE) {
        Ok(sanctioned) => sanctioned,
        Err(problems) => return verdict_from_errors(request, object, problems),
    };
    if target_changed(request, object)
        && let Some(message) = wait_for_target(&sanctioned, views, now).await
        && sanctioned.spec.database.is_some()
    {
        let missing = Unreadable::new("spec.database", message, "an existing database");
        return verdict_from_errors(request, object, vec![missing]);
    }
    let mut verdict = verdict_from_errors(request, object, Vec::new());
    if request
        .old_object
        .iter()
        .all(|old| old.at(&["spec"]) != object.at(&["spec"]))
    {
        let now = now();
        let view = views.view(now);
        let context = PreviewContext {
            sanctioned: &sanctioned,
            inventory: &view.inventory,
            policies: &view.policies,
            user: &account(DEFAULT_NAMESPACE),
            now,
        };
        let obstacles = obstacles(&sanctioned, &view.inventory);
        verdict
            .warnings
            .extend(obstacles.iter().map(Obstacle::warning));
        let rbac = view.inventory.referenced_objects();
        verdict.warnings.extend(drill_warnings(
            &sanctioned.spec,
            &sanctioned.namespace,
            rbac,
        ));
        verdict
            .warnings
            .extend(denied_run_warnings(request, context));
    }
    verdict
}

/// Whether the request sets or changes the target. An experiment whose database is gone can still
/// be suspended.
fn target_changed(request: &Request, object: &Object) -> bool {
    let target = |it: &Object| ["database", "workload"].map(|key| it.at(&["spec", key]).cloned());
    let before = request.old_object.as_ref().map(target);
    before != Some(target(object))
}

/// Waits for the target, and returns a message if it does not appear.
async fn wait_for_target(
    sanctioned: &CompiledExperiment,
    views: &dyn ViewSource,
    now: &Clock,
) -> Option<String> {
    let started = Instant::now();
    loop {
        let view = views.view(now());
        let namespace = sanctioned.namespace.as_str();
        // Without cluster state, a missing target cannot be detected. No run would start then either.
        if view.inventory.unavailable().is_some() {
            return None;
        }
        let problem = target::find(&sanctioned.spec, namespace, &view.inventory).err()?;
        if started.elapsed() >= TARGET_TIMEOUT {
            return Some(problem);
        }
        sleep(POLL_INTERVAL).await;
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use jiff::Timestamp;
    use serde_json::{Value, json};

    use super::*;
    use crate::admit::view::View;
    use crate::inventory::{Inventory, Origin};
    use crate::judge::Decision;
    use crate::policy::PolicySet;
    use crate::request::User;

    /// Returns a cluster with one database.
    fn view() -> View {
        let database = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
            "metadata": {"name": "main", "namespace": "db"}, "spec": {"pxc": {"size": 3}}});
        let objects = [Object::new(database).unwrap()];
        View {
            inventory: Arc::new(Inventory::from_objects(&objects, Origin::Recorded)),
            policies: Arc::new(PolicySet::default()),
        }
    }

    fn create_request(kind: &str, spec: &Value) -> Request {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind,
            "metadata": {"name": "drill", "namespace": "db"}, "spec": spec});
        Request::create(Object::new(value).unwrap(), User::named("jane"))
    }

    async fn verdict_of(request: &Request) -> Option<Verdict> {
        let clock: Clock = Arc::new(|| Timestamp::UNIX_EPOCH);
        verdict(request, &view(), &clock).await
    }

    #[tokio::test(start_paused = true)]
    async fn invalid_experiment_is_denied() {
        let mut spec = json!({"hypothesis": "it holds", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "ledger"}});
        let allowed = verdict_of(&create_request(KIND, &spec)).await.unwrap();
        assert_eq!(allowed.decision, Decision::Allow);
        spec["schedules"] = json!([{"schedule": "0 0 31 2 *"}]);
        let denied = verdict_of(&create_request(KIND, &spec)).await.unwrap();
        assert_eq!(denied.decision, Decision::Deny);
    }

    #[tokio::test(start_paused = true)]
    async fn missing_database_is_denied_with_its_field() {
        let spec = |name: &str| {
            json!({"hypothesis": "it holds", "native": {"podDelete": {}},
                "database": {"kind": "PerconaXtraDBCluster", "name": name}})
        };
        let existing = verdict_of(&create_request(KIND, &spec("main")))
            .await
            .unwrap();
        assert_eq!(existing.decision, Decision::Allow);
        let mut request = create_request(KIND, &spec("other"));
        let denied = verdict_of(&request).await.unwrap();
        assert_eq!(denied.violations[0].field, "spec.database");
        // An existing experiment can still be updated after its database is gone.
        request.operation = Operation::Update;
        request.old_object.clone_from(&request.object);
        let updated = verdict_of(&request).await.unwrap();
        assert_eq!(updated.decision, Decision::Allow);
    }

    #[tokio::test]
    async fn emergency_stop_is_never_judged() {
        let stop = create_request("EmergencyStop", &json!({"scope": 3}));
        assert!(verdict_of(&stop).await.is_none());
    }
}
