//! Determines what a ServiceAccount may do to databases, from the roles that are bound to it.

use std::collections::BTreeSet;

use super::fault;
use super::harm::{GROUP, Harm, Permitted, Rule, everything, rules};
use super::program::Program;
use crate::fault::{
    Aim, Fault, Lifetime, Mode, Namespaces, NodeQuery, NodeTarget, Permission, PodQuery,
    Surroundings, Target,
};
use crate::object::{Field, Object};
use crate::request::User;
use crate::selector::LabelSelector;

const ROLE: (&str, &str) = (GROUP, "Role");
const CLUSTER_ROLE: (&str, &str) = (GROUP, "ClusterRole");
const ROLE_BINDING: (&str, &str) = (GROUP, "RoleBinding");
const CLUSTER_ROLE_BINDING: (&str, &str) = (GROUP, "ClusterRoleBinding");

/// A risky permission with its namespace and object names.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Right {
    what: Permitted,
    /// Namespace of the grant; `None` for all namespaces.
    place: Option<String>,
    /// `resourceNames`; if empty, the grant applies to all objects.
    names: Vec<String>,
}

/// Risky RBAC permissions of a ServiceAccount.
pub(super) struct Rights {
    account: String,
    rights: BTreeSet<Right>,
}

/// Returns the permissions of a container's ServiceAccount; `None` if they are unknown.
pub(super) fn of(program: &Program<'_>, container: &Field<'_>) -> Option<Rights> {
    let around = program.surroundings;
    let known = around.knows(ROLE_BINDING) && around.knows(CLUSTER_ROLE_BINDING);
    (known && !program.namespace.is_empty()).then_some(())?;
    let name = ["serviceAccountName", "serviceAccount"]
        .iter()
        .find_map(|field| program.pod.get(field).text().ok().flatten())
        .filter(|name| !name.is_empty());
    let account = Account {
        namespace: program.namespace,
        name: name.unwrap_or("default"),
    };
    let rights = if holds_own_token(program) || is_given_secrets(program, container) {
        account.rights(around)
    } else {
        BTreeSet::new()
    };
    Some(Rights {
        account: account.user().name,
        rights,
    })
}

/// Returns whether the known RBAC objects grant a permission to a ServiceAccount; `None` if no binding is known.
pub(crate) fn is_granted(
    user: &User,
    permission: &Permission,
    around: &Surroundings,
) -> Option<bool> {
    (around.knows(ROLE_BINDING) || around.knows(CLUSTER_ROLE_BINDING)).then_some(())?;
    let (namespace, name) = user.as_service_account()?;
    let account = Account { namespace, name };
    let local = permission.namespace.iter();
    let local = local.flat_map(|it| around.within(ROLE_BINDING, it));
    let mut bindings = around.all(CLUSTER_ROLE_BINDING).chain(local);
    Some(bindings.any(|binding| {
        let rules = || bound(binding, around).unwrap_or_default();
        account.is_bound(binding) && rules().iter().any(|rule| rule.grants(permission))
    }))
}

/// Returns true if a container can only have the token of an unknown identity: it receives Secrets,
/// but no token of its own ServiceAccount.
pub(super) fn is_anybody(program: &Program<'_>, container: &Field<'_>) -> bool {
    !holds_own_token(program) && is_given_secrets(program, container)
}

/// Returns true if the ServiceAccount token is mounted, either automatically (the default) or by a
/// projected volume.
fn holds_own_token(program: &Program<'_>) -> bool {
    let automatic = program.pod.get("automountServiceAccountToken");
    automatic.boolean().ok().flatten() != Some(false)
        || sources(program).any(|it| it.get("serviceAccountToken").is_set())
}

/// Returns true if a container receives Secrets, as files or environment variables. Any of them may
/// contain a token.
fn is_given_secrets(program: &Program<'_>, container: &Field<'_>) -> bool {
    let volumes = items(&program.pod, "volumes");
    let variables = items(container, "env");
    let lists = items(container, "envFrom");
    let stored = |it: &Field<'_>| it.get("secret").is_set() || it.get("csi").is_set();
    volumes.iter().any(stored)
        || sources(program).any(|it| it.get("secret").is_set())
        || variables
            .iter()
            .any(|it| it.get("valueFrom").get("secretKeyRef").is_set())
        || lists.iter().any(|it| it.get("secretRef").is_set())
}

fn items<'a>(of: &Field<'a>, list: &'static str) -> Vec<Field<'a>> {
    of.get(list).items().unwrap_or_default()
}

/// Returns the sources of all projected volumes.
fn sources<'a>(program: &Program<'a>) -> impl Iterator<Item = Field<'a>> + use<'a> {
    let volumes = items(&program.pod, "volumes").into_iter();
    volumes.flat_map(|it| items(&it.get("projected"), "sources"))
}

struct Account<'a> {
    namespace: &'a str,
    name: &'a str,
}

impl Account<'_> {
    fn user(&self) -> User {
        User::service_account(self.namespace, self.name)
    }

    fn rights(&self, around: &Surroundings) -> BTreeSet<Right> {
        let mut rights = BTreeSet::new();
        for binding in around.all(CLUSTER_ROLE_BINDING) {
            if self.is_bound(binding) {
                add(
                    &bound(binding, around).unwrap_or_else(everything),
                    None,
                    &mut rights,
                );
            }
        }
        for binding in around.all(ROLE_BINDING) {
            if self.is_bound(binding) {
                let place = binding.reference().namespace.clone();
                add(
                    &bound(binding, around).unwrap_or_else(everything),
                    Some(&place),
                    &mut rights,
                );
            }
        }
        rights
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
                |key: &'static str| subject.get(key).text().ok().flatten().unwrap_or_default();
            let name = text("name");
            match text("kind") {
                "ServiceAccount" => {
                    let place = match text("namespace") {
                        "" => binding.reference().namespace.as_str(),
                        place => place,
                    };
                    name == self.name && place == self.namespace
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
fn bound(binding: &Object, around: &Surroundings) -> Option<Vec<Rule>> {
    let reference = binding.root().get("roleRef");
    let text = |key: &'static str| reference.get(key).text().ok().flatten().unwrap_or_default();
    let name = text("name");
    if text("kind") == "Role" {
        let place = &binding.reference().namespace;
        let role = around.find(ROLE, place, name);
        return role.map(rules);
    }
    match around.find(CLUSTER_ROLE, "", name) {
        Some(role) => Some(aggregated(role, around)),
        None if name == "view" || name.starts_with("system:") => Some(Vec::new()),
        None => None,
    }
}

/// Returns the rules of a ClusterRole and of all ClusterRoles that it aggregates, transitively.
fn aggregated(role: &Object, around: &Surroundings) -> Vec<Rule> {
    let mut gathered = vec![role];
    let mut at = 0;
    while let Some(role) = gathered.get(at).copied() {
        at += 1;
        let rule = role.root().get("aggregationRule");
        let selectors = rule.get("clusterRoleSelectors").items().unwrap_or_default();
        for selector in &selectors {
            let Ok(labels) = LabelSelector::read(selector) else {
                return everything();
            };
            for other in around.all(CLUSTER_ROLE) {
                let known = gathered
                    .iter()
                    .any(|it| it.reference() == other.reference());
                let fits = labels_of(other).is_none_or(|own| labels.matches(&own));
                if fits && !known {
                    gathered.push(other);
                }
            }
        }
    }
    gathered.into_iter().flat_map(rules).collect()
}

fn labels_of(object: &Object) -> Option<std::collections::BTreeMap<String, String>> {
    let labels = object.root().get("metadata").get("labels").text_map();
    labels.ok().map(Option::unwrap_or_default)
}

fn add(rules: &[Rule], place: Option<&str>, rights: &mut BTreeSet<Right>) {
    for rule in rules {
        for what in rule.harms() {
            rights.insert(Right {
                what,
                place: place.map(str::to_owned),
                names: rule.names.clone(),
            });
        }
    }
}

impl Rights {
    /// Returns the worst case: one fault for each distinct risk and target.
    pub(super) fn faults(&self, field: &str, lifetime: Lifetime) -> Vec<Fault> {
        if let Some(right) = self.rights.iter().find(|it| it.what.harm == Harm::Anything) {
            let what = format!(
                "the effect of this container cannot be determined from the object, and the \
                 RBAC permission to {} lets {} do anything",
                right.what, self.account
            );
            return vec![Fault::untold(field, what)];
        }
        let mut seen: Vec<(Harm, Aim)> = Vec::new();
        for right in &self.rights {
            if let Some(aim) = right.aim(field) {
                let new = (right.what.harm, aim);
                if !seen.contains(&new) {
                    seen.push(new);
                }
            }
        }
        let fault = |(harm, aim): (Harm, Aim)| fault(field, harm.kind(), aim, lifetime);
        seen.into_iter().map(fault).collect()
    }

    /// Returns a note that lists the permissions by which the container is judged.
    pub(super) fn sentence(&self) -> String {
        const MOST: usize = 4;
        let account = &self.account;
        let right = |right: &Right| {
            let place = right.place.as_ref();
            let place = place.map_or_else(|| "everywhere".to_owned(), |it| format!("in {it}"));
            format!("{} {place}", right.what)
        };
        let rights: Vec<String> = self.rights.iter().take(MOST).map(right).collect();
        let more = if self.rights.len() > MOST {
            ", ..."
        } else {
            ""
        };
        format!(
            "the effect of this container cannot be determined, so it is judged by the RBAC permissions of {account}: {}{more}",
            rights.join(", ")
        )
    }
}

impl Right {
    /// Returns the pods or nodes that the grant can affect.
    fn aim(&self, field: &str) -> Option<Aim> {
        let names = (!self.names.is_empty()).then(|| self.names.clone());
        let place = self.place.as_deref();
        let namespaces = place.map_or(Namespaces::All, Namespaces::of);
        match self.what.harm {
            Harm::None => None,
            Harm::Anything => Some(Aim::Unknown(self.what.to_string())),
            Harm::Nodes => {
                // A RoleBinding grants nothing on cluster-scoped resources.
                place.is_none().then_some(())?;
                let nodes = names.map(|names| NodeQuery {
                    names,
                    ..NodeQuery::default()
                });
                Some(Aim::Nodes(NodeTarget {
                    nodes,
                    hosting: None,
                    mode: Mode::All,
                    field: field.to_owned(),
                }))
            }
            Harm::Pods | Harm::Data | Harm::Network => {
                let query = PodQuery {
                    namespaces,
                    names: names.filter(|_| self.what.is_of_pods()),
                    ..PodQuery::default()
                };
                Some(Aim::Pods(Target::all_of(query, field)))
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
    fn rights_are_known_where_both_kinds_of_bindings_are() {
        let binding = |kind: &str| object(kind, &json!({"name": "x"}), &json!({}));
        let (near, wide) = (binding("RoleBinding"), binding("ClusterRoleBinding"));
        let is_known = |bindings: &[Object]| {
            let (around, nothing) = (Surroundings::of(bindings), json!({}));
            of(
                &Program::of_pod(&nothing, &around),
                &Field::at("", &nothing),
            )
            .is_some()
        };
        assert!(is_known(&[near.clone(), wide.clone()]));
        assert!(!is_known(&[near]));
        assert!(!is_known(&[wide]));
    }

    #[test]
    fn only_who_has_a_secret_in_place_of_its_own_token_may_be_anybody() {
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
            let program = Program::of_pod(&pod, Surroundings::NONE);
            let found = is_anybody(&program, &Field::at("", &container));
            assert_eq!(found, expected, "{pod}");
        }
    }

    #[test]
    fn a_role_is_gathered_by_its_own_labels() {
        let role = |team: &str, resource: &str| {
            let rule = json!({"apiGroups": [""], "resources": [resource], "verbs": ["delete"]});
            let metadata = json!({"name": team, "labels": {"team": team}});
            object("ClusterRole", &metadata, &json!({"rules": [rule]}))
        };
        let selector = json!({"matchLabels": {"team": "db"}});
        let gathers = json!({"aggregationRule": {"clusterRoleSelectors": [selector]}});
        let whole = object("ClusterRole", &json!({"name": "whole"}), &gathers);
        let all = [whole.clone(), role("db", "pods"), role("web", "nodes")];
        let found = aggregated(&whole, &Surroundings::of(&all));
        let harms = found.iter().flat_map(Rule::harms).map(|it| it.harm);
        assert_eq!(harms.collect::<Vec<_>>(), [Harm::Pods]);
    }

    #[test]
    fn the_first_four_rights_are_told() {
        let told = |places: &[&str]| {
            let mut rights = BTreeSet::new();
            for place in places {
                add(&everything(), Some(*place), &mut rights);
            }
            let account = "x".to_owned();
            Rights { account, rights }.sentence()
        };
        assert!(told(&["a", "b", "c", "d"]).ends_with("do anything in d"));
        assert!(told(&["a", "b", "c", "d", "e"]).ends_with("do anything in d, ..."));
    }

    #[test]
    fn a_binding_whose_subjects_cannot_be_read_is_about_every_account() {
        let account = Account {
            namespace: "db",
            name: "x",
        };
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
    fn a_role_that_gathers_by_an_unreadable_selector_permits_anything() {
        let selector = json!({"matchExpressions": [{"key": "team", "operator": "Near"}]});
        let gathers = json!({"aggregationRule": {"clusterRoleSelectors": [selector]}});
        let whole = object("ClusterRole", &json!({"name": "whole"}), &gathers);
        let found = aggregated(&whole, Surroundings::NONE);
        let mut permitted = found.iter().flat_map(Rule::harms);
        assert!(permitted.any(|it| it.harm == Harm::Anything));
    }
}
