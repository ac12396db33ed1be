//! The RBAC permissions that the author of a SanctionedExperiment needs. firebreak runs it with its own
//! permissions, and must do only what the author may do.

use std::collections::BTreeSet;

use serde_json::Value;

use super::identities::is_rewritten;
use super::own_object;
use crate::api::experiment::native::{NativeSpec, PodRemoval};
use crate::api::experiment::probe::{HttpAuth, ProbeSpec};
use crate::api::experiment::sanctioned::{PreRunBackup, SanctionedExperimentSpec};
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::Permission;
use crate::guard::policy;
use crate::model::inventory::{Inventory, usual_plural};
use crate::operators::DatabaseOperator;
use crate::run::sanctioned::KIND;
use crate::run::sql_endpoint::{CaSource, SqlEndpoint};
use crate::run::{logins, target};

/// Fields that decide what probes read, and where they send it.
const PROBE_FIELDS: &[&str] = &["database", "workload", "preflight", "safety", "recovery", "load"];

/// Permissions of which the sender of a request needs one.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Requirement {
    pub(crate) field: &'static str,
    /// A clause that "so you must be allowed to" can follow.
    pub(crate) cause: &'static str,
    pub(crate) any_of: Vec<Permission>,
}

impl Requirement {
    /// Requires each of these permissions.
    pub(super) fn each(
        field: &'static str,
        cause: &'static str,
        permissions: impl IntoIterator<Item = Permission>,
    ) -> impl Iterator<Item = Self> {
        permissions.into_iter().map(move |permission| Self {
            field,
            cause,
            any_of: vec![permission],
        })
    }
}

/// Returns what the sender must be allowed to do. No policy has a say in this.
pub(crate) fn requirements(request: &Request, inventory: &Inventory) -> Vec<Requirement> {
    let old = request.old_object.as_ref();
    let Some(object) = own_object(request).filter(|object| needs_authorization(object, old)) else {
        return Vec::new();
    };

    if object.is(GROUP, KIND) {
        of_experiment(object, &request.target.namespace, Some(inventory))
    } else if object.is(GROUP, crate::run::suite::KIND) {
        super::suite::requirements(object)
    } else {
        Vec::new()
    }
}

/// Whether a write makes its sender the author, or resumes the runs. Anyone who may write the object may suspend them.
fn needs_authorization(object: &Object, old: Option<&Object>) -> bool {
    let is_suspended = |object: &Object| object.value()["spec"]["suspend"] == true;
    let resumes = old.is_some_and(is_suspended) && !is_suspended(object);
    resumes || is_rewritten(object, old, "suspend")
}

/// Whether a request sets or changes what the probes of an experiment read.
pub(crate) fn changes_probes(request: &Request) -> bool {
    let [new, old] = [&request.object, &request.old_object]
        .map(|object| object.as_ref().map_or(&Value::Null, |object| &object.value()["spec"]));
    PROBE_FIELDS.iter().any(|field| new[field] != old[field])
}

/// Returns what the author of an experiment in the namespace `own` needs. The inventory supplies the names that the
/// database has chosen for its Secrets, and the place of its backup CronJob.
pub(crate) fn of_experiment(
    object: &Object,
    own: &str,
    inventory: Option<&Inventory>,
) -> Vec<Requirement> {
    let Ok(mut spec) = policy::read::<SanctionedExperimentSpec>(object) else {
        return Vec::new();
    };
    if let Some(inventory) = inventory {
        spec = logins::with_real_names(&spec, own, inventory);
    }
    let target = spec.subject().and_then(|subject| subject.namespace.as_deref()).unwrap_or(own);

    let mut required = Vec::new();
    if spec.restore().is_some() {
        let needed = [("create", "pods"), ("get", "secrets")]
            .map(|(verb, resource)| Permission::new(verb, "", resource, Some(own)));
        let cause = "a restore drill reads the database's data";
        required.extend(Requirement::each("spec.native.restore", cause, needed));
    }

    required.extend(of_probes(&spec, own, target));

    let (field, needed) = match &spec.native {
        Some(native) => ("spec.native", of_native(native, &spec, own, target)),
        None => ("spec.template", of_template(&object.value()["spec"]["template"], own, target)),
    };
    required.extend(Requirement::each(field, "the runs inject this fault for you", needed));

    if spec.backup.before != PreRunBackup::Never {
        let needed = of_backup(&spec, own, target, inventory);
        let cause = "the runs take a backup for you";
        required.extend(Requirement::each("spec.backup.before", cause, [needed]));
    }
    required
}

/// Returns the permission with which a user would take the backup before a run.
fn of_backup(
    spec: &SanctionedExperimentSpec,
    own: &str,
    target: &str,
    inventory: Option<&Inventory>,
) -> Permission {
    let database = inventory
        .and_then(|inventory| Some(inventory.group(target::find(spec, own, inventory).ok()?)));
    let operator = match database {
        Some(database) => DatabaseOperator::of_database(database),
        None => {
            spec.subject().and_then(|subject| DatabaseOperator::of_kind(subject.kind_and_group().0))
        }
    };

    if let Some(operator) = operator {
        if let Some(backup) = &operator.backup {
            let resource = usual_plural(backup.kind);
            return Permission::new("create", operator.group, &resource, Some(target));
        }
        if operator.manual_backup.is_some() {
            return Permission::new("patch", operator.group, &operator.plural(), Some(target));
        }
    }

    // The backup is one more Job of a CronJob, which a central team may keep in a namespace of its own.
    let cron_job = database.and_then(|group| group.database.as_ref()?.backed_up_by.as_ref());
    let namespace = cron_job.map_or(target, |(namespace, _)| namespace.as_str());
    Permission::new("create", "batch", "jobs", Some(namespace))
}

fn of_probes(spec: &SanctionedExperimentSpec, own: &str, target: &str) -> Vec<Requirement> {
    let probes: Vec<&ProbeSpec> =
        [&spec.preflight.probes, &spec.safety.probes, &spec.recovery.probes]
            .into_iter()
            .flatten()
            .collect();
    let queries = probes
        .iter()
        .filter_map(|probe| probe.prometheus.as_ref())
        .chain(spec.safety.circuit_breakers.iter().map(|breaker| &breaker.prometheus));
    let requests = probes.iter().filter_map(|probe| probe.http.as_ref());
    let mut secrets = BTreeSet::new();
    let mut cas = BTreeSet::new();
    for auth in requests.map(HttpAuth::from).chain(queries.map(HttpAuth::from)) {
        let headers = auth.headers.into_iter().filter_map(|header| header.value_from);
        secrets.extend(headers.chain(auth.bearer_token).map(|key| key.secret));
        secrets.extend(auth.basic_auth.map(|basic| basic.secret));
        cas.extend(auth.ca_secret);
    }
    let endpoints = probes.iter().filter_map(|probe| {
        let sql = probe.sql.as_ref()?;
        Some((sql, SqlEndpoint::resolve(sql, spec.database.as_ref(), own).ok()?))
    });
    for (sql, SqlEndpoint { login, .. }) in endpoints {
        secrets.insert(login.secret);
        match login.ca {
            CaSource::Named(name) => cas.extend([name]),
            // An author can write such a list too.
            CaSource::Operator(names) if sql.ca_secret.is_some() => cas.extend(names),
            // The operator's default CA only verifies the operator's own Service.
            CaSource::Operator(_) | CaSource::Credentials => {}
        }
    }
    let get = |resource, name: &String| Permission::new("get", "", resource, Some(own)).on(name);
    let exec = probes
        .iter()
        .any(|probe| probe.exec.is_some())
        .then(|| Permission::new("create", "", "pods/exec", Some(target)));
    Requirement::each(
        "spec",
        "a probe sends credentials for you",
        secrets.iter().map(|name| get("secrets", name)),
    )
    .chain(cas.iter().map(|name| Requirement {
        field: "spec",
        cause: "a probe reads a CA for you",
        any_of: vec![get("configmaps", name), get("secrets", name)],
    }))
    .chain(Requirement::each("spec", "a probe runs a command for you", exec))
    .collect()
}

fn of_native(
    native: &NativeSpec,
    spec: &SanctionedExperimentSpec,
    own: &str,
    target: &str,
) -> Vec<Permission> {
    let in_target = |verb, group, resource| Permission::new(verb, group, resource, Some(target));
    let removal = native.pod_delete.as_ref().map(|delete| delete.how);
    let evicts = removal == Some(PodRemoval::Evict) || native.drain.iter().any(|drain| drain.evict);
    let is_deployment =
        spec.subject().is_some_and(|subject| subject.kind_and_group().0 == "Deployment");
    let scaled = if is_deployment { "deployments/scale" } else { "statefulsets/scale" };
    [
        (removal == Some(PodRemoval::Delete), Permission::delete_pods(Some(target))),
        (evicts, in_target("create", "", "pods/eviction")),
        (native.partition.is_some(), in_target("create", "networking.k8s.io", "networkpolicies")),
        (native.stress.is_some(), in_target("create", "batch", "jobs")),
        (native.stress.is_some(), Permission::new("create", "batch", "jobs", Some(own))),
        (native.scale.is_some(), in_target("patch", "apps", scaled)),
        (native.drain.is_some(), Permission::new("patch", "", "nodes", None)),
    ]
    .into_iter()
    .filter_map(|(is_needed, permission)| is_needed.then_some(permission))
    .collect()
}

/// Requires the permission to create the chaos object where it is created and wherever it acts, as
/// Chaos Mesh's own webhook does.
fn of_template(template: &Value, own: &str, target: &str) -> Vec<Permission> {
    let (group, resource) = match template["kind"].as_str().unwrap_or_default() {
        "ChaosEngine" => ("litmuschaos.io", "chaosengines".to_owned()),
        "Job" => ("batch", "jobs".to_owned()),
        kind => ("chaos-mesh.org", kind.to_lowercase()),
    };

    let mut reached = remote_namespaces(template);
    reached.extend([target, own]);
    reached
        .into_iter()
        .map(|namespace| Permission::new("create", group, &resource, Some(namespace)))
        .collect()
}

/// Returns the namespaces at the other end of a NetworkChaos, which a run does not pin.
pub(super) fn remote_namespaces(template: &Value) -> BTreeSet<&str> {
    let selector = &template["spec"]["target"]["selector"];
    let listed = selector["namespaces"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let of_pods = selector["pods"].as_object().into_iter().flatten();
    listed.chain(of_pods.map(|(namespace, _)| namespace.as_str())).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn author_must_be_able_to_read_each_ca_of_a_list() {
        let cas = |sql: Value| {
            let spec = json!({"hypothesis": "It recovers.", "targets": "Any", "native": {"podDelete": {}},
                "database": {"kind": "PerconaXtraDBCluster", "name": "db"},
                "safety": {"minHealthy": 1, "probes": [{"name": "reads", "sql": sql}]}});
            let required = of_probes(&serde_json::from_value(spec).unwrap(), "shop", "shop");
            required.iter().filter(|requirement| requirement.cause.contains("CA")).count()
        };
        assert_eq!(cas(json!({})), 0);
        assert_eq!(cas(json!({"caSecret": "own"})), 1);
        assert_eq!(cas(json!({"caSecret": "own,foreign"})), 2);
    }

    /// Returns the permissions that a write needs, given the spec before and after it.
    fn needed(old: Option<&Value>, new: &Value) -> Vec<String> {
        let experiment = |changes: &Value| {
            let mut spec = json!({"hypothesis": "It recovers.", "native": {"podDelete": {}},
                "workload": {"kind": "StatefulSet", "name": "db", "namespace": "shop"}});
            json_patch::merge(&mut spec, changes);
            let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": KIND, "spec": spec,
                "metadata": {"name": "kill", "namespace": "team"}});
            Object::new(object).unwrap()
        };
        let request = Request {
            old_object: old.map(experiment),
            ..Request::create(experiment(new), crate::base::request::User::named("carol"))
        };

        let required = requirements(&request, &Inventory::new_unavailable("not listed"));
        required.iter().map(|requirement| requirement.any_of[0].to_string()).collect()
    }

    #[test]
    fn every_change_but_suspending_needs_all_permissions() {
        let probe = json!({"name": "up", "exec": {"command": ["true"], "member": "Any"}});
        let running = json!({"safety": {"probes": [probe]}});
        let changed = |field: &str, value: Value| {
            let mut spec = running.clone();
            spec[field] = value;
            spec
        };
        let suspended = changed("suspend", json!(true));
        let all = ["create pods/exec in namespace shop", "delete pods in namespace shop"];

        assert_eq!(needed(None, &suspended), all);
        assert_eq!(needed(Some(&running), &changed("targets", json!("Primary"))), all);
        assert_eq!(needed(Some(&suspended), &running), all);
        assert_eq!(needed(Some(&running), &suspended), [""; 0]);
        assert_eq!(needed(Some(&running), &running), [""; 0]);
    }

    #[test]
    fn backup_before_a_run_needs_the_permission_to_take_it() {
        for (kind, expected) in [
            ("Cluster.postgresql.cnpg.io", "create backups"),
            ("PerconaXtraDBCluster", "create perconaxtradbclusterbackups"),
            ("PostgresCluster", "patch postgresclusters"),
            ("StatefulSet", "create jobs"),
        ] {
            let spec = json!({"workload": null, "backup": {"before": "IfStale"},
                "database": {"kind": kind, "name": "db"}});
            assert_eq!(needed(None, &spec)[1], format!("{expected} in namespace team"));
        }
    }
}
