//! Determines what a ServiceAccount may do to databases, from the roles that are bound to it.

use std::collections::BTreeSet;

use super::rbac_risk::{GROUP, RbacRisk, RbacRule, RiskyPermission, allow_all, rules};
use super::workload_spec::WorkloadSpec;
use super::{FaultKind, fault};
use crate::base::object::{Field, Object};
use crate::base::request::User;
use crate::base::selector::LabelSelector;
use crate::chaos::{
    Fault, FaultTarget, Lifetime, Mode, Namespaces, NodeQuery, NodeTarget, Permission, PodQuery,
    ReferencedObjects, Target,
};

const ROLE: (&str, &str) = (GROUP, "Role");
const CLUSTER_ROLE: (&str, &str) = (GROUP, "ClusterRole");
pub(super) const ROLE_BINDING: (&str, &str) = (GROUP, "RoleBinding");
pub(super) const CLUSTER_ROLE_BINDING: (&str, &str) = (GROUP, "ClusterRoleBinding");

/// A risky permission with its namespace and object names.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Grant {
    permission: RiskyPermission,
    /// Namespace of the grant; `None` for all namespaces.
    namespace: Option<String>,
    /// `resourceNames`; if empty, the grant applies to all objects.
    names: Vec<String>,
}

/// Risky RBAC permissions of a ServiceAccount.
pub(super) struct AccountGrants {
    pub(super) account: String,
    grants: BTreeSet<Grant>,
}

/// Returns the permissions of a container's ServiceAccount; `None` if they are unknown.
pub(super) fn grants_of(
    workload: &WorkloadSpec<'_>,
    container: &Field<'_>,
) -> Option<AccountGrants> {
    let referenced = workload.referenced;
    let known = referenced.knows(ROLE_BINDING) && referenced.knows(CLUSTER_ROLE_BINDING);
    (known && !workload.namespace.is_empty()).then_some(())?;
    let account =
        ServiceAccountRef { namespace: workload.namespace, name: workload.service_account() };
    let grants = if mounts_own_token(workload) || receives_secrets(workload, container) {
        account.grants(referenced)
    } else {
        BTreeSet::new()
    };
    Some(AccountGrants { account: account.user().name, grants })
}

/// Returns whether the known RBAC objects grant a permission to a ServiceAccount; `None` if no binding is known.
pub(crate) fn is_granted(
    user: &User,
    permission: &Permission,
    referenced: &ReferencedObjects,
) -> Option<bool> {
    is_granted_on(user, permission, None, referenced)
}

/// Like `is_granted`, but a permission on the object `object_name` alone is enough.
pub(crate) fn is_granted_on(
    user: &User,
    permission: &Permission,
    object_name: Option<&str>,
    referenced: &ReferencedObjects,
) -> Option<bool> {
    (referenced.knows(ROLE_BINDING) || referenced.knows(CLUSTER_ROLE_BINDING)).then_some(())?;
    let (namespace, name) = user.as_service_account()?;
    let account = ServiceAccountRef { namespace, name };
    let local = permission.namespace.iter();
    let local = local.flat_map(|it| referenced.within(ROLE_BINDING, it));
    let mut bindings = referenced.all(CLUSTER_ROLE_BINDING).chain(local);
    Some(bindings.any(|binding| {
        let rules = || bound_rules(binding, referenced).unwrap_or_default();
        account.is_bound(binding) && rules().iter().any(|rule| rule.grants(permission, object_name))
    }))
}

/// Returns the resources of an API group that the roles of a ServiceAccount name, in a namespace or
/// cluster-wide, without their subresources.
pub(crate) fn granted_resources(
    user: &User,
    group: &str,
    namespace: &str,
    referenced: &ReferencedObjects,
) -> BTreeSet<String> {
    let account =
        user.as_service_account().map(|(namespace, name)| ServiceAccountRef { namespace, name });
    referenced
        .all(CLUSTER_ROLE_BINDING)
        .chain(referenced.within(ROLE_BINDING, namespace))
        .filter(|binding| account.as_ref().is_some_and(|account| account.is_bound(binding)))
        .flat_map(|binding| bound_rules(binding, referenced).unwrap_or_default())
        .flat_map(|rule| rule.resources_of(group))
        .collect()
}

/// Returns true if a container can only have the token of an unknown identity: it receives Secrets,
/// but no token of its own ServiceAccount.
pub(super) fn has_unknown_identity(workload: &WorkloadSpec<'_>, container: &Field<'_>) -> bool {
    !mounts_own_token(workload) && receives_secrets(workload, container)
}

/// Returns true if the ServiceAccount token is mounted, either automatically (the default) or by a
/// projected volume.
fn mounts_own_token(workload: &WorkloadSpec<'_>) -> bool {
    let automatic = workload.pod.get("automountServiceAccountToken");
    automatic.boolean().ok().flatten() != Some(false)
        || projected_sources(workload).any(|it| it.get("serviceAccountToken").is_set())
}

/// Returns true if a container receives Secrets, as files or environment variables. Any of them may
/// contain a token.
fn receives_secrets(workload: &WorkloadSpec<'_>, container: &Field<'_>) -> bool {
    let volumes = items(&workload.pod, "volumes");
    let env = items(container, "env");
    let env_from = items(container, "envFrom");
    let may_hold_secret = |it: &Field<'_>| it.get("secret").is_set() || it.get("csi").is_set();
    volumes.iter().any(may_hold_secret)
        || projected_sources(workload).any(|it| it.get("secret").is_set())
        || env.iter().any(|it| it.get("valueFrom").get("secretKeyRef").is_set())
        || env_from.iter().any(|it| it.get("secretRef").is_set())
}

fn items<'a>(parent: &Field<'a>, list: &'static str) -> Vec<Field<'a>> {
    parent.get(list).items().unwrap_or_default()
}

/// Returns the sources of all projected volumes.
fn projected_sources<'a>(workload: &WorkloadSpec<'a>) -> impl Iterator<Item = Field<'a>> + use<'a> {
    let volumes = items(&workload.pod, "volumes").into_iter();
    volumes.flat_map(|it| items(&it.get("projected"), "sources"))
}

struct ServiceAccountRef<'a> {
    namespace: &'a str,
    name: &'a str,
}

impl ServiceAccountRef<'_> {
    fn user(&self) -> User {
        User::service_account(self.namespace, self.name)
    }

    fn grants(&self, referenced: &ReferencedObjects) -> BTreeSet<Grant> {
        let mut grants = BTreeSet::new();
        for binding in referenced.all(CLUSTER_ROLE_BINDING) {
            if self.is_bound(binding) {
                add_grants(
                    &bound_rules(binding, referenced).unwrap_or_else(allow_all),
                    None,
                    &mut grants,
                );
            }
        }
        for binding in referenced.all(ROLE_BINDING) {
            if self.is_bound(binding) {
                let namespace = binding.reference().namespace.clone();
                add_grants(
                    &bound_rules(binding, referenced).unwrap_or_else(allow_all),
                    Some(&namespace),
                    &mut grants,
                );
            }
        }
        grants
    }

    /// Returns true if a binding applies to this ServiceAccount or to one of its groups. Malformed
    /// subjects match.
    fn is_bound(&self, binding: &Object) -> bool {
        let Ok(subjects) = binding.root().get("subjects").items() else {
            return true;
        };
        let user = self.user();
        subjects.iter().any(|subject| {
            let text =
                |key: &'static str| subject.get(key).string().ok().flatten().unwrap_or_default();
            let name = text("name");
            match text("kind") {
                "ServiceAccount" => {
                    let namespace = match text("namespace") {
                        "" => binding.reference().namespace.as_str(),
                        namespace => namespace,
                    };
                    name == self.name && namespace == self.namespace
                }
                "Group" => user.groups.iter().any(|group| group == name),
                "User" => name == user.name,
                _ => true,
            }
        })
    }
}

/// Returns the rules that a binding grants; `None` if its role does not exist yet. The harmless
/// built-in roles are recognized by name.
fn bound_rules(binding: &Object, referenced: &ReferencedObjects) -> Option<Vec<RbacRule>> {
    let reference = binding.root().get("roleRef");
    let text = |key: &'static str| reference.get(key).string().ok().flatten().unwrap_or_default();
    let name = text("name");
    if text("kind") == "Role" {
        let namespace = &binding.reference().namespace;
        let role = referenced.find(ROLE, namespace, name);
        return role.map(rules);
    }
    match referenced.find(CLUSTER_ROLE, "", name) {
        Some(role) => Some(aggregated_rules(role, referenced)),
        None if name == "view" || name.starts_with("system:") => Some(Vec::new()),
        None => None,
    }
}

/// Returns the rules of a ClusterRole and of all ClusterRoles that it aggregates, transitively.
fn aggregated_rules(role: &Object, referenced: &ReferencedObjects) -> Vec<RbacRule> {
    let mut roles = vec![role];
    let mut index = 0;
    while let Some(role) = roles.get(index).copied() {
        index += 1;
        let rule = role.root().get("aggregationRule");
        let selectors = rule.get("clusterRoleSelectors").items().unwrap_or_default();
        for selector in &selectors {
            let Ok(labels) = LabelSelector::read(selector) else {
                return allow_all();
            };
            for other in referenced.all(CLUSTER_ROLE) {
                let is_included = roles.iter().any(|it| it.reference() == other.reference());
                let is_selected =
                    labels_of(other).is_none_or(|role_labels| labels.matches(&role_labels));
                if is_selected && !is_included {
                    roles.push(other);
                }
            }
        }
    }
    roles.into_iter().flat_map(rules).collect()
}

fn labels_of(object: &Object) -> Option<std::collections::BTreeMap<String, String>> {
    let labels = object.root().get("metadata").get("labels").string_map();
    labels.ok().map(Option::unwrap_or_default)
}

fn add_grants(rules: &[RbacRule], namespace: Option<&str>, grants: &mut BTreeSet<Grant>) {
    for rule in rules {
        for permission in rule.risks() {
            grants.insert(Grant {
                permission,
                namespace: namespace.map(str::to_owned),
                names: rule.names.clone(),
            });
        }
    }
}

impl AccountGrants {
    pub(super) fn of(namespace: &str, name: &str, referenced: &ReferencedObjects) -> Self {
        let account = ServiceAccountRef { namespace, name };
        Self { account: account.user().name, grants: account.grants(referenced) }
    }

    /// Returns the permissions that hold in a namespace.
    pub(super) fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = &RiskyPermission> {
        self.grants
            .iter()
            .filter(move |grant| grant.namespace.as_deref().is_none_or(|own| own == namespace))
            .map(|grant| &grant.permission)
    }

    /// Returns the worst case: one fault for each distinct risk and target.
    pub(super) fn faults(&self, field: &str, lifetime: Lifetime) -> Vec<Fault> {
        if let Some(grant) = self.grants.iter().find(|it| it.permission.risk == RbacRisk::Anything)
        {
            let reason = format!(
                "the effect of this container cannot be determined from the object, and the \
                 RBAC permission to {} lets {} do anything",
                grant.permission, self.account
            );
            return vec![Fault::unresolved(field, reason)];
        }
        let mut distinct: Vec<(RbacRisk, FaultTarget)> = Vec::new();
        for grant in &self.grants {
            if let Some(target) = grant.target(field) {
                let entry = (grant.permission.risk, target);
                if !distinct.contains(&entry) {
                    distinct.push(entry);
                }
            }
        }
        let fault = |(risk, target): (RbacRisk, FaultTarget)| {
            let (action, effect) = risk.fault_kind();
            fault(field, FaultKind { action, effect }, target, lifetime)
        };
        distinct.into_iter().map(fault).collect()
    }

    /// Returns a note that lists the permissions by which the container is judged.
    pub(super) fn describe(&self) -> String {
        const MAX_LISTED: usize = 4;
        let account = &self.account;
        let grant = |grant: &Grant| {
            let namespace = grant.namespace.as_ref();
            let namespace =
                namespace.map_or_else(|| "everywhere".to_owned(), |it| format!("in {it}"));
            format!("{} {namespace}", grant.permission)
        };
        let grants: Vec<String> = self.grants.iter().take(MAX_LISTED).map(grant).collect();
        let more = if self.grants.len() > MAX_LISTED { ", ..." } else { "" };
        format!(
            "the effect of this container cannot be determined, so it is judged by the RBAC permissions of {account}: {}{more}",
            grants.join(", ")
        )
    }
}

impl Grant {
    /// Returns the pods or nodes that the grant can affect.
    fn target(&self, field: &str) -> Option<FaultTarget> {
        let names = (!self.names.is_empty()).then(|| self.names.clone());
        let namespace = self.namespace.as_deref();
        let namespaces = namespace.map_or(Namespaces::All, Namespaces::of);
        match self.permission.risk {
            RbacRisk::None => None,
            RbacRisk::Anything => Some(FaultTarget::Unknown(self.permission.to_string())),
            RbacRisk::Nodes => {
                // A RoleBinding grants nothing on cluster-scoped resources.
                namespace.is_none().then_some(())?;
                let nodes = names.map(|names| NodeQuery { names, ..NodeQuery::default() });
                Some(FaultTarget::Nodes(NodeTarget {
                    nodes,
                    hosting: None,
                    mode: Mode::All,
                    field: field.to_owned(),
                }))
            }
            RbacRisk::Pods | RbacRisk::Data | RbacRisk::Network => {
                let query = PodQuery {
                    namespaces,
                    names: names.filter(|_| self.permission.targets_pods()),
                    ..PodQuery::default()
                };
                Some(FaultTarget::Pods(Target::all_of(query, field)))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn object(kind: &str, metadata: &Value, more: &Value) -> Object {
        let mut object = json!({
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind, "metadata": metadata
        });
        for (key, value) in more.as_object().unwrap() {
            object[key] = value.clone();
        }
        Object::new(object).unwrap()
    }

    #[test]
    fn permissions_are_known_only_with_both_binding_kinds() {
        let binding = |kind: &str| object(kind, &json!({"name": "x"}), &json!({}));
        let namespaced = binding("RoleBinding");
        let cluster_wide = binding("ClusterRoleBinding");
        let is_known = |bindings: &[Object]| {
            let referenced = ReferencedObjects::of(bindings);
            let nothing = json!({});
            grants_of(&WorkloadSpec::of_pod(&nothing, &referenced), &Field::at("", &nothing))
                .is_some()
        };
        assert!(is_known(&[namespaced.clone(), cluster_wide.clone()]));
        assert!(!is_known(&[namespaced]));
        assert!(!is_known(&[cluster_wide]));
    }

    #[test]
    fn identity_is_unknown_only_with_a_secret_and_no_own_token() {
        let secret = json!({"name": "x", "secret": {"secretName": "x"}});
        let driver = json!({"name": "x", "csi": {"driver": "secrets-store.csi.k8s.io"}});
        let projected = json!({"name": "x", "projected": {"sources": [{"secret": {"name": "x"}}]}});
        let empty = json!({"name": "x", "emptyDir": {}});
        for (volume, own_token, expected) in [
            (&secret, false, true),
            (&driver, false, true),
            (&projected, false, true),
            (&empty, false, false),
            (&secret, true, false),
        ] {
            let pod = json!({"automountServiceAccountToken": own_token, "volumes": [volume]});
            let container = json!({});
            let workload = WorkloadSpec::of_pod(&pod, ReferencedObjects::NONE);
            let found = has_unknown_identity(&workload, &Field::at("", &container));
            assert_eq!(found, expected, "{pod}");
        }
    }

    #[test]
    fn cluster_role_is_aggregated_by_its_labels() {
        let role = |team: &str, resource: &str| {
            let rule = json!({"apiGroups": [""], "resources": [resource], "verbs": ["delete"]});
            let metadata = json!({"name": team, "labels": {"team": team}});
            object("ClusterRole", &metadata, &json!({"rules": [rule]}))
        };
        let selector = json!({"matchLabels": {"team": "db"}});
        let aggregation = json!({"aggregationRule": {"clusterRoleSelectors": [selector]}});
        let aggregate = object("ClusterRole", &json!({"name": "whole"}), &aggregation);
        let all = [aggregate.clone(), role("db", "pods"), role("web", "nodes")];
        let found = aggregated_rules(&aggregate, &ReferencedObjects::of(&all));
        let risks = found.iter().flat_map(RbacRule::risks).map(|it| it.risk);
        assert_eq!(risks.collect::<Vec<_>>(), [RbacRisk::Pods]);
    }

    #[test]
    fn description_lists_the_first_four_grants() {
        let describe = |namespaces: &[&str]| {
            let mut grants = BTreeSet::new();
            for namespace in namespaces {
                add_grants(&allow_all(), Some(*namespace), &mut grants);
            }
            let account = "x".to_owned();
            AccountGrants { account, grants }.describe()
        };
        assert!(describe(&["a", "b", "c", "d"]).ends_with("do anything in d"));
        assert!(describe(&["a", "b", "c", "d", "e"]).ends_with("do anything in d, ..."));
    }

    #[test]
    fn binding_with_malformed_subjects_matches_every_account() {
        let account = ServiceAccountRef { namespace: "db", name: "x" };
        for (more, expected) in [
            (json!({"subjects": "y"}), true),
            (json!({"subjects": [{"kind": "Robot", "name": "y"}]}), true),
            (json!({"subjects": [{"kind": "User", "name": "y"}]}), false),
        ] {
            let binding = object("RoleBinding", &json!({"name": "x"}), &more);
            assert_eq!(account.is_bound(&binding), expected, "{more}");
        }
    }

    #[test]
    fn malformed_aggregation_selector_permits_everything() {
        let selector = json!({"matchExpressions": [{"key": "team", "operator": "Near"}]});
        let aggregation = json!({"aggregationRule": {"clusterRoleSelectors": [selector]}});
        let aggregate = object("ClusterRole", &json!({"name": "whole"}), &aggregation);
        let found = aggregated_rules(&aggregate, ReferencedObjects::NONE);
        let mut permitted = found.iter().flat_map(RbacRule::risks);
        assert!(permitted.any(|it| it.risk == RbacRisk::Anything));
    }
}
