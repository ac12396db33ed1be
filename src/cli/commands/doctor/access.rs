//! The RBAC permissions that firebreak's ServiceAccount needs in a given cluster.

use std::collections::BTreeSet;
use std::fmt;

use serde_json::Value;

use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::cluster::k8s::watch::ServedKind;
use crate::run::sanctioned::is_restore_drill;
use crate::server::manifests::rbac::roles_and_bindings;

/// Feature that needs a permission.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Purpose {
    Core,
    Stops,
    Runs,
    Restores,
    Probes,
}

/// One permission. An empty namespace or name means all of them.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Access {
    pub(super) purpose: Purpose,
    pub(super) group: String,
    /// The resource, with `/subresource` if there is one.
    pub(super) resource: String,
    pub(super) verb: String,
    pub(super) namespace: String,
    pub(super) name: String,
}

impl Access {
    fn cluster_wide(purpose: Purpose, verb: &str, group: &str, resource: &str) -> Self {
        Self {
            purpose,
            group: group.to_owned(),
            resource: resource.to_owned(),
            verb: verb.to_owned(),
            namespace: String::new(),
            name: String::new(),
        }
    }
}

impl fmt::Display for Access {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.verb, self.resource)?;
        if !self.group.is_empty() {
            write!(f, " ({})", self.group)?;
        }
        if !self.name.is_empty() {
            write!(f, " {}/{}", self.namespace, self.name)?;
        } else if !self.namespace.is_empty() {
            write!(f, " in {}", self.namespace)?;
        }
        Ok(())
    }
}

/// Returns the permissions of the shipped roles in the API groups that are served, those for
/// the Secrets that the probes of `experiments` name, and those for their restore drills.
pub(super) fn needed(served: &[ServedKind], experiments: &[Object]) -> BTreeSet<Access> {
    let mut needed = BTreeSet::new();
    for kind in served.iter().filter(|it| it.watchable) {
        let access = |verb| Access::cluster_wide(Purpose::Core, verb, &kind.group, &kind.plural);
        needed.extend(["list", "watch"].map(access));
    }
    let reviews = "subjectaccessreviews";
    needed.insert(Access::cluster_wide(Purpose::Core, "create", "authorization.k8s.io", reviews));
    for role in roles_and_bindings() {
        let purpose = match role["metadata"]["name"].as_str() {
            Some("firebreak-experiments" | "firebreak-history") => Purpose::Core,
            Some("firebreak-stops") => Purpose::Stops,
            Some("firebreak-injections") => Purpose::Runs,
            _ => continue,
        };
        let rules = role["rules"].as_array().into_iter().flatten();
        let all = rules.flat_map(|rule| expand(purpose, rule));
        needed.extend(all.filter(|it| served.iter().any(|kind| kind.group == it.group)));
    }
    needed.extend(experiments.iter().flat_map(probe_secrets));
    // Only `firebreak-restores` has this permission, so it stands for the role.
    let drills = experiments.iter().filter(|it| is_restore_drill(it));
    needed.extend(drills.map(|it| Access {
        namespace: it.reference().namespace.clone(),
        ..Access::cluster_wide(Purpose::Restores, "patch", GROUP, "restoretests")
    }));
    needed
}

/// Splits an RBAC rule into single permissions.
fn expand(purpose: Purpose, rule: &Value) -> Vec<Access> {
    let strings = |key: &str| rule[key].as_array().into_iter().flatten().filter_map(Value::as_str);
    let mut all = Vec::new();
    for group in strings("apiGroups") {
        for resource in strings("resources") {
            let access = |verb| Access::cluster_wide(purpose, verb, group, resource);
            all.extend(strings("verbs").map(access));
        }
    }
    all
}

fn probe_secrets(experiment: &Object) -> Vec<Access> {
    let mut names = Vec::new();
    for section in ["preflight", "safety", "recovery"] {
        collect_secret_names(&experiment.value()["spec"][section], &mut names);
    }
    let access = |name: &str| Access {
        namespace: experiment.reference().namespace.clone(),
        name: name.to_owned(),
        ..Access::cluster_wide(Purpose::Probes, "get", "", "secrets")
    };
    names.into_iter().map(access).collect()
}

/// Collects the values of fields such as `credentialsSecret`. `caSecret` is left out, because it
/// may name a ConfigMap.
fn collect_secret_names<'v>(value: &'v Value, names: &mut Vec<&'v str>) {
    for item in value.as_array().into_iter().flatten() {
        collect_secret_names(item, names);
    }
    for (key, field) in value.as_object().into_iter().flatten() {
        let is_secret =
            key.ends_with("Secret") && !["caSecret", "authoritySecret"].contains(&key.as_str());
        names.extend(field.as_str().filter(|_| is_secret));
        collect_secret_names(field, names);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn listed(purpose: Purpose, served: &[ServedKind], experiments: &[Object]) -> Vec<String> {
        let all = needed(served, experiments).into_iter();
        all.filter(|it| it.purpose == purpose).map(|it| it.to_string()).collect()
    }

    #[test]
    fn only_served_groups_need_permissions() {
        let served = [ServedKind::named("batch", "v1", "Job", "jobs")];
        let expected = ["patch cronjobs (batch)", "patch jobs (batch)"];
        assert_eq!(listed(Purpose::Stops, &served, &[]), expected);
        assert!(listed(Purpose::Core, &served, &[]).contains(&"watch jobs (batch)".to_owned()));
    }

    #[test]
    fn probes_need_the_secrets_that_they_name() {
        let experiment = json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"namespace": "shop", "name": "drill"},
            "spec": {"safety": {"probes": [{"sql": {"credentialsSecret": "app", "caSecret": "ca"}}]}},
        });
        let needed = listed(Purpose::Probes, &[], &[Object::new(experiment).unwrap()]);
        assert_eq!(needed, ["get secrets shop/app"]);
    }
}
