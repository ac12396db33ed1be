//! Parses an object, trusting its claims about its origin only as far as the sender is trusted. Any
//! user can set an owner reference or a workflow label, so they count only when a controller writes
//! them.

use std::borrow::Cow;

use serde_json::json;

use super::{Court, Occasion, undeclared};
use crate::fault::{self, Action, Experiment, Lifetime, Note, Surroundings, Unreadable};
use crate::inventory::Inventory;
use crate::object::Object;

/// Parses the faults that an object injects. Chaos Mesh creates workflow steps without a duration,
/// because they are ended by the deadlines that the workflow was judged with.
pub(super) fn read(court: Court<'_>, object: &Object) -> Result<Option<Experiment>, Unreadable> {
    let Some(mut experiment) = labelled(court, object, court.inventory.surroundings())? else {
        let changed = court.request.old_object.is_some();
        return if changed {
            fault::read_opened(object)
        } else {
            Ok(None)
        };
    };
    // A Schedule step specifies the duration of its own runs.
    let ends_with_it = court.is_by_tool() && object.reference().kind != "Schedule";
    let workflow = ends_with_it.then(|| workflow(object, court.inventory));
    if let Some(workflow) = workflow.flatten() {
        for fault in &mut experiment.faults {
            if fault.lifetime == Lifetime::Forever {
                fault.lifetime = longest(workflow, fault.action);
            }
        }
    }
    Ok(Some(experiment))
}

/// Returns true if a request is not declared as chaos, and the remaining data of an unavailable
/// inventory shows no evidence of chaos.
pub(super) fn lacks_evidence(court: Court<'_>, occasion: &Occasion<'_>) -> bool {
    let (read, object) = match *occasion {
        Occasion::Injection(object) if !fault::is_of_a_tool(object) => {
            (labelled(court, object, &Surroundings::worst()), object)
        }
        Occasion::Change { old, new } => (fault::read_change(old, new), new),
        Occasion::Removal(object) => (fault::read_removal(object, None), object),
        Occasion::Injection(_) | Occasion::Pass(_) | Occasion::Rule(_) | Occasion::Forged(_) => {
            return false;
        }
    };
    let before = |old: &Object| labelled(court, old, &Surroundings::worst()).ok().flatten();
    let is_ordinary = |it: Experiment| {
        court.continues_existing(&it, object, before).is_some()
            || !it.declared && undeclared::evidence(it, court.inventory).is_none()
    };
    read.is_ok_and(|it| it.is_none_or(is_ordinary))
}

/// Copies the chaos label of a CronJob to its Job, since Kubernetes does not propagate it.
pub(super) fn with_inherited_label<'o>(
    object: &'o Object,
    inventory: &Inventory,
) -> Cow<'o, Object> {
    let namespace = &object.reference().namespace;
    let is_of_chaos =
        |(kind, name)| kind == "CronJob" && inventory.is_chaos_cron_job(namespace, name);
    if !object.controller().is_some_and(is_of_chaos) || fault::is_labelled_as_chaos(object) {
        return Cow::Borrowed(object);
    }
    let mut value = object.value().clone();
    value["metadata"]["labels"] = json!({fault::PROGRAM_LABELS[0]: "inherited"});
    Object::new(value).map_or(Cow::Borrowed(object), |it| {
        Cow::Owned(it.in_namespace(namespace))
    })
}

/// Parses an object, honouring its `chaosUID` label only if the sender is trusted. The label names
/// a Litmus ChaosEngine, which was judged together with everything it creates.
fn labelled(
    court: Court<'_>,
    object: &Object,
    around: &Surroundings,
) -> Result<Option<Experiment>, Unreadable> {
    let user = &court.request.user.name;
    let disowned = || fault::disowned(object, user, around);
    let Some(bare) = (!court.is_by_controller()).then(disowned).flatten() else {
        return owned(court, object, around);
    };
    let mut read = owned(court, &bare, around)?;
    if let Some(experiment) = &mut read {
        experiment.notes.push(Note {
            field: "metadata.labels.chaosUID".to_owned(),
            message: format!(
                "the label is ignored because {user} is not the chaosServiceAccount of a ChaosEngine with that UID"
            ),
        });
    }
    Ok(read)
}

/// Parses an object, honouring its owner reference only if a controller sent the request. An owner
/// vouches for the containers of its own workloads.
fn owned(
    court: Court<'_>,
    object: &Object,
    around: &Surroundings,
) -> Result<Option<Experiment>, Unreadable> {
    // A Job from `kubectl create job --from` names its CronJob as the owner, and a CronJob vouches
    // for nothing anyway.
    let is_run = |kind: &str| kind == "CronJob" && object.is("batch", "Job");
    let is_doubtful = |owner: &(&str, &str)| {
        fault::is_workload(object) && !is_run(owner.0) && !court.is_by_controller()
    };
    let Some((kind, name)) = object.controller().filter(is_doubtful) else {
        return fault::read(object, around);
    };
    let Some(mut experiment) = fault::read(&object.clone().without_owners(), around)? else {
        return Ok(None);
    };
    let believed = fault::read(object, around).ok().flatten();
    if believed.is_none_or(|it| it.faults != experiment.faults) {
        let user = &court.request.user.name;
        experiment.notes.push(Note {
            field: "metadata.ownerReferences".to_owned(),
            message: format!(
                "the owner {kind} {name} is ignored because {user} is not a recognized \
                 controller; if it is an operator, add it to the setting accounts.operators"
            ),
        });
    }
    Ok(Some(experiment))
}

/// Returns the live workflow that the object claims to be a step of.
fn workflow<'i>(object: &Object, inventory: &'i Inventory) -> Option<&'i Experiment> {
    let mut live = inventory.active().iter().map(|it| &*it.experiment);
    live.find(|it| it.object.kind == "Workflow" && fault::is_step_of(object, &it.object))
}

/// Returns the longest lifetime of an action in any step of a workflow.
fn longest(workflow: &Experiment, action: Action) -> Lifetime {
    let same = workflow.faults.iter().filter(|it| it.action == action);
    let ends = same.map(|it| match it.lifetime {
        Lifetime::For(end) => Some(end),
        Lifetime::Instant | Lifetime::Forever | Lifetime::Never => None,
    });
    let ends: Option<Vec<_>> = ends.collect();
    let latest = ends.and_then(|ends| ends.into_iter().max());
    latest.map_or(Lifetime::Forever, Lifetime::For)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::fault::Accounts;
    use crate::inventory::{Inventory, Origin, live};
    use crate::judge::{Decision, Verdict, judge};
    use crate::object::Object;
    use crate::policy::PolicySet;
    use crate::request::{Request, User};

    const CONTROLLER: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    /// Builds an inventory with one pod and a workflow that fails it until `deadline`. If `kills`
    /// is set, the workflow also kills the pod every hour.
    fn world(deadline: Option<&str>, kills: bool) -> Inventory {
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "pg", "namespace": "db", "labels": {"app": "pg"}},
            "spec": {"containers": [{"name": "db"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
        let mut all = json!({"name": "all", "templateType": "Parallel", "children": ["a"]});
        if let Some(deadline) = deadline {
            all["deadline"] = json!(deadline);
        }
        let mut templates =
            vec![json!({"name": "a", "templateType": "PodChaos", "podChaos": failure()})];
        if kills {
            all["children"] = json!(["a", "b"]);
            templates.push(json!({"name": "b", "templateType": "Schedule", "schedule": {"schedule": "@every 1h",
                "concurrencyPolicy": "Forbid", "type": "PodChaos", "podChaos": kill()}}));
        }
        templates.push(all);
        let workflow = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
            "metadata": {"name": "drill", "namespace": "db"},
            "spec": {"entry": "all", "templates": templates}});
        let objects = [object(pod), object(workflow)];
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        let live = live(&objects, &inventory);
        inventory.with_live(live)
    }

    fn failure() -> Value {
        json!({"action": "pod-failure", "mode": "one", "selector": {"labelSelectors": {"app": "pg"}}})
    }

    fn kill() -> Value {
        json!({"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"app": "pg"}}})
    }

    /// Returns the violation reasons for a workflow step that `user` creates.
    fn said(user: &str, deadline: Option<&str>) -> Vec<String> {
        told((user, step()), &world(deadline, false))
    }

    fn step() -> Value {
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "a-djgcv-5lzrf", "namespace": "db",
                "labels": {"chaos-mesh.org/workflow": "drill"}},
            "spec": failure()})
    }

    fn told((user, made): (&str, Value), world: &Inventory) -> Vec<String> {
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "short"}, "spec": {"limits": {"maxDuration": "10m", "maxConcurrent": 1}}});
        let policies = PolicySet::compile(&[object(policy)]).unwrap();
        let request = Request::create(object(made), User::named(user));
        let now = "2026-11-21T10:00:00Z".parse().unwrap();
        let verdict = judge(world, &policies, &request, now);
        let words = verdict.violations.iter().map(|it| it.word().to_owned());
        words.collect()
    }

    #[test]
    fn a_step_ends_with_its_workflow() {
        assert_eq!(said(CONTROLLER, Some("5m")), Vec::<String>::new());
        assert_eq!(said(CONTROLLER, Some("20m")), ["DurationExceeded"]);
        assert_eq!(said(CONTROLLER, None), ["DurationMissing"]);
    }

    #[test]
    fn who_only_says_that_it_is_a_step_does_not() {
        let said = said("jane", Some("5m"));
        assert!(said.contains(&"DurationMissing".to_owned()), "{said:?}");
    }

    #[test]
    fn a_schedule_beside_it_changes_nothing_and_its_runs_are_no_other_experiment() {
        let world = world(Some("5m"), true);
        assert_eq!(told((CONTROLLER, step()), &world), Vec::<String>::new());
        let run = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "b-x7f2p-9qwer", "namespace": "db", "labels": {"managed-by": "b-x7f2p"},
                "ownerReferences": [{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
                    "name": "b-x7f2p", "controller": true}]},
            "spec": kill()});
        assert_eq!(
            told((CONTROLLER, run.clone()), &world),
            Vec::<String>::new()
        );
        assert!(!told(("jane", run), &world).is_empty());
    }

    #[test]
    fn an_engine_answers_for_what_its_own_account_writes() {
        let engine = json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "metadata": {"name": "cut", "namespace": "db", "uid": "u1"},
            "spec": {"chaosServiceAccount": "cutter", "experiments": [{"name": "pod-network-partition"}],
                "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"}}});
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "pg", "namespace": "db", "labels": {"app": "pg"}},
            "spec": {"containers": [{"name": "db"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
        let world = Inventory::from_objects(&[engine, pod].map(object), Origin::Recorded);
        let labels = json!({"chaosUID": "u1", "app.kubernetes.io/part-of": "litmus"});
        let metadata = json!({"name": "x", "namespace": "db", "labels": labels});
        let program = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": {"restartPolicy": "Never", "containers": [{"name": "x", "image": "litmuschaos/go-runner:3.1.0",
                "env": [{"name": "TARGETS", "value": "pod:db:[pg]"}]}]}});
        let policy = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata,
            "spec": {"podSelector": {"matchLabels": {"app": "pg"}}}});
        for made in [program, policy] {
            let own = told(("system:serviceaccount:db:cutter", made.clone()), &world);
            assert_eq!(own, Vec::<String>::new(), "{made}");
            let of_others = told(("jane", made.clone()), &world);
            assert!(!of_others.is_empty(), "{made}");
        }
    }

    /// Judges a pod created by `user` that mounts a database's PVC and names an operator's resource
    /// as its owner.
    fn mounted(user: &str) -> Verdict {
        let owner = json!({"apiVersion": "example.com/v1", "kind": "Widget", "name": "w", "controller": true});
        mounts(user, |spec| {
            json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "x", "namespace": "db", "ownerReferences": [owner]}, "spec": spec})
        })
    }

    /// Judges an object created by `user` whose pods mount a database's PVC.
    fn mounts(user: &str, made: impl FnOnce(Value) -> Value) -> Verdict {
        let labels = json!({"app": "postgresql"});
        let volumes = json!([{"name": "v", "persistentVolumeClaim": {"claimName": "data-pg-0"}}]);
        let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "pg", "namespace": "db", "labels": labels},
            "spec": {"replicas": 1, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
                "template": {"metadata": {"labels": labels}}}});
        let member = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "pg-0", "namespace": "db", "labels": labels, "ownerReferences":
                [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}]},
            "spec": {"containers": [{"name": "db"}], "volumes": volumes},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
        let spec = json!({"restartPolicy": "Never", "volumes": volumes, "containers":
            [{"name": "a", "image": "a", "volumeMounts": [{"name": "v", "mountPath": "/v"}]}]});
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "short"}, "spec": {"limits": {"maxDuration": "10m"}}});
        let accounts = Accounts {
            operators: vec!["widget-*".to_owned()],
            ..Accounts::default()
        };
        let policies = PolicySet::compile(&[object(policy)]).unwrap();
        let world = Inventory::from_objects(&[set, member].map(object), Origin::Recorded);
        let request = Request::create(object(made(spec)), User::named(user));
        let now = "2026-11-21T10:00:00Z".parse().unwrap();
        judge(&world, &policies.with_accounts(accounts), &request, now)
    }

    #[test]
    fn an_owner_counts_where_a_controller_writes_it_or_nobody_asks() {
        for user in [
            "",
            "system:serviceaccount:kube-system:replicaset-controller",
            "system:serviceaccount:widgets:widget-operator",
        ] {
            assert_eq!(mounted(user).decision, Decision::Allow, "{user}");
        }
        for user in ["jane", "system:serviceaccount:widgets:default"] {
            let denied = mounted(user);
            assert_eq!(denied.decision, Decision::Deny, "{user}");
            let mut told = denied.warnings.iter();
            assert!(told.any(|it| it.contains("accounts.operators")), "{user}");
        }
    }

    #[test]
    fn who_runs_a_cron_job_by_hand_is_not_told_of_operators() {
        let owner = json!({"apiVersion": "batch/v1", "kind": "CronJob", "name": "mend", "controller": true});
        let denied = mounts("jane", |spec| {
            json!({"apiVersion": "batch/v1", "kind": "Job",
                "metadata": {"name": "x", "namespace": "db", "ownerReferences": [owner]},
                "spec": {"template": {"spec": spec}}})
        });
        assert_eq!(denied.decision, Decision::Deny);
        let mut told = denied.warnings.iter();
        assert!(!told.any(|it| it.contains("accounts.operators")));
    }
}
