//! Which deployer applies each object, and whether it deletes one that leaves Git or cannot be updated.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use serde_json::Value;

use crate::base::object::{Object, ObjectRef};
use crate::base::request::User;
use crate::base::source::SourceLocation;
use crate::model::inventory::flux_release_name;

const FLUX_PREFIX: &str = "kustomize.toolkit.fluxcd.io";
const ARGO_OPTIONS: &str = "argocd.argoproj.io/sync-options";
const HELM_POLICY: &str = "helm.sh/resource-policy";

const ARGO_HOOK: &str = "argocd.argoproj.io/hook";
/// When a deployer recreates an object that it always recreates.
pub(crate) const EVERY_SYNC: &str = "in every sync";
pub(super) const ON_REJECTION: &str = "when the API server rejects a change to it, such as a typo";

/// An object as it is deployed.
#[derive(Clone)]
pub(crate) struct Placed {
    pub(crate) object: Object,
    pub(crate) source: SourceLocation,
    pub(crate) deployer: Option<Deployer>,
    /// The file of its overlay or its topmost deployer, or else its own, from the root of the repository.
    pub(crate) part: PathBuf,
    pub(crate) is_applied: bool,
    /// Whether it was read as it is written, because its kustomization could not be built.
    pub(crate) is_unrendered: bool,
    /// The positions of the clusters that it is applied to.
    pub(crate) clusters: Vec<usize>,
}

impl Placed {
    /// Whether it is a hook of Argo CD or Helm, which its deployer skips, or deletes again.
    pub(super) fn is_hook(&self) -> bool {
        [ARGO_HOOK, "helm.sh/hook"].iter().any(|key| self.object.annotation(key).is_some())
    }
}

/// A Kustomization, a HelmRelease, an Application, or one that an ApplicationSet generates.
#[derive(Clone, PartialEq)]
pub(crate) struct Deployer {
    object: Arc<Object>,
    pub(crate) file: String,
    /// The directory that an ApplicationSet has generated the Application for.
    generated_for: Option<PathBuf>,
}

/// What a deployer does with an object that it no longer finds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Pruning {
    Automatic,
    /// It waits for a user to ask for that.
    Manual,
    Never,
}

/// Whether an object tells Flux or Argo CD to deploy something.
pub(crate) fn is_deployer(object: &Object) -> bool {
    object.is(FLUX_PREFIX, "Kustomization")
        || object.is("helm.toolkit.fluxcd.io", "HelmRelease")
        || object.is("argoproj.io", "Application")
        || object.is("argoproj.io", "ApplicationSet")
}

/// Whether an object stands for a chart that only a Chart.yaml or a kustomization names. No user has written it.
pub(crate) fn is_stand_in(object: &Object) -> bool {
    object.is("helm.cattle.io", "HelmChart") && object.value()["spec"].get("releaseName").is_some()
}

/// Returns the sources of an Application's spec. `sources` takes precedence over `source`.
pub(crate) fn argo_sources(spec: &Value) -> Vec<&Value> {
    let several: Vec<&Value> = spec["sources"].as_array().into_iter().flatten().collect();
    let single = spec.get("source").or(spec.pointer("/sourceHydrator/drySource"));
    if several.is_empty() { Vec::from_iter(single) } else { several }
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// Returns what identifies an object to its controller. Flux uninstalls a release whose effective name or
/// namespaces change.
pub(crate) fn identity(object: &Object) -> (ObjectRef, Option<[String; 3]>) {
    let reference = object.reference();
    let namespace = |field: &str| {
        object.value()["spec"][field].as_str().unwrap_or(&reference.namespace).to_owned()
    };
    let release = (reference.kind == "HelmRelease").then(|| {
        [flux_release_name(object), namespace("storageNamespace"), namespace("targetNamespace")]
    });
    (ObjectRef { version: String::new(), ..reference.clone() }, release)
}

/// Whether Flux uninstalls a release, because its new version has a chart of another name.
pub(crate) fn is_reinstalled(old: &Object, new: &Object) -> bool {
    let [before, after] = [old, new].map(|release| {
        release.value()["spec"]["chart"]["spec"]["chart"]
            .as_str()
            .filter(|name| !name.contains('/'))
    });
    let strategy = new.value()["spec"]["upgrade"]["chartNameChangeStrategy"].as_str();
    before.zip(after).is_some_and(|(before, after)| before != after)
        && strategy.is_none_or(|strategy| strategy == "Reinstall")
}

fn has_flux_mark(object: &Object, name: &str, value: &str) -> bool {
    let key = format!("{FLUX_PREFIX}/{name}");
    let marks = [object.annotation(&key), object.label(&key)];
    marks.into_iter().flatten().any(|mark| mark.eq_ignore_ascii_case(value))
}

impl Deployer {
    /// `generated_for` is the directory of one of an ApplicationSet's Applications.
    pub(crate) fn new(object: &Object, file: &str, generated_for: Option<PathBuf>) -> Self {
        Self { object: Arc::new(object.clone()), file: file.to_owned(), generated_for }
    }

    /// Returns a deployer as it is among the objects of a repository.
    pub(crate) fn from_placed(placed: &Placed) -> Option<Self> {
        (placed.is_applied && is_deployer(&placed.object))
            .then(|| Self::new(&placed.object, &placed.source.file, None))
    }

    pub(crate) fn is_same(&self, other: &Self) -> bool {
        self.has_object_of(other) && self.generated_for == other.generated_for
    }

    /// Whether they are the same, or come from the same ApplicationSet.
    pub(crate) fn has_object_of(&self, other: &Self) -> bool {
        identity(&self.object) == identity(&other.object)
    }

    /// Whether it is a Kustomization that takes its files from this source.
    pub(super) fn reads_from(&self, source: &ObjectRef) -> bool {
        let reference = &self.object.value()["spec"]["sourceRef"];
        let namespace =
            reference["namespace"].as_str().unwrap_or(&self.object.reference().namespace);
        reference["kind"] == *source.kind
            && reference["name"] == *source.name
            && namespace == source.namespace
    }

    fn kind(&self) -> &str {
        &self.object.reference().kind
    }

    fn application(&self) -> &Value {
        let value = self.object.value();
        if self.kind() == "ApplicationSet" { &value["spec"]["template"] } else { value }
    }

    /// Whether Argo CD has a sync option for an object, its own or that of the Application.
    fn has_option(&self, object: &Object, option: &str) -> bool {
        let own = object.annotation(ARGO_OPTIONS).unwrap_or_default().split(',').map(str::trim);
        let common = strings(&self.application()["spec"]["syncPolicy"]["syncOptions"]);
        own.chain(common).any(|set| set == option)
    }

    /// Returns the user as which its controller writes in a default installation.
    pub(crate) fn user(&self) -> User {
        match self.kind() {
            "Kustomization" => User::service_account("flux-system", "kustomize-controller"),
            "HelmRelease" => User::service_account("flux-system", "helm-controller"),
            _ => User::service_account("argocd", "argocd-application-controller"),
        }
    }

    /// Returns what becomes of an object that it has applied. `successor` is its new version, unless
    /// it is removed too.
    pub(crate) fn pruning(&self, object: &Object, successor: Option<&Self>) -> Pruning {
        let spec = &successor.unwrap_or(self).object.value()["spec"];
        let is_kept_by_helm = object.annotation(HELM_POLICY) == Some("keep");
        let deletes = match (self.kind(), successor) {
            ("HelmRelease", _) => !is_kept_by_helm,
            ("Kustomization", _) => {
                let marks = [("prune", "disabled"), ("reconcile", "disabled"), ("ssa", "Ignore")];
                let policy = spec["deletionPolicy"].as_str().filter(|_| successor.is_none());
                !marks.iter().any(|(name, value)| has_flux_mark(object, name, value))
                    && policy
                        .filter(|own| *own != "MirrorPrune")
                        .map_or(spec["prune"] == true, |own| own != "Orphan")
            }
            (_, Some(new)) if !new.has_option(object, "Prune=false") => {
                let automated = &new.application()["spec"]["syncPolicy"]["automated"];
                let is_automatic = automated["prune"] == true
                    && automated["enabled"] != false
                    && !new.has_option(object, "Prune=confirm");
                return if is_automatic { Pruning::Automatic } else { Pruning::Manual };
            }
            (_, Some(_)) => false,
            (kind, None) => {
                let mut finalizers = strings(&self.application()["metadata"]["finalizers"]);
                let cascades = finalizers
                    .any(|name| name.starts_with("resources-finalizer.argocd.argoproj.io"))
                    || kind == "ApplicationSet"
                        && spec["syncPolicy"]["preserveResourcesOnDeletion"] != true;
                cascades && !is_kept_by_helm && !self.has_option(object, "Delete=false")
            }
        };
        if deletes { Pruning::Automatic } else { Pruning::Never }
    }

    /// Returns the annotation with which it leaves an object in the cluster.
    pub(crate) fn keeping_annotation(&self) -> String {
        match self.kind() {
            "Kustomization" => format!("{FLUX_PREFIX}/prune: disabled"),
            "HelmRelease" => format!("{HELM_POLICY}: keep"),
            _ => format!("{ARGO_OPTIONS}: Prune=false,Delete=false"),
        }
    }

    /// Returns the setting under which it may delete and recreate an object, and when it does.
    pub(crate) fn replacement(&self, object: &Object) -> Option<(String, &'static str)> {
        match self.kind() {
            "Kustomization" if has_flux_mark(object, "force", "enabled") => {
                Some((format!("its annotation `{FLUX_PREFIX}/force`"), ON_REJECTION))
            }
            "Kustomization" => (self.object.value()["spec"]["force"] == true)
                .then(|| ("`spec.force: true`".to_owned(), ON_REJECTION)),
            "HelmRelease" => None,
            // By default, Argo CD deletes the last instance of a hook before it creates the next.
            _ if object.annotation(ARGO_HOOK).is_some_and(|phases| phases != "Skip") => {
                Some((format!("its annotation `{ARGO_HOOK}`"), EVERY_SYNC))
            }
            // It updates these in place, whatever the options say.
            _ if ["Namespace", "CustomResourceDefinition"]
                .contains(&object.reference().kind.as_str()) =>
            {
                None
            }
            _ => {
                let forces = self.has_option(object, "Force=true");
                let (options, when) = match (self.has_option(object, "Replace=true"), forces) {
                    (true, true) => ("Replace=true` and `Force=true", EVERY_SYNC),
                    (true, false) => ("Replace=true", "in any sync that a user forces"),
                    (false, true) => ("Force=true", ON_REJECTION),
                    (false, false) => return None,
                };
                Some((format!("the sync option `{options}`"), when))
            }
        }
    }

    /// Returns the chart that it installs from outside the repository, and its values.
    pub(crate) fn remote_chart(&self) -> Option<(&str, &Value)> {
        let spec = &self.application()["spec"];
        if self.kind() == "HelmRelease" {
            let chart =
                spec["chart"]["spec"]["chart"].as_str().or(spec["chartRef"]["name"].as_str());
            return chart.filter(|name| !name.contains('/')).map(|name| (name, &spec["values"]));
        }
        let mut sources = argo_sources(spec).into_iter();
        sources
            .find_map(|source| Some((source["chart"].as_str()?, &source["helm"]["valuesObject"])))
    }

    /// Whether an object in a cluster has the labels by which it tracks what it has installed.
    pub(crate) fn tracks(&self, label: impl Fn(&str) -> Option<String>) -> bool {
        let reference = self.object.reference();
        let is = |key: &str, value: &str| label(key).is_some_and(|own| own == value);
        if self.kind() == "HelmRelease" {
            is("helm.toolkit.fluxcd.io/name", &reference.name)
                && is("helm.toolkit.fluxcd.io/namespace", &reference.namespace)
        } else {
            is("app.kubernetes.io/instance", &reference.name)
                || is("argocd.argoproj.io/instance", &reference.name)
        }
    }
}

impl fmt::Display for Deployer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.object.reference().fmt(f)
    }
}
