//! Match conditions, which let the API server skip the webhook for some requests.
//!
//! They express a subset of `judge::request_class` in CEL: every request that they filter out would
//! be allowed before any lookup. They only reduce traffic and carry no policy. The conditions of
//! the validating webhooks recognize only Kubernetes system components by username; they recognize
//! the controllers of chaos tools through `authorizer`.

use crate::backup::{ANNOTATION, OPT_OUT};
use crate::chaos;
use crate::operators::DatabaseOperator;

/// A match condition. The webhook is called only if all conditions of its entry are true.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MatchCondition {
    /// The request is not a chaos tool's controller updating only status or finalizers.
    NotItsBooks,
    /// The user is not a database operator.
    NotAnOperator,
    /// The user is not a Kubernetes system component.
    NotTheCluster,
    /// The request is not Chaos Mesh writing one of its internal objects.
    NotInternal,
    /// The object is not being deleted.
    NotLeaving,
    /// The object is not being deleted, or its spec changes.
    NotLeavingAsItWas,
    /// The pod is not already terminating.
    NotGoing,
    /// A NetworkPolicy or similar object is labelled as chaos.
    DeclaredNetwork,
    /// A NetworkPolicy or similar object is not labelled as chaos.
    UndeclaredNetwork,
    /// The object is labelled as chaos or is a Kubernetes NetworkPolicy.
    UnderstoodNetwork,
    /// A workload is labelled as chaos, is not created by a system component, and is not owned by a
    /// database.
    DeclaredProgram,
    /// Negation of `DeclaredProgram`.
    UndeclaredProgram,
    /// The object is new, or its spec has changed.
    Changed,
    /// The spec has changed, or any label of an `apps` workload, because a label can opt the
    /// workload in to chaos.
    ChangedOrEnrolled,
    /// The taints have changed.
    Tainted,
    /// The object has not opted out of backup defaults.
    NotOptedOut,
    /// An Argo workflow is labelled as chaos.
    DeclaredWorkflow,
    /// An Argo workflow is not labelled as chaos.
    UndeclaredWorkflow,
    /// The spec of a database has changed and it has not opted out of backup defaults, or the update
    /// opts it out.
    ChangedOrOptingOut,
}

impl MatchCondition {
    /// Returns the name used in `matchConditions`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::NotItsBooks => "not-the-books-of-a-chaos-tool",
            Self::NotAnOperator => "not-a-database-operator",
            Self::NotTheCluster => "not-the-cluster-itself",
            Self::NotInternal => "not-internal-to-chaos-mesh",
            Self::NotLeaving | Self::NotGoing => "not-being-deleted",
            Self::NotLeavingAsItWas => "not-being-deleted-as-it-was",
            Self::DeclaredNetwork | Self::DeclaredProgram | Self::DeclaredWorkflow => {
                "says-that-it-is-chaos"
            }
            Self::UndeclaredNetwork | Self::UndeclaredProgram | Self::UndeclaredWorkflow => {
                "does-not-say-that-it-is-chaos"
            }
            Self::UnderstoodNetwork => "is-understood-or-says-that-it-is-chaos",
            Self::Changed => "spec-changed",
            Self::ChangedOrEnrolled => "spec-or-enrolment-changed",
            Self::ChangedOrOptingOut => "spec-changed-or-opting-out",
            Self::Tainted => "taints-changed",
            Self::NotOptedOut => "does-not-ask-to-be-left-alone",
        }
    }

    /// Returns the CEL expression.
    #[must_use]
    pub fn expression(self) -> String {
        match self {
            Self::NotItsBooks => format!("!({})", is_status_update()),
            Self::NotAnOperator => format!("!({})", is_operator()),
            Self::NotTheCluster => format!("!({IS_SYSTEM_USER})"),
            Self::NotInternal => format!("!({})", is_chaos_mesh_internal()),
            Self::NotLeaving => "!has(object.metadata.deletionTimestamp)".to_owned(),
            Self::NotLeavingAsItWas => {
                format!("!has(object.metadata.deletionTimestamp) || {}", changed("spec"))
            }
            Self::NotGoing => "!has(oldObject.metadata.deletionTimestamp)".to_owned(),
            Self::DeclaredNetwork => labelled(chaos::POLICY_LABELS),
            Self::UndeclaredNetwork => format!("!({})", labelled(chaos::POLICY_LABELS)),
            Self::UnderstoodNetwork => {
                let declared = labelled(chaos::POLICY_LABELS);
                format!("request.kind.group == 'networking.k8s.io' || {declared}")
            }
            Self::DeclaredProgram => is_labelled_workload(),
            Self::UndeclaredProgram => format!("!({})", is_labelled_workload()),
            Self::DeclaredWorkflow => labelled(chaos::PROGRAM_LABELS),
            Self::UndeclaredWorkflow => format!("!({})", labelled(chaos::PROGRAM_LABELS)),
            Self::Changed => format!("oldObject == null || {}", changed("spec")),
            Self::ChangedOrEnrolled => format!(
                "{} || request.kind.group == 'apps' && ({})",
                changed("spec"),
                changed("metadata.labels")
            ),
            Self::Tainted => changed("spec.taints"),
            Self::NotOptedOut => format!("!({})", opts_out("object")),
            Self::ChangedOrOptingOut => format!(
                "({}) ? !({}) : ({})",
                opts_out("object"),
                opts_out("oldObject"),
                changed("spec")
            ),
        }
    }
}

/// Matches Kubernetes system components, like `chaos::is_system_account`.
const IS_SYSTEM_USER: &str = "request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || \
    request.userInfo.username.startsWith('system:kube-') || \
    request.userInfo.username.startsWith('system:node:')";

/// A ServiceAccount that may delete pods in every namespace sends the request, as `judge::controller` checks it.
const MAY_DELETE_PODS: &str = "request.userInfo.username.startsWith('system:serviceaccount:') && \
    authorizer.group('').resource('pods').check('delete').allowed()";

/// A controller writes only the status and the finalizers, as in `chaos::writes_only_status`.
fn is_status_update() -> String {
    let paths = ["spec", "metadata.labels", "metadata.annotations"];
    let unchanged = paths.map(|path| format!("!({})", changed(path)));
    format!("{} && {MAY_DELETE_PODS}", unchanged.join(" && "))
}

fn is_operator() -> String {
    let names = chaos::OPERATORS.join("|");
    format!("request.userInfo.username.matches('^system:serviceaccount:[^:]*:({names})$')")
}

fn is_chaos_mesh_internal() -> String {
    let kinds = quoted(chaos::INTERNAL);
    format!(
        "request.kind.group == 'chaos-mesh.org' && request.kind.kind in [{kinds}] && {MAY_DELETE_PODS}"
    )
}

/// Matches workloads that are labelled as chaos. Database pods are excluded: they may inherit a
/// chaos label from their custom resource, and must start while firebreak is down.
fn is_labelled_workload() -> String {
    let groups: Vec<&str> = DatabaseOperator::by_group().map(|it| it.group).collect();
    let owned_by_database = format!(
        "has(object.metadata.ownerReferences) && \
         object.metadata.ownerReferences.exists(owner, owner.apiVersion.split('/')[0] in [{}])",
        quoted(&groups)
    );
    let labelled = labelled(chaos::PROGRAM_LABELS);
    format!("{labelled} && !({IS_SYSTEM_USER}) && !({owned_by_database})")
}

fn labelled(labels: &[&str]) -> String {
    format!(
        "has(object.metadata.labels) && [{}].exists(key, key in object.metadata.labels && \
         !(object.metadata.labels[key] in [{}]))",
        quoted(labels),
        quoted(chaos::NEGATIVE_VALUES)
    )
}

/// Returns CEL that is true if the field at `path` was changed, added or removed.
pub(super) fn changed(path: &str) -> String {
    let new = present("object", path);
    let old = present("oldObject", path);
    format!("({new}) != ({old}) || ({new}) && object.{path} != oldObject.{path}")
}

/// Returns CEL that is true if an update leaves the spec of a database without injected backups
/// unchanged.
pub(super) fn awaits_backups() -> String {
    format!(
        "!({}) && !(has(oldObject.metadata.annotations) && '{ANNOTATION}' in oldObject.metadata.annotations)",
        changed("spec")
    )
}

/// Returns CEL that is true if `root` has opted out of backup defaults.
fn opts_out(root: &str) -> String {
    format!(
        "has({root}.metadata.annotations) && '{OPT_OUT}' in {root}.metadata.annotations && \
         {root}.metadata.annotations['{OPT_OUT}'] == 'ignore'"
    )
}

/// Returns CEL that is true if the field at `path` exists. Each segment needs its own `has()`.
fn present(root: &str, path: &str) -> String {
    let mut prefix = root.to_owned();
    let mut parts = Vec::new();
    for key in path.split('.') {
        prefix = format!("{prefix}.{key}");
        parts.push(format!("has({prefix})"));
    }
    parts.join(" && ")
}

fn quoted(values: &[&str]) -> String {
    let values: Vec<String> = values.iter().map(|text| format!("'{text}'")).collect();
    values.join(", ")
}
