//! Parses an object, trusting its claims about its origin only as far as the sender is trusted. Any
//! user can set an owner reference or a workflow label, so they count only when a controller writes
//! them.

use std::borrow::Cow;

use serde_json::json;

use super::{JudgeContext, RequestClass, undeclared};
use crate::base::object::Object;
use crate::chaos::{
    self, Action, Experiment, Fault, FaultTarget, Lifetime, Note, ReferencedObjects, Unreadable,
};
use crate::model::inventory::{Inventory, SelectionTime};

/// Parses the faults that an object injects. Chaos Mesh creates workflow steps without a duration,
/// because they are ended by the deadlines that the workflow was judged with.
pub(super) fn read(
    context: JudgeContext<'_>,
    object: &Object,
) -> Result<Option<Experiment>, Unreadable> {
    let Some(experiment) =
        read_checking_engine_label(context, object, context.inventory.referenced_objects())?
    else {
        let changed = context.request.old_object.is_some();
        return if changed { chaos::read_opened(object) } else { Ok(None) };
    };
    let inventory = context.inventory;
    let listed = |fault: &Fault| listed_targets(fault, inventory);
    let mut experiment =
        chaos::with_serial_durations(experiment, object, inventory.referenced_objects(), listed);
    if context.is_by_tool() {
        end_with_workflow(&mut experiment, object, context.inventory);
    }
    Ok(Some(experiment))
}

/// Returns the size of the list that a fault draws its pods or nodes from.
fn listed_targets(fault: &Fault, inventory: &Inventory) -> usize {
    let time = SelectionTime::Later;
    match &fault.aim {
        FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. } => {
            inventory.select(&target.selection, time).listed
        }
        FaultTarget::Nodes(target) => inventory.select_nodes(target, time).len(),
        FaultTarget::Each { .. } | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => 0,
    }
}

/// Limits the endless faults of a workflow step to the deadlines of its workflow.
pub(crate) fn end_with_workflow(experiment: &mut Experiment, step: &Object, inventory: &Inventory) {
    // A Schedule step specifies the duration of its own runs.
    let workflow = parent_workflow(step, inventory).filter(|_| step.reference().kind != "Schedule");
    let Some(workflow) = workflow else {
        return;
    };
    for fault in &mut experiment.faults {
        if fault.lifetime == Lifetime::Forever {
            fault.lifetime = max_lifetime(workflow, fault.action);
        }
    }
}

/// Returns true if a request is not declared as chaos, and the remaining data of an unavailable
/// inventory shows no evidence of chaos.
pub(super) fn lacks_evidence(context: JudgeContext<'_>, class: &RequestClass<'_>) -> bool {
    let (read, object) = match *class {
        RequestClass::Injection(object) if !chaos::is_tool_object(object) => {
            (read_checking_engine_label(context, object, &ReferencedObjects::worst_case()), object)
        }
        RequestClass::Change { old, new } => (chaos::read_change(old, new), new),
        RequestClass::Removal(object) => (chaos::read_removal(object, None), object),
        RequestClass::Injection(_)
        | RequestClass::Pass(_)
        | RequestClass::Rule(_)
        | RequestClass::Forged(_) => {
            return false;
        }
    };
    let before = |old: &Object| {
        read_checking_engine_label(context, old, &ReferencedObjects::worst_case()).ok().flatten()
    };
    let is_ordinary = |it: Experiment| {
        context.continues_existing(&it, object, before).is_some()
            || !it.declared && undeclared::evidence(&it, context.inventory).is_none()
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
    if !object.controller().is_some_and(is_of_chaos) || chaos::is_labelled_as_chaos(object) {
        return Cow::Borrowed(object);
    }
    let mut value = object.value().clone();
    value["metadata"]["labels"] = json!({chaos::PROGRAM_LABELS[0]: "inherited"});
    Object::new(value).map_or(Cow::Borrowed(object), |it| Cow::Owned(it.in_namespace(namespace)))
}

/// Parses an object, honouring its `chaosUID` label only if the sender is trusted. The label names
/// a Litmus ChaosEngine, which was judged together with everything it creates.
fn read_checking_engine_label(
    context: JudgeContext<'_>,
    object: &Object,
    referenced: &ReferencedObjects,
) -> Result<Option<Experiment>, Unreadable> {
    let user = &context.request.user.name;
    let disowned = || chaos::strip_forged_engine_label(object, user, referenced);
    let Some(unlabelled) = (!context.is_by_controller()).then(disowned).flatten() else {
        return read_checking_owner(context, object, referenced);
    };
    let mut read = read_checking_owner(context, &unlabelled, referenced)?;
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
fn read_checking_owner(
    context: JudgeContext<'_>,
    object: &Object,
    referenced: &ReferencedObjects,
) -> Result<Option<Experiment>, Unreadable> {
    // A Job from `kubectl create job --from` names its CronJob as the owner, and a CronJob vouches
    // for nothing anyway.
    let is_run = |kind: &str| kind == "CronJob" && object.is("batch", "Job");
    let is_untrusted = |owner: &(&str, &str)| {
        chaos::is_workload(object) && !is_run(owner.0) && !context.is_by_controller()
    };
    let Some((kind, name)) = object.controller().filter(is_untrusted) else {
        return chaos::read(object, referenced);
    };
    let Some(mut experiment) = chaos::read(&object.clone().without_owners(), referenced)? else {
        return Ok(None);
    };
    let with_owner = chaos::read(object, referenced).ok().flatten();
    if with_owner.is_none_or(|it| it.faults != experiment.faults) {
        let user = &context.request.user.name;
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
fn parent_workflow<'i>(object: &Object, inventory: &'i Inventory) -> Option<&'i Experiment> {
    let mut live = inventory.active().iter().map(|it| &*it.experiment);
    live.find(|it| it.object.kind == "Workflow" && chaos::is_step_of(object, &it.object))
}

/// Returns the longest lifetime of an action in any step of a workflow.
fn max_lifetime(workflow: &Experiment, action: Action) -> Lifetime {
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

    use crate::base::object::Object;
    use crate::base::request::{Request, User};
    use crate::chaos::Accounts;
    use crate::guard::judge::{Decision, Verdict, judge};
    use crate::guard::policy::PolicySet;
    use crate::model::inventory::{Inventory, Origin, find_live};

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
        let live = find_live(&objects, &inventory);
        inventory.with_live(live)
    }

    fn failure() -> Value {
        json!({"action": "pod-failure", "mode": "one", "selector": {"labelSelectors": {"app": "pg"}}})
    }

    fn kill() -> Value {
        json!({"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"app": "pg"}}})
    }

    /// Returns the violation reasons for a workflow step that `user` creates.
    fn step_reasons(user: &str, deadline: Option<&str>) -> Vec<String> {
        violation_reasons(user, step(), &world(deadline, false))
    }

    fn step() -> Value {
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "a-djgcv-5lzrf", "namespace": "db",
                "labels": {"chaos-mesh.org/workflow": "drill"}},
            "spec": failure()})
    }

    fn violation_reasons(user: &str, created: Value, world: &Inventory) -> Vec<String> {
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "short"}, "spec": {"limits": {"maxDuration": "10m", "maxConcurrent": 1}}});
        let policies = PolicySet::compile(&[object(policy)]).unwrap();
        let request = Request::create(object(created), User::named(user));
        let now = "2026-11-21T10:00:00Z".parse().unwrap();
        let verdict = judge(world, &policies, &request, now);
        let reasons = verdict.violations.iter().map(|it| it.reason_name().to_owned());
        reasons.collect()
    }

    #[test]
    fn step_inherits_workflow_deadline() {
        assert_eq!(step_reasons(CONTROLLER, Some("5m")), Vec::<String>::new());
        assert_eq!(step_reasons(CONTROLLER, Some("20m")), ["DurationExceeded"]);
        assert_eq!(step_reasons(CONTROLLER, None), ["DurationMissing"]);
    }

    #[test]
    fn forged_step_does_not_inherit_workflow_deadline() {
        let reasons = step_reasons("jane", Some("5m"));
        assert!(reasons.contains(&"DurationMissing".to_owned()), "{reasons:?}");
    }

    #[test]
    fn schedule_step_and_its_runs_count_as_part_of_the_workflow() {
        let world = world(Some("5m"), true);
        assert_eq!(violation_reasons(CONTROLLER, step(), &world), Vec::<String>::new());
        let run = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "b-x7f2p-9qwer", "namespace": "db", "labels": {"managed-by": "b-x7f2p"},
                "ownerReferences": [{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
                    "name": "b-x7f2p", "controller": true}]},
            "spec": kill()});
        assert_eq!(violation_reasons(CONTROLLER, run.clone(), &world), Vec::<String>::new());
        assert!(!violation_reasons("jane", run, &world).is_empty());
    }

    #[test]
    fn engine_covers_only_objects_from_its_service_account() {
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
        let runner = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": {"restartPolicy": "Never", "containers": [{"name": "x", "image": "litmuschaos/go-runner:3.1.0",
                "env": [{"name": "TARGETS", "value": "pod:db:[pg]"}]}]}});
        let policy = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata,
            "spec": {"podSelector": {"matchLabels": {"app": "pg"}}}});
        for created in [runner, policy] {
            let own = violation_reasons("system:serviceaccount:db:cutter", created.clone(), &world);
            assert_eq!(own, Vec::<String>::new(), "{created}");
            let of_others = violation_reasons("jane", created.clone(), &world);
            assert!(!of_others.is_empty(), "{created}");
        }
    }

    /// Judges a pod created by `user` that mounts a database's PVC and names an operator's resource
    /// as its owner.
    fn judge_owned_pod(user: &str) -> Verdict {
        let owner = json!({"apiVersion": "example.com/v1", "kind": "Widget", "name": "w", "controller": true});
        judge_pvc_mount(user, |spec| {
            json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "x", "namespace": "db", "ownerReferences": [owner]}, "spec": spec})
        })
    }

    /// Judges an object created by `user` whose pods mount a database's PVC.
    fn judge_pvc_mount(user: &str, build: impl FnOnce(Value) -> Value) -> Verdict {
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
            [{"name": "a", "image": "a", "command": ["rm", "-r", "/v/pgdata"], "volumeMounts": [{"name": "v", "mountPath": "/v"}]}]});
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "short"}, "spec": {"limits": {"maxDuration": "10m"}}});
        let accounts = Accounts { operators: vec!["widget-*".to_owned()], ..Accounts::default() };
        let policies = PolicySet::compile(&[object(policy)]).unwrap();
        let world = Inventory::from_objects(&[set, member].map(object), Origin::Recorded);
        let request = Request::create(object(build(spec)), User::named(user));
        let now = "2026-11-21T10:00:00Z".parse().unwrap();
        judge(&world, &policies.with_accounts(accounts), &request, now)
    }

    #[test]
    fn owner_is_trusted_only_from_controllers_and_files() {
        for user in [
            "",
            "system:serviceaccount:kube-system:replicaset-controller",
            "system:serviceaccount:widgets:widget-operator",
        ] {
            assert_eq!(judge_owned_pod(user).decision, Decision::Allow, "{user}");
        }
        for user in ["jane", "system:serviceaccount:widgets:default"] {
            let denied = judge_owned_pod(user);
            assert_eq!(denied.decision, Decision::Deny, "{user}");
            let mut warnings = denied.warnings.iter();
            assert!(warnings.any(|it| it.plain().contains("accounts.operators")), "{user}");
        }
    }

    #[test]
    fn manual_cron_job_run_gets_no_operator_hint() {
        let owner = json!({"apiVersion": "batch/v1", "kind": "CronJob", "name": "repair", "controller": true});
        let denied = judge_pvc_mount("jane", |spec| {
            json!({"apiVersion": "batch/v1", "kind": "Job",
                "metadata": {"name": "x", "namespace": "db", "ownerReferences": [owner]},
                "spec": {"template": {"spec": spec}}})
        });
        assert_eq!(denied.decision, Decision::Deny);
        let mut warnings = denied.warnings.iter();
        assert!(!warnings.any(|it| it.plain().contains("accounts.operators")));
    }
}
