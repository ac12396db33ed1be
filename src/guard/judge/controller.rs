//! Recognizes the controllers of chaos tools and databases by what their ServiceAccounts are authorized to do.
//!
//! [`checks`] lists the permissions that would identify the sender of one request as a controller. The webhook resolves
//! them with SubjectAccessReviews; without a cluster, the RBAC objects in the inventory decide.

use std::collections::{BTreeMap, BTreeSet};

use super::undeclared::is_member;
use crate::base::object::{Object, ObjectRef, group_version};
use crate::base::request::{Operation, Request, User};
use crate::chaos::{
    self, ControllerTrust, Experiment, FaultTarget, Namespaces, Permission, Recognition,
    ReferencedObjects, STOP_LABEL,
};
use crate::guard::blast;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{GroupId, Inventory, Pod, owner_kinds};
use crate::operators::DatabaseOperator;

/// With more namespaces than this, the permission is checked cluster-wide.
const MAX_NAMESPACES: usize = 16;
/// Verbs and subresources of a custom resource of which its operator has one, and its users none.
const OPERATOR_WRITES: [(&str, &str); 3] =
    [("patch", "status"), ("update", "status"), ("update", "finalizers")];
/// Key in `userInfo.extra` under which the API server reports the name of the pod that a token is
/// bound to.
const POD_NAME_EXTRA: &str = "authentication.kubernetes.io/pod-name";

/// One set of permissions that identifies a ServiceAccount as a controller.
#[derive(Debug, Clone)]
pub(crate) struct Check {
    role: Recognition,
    /// All of these must be granted.
    required: Vec<Permission>,
    /// A permission that only a wildcard rule grants. If it is granted, the other permissions do
    /// not identify the ServiceAccount.
    wildcard: Option<Permission>,
}

impl Check {
    fn tool(required: Vec<Permission>) -> Self {
        Self { role: Recognition::Tool, required, wildcard: None }
    }

    /// Returns every permission that the check depends on.
    pub(crate) fn permissions(&self) -> impl Iterator<Item = &Permission> {
        self.required.iter().chain(&self.wildcard)
    }
}

/// Returns the role of the first check that passes, or `None` if the result depends on an unknown
/// permission.
pub(crate) fn recognize(
    checks: &[Check],
    is_granted: impl Fn(&Permission) -> Option<bool>,
) -> Option<Recognition> {
    let mut is_certain = true;
    for check in checks {
        let not_wildcard = check.wildcard.iter().map(|it| is_granted(it).map(|it| !it));
        let results: Vec<_> = check.required.iter().map(&is_granted).chain(not_wildcard).collect();
        if results.iter().all(|it| *it == Some(true)) {
            return Some(check.role);
        }
        is_certain &= results.contains(&Some(false));
    }
    is_certain.then_some(Recognition::Unrecognized)
}

/// Recognizes the sender of a request by the RBAC objects in the inventory; `None` if it has none.
pub(crate) fn recognize_by_rbac(request: &Request, inventory: &Inventory) -> Option<Recognition> {
    let is_granted =
        |it: &Permission| chaos::is_granted(&request.user, it, inventory.referenced_objects());
    is_granted(&Permission::delete_pods(None))?;
    recognize(&checks(request, inventory), is_granted)
}

/// Returns the ways in which the sender of a request could be a controller.
pub(crate) fn checks(request: &Request, inventory: &Inventory) -> Vec<Check> {
    let user = &request.user;
    if user.as_service_account().is_none() {
        return Vec::new();
    }
    if is_removal(request) {
        return pod_removal_controller_checks(request, inventory);
    }
    if let Some(namespace) = data_namespace(request) {
        return namespace_operator_checks(namespace, Some(&request.target.group), user, inventory);
    }
    let Some(object) = &request.object else {
        return Vec::new();
    };
    if chaos::is_tool_object(object) || chaos::acts_through_others(object) {
        return tool_checks(request.old_object.as_ref(), object, inventory.referenced_objects());
    }
    if !chaos::is_workload(object) {
        return Vec::new();
    }
    let namespace = &object.reference().namespace;
    if owner_group(object) == Some("argoproj.io") {
        let workflows = Permission::new("update", "argoproj.io", "workflows", Some(namespace));
        return vec![Check::tool(vec![workflows, Permission::delete_pods(Some(namespace))])];
    }
    if object.label(chaos::STOP_LABEL).is_some() {
        // Litmus creates this for a ChaosEngine, and it may reach any namespace.
        let engines = Permission::new("update", "litmuschaos.io", "chaosengines", Some(namespace));
        return vec![Check::tool(vec![engines, Permission::delete_pods(None)])];
    }
    namespace_operator_checks(namespace, owner_group(object), user, inventory)
}

/// Whether the sender of a request is the operator of a database that the request concerns.
pub(crate) fn is_operator(request: &Request, inventory: &Inventory, policies: &PolicySet) -> bool {
    let trust = policies.trust();
    let is_unchecked = trust.recognition == Recognition::Unchecked;
    let recognized = is_unchecked.then(|| recognize_by_rbac(request, inventory)).flatten();
    ControllerTrust { recognition: recognized.unwrap_or(trust.recognition), ..trust }
        .is_operator(&request.user)
}

/// Whether a user may be a controller. The ServiceAccount of a script or a pipeline has no pod that keeps running.
pub(crate) fn is_long_running(user: &User, inventory: &Inventory) -> bool {
    user.as_service_account().is_some_and(|(namespace, name)| {
        let mut pods = inventory
            .groups_in(namespace)
            .flat_map(|(_, group)| &group.members)
            .map(|id| inventory.pod(*id));
        chaos::has_operator_name(user)
            || pods.any(|pod| pod.service_account == name && pod.restart_policy == "Always")
    })
}

/// Returns the namespace of the databases whose data a request may concern, unless it writes a workload.
fn data_namespace(request: &Request) -> Option<&str> {
    let target = &request.target;
    let is_about_data = request.operation == Operation::Delete
        || request.subresource == "scale"
        || DatabaseOperator::of(&target.group).is_some()
        || owner_kinds().contains_key(&(&target.group, &target.kind));
    let volume = request.old_object.as_ref().filter(|old| old.is("", "PersistentVolume"));
    let of_claim = volume.and_then(|old| old.at(&["spec", "claimRef", "namespace"])?.as_str());
    Some(of_claim.unwrap_or(&target.namespace)).filter(|name| is_about_data && !name.is_empty())
}

/// Returns the checks that recognize the operators of the databases in a namespace, and that of `api_group`.
fn namespace_operator_checks(
    namespace: &str,
    api_group: Option<&str>,
    user: &User,
    inventory: &Inventory,
) -> Vec<Check> {
    let is_relevant = |resource: &&DatabaseOperator| {
        let mut groups = inventory.groups_in(namespace);
        inventory.unavailable().is_some()
            || api_group == Some(resource.group)
            || groups.any(|(_, group)| group.api_group == resource.group)
    };
    let operators = DatabaseOperator::by_group().filter(is_relevant);
    operators
        .flat_map(|it| operator_checks(it, namespace, user))
        .chain(owner_checks(
            inventory.groups_in(namespace).map(|(id, _)| id),
            namespace,
            user,
            inventory,
        ))
        .collect()
}

fn is_removal(request: &Request) -> bool {
    request.subresource == "eviction"
        || request.operation == Operation::Delete && request.target.kind == "Pod"
}

fn owner_group(object: &Object) -> Option<&str> {
    let mut owners = object.at(&["metadata", "ownerReferences"])?.as_array()?.iter();
    let controller = owners.find(|it| it["controller"] == true)?;
    Some(group_version(controller.get("apiVersion")?.as_str()?).0)
}

/// A write to a chaos object is attributed to its controller if the ServiceAccount may delete every
/// pod that the write could affect: such a ServiceAccount gains nothing by forging the write.
fn tool_checks(old: Option<&Object>, new: &Object, referenced: &ReferencedObjects) -> Vec<Check> {
    let own_namespace = Some(new.reference().namespace.as_str()).filter(|it| !it.is_empty());
    if old.is_none() && new.is("chaos-mesh.org", "WorkflowNode") {
        // A node has no targets of its own, and its children may have any.
        let mut namespaced = chaos_mesh_permissions(own_namespace);
        namespaced.push(Permission::delete_pods(own_namespace));
        let cluster_wide = vec![Permission::delete_pods(None)];
        return vec![Check::tool(cluster_wide), Check::tool(namespaced)];
    }
    let selects = match old {
        Some(old) => chaos::may_select_again(old, new),
        None if chaos::is_internal(new) => false,
        None if chaos::parent_of(new, referenced).is_some() => true,
        None => return Vec::new(),
    };
    let recorded = old.into_iter().chain([new]).flat_map(chaos::recorded_pods);
    let recorded = recorded.map(|pod| pod.map(|(namespace, _)| namespace.to_owned()));
    let mut namespaces: BTreeSet<Option<String>> = recorded.collect();
    if selects && !chaos::is_internal(new) {
        namespaces.extend(target_namespaces(new, referenced));
    }
    if namespaces.is_empty() {
        namespaces.insert(own_namespace.map(str::to_owned));
    }
    if namespaces.contains(&None) || namespaces.len() > MAX_NAMESPACES {
        namespaces = BTreeSet::from([None]);
    }
    let required = namespaces.iter().map(|it| Permission::delete_pods(it.as_deref()));
    vec![Check::tool(required.collect())]
}

/// Returns the namespaces that an object selects pods in; `None` stands for all.
fn target_namespaces(object: &Object, referenced: &ReferencedObjects) -> Vec<Option<String>> {
    let Ok(experiment) = chaos::read(object, referenced) else {
        return vec![None];
    };
    let mut target_namespaces = Vec::new();
    for fault in experiment.iter().flat_map(|it| &it.faults) {
        let targets = match &fault.aim {
            FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => vec![target],
            FaultTarget::Cut { from, to } => vec![from, to],
            FaultTarget::Nodes(_) | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => {
                return vec![None];
            }
        };
        for query in targets.into_iter().flat_map(|it| &it.selection.queries) {
            let Namespaces::Named(names) = &query.namespaces else {
                return vec![None];
            };
            target_namespaces.extend(names.iter().cloned().map(Some));
        }
    }
    target_namespaces
}

/// Every caller that deletes a pod is authorized to, so a controller is recognized by a permission
/// that only it needs: writing the status of its own resources.
fn pod_removal_controller_checks(request: &Request, inventory: &Inventory) -> Vec<Check> {
    let namespace = request.target.namespace.as_str();
    let user = &request.user;
    let pod = inventory.find_pod(namespace, &request.target.name);
    let Some(pod) = pod.filter(|it| is_member(*it, inventory)) else {
        return Vec::new();
    };
    let database = inventory.group(inventory.pod(pod).group);
    let operators = DatabaseOperator::by_group();
    let operators = operators.filter(|it| database.api_group == it.group);
    let mut checks: Vec<Check> =
        operators.flat_map(|it| operator_checks(it, namespace, user)).collect();
    checks.extend(owner_checks([inventory.pod(pod).group], namespace, user, inventory));
    let chaosblade = Permission::new("update", "chaosblade.io", "chaosblades/status", None);
    for required in [chaos_mesh_permissions(Some(namespace)), vec![chaosblade]] {
        checks.push(Check {
            wildcard: (!chaos::has_tool_name(user)).then(|| wildcard(namespace)),
            ..Check::tool(required)
        });
    }
    checks
}

/// Permissions of Chaos Mesh's controller in every installation mode. A tenant cannot grant the cluster-scoped one.
fn chaos_mesh_permissions(namespace: Option<&str>) -> Vec<Permission> {
    vec![
        Permission::new("update", "chaos-mesh.org", "workflownodes/status", namespace),
        Permission::new("create", "authorization.k8s.io", "subjectaccessreviews", None),
    ]
}

/// Returns the checks that recognize the operator of a kind of database in a namespace.
pub(crate) fn operator_checks(
    resource: &DatabaseOperator,
    namespace: &str,
    user: &User,
) -> Vec<Check> {
    let status = format!("{}/status", resource.plural());
    let check = |scope: Option<&str>, wildcard| Check {
        role: Recognition::Operator,
        required: vec![Permission::new("patch", resource.group, &status, scope)],
        wildcard,
    };
    let mut checks = vec![check(Some(namespace), Some(wildcard(namespace)))];
    // An operator that is bound to cluster-admin differs from other administrators only by its name.
    checks.extend(chaos::has_operator_name(user).then(|| check(None, None)));
    checks
}

/// Returns the checks that recognize the operators of these databases that are not built in.
fn owner_checks(
    databases: impl IntoIterator<Item = GroupId>,
    namespace: &str,
    user: &User,
    inventory: &Inventory,
) -> Vec<Check> {
    let mut kinds = BTreeMap::<(&str, &str), Option<&str>>::new();
    for id in databases {
        let profile = inventory.group(id).profile();
        for (group, kind) in inventory.controlling_kinds(id) {
            let mut read = profile.iter().flat_map(|facts| facts.profile.kinds());
            let own = read.find(|resource| resource.group == group && resource.kind == kind);
            let plural = kinds.entry((group, kind)).or_default();
            *plural = plural.or(own.and_then(|resource| resource.plural.as_deref()));
        }
    }
    kinds.retain(|(group, _), _| DatabaseOperator::of(group).is_none());
    let mut checks = Vec::new();
    for ((group, kind), plural) in kinds {
        let check = |verb, resource: &str, scope: Option<&str>| Check {
            role: Recognition::Operator,
            required: vec![Permission::new(verb, group, resource, scope)],
            wildcard: scope.map(wildcard),
        };
        let plurals = match plural {
            Some(plural) => vec![plural.to_owned()],
            None => plurals_in_roles(
                kind,
                chaos::granted_resources(user, group, namespace, inventory.referenced_objects()),
            ),
        };
        for plural in plurals {
            for (verb, subresource) in OPERATOR_WRITES {
                checks.push(check(verb, &format!("{plural}/{subresource}"), Some(namespace)));
            }
            if is_named_after(user, group) {
                checks.push(check("patch", &format!("{plural}/status"), None));
            }
            // Without a status subresource, an operator needs no more than its users have.
            if is_controller_name_for(user, kind) {
                checks.push(check("update", &plural, Some(namespace)));
            }
        }
    }
    checks
}

/// Returns those of the resources in a user's roles that can be the plural of a kind, or else the
/// wildcard, which stands for any.
fn plurals_in_roles(kind: &str, resources: BTreeSet<String>) -> Vec<String> {
    let kind = kind.to_lowercase();
    let stem = kind.strip_suffix('y').unwrap_or(&kind);
    let plurals: Vec<String> =
        resources.into_iter().filter(|resource| resource.starts_with(stem)).collect();
    if plurals.is_empty() { vec!["*".to_owned()] } else { plurals }
}

/// Whether a ServiceAccount is named as the controller of a kind, as `tidb-controller-manager` is of
/// TidbCluster.
fn is_controller_name_for(user: &User, kind: &str) -> bool {
    let name = user.as_service_account().map_or("", |(_, name)| name);
    let kind = kind.to_lowercase();
    name.split('-').any(|word| word.len() > 2 && kind.starts_with(word))
        && name.split('-').any(|word| ["controller", "operator"].contains(&word))
}

/// Whether the name of a ServiceAccount has the product's name from an API group, as
/// `elastic-operator` has from `elasticsearch.k8s.elastic.co`.
fn is_named_after(user: &User, group: &str) -> bool {
    let name = user.as_service_account().map_or("", |(_, name)| name);
    group
        .rsplit('.')
        .skip(1)
        .filter(|label| !["apps", "core", "k8s", "operator", "workloads"].contains(label))
        .any(|label| name.split('-').any(|word| word == label))
}

/// Returns a permission that only a rule for all API groups grants.
pub(crate) fn wildcard(namespace: &str) -> Permission {
    Permission::new("patch", "wildcard.firebreak.dev", "wildcards", Some(namespace))
}

/// Returns true if a pod is removed, or a node changed, by the `chaosServiceAccount` of a live
/// ChaosEngine that can reach it. The engine was already judged with all of its actions.
pub(super) fn is_by_live_engine(request: &Request, inventory: &Inventory) -> bool {
    acting_engines(request, inventory).next().is_some()
}

/// Returns the ChaosEngine for which a pod is removed, if that has been stopped. Its pods go on
/// until the operator has deleted them.
pub(super) fn stopped_engine<'i>(
    request: &Request,
    inventory: &'i Inventory,
) -> Option<&'i ObjectRef> {
    let is_gone = request.old_object.iter().any(Object::is_terminating);
    if !is_removal(request) || is_gone {
        return None;
    }
    let mut engines: Vec<&Experiment> = acting_engines(request, inventory).collect();
    // Engines share ServiceAccounts, but the pod that sent the request has the label of only one.
    let sender = sender_pod(request, inventory);
    if let Some((pod, label)) = sender.and_then(|pod| Some((pod, pod.labels.get(STOP_LABEL)?))) {
        let referenced = inventory.referenced_objects();
        engines.retain(|engine| {
            let ObjectRef { group, kind, namespace, name, .. } = &engine.object;
            let stored = referenced.find((group, kind), namespace, name);
            stored.is_some_and(|stored| chaos::is_created_for_engine(&pod.namespace, label, stored))
        });
    }
    let first = engines.first()?;
    engines.iter().all(|engine| engine.dormant).then_some(&first.object)
}

/// Whether the token of a user belongs to one pod.
pub(super) fn has_bound_token(user: &User) -> bool {
    user.extra.contains_key(POD_NAME_EXTRA)
}

/// Returns the pod whose token authenticated a request, if the API server reports it.
pub(super) fn sender_pod<'i>(request: &Request, inventory: &'i Inventory) -> Option<&'i Pod> {
    let (namespace, _) = request.user.as_service_account()?;
    let name = request.user.extra.get(POD_NAME_EXTRA)?.first()?;
    Some(inventory.pod(inventory.find_pod(namespace, name)?))
}

/// Returns the live ChaosEngines that run as the sender of a request and can reach its pod or node.
fn acting_engines<'i>(
    request: &Request,
    inventory: &'i Inventory,
) -> impl Iterator<Item = &'i Experiment> {
    let target = &request.target;
    let pod = inventory.find_pod(&target.namespace, &target.name);
    let live = inventory.active().iter().map(|it| &*it.experiment);
    live.filter(move |engine| {
        chaos::is_account_of_engine(&request.user, &engine.object, inventory.referenced_objects())
            && {
                let blast = blast::measure(engine, inventory);
                let mut nodes = blast.faults.iter().flat_map(|it| &it.nodes);
                pod.is_some_and(|pod| blast.candidates.contains(&pod))
                    || target.kind == "Node"
                        && nodes.any(|id| inventory.node(*id).name == target.name)
            }
    })
}
