//! How far an object can bear on the verdicts and risks of objects in other namespaces.

use super::deployers::is_deployer;
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::base::selector_text::is_dns_label;
use crate::chaos::{self, Experiment, FaultTarget, Namespaces, Spillover};
use crate::cli::inputs::policies::is_policy_kind;
use crate::model::inventory::{PROFILE, RELEASE_KINDS, shipped_profiles};
use crate::operators::{BackupTool, DatabaseOperator};

/// API groups whose namespaced objects matter only in their own namespace, and in those that they name.
const LOCAL_GROUPS: [&str; 12] = [
    "",
    "apps",
    "autoscaling",
    "batch",
    "cert-manager.io",
    "external-secrets.io",
    "gateway.networking.k8s.io",
    "monitoring.coreos.com",
    "networking.k8s.io",
    "policy",
    "rbac.authorization.k8s.io",
    "source.toolkit.fluxcd.io",
];

/// How far an object matters beyond the namespaces that it names.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Extent {
    #[default]
    Local,
    /// An operator's database can meet another one, for example in a backup store.
    Databases,
    /// It can serve any database, as an operator or a backup tool does. So can a kind that is not known here.
    Cluster,
    /// Its own verdict can depend on anything.
    Unbounded,
}

/// Policies and the deployers of directories belong to no namespace, and are never left out.
pub(super) fn namespace_of(object: &Object) -> Option<&str> {
    let reference = object.reference();
    let deploys_directory = is_deployer(object)
        && reference.kind != "HelmRelease"
        && !object.value()["spec"].to_string().contains("\"chart\"");
    if deploys_directory || is_rule(object) {
        return None;
    }
    Some(if object.is("", "Namespace") { &reference.name } else { &reference.namespace })
}

pub(super) fn is_rule(object: &Object) -> bool {
    is_policy_kind(object) || object.is(GROUP, PROFILE)
}

pub(super) fn extent(object: &Object) -> Extent {
    let reference = object.reference();
    let namespace = namespace_of(object).unwrap_or_default();
    let text = object.value().to_string().to_lowercase();
    let runs_kubectl = chaos::has_reader(&reference.group, &reference.kind)
        && text.split("kubectl").skip(1).any(|rest| !rest.starts_with(".kubernetes.io"));
    // Nodes and pods make a snapshot of a repository. A namespace that is no name has an unknown variable.
    let is_recorded = object.is("", "Node") || object.is("", "Pod") && text.contains("\"status\"");
    if runs_kubectl
        || is_recorded
        || reference.group == GROUP
        || !namespace.is_empty() && !is_dns_label(namespace)
    {
        return Extent::Unbounded;
    }
    let is_release = RELEASE_KINDS.iter().any(|(group, kind)| object.is(group, kind));
    if namespace.is_empty()
        || chaos::is_workload(object) && is_infrastructure(&text)
        || is_release && BackupTool::all().any(|tool| text.contains(&tool.name.to_lowercase()))
    {
        Extent::Cluster
    } else if is_release || DatabaseOperator::of(&reference.group).is_some() {
        Extent::Databases
    } else if LOCAL_GROUPS.contains(&reference.group.as_str()) || chaos::is_tool_object(object) {
        Extent::Local
    } else {
        Extent::Cluster
    }
}

/// Whether the JSON of a workload, in lower case, has the label of an operator or ties it to a node.
fn is_infrastructure(text: &str) -> bool {
    let selectors = shipped_profiles().iter().filter_map(|profile| profile.failover_by.as_ref());
    let of_profiles = selectors.flat_map(|it| &it.requirements).flat_map(|it| &it.values);
    let of_operators = DatabaseOperator::all().flat_map(|operator| operator.app_names).copied();
    let mut words = of_operators.chain(of_profiles.map(String::as_str));
    words.any(|word| text.contains(word))
        || ["hostnetwork", "\"nodename\"", "/nodename"].iter().any(|word| text.contains(word))
}

/// Returns the namespaces of all pods that an experiment can affect, if it names them.
pub(super) fn targeted_namespaces(experiment: &Experiment) -> Option<Vec<&str>> {
    if experiment.spillover() == Spillover::Node || experiment.stresses_memory() {
        return None;
    }
    let mut targets = Vec::new();
    for fault in &experiment.faults {
        match &fault.aim {
            FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => targets.push(target),
            FaultTarget::Cut { from, to } => targets.extend([from, to]),
            // An ordinary NetworkPolicy is denied only for what a cluster shows.
            FaultTarget::Isolation(_) if !experiment.declared => {}
            FaultTarget::Isolation(_) | FaultTarget::Nodes(_) | FaultTarget::Unknown(_) => {
                return None;
            }
        }
    }
    let mut all = Vec::new();
    for query in targets.iter().flat_map(|target| &target.selection.queries) {
        let Namespaces::Named(names) = &query.namespaces else {
            return None;
        };
        all.extend(names.iter().map(String::as_str));
    }
    Some(all)
}
