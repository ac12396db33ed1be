//! Recognizes the controllers of Flux and Argo CD, and the objects that they apply.

use std::fmt;

use crate::base::advice::{Command, command};
use crate::base::object::Object;

/// Field manager of firebreak's writes and printed commands. Flux removes the fields of any manager
/// whose name starts with `kubectl`.
pub(crate) const FIELD_MANAGER: &str = "firebreak";

/// Annotation by which Argo CD orders a sync, and the wave that installs firebreak. Policies are in
/// wave -1, so both precede everything without a wave.
pub(crate) const SYNC_WAVE: (&str, &str) = ("argocd.argoproj.io/sync-wave", "-2");

/// The controllers' field managers. They are the same if a controller impersonates a tenant.
pub(crate) const MANAGERS: [&str; 4] = [
    "argocd-application-controller",
    "argocd-controller",
    "helm-controller",
    "kustomize-controller",
];

/// The ends of the names of their ServiceAccounts. A chart may put its release's name first.
pub(crate) const ACCOUNTS: [&str; 4] =
    ["argocd-application-controller", "argocd-manager", "helm-controller", "kustomize-controller"];

/// Whether a user is the ServiceAccount of a GitOps controller.
pub(crate) fn is_controller(user: &str) -> bool {
    user.starts_with("system:serviceaccount:") && ACCOUNTS.iter().any(|name| user.ends_with(name))
}

/// Whether a request is a part of a sync. Anyone can claim that, so it must never allow more.
pub(crate) fn is_sync(user: &str, field_manager: &str) -> bool {
    is_controller(user) || MANAGERS.contains(&field_manager)
}

/// The Kustomization, HelmRelease or Application that applies an object.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Deployer {
    tool: &'static str,
    kind: &'static str,
    name: String,
}

impl Deployer {
    /// Returns the commands that pause and resume it.
    pub(crate) fn pause_and_resume(&self) -> [Command; 2] {
        let (namespace, name) = self.name.split_once('/').unwrap_or(("argocd", &self.name));
        let object = format!("{}/{name}", self.kind.to_lowercase());
        if self.tool == "Flux" {
            return [true, false].map(|is_paused| {
                let patch = serde_json::json!({"spec": {"suspend": is_paused}});
                command!(
                    "kubectl patch {} --namespace {} --type merge -p {}",
                    object,
                    namespace,
                    patch
                )
            });
        }

        ["=true", "-"].map(|change| {
            command!("kubectl annotate --overwrite {} --namespace {} argocd.argoproj.io/skip-reconcile{}", object, namespace, change)
        })
    }

    /// Reads the marks by which the controllers track their objects. An object with an owner has
    /// only inherited them.
    pub(crate) fn of(object: &Object) -> Option<Self> {
        if object.controller().is_some() {
            return None;
        }
        // Most objects that are judged have no marks at all.
        object.at(&["metadata", "labels"]).or(object.at(&["metadata", "annotations"]))?;
        let flux = |group: &str, kind: &'static str| {
            let label = |key: &str| object.label(&format!("{group}.toolkit.fluxcd.io/{key}"));
            let name = format!("{}/{}", label("namespace")?, label("name")?);
            Some(Self { tool: "Flux", kind, name })
        };
        let argo = || {
            let tracked = object.annotation("argocd.argoproj.io/tracking-id");
            let id = tracked.or(object.label("argocd.argoproj.io/instance"))?;
            // An underscore separates the Application's namespace, if it is not Argo CD's own.
            let name = id.split(':').next()?.replacen('_', "/", 1);
            Some(Self { tool: "Argo CD", kind: "Application", name })
        };
        flux("kustomize", "Kustomization").or_else(|| flux("helm", "HelmRelease")).or_else(argo)
    }
}

impl fmt::Display for Deployer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, {} {}", self.tool, self.kind, self.name)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn deployer_is_read_from_the_tracking_marks() {
        let deployer = |metadata: Value| {
            let object = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata});
            Deployer::of(&Object::new(object).unwrap()).map(|deployer| deployer.to_string())
        };
        let flux = json!({"kustomize.toolkit.fluxcd.io/name": "apps",
            "kustomize.toolkit.fluxcd.io/namespace": "flux-system"});
        let argo = json!({"argocd.argoproj.io/tracking-id": "team_shop:/Pod:shop/a"});
        assert_eq!(
            deployer(json!({"labels": flux})).unwrap(),
            "Flux, Kustomization flux-system/apps"
        );
        assert_eq!(
            deployer(json!({"annotations": argo})).unwrap(),
            "Argo CD, Application team/shop"
        );
        let owners = json!([{"kind": "Job", "name": "a", "controller": true}]);
        assert_eq!(deployer(json!({"labels": flux, "ownerReferences": owners})), None);
        assert_eq!(deployer(json!({"labels": {"app.kubernetes.io/instance": "shop"}})), None);
    }
}
