//! The pods and nodes that a fault targets, as its tool would select them.

use super::writes::RECORDS;
use crate::base::object::ObjectRef;
use crate::base::selector::LabelSelector;

/// A selection and how many of its candidates are drawn.
#[derive(Debug, Clone, PartialEq)]
pub struct Target {
    /// The pod selection.
    pub selection: Selection,
    /// Number of candidates that are drawn.
    pub mode: Mode,
    /// The field that holds the mode, for denials that name it.
    pub mode_field: String,
    /// The field that holds the number or percentage, for denials that name it.
    pub value_field: String,
    /// The field that holds the selection, for denials that name it.
    pub selector_field: String,
}

impl Target {
    /// Targets all pods of a query, with `field` as the path of the mode, the value and the
    /// selector.
    pub(super) fn all_of(query: PodQuery, field: &str) -> Self {
        Self {
            selection: Selection { queries: vec![query], list: Listing::WithRepeats },
            mode: Mode::All,
            mode_field: field.to_owned(),
            value_field: field.to_owned(),
            selector_field: field.to_owned(),
        }
    }

    /// Whether the pods are those that the tool has already drawn and recorded, so that no mode or
    /// value can reduce them.
    #[must_use]
    pub(crate) fn is_recorded(&self) -> bool {
        self.mode_field.split('.').eq(RECORDS.iter().copied())
    }
}

/// A union of pod queries.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Selection {
    /// The queries. Their results are concatenated in this order.
    pub queries: Vec<PodQuery>,
    /// Rule for counting the entries of the list that the mode draws from.
    pub list: Listing,
}

/// How the tool counts the entries of its candidate list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Listing {
    /// Every result of every query, so a pod found twice counts twice (Chaos Mesh).
    #[default]
    WithRepeats,
    /// Each pod name once, whatever its namespace (Litmus).
    ByName,
}

/// Conditions on pods that must all hold.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct PodQuery {
    /// Namespaces to search. A namespace listed twice yields its pods twice.
    pub namespaces: Namespaces,
    /// Exact pod names, if given. A name listed twice yields its pod twice.
    pub names: Option<Vec<String>>,
    /// Selector on the pod's labels.
    pub labels: LabelSelector,
    /// Pods that match any of these are excluded.
    pub except: Vec<LabelSelector>,
    /// Selector on the pod's annotations.
    pub annotations: LabelSelector,
    /// Pod fields, each of which must equal its value.
    pub fields: Vec<(PodField, String)>,
    /// Condition on the pod's node.
    pub nodes: Option<NodeQuery>,
    /// Condition on the pod's phase.
    pub phases: Phases,
    /// Condition on the pod's owner.
    pub owner: Option<OwnerQuery>,
    /// Excludes pods whose owner has one of these kinds, spelled as in objects.
    pub not_owned_by: Vec<String>,
    /// Excludes pods that are one of these objects or are created by one.
    pub not_of: Vec<ObjectRef>,
    /// Excludes pods that tolerate this taint.
    pub expelled_by: Option<Taint>,
    /// Addresses of the pod itself or of a Service that routes to it.
    pub addresses: Option<Vec<String>>,
    /// PersistentVolumeClaims, one of which the pod must mount. For a database member, only its
    /// data PVCs count.
    pub claims: Option<Vec<String>>,
}

/// The taint effect that evicts running pods.
pub(crate) const NO_EXECUTE: &str = "NoExecute";

/// A taint with the effect `NoExecute`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Taint {
    /// Taint key.
    pub(crate) key: String,
    /// Taint value.
    pub(crate) value: String,
}

/// The namespaces that a query searches.
#[derive(Debug, Clone, PartialEq, Default)]
pub enum Namespaces {
    /// All namespaces.
    #[default]
    All,
    /// These namespaces, in this order.
    Named(Vec<String>),
    /// Namespaces whose labels match.
    Labelled(LabelSelector),
    /// Namespaces that have an annotation with the given value.
    Annotated {
        /// The annotation's key and value.
        annotation: (String, String),
        /// Restricts the search to these namespaces; `None` means all.
        of: Option<Vec<String>>,
    },
}

impl Namespaces {
    /// Returns the named namespace, or all namespaces for an empty name, as in Kubernetes list
    /// requests.
    pub(super) fn of(name: &str) -> Self {
        match name {
            "" => Self::All,
            _ => Self::Named(vec![name.to_owned()]),
        }
    }
}

/// A field of a pod that tools select by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PodField {
    /// `metadata.name`.
    Name,
    /// `metadata.namespace`.
    Namespace,
    /// `spec.nodeName`.
    NodeName,
    /// `spec.restartPolicy`.
    RestartPolicy,
    /// `spec.schedulerName`.
    SchedulerName,
    /// `spec.serviceAccountName`.
    ServiceAccountName,
    /// `status.phase`.
    Phase,
    /// `status.podIP`.
    PodIp,
    /// `status.nominatedNodeName`.
    NominatedNodeName,
}

impl PodField {
    /// Whether the field may change between admission and injection.
    #[must_use]
    pub(crate) fn is_volatile(self) -> bool {
        match self {
            Self::Name
            | Self::Namespace
            | Self::RestartPolicy
            | Self::SchedulerName
            | Self::ServiceAccountName => false,
            Self::NodeName | Self::Phase | Self::PodIp | Self::NominatedNodeName => true,
        }
    }
}

/// Selects nodes by name, by label or by machine. A node needs to match only one of them.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct NodeQuery {
    /// Node names.
    pub names: Vec<String>,
    /// Label selector; `None` adds no node.
    pub labels: Option<LabelSelector>,
    /// Lower-case suffixes of the provider ID. If any are given, a matching node must be known;
    /// otherwise the target cannot be resolved.
    pub machines: Vec<String>,
}

/// Conditions on a pod's phase: one of `include` (any when empty), and none of `exclude`.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Phases {
    /// Accepted phases.
    pub include: Vec<String>,
    /// Excluded phases.
    pub exclude: Vec<String>,
}

/// Conditions on the workload that owns a pod.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct OwnerQuery {
    /// Kind in lower case, as Litmus writes it; a ReplicaSet's owner counts instead of the
    /// ReplicaSet. With an API group, as in `cluster.postgresql.cnpg.io`, it is the custom resource of a database.
    pub kind: String,
    /// Owner names, if given.
    pub names: Option<Vec<String>>,
    /// Scaling of the workload, if any. Only the pods that it affects match.
    pub scaled: Option<Scaling>,
}

/// Workloads that are scaled to a number of pods.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Scaling {
    /// Selector on the labels of the workload itself.
    pub(crate) labels: LabelSelector,
    /// Percentage of the workloads that are scaled, taken in name order. Rounded down, but at least
    /// one.
    pub(crate) percent: u32,
    /// Number of pods that each workload keeps; the rest are removed. `None` targets every pod.
    pub(crate) keeps: Option<u32>,
}

/// Number of candidates that are drawn from a list. Draws are random, so any candidate may be hit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// One.
    One,
    /// All.
    All,
    /// This many, at most all.
    Fixed(u64),
    /// This percentage, rounded up.
    Percent(u32),
    /// From none up to this percentage, rounded up.
    UpToPercent(u32),
    /// This percentage, rounded down, but at least one (Litmus).
    AtLeastOne(u32),
    /// This percentage, rounded half up and capped at a maximum (ChaosBlade, kube-monkey).
    Nearest {
        /// The percentage.
        percent: u32,
        /// The maximum number drawn.
        most: u64,
    },
}

/// Criterion for splitting candidates into sets that are drawn from separately.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SetGrouping {
    /// By the pod's value for any of these labels; a missing value is a value too (ChaosBlade).
    Labels(Vec<String>),
    /// By controlling owner; a pod without one is a set of its own (chaoskube).
    Owners,
}

impl Mode {
    /// Returns the maximum number of draws from a list of `listed` entries.
    #[must_use]
    pub fn max_draws(self, listed: usize) -> usize {
        let percent = |percent: u32| listed.saturating_mul(percent as usize);
        match self {
            Self::One => listed.min(1),
            Self::All => listed,
            Self::Fixed(count) => usize::try_from(count).unwrap_or(usize::MAX).min(listed),
            Self::Percent(p) | Self::UpToPercent(p) => percent(p).div_ceil(100).min(listed),
            Self::AtLeastOne(p) => (percent(p.min(100)) / 100).max(1).min(listed),
            Self::Nearest { percent: p, most } => {
                let nearest = percent(p).saturating_add(50) / 100;
                nearest.min(Self::Fixed(most).max_draws(listed))
            }
        }
    }

    /// Returns the largest value for which this mode draws at most `draws` of `listed` entries.
    /// Returns `None` if no positive value does, or if the mode takes no value.
    #[must_use]
    pub(crate) fn max_value_for(self, draws: u64, listed: usize) -> Option<u64> {
        let listed = u64::try_from(listed).unwrap_or(u64::MAX).max(1);
        let number = match self {
            Self::One | Self::All => return None,
            Self::Fixed(_) => draws,
            Self::Percent(_) | Self::UpToPercent(_) => {
                (draws.saturating_mul(100) / listed).min(100)
            }
            Self::AtLeastOne(_) => {
                let next = draws.saturating_add(1).saturating_mul(100);
                ((next - 1) / listed).min(100)
            }
            Self::Nearest { .. } => {
                let next = draws.saturating_add(1).saturating_mul(100);
                (next.saturating_sub(51) / listed).min(100)
            }
        };
        (number > 0).then_some(number)
    }

    /// Returns the minimum number of draws from a list of `listed` entries.
    #[must_use]
    pub fn min_draws(self, listed: usize) -> usize {
        match self {
            Self::UpToPercent(_) => 0,
            Self::One
            | Self::All
            | Self::Fixed(_)
            | Self::Percent(_)
            | Self::AtLeastOne(_)
            | Self::Nearest { .. } => self.max_draws(listed),
        }
    }
}

/// The nodes that a fault targets, and how many of them are drawn.
#[derive(Debug, Clone, PartialEq)]
pub struct NodeTarget {
    /// Selection by name or label; `None` means every node.
    pub nodes: Option<NodeQuery>,
    /// Only nodes that run a pod of this selection.
    pub hosting: Option<Selection>,
    /// Number of nodes that are drawn.
    pub mode: Mode,
    /// The field that holds the selection, for denials that name it.
    pub field: String,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn phase_is_volatile_and_name_is_not() {
        assert!(!PodField::Name.is_volatile());
        assert!(PodField::Phase.is_volatile());
    }
}
