//! Validates SanctionedExperiments at admission.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use crate::fault::Surroundings;
use crate::inventory::Inventory;
use crate::judge::{self, Verdict};
use crate::k8s::view::Outlook;
use crate::k8s::{Clock, run_target};
use crate::object::{Object, Unreadable};
use crate::policy::PolicyError;
use crate::policy::spec::GROUP;
use crate::request::{Operation, Request};
use crate::run::sanctioned::{KIND, Sanctioned};
use crate::run::spec::sanctioned::SanctionedExperimentSpec;

/// Time to wait for a target database that may have been applied just before. It is shorter than
/// the webhook timeout.
const PATIENCE: Duration = Duration::from_secs(2);
const LOOK: Duration = Duration::from_millis(100);
/// Reason for passing an experiment that is being deleted.
const LEAVING: &str = "the object is being deleted";

/// Returns the verdict on a SanctionedExperiment, or `None` if the request writes none. Objects
/// that its templates refer to may be applied later, so missing ones are only detected when a run
/// starts.
pub async fn verdict(request: &Request, (outlook, now): (&dyn Outlook, &Clock)) -> Option<Verdict> {
    let written = written(request)?;
    // Boxed, so that this rare case does not enlarge the future of every review.
    Some(Box::pin(compiled(request, written, (outlook, now))).await)
}

/// Validates a SanctionedExperiment without cluster state, since its target may be applied along
/// with it.
#[must_use]
pub fn in_itself(request: &Request) -> Option<Verdict> {
    let written = written(request)?;
    if written.is_leaving() {
        return Some(Verdict::passed(request, LEAVING));
    }
    let wrong = Sanctioned::compile(written, Surroundings::NONE).err();
    Some(held(request, written, wrong.unwrap_or_default()))
}

/// Returns the SanctionedExperiment that a request creates or updates.
fn written(request: &Request) -> Option<&Object> {
    let writes = match request.operation {
        Operation::Create | Operation::Update => request.subresource.is_empty(),
        Operation::Delete | Operation::Connect => false,
    };
    let written = request.object.as_ref().filter(|_| writes);
    written.filter(|it| it.is(GROUP, KIND))
}

/// Returns the verdict for these validation errors.
fn held(request: &Request, written: &Object, wrong: Vec<Unreadable>) -> Verdict {
    let errors = wrong.into_iter().map(|problem| PolicyError {
        object: written.reference().clone(),
        problem,
    });
    judge::compiled(request, errors.collect())
}

async fn compiled(
    request: &Request,
    written: &Object,
    (outlook, now): (&dyn Outlook, &Clock),
) -> Verdict {
    if written.is_leaving() {
        return Verdict::passed(request, LEAVING);
    }
    let wrong = match Sanctioned::compile(written, Surroundings::NONE) {
        Err(wrong) => wrong,
        Ok(sanctioned) if is_aimed_anew(request, written) => {
            let missing = missing(&sanctioned, (outlook, now)).await;
            missing.into_iter().collect()
        }
        Ok(_) => Vec::new(),
    };
    held(request, written, wrong)
}

/// Whether the request sets or changes the target database. An experiment whose database is gone
/// can still be suspended.
fn is_aimed_anew(request: &Request, written: &Object) -> bool {
    let aim = |it: &Object| it.value().pointer("/spec/database").cloned();
    let before = request.old_object.as_ref().map(aim);
    before != Some(aim(written))
}

/// Waits for the target database, and returns an error if it does not appear.
async fn missing(
    sanctioned: &Sanctioned,
    (outlook, now): (&dyn Outlook, &Clock),
) -> Option<Unreadable> {
    let begun = Instant::now();
    loop {
        let view = outlook.view(now());
        let place = sanctioned.namespace.as_str();
        let problem = unknown(&sanctioned.spec, place, &view.inventory)?;
        if begun.elapsed() >= PATIENCE {
            return Some(problem);
        }
        sleep(LOOK).await;
    }
}

fn unknown(
    spec: &SanctionedExperimentSpec,
    place: &str,
    inventory: &Inventory,
) -> Option<Unreadable> {
    // Without cluster state, a missing database cannot be detected. No run would start then either.
    if spec.database.is_none() || inventory.unavailable().is_some() {
        return None;
    }
    let why = run_target::find(spec, place, inventory).err()?;
    let accepted = "an existing database";
    Some(Unreadable::new("spec.database", why, accepted))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use jiff::Timestamp;
    use serde_json::{Value, json};

    use super::*;
    use crate::inventory::Origin;
    use crate::judge::Decision;
    use crate::k8s::view::View;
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

    fn written(kind: &str, spec: &Value) -> Request {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind,
            "metadata": {"name": "drill", "namespace": "db"}, "spec": spec});
        Request::create(Object::new(value).unwrap(), User::named("jane"))
    }

    async fn judged(request: &Request) -> Option<Verdict> {
        let clock: Clock = Arc::new(|| Timestamp::UNIX_EPOCH);
        verdict(request, (&view(), &clock)).await
    }

    #[tokio::test]
    async fn what_cannot_be_run_is_refused_when_it_is_applied() {
        let mut spec = json!({"hypothesis": "it holds", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "ledger"}});
        let allowed = judged(&written(KIND, &spec)).await.unwrap();
        assert_eq!(allowed.decision, Decision::Allow);
        spec["schedules"] = json!([{"schedule": "0 0 31 2 *"}]);
        let denied = judged(&written(KIND, &spec)).await.unwrap();
        assert_eq!(denied.decision, Decision::Deny);
    }

    #[tokio::test(start_paused = true)]
    async fn a_database_that_is_not_there_is_refused_with_its_field() {
        let spec = |name: &str| {
            json!({"hypothesis": "it holds", "native": {"podDelete": {}},
                "database": {"kind": "PerconaXtraDBCluster", "name": name}})
        };
        let there = judged(&written(KIND, &spec("main"))).await.unwrap();
        assert_eq!(there.decision, Decision::Allow);
        let mut request = written(KIND, &spec("other"));
        let denied = judged(&request).await.unwrap();
        assert_eq!(denied.violations[0].field, "spec.database");
        // An existing experiment can still be updated after its database is gone.
        request.operation = Operation::Update;
        request.old_object.clone_from(&request.object);
        let kept = judged(&request).await.unwrap();
        assert_eq!(kept.decision, Decision::Allow);
    }

    #[tokio::test]
    async fn what_stops_is_never_judged() {
        let stop = written("EmergencyStop", &json!({"scope": 3}));
        assert!(judged(&stop).await.is_none());
    }
}
