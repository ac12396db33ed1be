//! Whether a SanctionedExperiment that somebody writes can be used as it is written.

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

/// How long a database is waited for that may have been applied a moment before. The API server waits for longer.
const PATIENCE: Duration = Duration::from_secs(2);
const LOOK: Duration = Duration::from_millis(100);
/// Why one passes that is on its way out.
const LEAVING: &str = "it is being deleted";

/// The verdict on a SanctionedExperiment; `None` where a request writes none. What templates refer to may be
/// applied after it, so that what is missing there is found when a run begins.
pub async fn verdict(request: &Request, (outlook, now): (&dyn Outlook, &Clock)) -> Option<Verdict> {
    let written = written(request)?;
    // Few reviews are of one, and none of the others is to carry around the room that this takes.
    Some(Box::pin(compiled(request, written, (outlook, now))).await)
}

/// The same, whatever is in the cluster: what it is aimed at may be applied beside it.
#[must_use]
pub fn in_itself(request: &Request) -> Option<Verdict> {
    let written = written(request)?;
    if written.is_leaving() {
        return Some(Verdict::passed(request, LEAVING));
    }
    let wrong = Sanctioned::compile(written, Surroundings::NONE).err();
    Some(held(request, written, wrong.unwrap_or_default()))
}

/// The SanctionedExperiment that a request writes.
fn written(request: &Request) -> Option<&Object> {
    let writes = match request.operation {
        Operation::Create | Operation::Update => request.subresource.is_empty(),
        Operation::Delete | Operation::Connect => false,
    };
    let written = request.object.as_ref().filter(|_| writes);
    written.filter(|it| it.is(GROUP, KIND))
}

/// The verdict on one of which this is wrong.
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

/// Whether it is aimed at another database than before. One that is gone keeps nobody from suspending what was
/// aimed at it.
fn is_aimed_anew(request: &Request, written: &Object) -> bool {
    let aim = |it: &Object| it.value().pointer("/spec/database").cloned();
    let before = request.old_object.as_ref().map(aim);
    before != Some(aim(written))
}

/// The database that it is aimed at, where there is none of that name.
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
    // Who cannot see the cluster cannot tell that something is not in it; a run would not begin then.
    if spec.database.is_none() || inventory.unavailable().is_some() {
        return None;
    }
    let why = run_target::find(spec, place, inventory).err()?;
    let accepted = "a database that is in the cluster";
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

    /// A cluster with one database.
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
        // What was aimed at it before it was gone can still be changed.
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
