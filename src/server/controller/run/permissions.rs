//! Checks that firebreak may inject and remove the fault of a run. The dry runs in `Reserving` would
//! find a missing permission too, but only after `preflight.stableFor` and the backup.

use futures::future::join_all;
use k8s_openapi::api::authorization::v1::{SelfSubjectAccessReview, SelfSubjectAccessReviewSpec};
use kube::Api;
use kube::api::PostParams;

use super::Scheduler;
use super::removal::removal_method;
use crate::api::experiment::native::PodRemoval;
use crate::api::experiment::status::{CheckOutcome, RunPhase};
use crate::base::object::ObjectRef;
use crate::chaos::Permission;
use crate::cluster::k8s::dynamic::{RBAC_HINT, plural_of, with_timeout};
use crate::cluster::k8s::resources::{ANY, of_kind};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::run::observed::{Check, Member, TargetingErrorReason};
use crate::server::webhook::recognition::resource_attributes;

/// Number of members for which a role that is limited by `resourceNames` is looked for.
const MAX_NAMED_MEMBERS: usize = 8;

impl Scheduler {
    /// Returns a failed check if a run that has just started lacks a permission.
    pub(super) async fn check_permissions(
        &self,
        loaded: &LoadedRun,
        members: &[Member],
    ) -> Option<Check> {
        let status = &loaded.run.status;
        if status.phase != RunPhase::Preflight || !status.checks.is_empty() {
            return None;
        }
        let members = members.iter().take(MAX_NAMED_MEMBERS);
        let names: Vec<&String> = members
            .flat_map(|member| [&member.name, &member.node])
            .chain(loaded.spec.subject().map(|target| &target.name))
            .collect();
        for permission in needed(loaded) {
            if self.is_forbidden(permission.clone()).await {
                let named = names.iter().map(|name| self.is_forbidden(permission.clone().on(name)));
                if !join_all(named).await.contains(&false) {
                    return Some(Check {
                        name: TargetingErrorReason::Denied.name().to_owned(),
                        result: CheckOutcome::Bad,
                        seen: explain(&permission, &self.account),
                    });
                }
            }
        }
        None
    }

    /// Whether the API server says that firebreak may not delete an object.
    pub(super) async fn is_deletion_forbidden(&self, object: &ObjectRef) -> bool {
        let Some(resource) = plural_of(object) else {
            return false;
        };
        let namespace = Some(object.namespace.as_str());
        let permission = Permission::new("delete", &object.group, resource, namespace);
        self.is_forbidden(permission.on(&object.name)).await
    }

    /// Whether the API server says that a permission is missing. An error is left to the dry runs.
    async fn is_forbidden(&self, permission: Permission) -> bool {
        let review = SelfSubjectAccessReview {
            spec: SelfSubjectAccessReviewSpec {
                resource_attributes: Some(resource_attributes(&permission)),
                ..SelfSubjectAccessReviewSpec::default()
            },
            ..SelfSubjectAccessReview::default()
        };
        let reviews: Api<SelfSubjectAccessReview> = Api::all(self.client.client());
        let response = with_timeout(reviews.create(&PostParams::default(), &review)).await;
        response
            .ok()
            .and_then(|review| review.status)
            .is_some_and(|status| !status.allowed && status.evaluation_error.is_none())
    }
}

fn needed(loaded: &LoadedRun) -> Vec<Permission> {
    let own = Some(loaded.run.namespace.as_str());
    let subject = loaded.spec.subject();
    let target = subject.and_then(|subject| subject.namespace.as_deref()).or(own);
    let lifecycle = |group: &str, resource: &str, namespace| {
        ["create", "delete"].map(|verb| Permission::new(verb, group, resource, namespace))
    };
    let Some(native) = &loaded.spec.native else {
        let templates = loaded.sanctioned.iter().flat_map(|compiled| &compiled.template);
        return templates
            .flat_map(|template| of_kind(&template.reference().group, &template.reference().kind))
            .filter(|resource| resource.plural != ANY)
            .flat_map(|resource| lifecycle(resource.group, resource.plural, own))
            .collect();
    };
    let mut needed = Vec::from_iter(removal_method(native).map(|method| match method {
        PodRemoval::Delete => Permission::delete_pods(target),
        PodRemoval::Evict => Permission::new("create", "", "pods/eviction", target),
    }));
    if native.partition.is_some() {
        needed.extend(lifecycle("networking.k8s.io", "networkpolicies", target));
    } else if native.stress.is_some() {
        needed.extend(lifecycle("batch", "jobs", own));
    } else if native.drain.is_some() {
        needed.insert(0, Permission::new("patch", "", "nodes", None));
    } else if native.scale.is_some() {
        let resource = match subject.map(|subject| subject.kind_and_group().0) {
            Some("Deployment") => "deployments",
            _ => "statefulsets",
        };
        needed.push(Permission::new("patch", "apps", resource, target));
    }
    needed
}

/// Names a missing permission, and the command that grants it.
fn explain(permission: &Permission, account: &str) -> String {
    let account = account.trim_start_matches("system:serviceaccount:");
    let scope = match &permission.namespace {
        Some(namespace) => format!("in namespace {namespace}"),
        None => "in the whole cluster".to_owned(),
    };
    let hint = if permission.namespace.is_some() {
        RBAC_HINT
    } else {
        "set the chart value runs.nodes=true"
    };
    format!(
        "the ServiceAccount {account} may not {permission}; {hint}, \
         or bind the ClusterRole firebreak-injections to it {scope}"
    )
}
