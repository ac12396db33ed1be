//! Match conditions: the requests that the API server need not ask us about.
//!
//! They say in CEL a part of what `judge::occasion` says, and never more: a request that one of them
//! keeps away would pass before anything is looked up. So they are no policy, only less traffic. The validating webhooks
//! trust no account by its name: controllers are recognized through `authorizer`.

use crate::backup::OPT_OUT;
use crate::fault;

/// A condition, by its name. A request is put before the webhook when all of its entry hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Condition {
    /// It is not a tool's controller that asks.
    NotATool,
    /// It is not a tool's controller that keeps its books.
    NotItsBooks,
    /// It is not an operator of databases that asks.
    NotAnOperator,
    /// It is not the cluster itself that asks.
    NotTheCluster,
    /// It is no internal object of Chaos Mesh that Chaos Mesh itself writes.
    NotInternal,
    /// The object is not on its way out.
    NotLeaving,
    /// The object is not on its way out, or its spec changes on it.
    NotLeavingAsItWas,
    /// The pod is not on its way out.
    NotGoing,
    /// A NetworkPolicy, or its like, says that it is chaos.
    DeclaredNetwork,
    /// It does not.
    UndeclaredNetwork,
    /// It says so, or is a NetworkPolicy.
    UnderstoodNetwork,
    /// A program says that it is chaos, and it is not the cluster that makes it.
    DeclaredProgram,
    /// It does not, or it is.
    UndeclaredProgram,
    /// The spec has changed.
    Changed,
    /// The spec has changed, or labels by which a workload enrols for chaos.
    ChangedOrEnrolled,
    /// The taints have changed.
    Tainted,
    /// The object does not ask to be left without backups.
    NotOptedOut,
    /// An Argo workflow is labelled as chaos.
    DeclaredWorkflow,
    /// An Argo workflow is not labelled as chaos.
    UndeclaredWorkflow,
}

impl Condition {
    /// Its name in the configuration.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::NotATool => "not-a-chaos-tool",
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
            Self::Tainted => "taints-changed",
            Self::NotOptedOut => "does-not-ask-to-be-left-alone",
        }
    }

    /// The expression.
    #[must_use]
    pub fn expression(self) -> String {
        match self {
            Self::NotATool => format!("!({})", tool()),
            Self::NotItsBooks => format!("!({})", books()),
            Self::NotAnOperator => format!("!({})", operator()),
            Self::NotTheCluster => format!("!({CLUSTER})"),
            Self::NotInternal => format!("!({})", internal()),
            Self::NotLeaving => "!has(object.metadata.deletionTimestamp)".to_owned(),
            Self::NotLeavingAsItWas => format!(
                "!has(object.metadata.deletionTimestamp) || {}",
                changed("spec")
            ),
            Self::NotGoing => "!has(oldObject.metadata.deletionTimestamp)".to_owned(),
            Self::DeclaredNetwork => labelled(fault::POLICY_LABELS),
            Self::UndeclaredNetwork => format!("!({})", labelled(fault::POLICY_LABELS)),
            Self::UnderstoodNetwork => {
                let declared = labelled(fault::POLICY_LABELS);
                format!("request.kind.group == 'networking.k8s.io' || {declared}")
            }
            Self::DeclaredProgram => declared_program(),
            Self::UndeclaredProgram => format!("!({})", declared_program()),
            Self::DeclaredWorkflow => labelled(fault::PROGRAM_LABELS),
            Self::UndeclaredWorkflow => format!("!({})", labelled(fault::PROGRAM_LABELS)),
            Self::Changed => changed("spec"),
            Self::ChangedOrEnrolled => format!(
                "{} || request.kind.group == 'apps' && ({})",
                changed("spec"),
                changed("metadata.labels")
            ),
            Self::Tainted => changed("spec.taints"),
            Self::NotOptedOut => format!(
                "!(has(object.metadata.annotations) && '{OPT_OUT}' in object.metadata.annotations && \
                 object.metadata.annotations['{OPT_OUT}'] == 'ignore')"
            ),
        }
    }
}

/// The cluster itself asks, as `fault::is_system_account` has it.
const CLUSTER: &str = "request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || \
    request.userInfo.username.startsWith('system:kube-') || \
    request.userInfo.username.startsWith('system:node:')";

/// A ServiceAccount that may delete pods in every namespace sends the request, as `judge::controller` checks it.
const MAY_DELETE_PODS: &str = "request.userInfo.username.startsWith('system:serviceaccount:') && \
    authorizer.group('').resource('pods').check('delete').allowed()";

fn tool() -> String {
    let names: Vec<&str> = fault::TOOLS.iter().map(|row| row.0).collect();
    format!("request.userInfo.username in [{}]", quoted(&names))
}

/// A controller writes only the status and the finalizers, as in `fault::writes_only_status`.
fn books() -> String {
    let paths = ["spec", "metadata.labels", "metadata.annotations"];
    let unchanged = paths.map(|path| format!("!({})", changed(path)));
    format!("{} && {MAY_DELETE_PODS}", unchanged.join(" && "))
}

fn operator() -> String {
    let names = fault::OPERATORS.join("|");
    format!("request.userInfo.username.matches('^system:serviceaccount:[^:]*:({names})$')")
}

fn internal() -> String {
    let kinds = quoted(fault::INTERNAL);
    format!(
        "request.kind.group == 'chaos-mesh.org' && request.kind.kind in [{kinds}] && {MAY_DELETE_PODS}"
    )
}

/// The pods of a database may inherit a chaos label from its custom resource, and must start while firebreak is down.
fn declared_program() -> String {
    let groups: Vec<&str> = fault::DATABASE_RESOURCES
        .iter()
        .map(|it| it.group)
        .collect();
    let of_database = format!(
        "has(object.metadata.ownerReferences) && \
         object.metadata.ownerReferences.exists(owner, owner.apiVersion.split('/')[0] in [{}])",
        quoted(&groups)
    );
    let labelled = labelled(fault::PROGRAM_LABELS);
    format!("{labelled} && !({CLUSTER}) && !({of_database})")
}

fn labelled(labels: &[&str]) -> String {
    format!(
        "has(object.metadata.labels) && [{}].exists(key, key in object.metadata.labels && \
         !(object.metadata.labels[key] in [{}]))",
        quoted(labels),
        quoted(fault::NEGATIVE_VALUES)
    )
}

/// Whether what stands at a path is another, or is there where it was not.
fn changed(path: &str) -> String {
    let (new, old) = (present("object", path), present("oldObject", path));
    format!("({new}) != ({old}) || ({new}) && object.{path} != oldObject.{path}")
}

/// Whether something stands at a path. Each part of the path has to be asked for.
fn present(root: &str, path: &str) -> String {
    let mut at = root.to_owned();
    let mut parts = Vec::new();
    for key in path.split('.') {
        at = format!("{at}.{key}");
        parts.push(format!("has({at})"));
    }
    parts.join(" && ")
}

fn quoted(texts: &[&str]) -> String {
    let texts: Vec<String> = texts.iter().map(|text| format!("'{text}'")).collect();
    texts.join(", ")
}
