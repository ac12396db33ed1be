//! The RBAC permissions that the author of a SanctionedExperiment needs. firebreak runs it with its own
//! permissions, and must do only what the author may do.

use std::collections::BTreeSet;

use serde_json::Value;

use super::own_object;
use super::view::View;
use crate::api::experiment::native::{NativeSpec, PodRemoval};
use crate::api::experiment::probe::{HttpAuth, ProbeSpec};
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::Permission;
use crate::guard::policy;
use crate::run::logins;
use crate::run::sanctioned::KIND;
use crate::run::sql_endpoint::{CaSource, SqlEndpoint};

/// Fields that decide what a drill reads, and what it does with that.
const DRILL_FIELDS: &[&str] = &["database", "native", "recovery"];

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

/// Returns what the sender must be allowed to do. An update needs only what its changes concern, and
/// any user who may update an experiment may suspend it.
pub(crate) fn requirements(request: &Request, view: &View) -> Vec<Requirement> {
    let old = request.old_object.as_ref();
    match own_object(request) {
        Some(object) if object.is(GROUP, KIND) => {
            of_experiment(object, old, &request.target.namespace, Some(view))
        }
        Some(object) if object.is(GROUP, crate::run::suite::KIND) => {
            super::suite::requirements(object, old)
        }
        Some(_) | None => Vec::new(),
    }
}

/// Whether a request sets or changes what the probes of an experiment read.
pub(crate) fn changes_probes(request: &Request) -> bool {
    let [new, old] = [&request.object, &request.old_object]
        .map(|object| object.as_ref().map_or(&Value::Null, |object| &object.value()["spec"]));
    PROBE_FIELDS.iter().any(|field| new[field] != old[field])
}

/// Returns what the author of a new experiment needs under any policies.
pub(crate) fn of_new_experiment(object: &Object) -> Vec<Requirement> {
    of_experiment(object, None, &object.reference().namespace, None)
}

/// `own` is the namespace of the experiment. Without a view, every namespace counts as isolated.
fn of_experiment(
    object: &Object,
    old: Option<&Object>,
    own: &str,
    view: Option<&View>,
) -> Vec<Requirement> {
    let Ok(spec) = policy::read::<SanctionedExperimentSpec>(object) else {
        return Vec::new();
    };
    let new = &object.value()["spec"];
    let old = old.map_or(&Value::Null, |old| &old.value()["spec"]);
    let changed: BTreeSet<&str> = [new, old]
        .into_iter()
        .filter_map(Value::as_object)
        .flat_map(|fields| fields.keys().map(String::as_str))
        .filter(|field| new[field] != old[field] && !(*field == "suspend" && spec.suspend))
        .collect();
    let changes = |fields: &[&str]| fields.iter().any(|field| changed.contains(field));
    let target = spec.subject().and_then(|subject| subject.namespace.as_deref()).unwrap_or(own);
    let mut required = Vec::new();
    if spec.restore().is_some() && changes(DRILL_FIELDS) {
        let needed = [("create", "pods"), ("get", "secrets")]
            .map(|(verb, resource)| Permission::new(verb, "", resource, Some(own)));
        required.extend(Requirement::each(
            "spec.native.restore",
            "a restore drill reads the database's data",
            needed,
        ));
    }
    if changes(PROBE_FIELDS) {
        let filled = view.map(|view| logins::with_real_names(&spec, own, &view.inventory));
        required.extend(of_probes(filled.as_ref().unwrap_or(&spec), own, target));
    }
    if new["template"]["kind"] == "Job" && !changed.is_empty() {
        let needed = Permission::new("create", "batch", "jobs", Some(own));
        required.extend(Requirement::each(
            "spec.template",
            "the runs create this Job for you",
            [needed],
        ));
    }
    let mut reached = remote_namespaces(&new["template"]);
    reached.insert(target);
    let is_isolated = view.is_none_or(|view| {
        view.inventory.unavailable().is_some()
            || reached.iter().any(|namespace| view.policies.isolates(namespace, &view.inventory))
    });
    if is_isolated && !changed.is_empty() {
        let (field, needed) = match &spec.native {
            Some(native) => ("spec.native", of_native(native, &spec, own, target)),
            None => ("spec.template", of_template(&new["template"], own, &reached)),
        };
        let cause = match view {
            Some(_) => "teams are isolated and the runs inject this fault for you",
            None => "the runs inject this fault for you",
        };
        required.extend(Requirement::each(field, cause, needed));
    }
    required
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
fn of_template(template: &Value, own: &str, reached: &BTreeSet<&str>) -> Vec<Permission> {
    let (group, resource) = match template["kind"].as_str().unwrap_or_default() {
        "ChaosEngine" => ("litmuschaos.io", "chaosengines".to_owned()),
        "Job" => ("batch", "jobs".to_owned()),
        kind => ("chaos-mesh.org", kind.to_lowercase()),
    };
    reached
        .iter()
        .copied()
        .chain([own])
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
}
