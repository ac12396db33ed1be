//! Restores with the user's Job, whose pod is the scratch instance.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use super::fields::{items, merged};
use super::reason::{Ending, NOT_ISOLATED};
use super::{Blueprint, Kind, Restore, Source, selects};
use crate::base::object::{Field, Object, Unreadable};
use crate::model::inventory::RESTORE_DRILL_LABEL;

pub(super) const JOB: Kind = ("batch", "v1", "Job");

/// Variable with the point in time, which is empty for the latest backup.
pub(crate) const POINT_IN_TIME_VARIABLE: &str = "FIREBREAK_POINT_IN_TIME";
/// Variable with the name of the backup. It is not set for the latest.
pub(crate) const BACKUP_VARIABLE: &str = "FIREBREAK_BACKUP";

/// Time by which the Job outlasts the drill's timeouts. Then it ends even if firebreak is down.
const DEADLINE_GRACE: Duration = Duration::from_mins(5);

/// Volume types that nothing outside the pod depends on.
const PRIVATE_VOLUMES: [&str; 7] =
    ["configMap", "downwardAPI", "emptyDir", "ephemeral", "image", "projected", "secret"];

/// Whether a container is a server, which must become ready. Any other is a task, which must exit.
pub(super) fn is_server(container: &Value) -> bool {
    container["readinessProbe"].is_object()
}

/// Whether the pod of a Job's spec has a server.
pub(crate) fn has_server(job: &Value) -> bool {
    items(&job["template"]["spec"]["containers"]).any(is_server)
}

/// Returns the errors in a Job's spec, and the fields with which its pod could harm the source.
pub(crate) fn validate(job: &Field<'_>) -> Vec<Unreadable> {
    let pod = job.get("template").get("spec");
    let mut errors = Vec::new();
    let mut list = |name| {
        let items = pod.get(name).items();
        items.map_err(|error| errors.push(error)).unwrap_or_default()
    };
    let [containers, _, volumes] = ["containers", "initContainers", "volumes"].map(&mut list);
    if containers.is_empty() {
        errors.push(pod.get("containers").unreadable("at least one container"));
    }
    for (name, harm) in [
        ("hostIPC", "reach the source"),
        ("hostNetwork", "reach the source"),
        ("hostPID", "reach the source"),
        ("priorityClassName", "preempt the source"),
    ] {
        let field = pod.get(name);
        if field.value().is_some_and(|it| it != false && it != "") {
            errors.push(field.unreadable(format!("no {name}, with which a drill could {harm}")));
        }
    }
    for volume in &volumes {
        let types = volume.entries().unwrap_or_default().into_iter();
        let shared = types.filter(|(it, _)| *it != "name" && !PRIVATE_VOLUMES.contains(it));
        for (name, field) in shared {
            let read_only = field.get("readOnly");
            if name == "hostPath" {
                errors.push(field.unreadable("a PersistentVolumeClaim instead"));
            } else if read_only.boolean() != Ok(Some(true)) {
                let expected = "true; keep the restored data in an emptyDir or ephemeral volume";
                errors.push(read_only.unreadable(expected));
            }
        }
    }
    errors
}

pub(crate) fn blueprint(restore: &Restore<'_>) -> Result<Blueprint, Ending> {
    let template = &restore.spec.job.as_ref().unwrap_or(&Value::Null)["template"];
    let pod = &template["spec"];
    reject_data_volumes(pod, &restore.source)?;
    let label = json!({"metadata": {"labels": {RESTORE_DRILL_LABEL: restore.scratch.uid}}});
    let target = restore.postgres_target_time().unwrap_or_default();
    let variable = json!({"name": POINT_IN_TIME_VARIABLE, "value": target});
    let backup =
        restore.target.backup().map(|name| json!({"name": BACKUP_VARIABLE, "value": name}));
    let with_variable = |it: &Value| {
        let env: Vec<&Value> =
            [&variable].into_iter().chain(&backup).chain(items(&it["env"])).collect();
        merged(it.clone(), &json!({"env": env}))
    };
    let with_label = |it: &Value| match it.get("ephemeral") {
        Some(_) => merged(it.clone(), &json!({"ephemeral": {"volumeClaimTemplate": label}})),
        None => it.clone(),
    };
    let each = |list: &str, change: &dyn Fn(&Value) -> Value| {
        pod[list].is_array().then(|| items(&pod[list]).map(change).collect::<Vec<_>>())
    };
    let hosts = host_names(&restore.source, restore.scratch.namespace);
    let loopback = (!hosts.is_empty()).then(|| json!({"ip": "127.0.0.1", "hostnames": hosts}));
    let aliases: Vec<&Value> = loopback.iter().chain(items(&pod["hostAliases"])).collect();
    let isolation = json!({"spec": {
        "restartPolicy": "Never",
        // Service links would pass the addresses of the source's Services.
        "enableServiceLinks": false,
        "hostAliases": aliases,
        "containers": each("containers", &with_variable),
        "initContainers": each("initContainers", &with_variable),
        "volumes": each("volumes", &with_label),
    }});
    let template = merged(merged(template.clone(), &isolation), &label);
    let deadline = [restore.spec.time_allowed(), restore.time_to_check];
    let deadline = deadline.into_iter().fold(DEADLINE_GRACE, Duration::saturating_add);
    // A copy that no run owns must not expire under its user.
    let deadline =
        if restore.scratch.run.is_none() { None } else { u32::try_from(deadline.as_secs()).ok() };
    Ok(Blueprint {
        pod_labels: template["metadata"]["labels"].clone(),
        specs: vec![
            json!({"backoffLimit": 0, "activeDeadlineSeconds": deadline, "template": template}),
        ],
        job_labels: None,
        claims: Vec::new(),
    })
}

/// Rejects a claim that is named after a member. Even a read-only mount can keep its volume from
/// being attached to another node.
fn reject_data_volumes(pod: &Value, source: &Source<'_>) -> Result<(), Ending> {
    let volumes = items(&pod["volumes"]);
    for claim in volumes.filter_map(|it| it["persistentVolumeClaim"]["claimName"].as_str()) {
        let mut members = source.members.iter();
        let owner = members.find(|it| {
            claim.contains(it.name.as_str()) && it.claims.iter().any(|name| name == claim)
        });
        if let Some(owner) = owner {
            let message = format!(
                "PersistentVolumeClaim {claim} holds the data of {}; mount only backups",
                owner.name
            );
            return Err(Ending::new(NOT_ISOLATED, message));
        }
    }
    Ok(())
}

/// Returns the DNS names of the source: those of the Services that select its members, of the
/// members under them, and of its proxies, which are named after it and have one of those ports.
fn host_names(source: &Source<'_>, namespace: &str) -> BTreeSet<String> {
    let ports = |service: &Object| -> BTreeSet<u64> {
        let ports = items(&service.value()["spec"]["ports"]);
        ports.filter_map(|it| it["port"].as_u64()).collect()
    };
    let mut names = Vec::new();
    let mut member_ports = BTreeSet::new();
    for service in &source.surroundings.services {
        let name = &service.reference().name;
        let members = source.members.iter();
        for member in members.filter(|it| selects(service, &it.labels)) {
            names.extend([name.clone(), format!("{}.{name}", member.name)]);
            member_ports.extend(ports(service));
        }
    }
    let proxies = source.surroundings.services.iter().filter(|it| {
        it.reference().name.starts_with(source.name) && !ports(it).is_disjoint(&member_ports)
    });
    names.extend(proxies.map(|it| it.reference().name.clone()));
    let qualified = |name: String| {
        let long = ["", ".svc", ".svc.cluster.local"].map(|it| format!("{name}.{namespace}{it}"));
        long.into_iter().chain([name])
    };
    names.into_iter().flat_map(qualified).collect()
}
