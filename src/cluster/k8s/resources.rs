//! Table of the kinds that firebreak reads or watches: resource name, scope, and which requests are
//! sent to the webhook.

use std::sync::LazyLock;

use AdmissionClass::{Chaos, Foreign, Network, Node, Program, Rule, Sanction, Workflow, Workload};
use Scope::{Any, Cluster, Namespaced};

use super::unguarded::UNGUARDED;
use crate::api::policy::GROUP;
use crate::chaos::UNSUPPORTED_KINDS;
use crate::model::inventory::shipped_profiles;
use crate::operators;

/// Wildcard for every kind or resource of a group.
pub const ANY: &str = "*";

/// A kind and its resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Resource {
    /// API group, empty for the core group.
    pub group: &'static str,
    /// Kind, or [`ANY`].
    pub kind: &'static str,
    /// Plural resource name, or [`ANY`].
    pub plural: &'static str,
    /// Whether objects are namespaced or cluster-scoped.
    pub scope: Scope,
    /// Class of the kind, which determines the requests that are sent to the webhook.
    pub guard: AdmissionClass,
}

/// Scope of a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// Namespaced.
    Namespaced,
    /// Cluster-scoped.
    Cluster,
    /// Either scope.
    Any,
}

impl Scope {
    /// Returns the value of `scope` in a webhook rule.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Namespaced => "Namespaced",
            Self::Cluster => "Cluster",
            Self::Any => ANY,
        }
    }
}

/// Class of a kind for the validating webhook.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AdmissionClass {
    /// Objects of chaos tools.
    Chaos,
    /// NetworkPolicies, which may be chaos.
    Network,
    /// Policies of network plugins and service meshes, judged only if they are declared as chaos.
    Foreign,
    /// Pods, Jobs and CronJobs, which run to completion. One that is declared as chaos counts as
    /// chaos.
    Program,
    /// Workloads that keep pods running.
    Workload,
    /// Nodes, whose updates are judged.
    Node,
    /// firebreak's configuration: policies, exemptions, backup defaults and profiles.
    Rule,
    /// Experiments that firebreak runs itself.
    Sanction,
    /// Kinds that are never sent to the webhook.
    Unguarded,
    /// Argo workflows and their templates, most of which are not chaos.
    Workflow,
}

/// Kind, plural resource name and scope.
pub(crate) type ResourceRow = (&'static str, &'static str, Scope);

const TABLE: &[(&str, AdmissionClass, &[ResourceRow])] = &[
    (
        "chaos-mesh.org",
        Chaos,
        &[
            ("PodChaos", "podchaos", Namespaced),
            ("NetworkChaos", "networkchaos", Namespaced),
            ("IOChaos", "iochaos", Namespaced),
            ("StressChaos", "stresschaos", Namespaced),
            ("TimeChaos", "timechaos", Namespaced),
            ("DNSChaos", "dnschaos", Namespaced),
            ("KernelChaos", "kernelchaos", Namespaced),
            ("HTTPChaos", "httpchaos", Namespaced),
            ("JVMChaos", "jvmchaos", Namespaced),
            ("BlockChaos", "blockchaos", Namespaced),
            ("AWSChaos", "awschaos", Namespaced),
            ("AzureChaos", "azurechaos", Namespaced),
            ("GCPChaos", "gcpchaos", Namespaced),
            ("PhysicalMachineChaos", "physicalmachinechaos", Namespaced),
            ("PodNetworkChaos", "podnetworkchaos", Namespaced),
            ("PodIOChaos", "podiochaos", Namespaced),
            ("PodHttpChaos", "podhttpchaos", Namespaced),
            ("Schedule", "schedules", Namespaced),
            ("Workflow", "workflows", Namespaced),
            ("WorkflowNode", "workflownodes", Namespaced),
            ("StatusCheck", "statuschecks", Namespaced),
            ("PhysicalMachine", "physicalmachines", Namespaced),
            ("RemoteCluster", "remoteclusters", Cluster),
            ("*", "*", Any),
        ],
    ),
    (
        "pingcap.com",
        Chaos,
        &[
            ("IoChaos", "iochaos", Namespaced),
            ("KernelChaos", "kernelchaos", Namespaced),
            ("NetworkChaos", "networkchaos", Namespaced),
            ("PodChaos", "podchaos", Namespaced),
            ("StressChaos", "stresschaos", Namespaced),
            ("TimeChaos", "timechaos", Namespaced),
        ],
    ),
    (
        "litmuschaos.io",
        Chaos,
        &[
            ("ChaosEngine", "chaosengines", Namespaced),
            ("ChaosExperiment", "chaosexperiments", Namespaced),
            ("ChaosResult", "chaosresults", Namespaced),
            ("ChaosSchedule", "chaosschedules", Namespaced),
            ("*", "*", Any),
        ],
    ),
    (
        "argoproj.io",
        Workflow,
        &[
            ("CronWorkflow", "cronworkflows", Namespaced),
            ("Workflow", "workflows", Namespaced),
            ("WorkflowTemplate", "workflowtemplates", Namespaced),
            ("ClusterWorkflowTemplate", "clusterworkflowtemplates", Cluster),
        ],
    ),
    ("chaosblade.io", Chaos, &[("ChaosBlade", "chaosblades", Cluster), ("*", "*", Any)]),
    (
        "krkn.krkn-chaos.dev",
        Chaos,
        &[
            ("KrknAIRun", "krknairuns", Namespaced),
            ("KrknGraphRun", "krkngraphruns", Namespaced),
            ("KrknScenarioRun", "krknscenarioruns", Namespaced),
            ("*", "*", Any),
        ],
    ),
    ("krkn-chaos.krkn-chaos.dev", Chaos, &[("*", "*", Any)]),
    ("networking.k8s.io", Network, &[("NetworkPolicy", "networkpolicies", Namespaced)]),
    (
        "cilium.io",
        Foreign,
        &[
            ("CiliumClusterwideNetworkPolicy", "ciliumclusterwidenetworkpolicies", Cluster),
            ("CiliumNetworkPolicy", "ciliumnetworkpolicies", Namespaced),
        ],
    ),
    (
        "crd.projectcalico.org",
        Foreign,
        &[
            ("GlobalNetworkPolicy", "globalnetworkpolicies", Cluster),
            ("NetworkPolicy", "networkpolicies", Namespaced),
        ],
    ),
    (
        "projectcalico.org",
        Foreign,
        &[
            ("GlobalNetworkPolicy", "globalnetworkpolicies", Cluster),
            ("NetworkPolicy", "networkpolicies", Namespaced),
        ],
    ),
    (
        "policy.networking.k8s.io",
        Foreign,
        &[
            ("AdminNetworkPolicy", "adminnetworkpolicies", Cluster),
            ("BaselineAdminNetworkPolicy", "baselineadminnetworkpolicies", Cluster),
            ("ClusterNetworkPolicy", "clusternetworkpolicies", Cluster),
        ],
    ),
    ("networking.istio.io", Foreign, &[("VirtualService", "virtualservices", Namespaced)]),
    ("", Program, &[("Pod", "pods", Namespaced)]),
    ("batch", Program, &[("CronJob", "cronjobs", Namespaced), ("Job", "jobs", Namespaced)]),
    ("", Workload, &[("ReplicationController", "replicationcontrollers", Namespaced)]),
    (
        "apps",
        Workload,
        &[
            ("DaemonSet", "daemonsets", Namespaced),
            ("Deployment", "deployments", Namespaced),
            ("ReplicaSet", "replicasets", Namespaced),
            ("StatefulSet", "statefulsets", Namespaced),
        ],
    ),
    ("", Node, &[("Node", "nodes", Cluster)]),
    (
        GROUP,
        Rule,
        &[
            ("BackupDefaults", "backupdefaults", Cluster),
            ("BlastRadiusPolicy", "blastradiuspolicies", Cluster),
            ("DatabaseProfile", "databaseprofiles", Cluster),
            ("Exemption", "exemptions", Cluster),
        ],
    ),
    (
        GROUP,
        Sanction,
        &[
            ("ExperimentSuite", "experimentsuites", Cluster),
            ("SanctionedExperiment", "sanctionedexperiments", Namespaced),
        ],
    ),
];

/// Returns every known kind, in table order.
pub fn resources() -> impl Iterator<Item = Resource> {
    let rows = |(group, guard, rows): (&'static str, AdmissionClass, &'static [ResourceRow])| {
        rows.iter().map(move |&(kind, plural, scope)| Resource {
            group,
            kind,
            plural,
            scope,
            guard,
        })
    };
    let others = UNGUARDED.iter().map(|&(group, rows)| (group, AdmissionClass::Unguarded, rows));
    let unsupported = UNSUPPORTED_KINDS.iter().map(|it| Resource {
        group: it.group,
        kind: it.kind,
        plural: it.plural,
        scope: Namespaced,
        guard: Chaos,
    });
    let known = TABLE.iter().copied().chain(others).flat_map(rows);
    let of_operators = operators::resources().map(|(group, kind, plural)| Resource {
        group,
        kind,
        plural,
        scope: Namespaced,
        guard: AdmissionClass::Unguarded,
    });
    known.chain(of_operators).chain(unsupported).chain(PROFILE_RESOURCES.iter().copied())
}

/// The custom resources that shipped profiles read.
static PROFILE_RESOURCES: LazyLock<Vec<Resource>> = LazyLock::new(|| {
    let kinds = shipped_profiles().iter().flat_map(|profile| profile.kinds());
    let rows = kinds.filter_map(|resource| {
        Some(Resource {
            group: &resource.group,
            kind: &resource.kind,
            plural: resource.plural.as_deref()?,
            scope: Namespaced,
            guard: AdmissionClass::Unguarded,
        })
    });
    let mut rows: Vec<Resource> = rows.collect();
    rows.sort_by_key(|it| (it.group, it.kind));
    rows.dedup();
    rows
});

/// Returns the resources for a kind: its own entry, or else the wildcard entry of its group. For
/// the kind [`ANY`] in a group without a wildcard entry, returns all entries of the group.
#[must_use]
pub fn of_kind(group: &str, kind: &str) -> Vec<Resource> {
    let of_group = resources().filter(|row| row.group == group);
    let (named, rest): (Vec<_>, Vec<_>) = of_group.partition(|row| row.kind == kind);
    let is_wildcard = |row: &Resource| row.kind == ANY || kind == ANY;
    match named.as_slice() {
        [] => rest.into_iter().filter(is_wildcard).collect(),
        [..] => named,
    }
}
