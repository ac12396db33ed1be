//! What the author of a restore drill should know before its first run.

use crate::api::experiment::restore::RestoreSpec;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::policy::GROUP;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::request::User;
use crate::chaos::{Permission, ReferencedObjects, is_granted_on};
use crate::recover::job::has_server;
use crate::run::sql_endpoint::{SqlEndpoint, SqlLogin};

const CLUSTER_ROLE_BINDING: (&str, &str) = ("rbac.authorization.k8s.io", "ClusterRoleBinding");
/// The ClusterRole that every installation binds to firebreak's ServiceAccount.
const CORE_ROLE: &str = "firebreak";

/// Whether a drill passes whenever its Job exits with 0.
pub(crate) fn checks_nothing(spec: &SanctionedExperimentSpec) -> bool {
    spec.restore().is_some_and(|restore| {
        restore.job.as_ref().is_some_and(|job| !has_server(job))
            && restore.assertions.is_empty()
            && spec.recovery.probes.is_empty()
    })
}

/// Returns the warnings about an experiment in `namespace`, which has none unless it is a drill.
pub(crate) fn warnings(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    rbac: &ReferencedObjects,
) -> Vec<Advice> {
    let mut warnings = missing_roles(spec, namespace, rbac).unwrap_or_default();
    if checks_nothing(spec) {
        warnings.push(
            "the drill has no assertion, probe or server, so it proves only that its Job exits with 0".into(),
        );
    }
    let method = spec.restore().zip(spec.database.as_ref());
    let drill = method.and_then(|(restore, database)| restore.method(database)?.drill());
    warnings.extend(drill.and_then(|drill| drill.caveat).map(Advice::from));
    warnings
}

/// Describes the roles that firebreak lacks for a drill. Returns `None` if the RBAC objects show no
/// installation of firebreak.
pub(crate) fn missing_roles(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    rbac: &ReferencedObjects,
) -> Option<Vec<Advice>> {
    let restore = spec.restore()?;
    let account = installed_account(rbac)?;
    let mut missing = Vec::new();
    // Only `firebreak-restores` has this permission, so it stands for the role.
    let record = Permission::new("patch", GROUP, "restoretests", Some(namespace));
    if !is_granted_on(&account, &record, None, rbac)? {
        let lack = Advice::from(format!("firebreak may not run drills in namespace {namespace}"));
        missing.push(lack.and(crate::run::enabling::advice(namespace)));
    }
    let login = login(restore, spec, namespace);
    if let Some(SqlLogin { secret, .. }) = &login
        && !may_read_secret("get", namespace, secret, rbac)?
    {
        let lack = Advice::from(format!("firebreak may not get Secret {secret} for the queries"));
        missing.push(lack.and(crate::run::enabling::advice(namespace)));
    }
    Some(missing)
}

/// Whether firebreak may read a Secret with this verb. Returns `None` if the RBAC objects show no installation.
pub(crate) fn may_read_secret(
    verb: &'static str,
    namespace: &str,
    name: &str,
    rbac: &ReferencedObjects,
) -> Option<bool> {
    let permission = Permission::new(verb, "", "secrets", Some(namespace));
    is_granted_on(&installed_account(rbac)?, &permission, Some(name), rbac)
}

/// Returns the login for a drill's queries, if it has any.
pub(crate) fn login(
    restore: &RestoreSpec,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
) -> Option<SqlLogin> {
    restore.queries().first()?;
    let endpoint =
        SqlEndpoint::resolve(&restore.login("scratch"), spec.database.as_ref(), namespace);
    Some(endpoint.ok()?.login)
}

/// Returns the ServiceAccount of the firebreak that the RBAC objects show.
pub(crate) fn installed_account(rbac: &ReferencedObjects) -> Option<User> {
    let mut bindings = rbac.all(CLUSTER_ROLE_BINDING).map(Object::value);
    let subject = &bindings.find(|binding| binding["roleRef"]["name"] == CORE_ROLE)?["subjects"][0];
    let namespace = subject["namespace"].as_str()?;
    let name = subject["name"].as_str()?;
    Some(User::named(format!("system:serviceaccount:{namespace}:{name}")))
}
