//! Plans the reconcile of one database: the changes to its backup objects, and whether it has
//! backups.

use std::collections::BTreeSet;

use super::steps::{Step, steps};
use crate::api::backup_defaults::{OnUpdate, UnprotectedSpec};
use crate::backup::{
    ANNOTATION, BackupSkip, BackupSkipReason, COMPANIONS, ClusterLookup as _, CompiledDefaults,
    InjectionContext, companions, is_companion_name, may_pass, opts_out, pending_reason,
};
use crate::base::object::Object;
use crate::cluster::k8s::backup::coverage::{BackupCoverage, coverage_of};
use crate::cluster::k8s::backup::injector::{fetched_schema, schema_query};
use crate::cluster::k8s::backup::queries::{BackupQuery, QueryContext, QueryResults};
use crate::cluster::k8s::backup_cache::BackupCache;

/// Reconcile plan for one database.
#[derive(Debug, Default)]
pub(super) struct DatabasePlan {
    pub(super) steps: Vec<Step>,
    /// Name of the BackupDefaults that apply to the database.
    pub(super) defaults: Option<String>,
    /// Whether the database has backups from injected defaults.
    pub(super) injected: bool,
    /// Set if the database has no backups, or if that cannot be determined.
    pub(super) unprotected: Option<UnprotectedSpec>,
    /// What has to happen, if it should have the backups of the defaults and still lacks them.
    pub(super) pending: Option<String>,
}

/// Plans a database from the query results so far. Also returns the queries that still lack a
/// result.
pub(super) fn plan_database(
    database: &Object,
    operators: &[String],
    cache: &BackupCache,
    results: &QueryResults,
) -> (DatabasePlan, BTreeSet<BackupQuery>) {
    let lookup = QueryContext::new(cache, results);
    let namespace = lookup.namespace(&database.reference().namespace);
    let is_namespace_ignored = namespace.as_ref().is_some_and(opts_out);
    let compiled = namespace.and_then(|it| cache.defaults().for_database(database, &it));
    let context = InjectionContext { schema: None, around: &lookup, operators };
    let existing = managed_objects(database, cache);
    let desired = match compiled {
        Some(compiled) if existing.is_empty() && !should_apply_defaults(compiled, database) => {
            Err(BackupSkip {
                why: BackupSkipReason::Update,
                message: "the database is older than its BackupDefaults".to_owned(),
            })
        }
        None if is_namespace_ignored => Err(BackupSkip {
            why: BackupSkipReason::OptedOut,
            message: "the namespace has opted out of backup defaults".to_owned(),
        }),
        Some(_) | None => companions(database, cache.defaults(), &context),
    };
    let desired = desired.map(|it| it.objects);
    let skip_reason = desired.as_ref().err().map(|skipped| skipped.why);
    // The existing objects may belong to BackupDefaults that are currently invalid, and be correct
    // again once those are fixed.
    let uncertain = cache.has_broken()
        && !existing.is_empty()
        && skip_reason != Some(BackupSkipReason::OptedOut);
    let steps = if uncertain { Vec::new() } else { steps(desired.as_deref(), &existing) };
    let (coverage, mut missing) = coverage_of(database, cache, results);
    let is_owed = matches!(coverage, BackupCoverage::No(_))
        && compiled.is_some_and(|compiled| {
            compiled.precede(database) || compiled.spec.on_update == OnUpdate::Inject
        });
    let mut pending = None;
    if is_owed && steps.is_empty() {
        let query = schema_query(database.reference());
        let context = InjectionContext { schema: fetched_schema(results, &query), ..context };
        let blocked = desired.as_ref().err().filter(|skip| may_pass(skip.why));
        pending = pending_reason(database, cache.defaults(), &context)
            .or_else(|| blocked.map(|skip| skip.message.clone()));
        missing.extend((!results.contains_key(&query)).then_some(query));
    }
    let unprotected = compiled.and_then(|_| unprotected_entry(database, coverage));
    let plan = DatabasePlan {
        steps,
        defaults: compiled.map(|compiled| compiled.name.clone()),
        injected: database.annotation(ANNOTATION).is_some() && unprotected.is_none(),
        unprotected,
        pending,
    };
    missing.extend(lookup.into_missing());
    (plan, missing)
}

/// Whether the defaults should be applied to a database. One that predates them is only reported,
/// unless `onUpdate` is `Inject` or it already has injected defaults.
fn should_apply_defaults(compiled: &CompiledDefaults, database: &Object) -> bool {
    compiled.precede(database)
        || compiled.spec.on_update == OnUpdate::Inject
        || database.annotation(ANNOTATION).is_some()
}

/// Returns the backup objects that firebreak created for a database.
fn managed_objects(database: &Object, cache: &BackupCache) -> Vec<Object> {
    let it = database.reference();
    let kinds = COMPANIONS.iter().filter(|(group, _)| *group == it.group);
    let all = kinds.flat_map(|(group, kind)| {
        cache.objects_of_kind(group, kind, &it.namespace).unwrap_or_default()
    });
    all.filter(|object| is_managed_for(object, database)).collect()
}

/// Whether firebreak created `object` for this instance (UID) of the database.
fn is_managed_for(object: &Object, database: &Object) -> bool {
    let named = is_companion_name(&object.reference().name, &database.reference().name);
    let uid = |it: &Object| it.value().pointer("/metadata/uid").cloned();
    let owner = object.value().pointer("/metadata/ownerReferences/0/uid").cloned();
    named
        && object.label("app.kubernetes.io/managed-by") == Some("firebreak")
        && owner.is_some()
        && owner == uid(database)
}

fn unprotected_entry(database: &Object, coverage: BackupCoverage) -> Option<UnprotectedSpec> {
    let reason = match coverage {
        BackupCoverage::Yes => return None,
        BackupCoverage::No(why) => why,
        BackupCoverage::Unknown(why) => {
            format!("cannot determine whether the database has backups: {why}")
        }
    };
    let it = database.reference();
    Some(UnprotectedSpec {
        kind: it.kind.clone(),
        namespace: it.namespace.clone(),
        name: it.name.clone(),
        reason,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::cluster::k8s::backup::QueryResult;
    use crate::model::inventory::ClusterCache;

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    /// Query results that contain the namespace `shop`.
    fn shop() -> QueryResults {
        annotated_shop(&json!({}))
    }

    fn annotated_shop(annotations: &Value) -> QueryResults {
        let shop = json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": "shop", "annotations": annotations}});
        let query = BackupQuery::Namespace("shop".to_owned());
        QueryResults::from([(query, QueryResult::Objects(vec![object(shop)]))])
    }

    /// Plans a MariaDB for which firebreak has created a PhysicalBackup.
    fn plan_mariadb(annotations: &Value, defaults: &[Value], shop: &QueryResults) -> DatabasePlan {
        let api = "k8s.mariadb.com/v1alpha1";
        let database = json!({"apiVersion": api, "kind": "MariaDB", "spec": {"replicas": 3},
            "metadata": {"name": "db1", "namespace": "shop", "uid": "u-1", "annotations": annotations}});
        let spec = json!({"mariaDbRef": {"name": "db1"}, "schedule": {"cron": "0 2 * * *"}});
        let existing = json!({"apiVersion": api, "kind": "PhysicalBackup", "spec": spec,
            "metadata": {"name": "db1-fb-daily", "namespace": "shop", "uid": "u-2",
                "labels": {"app.kubernetes.io/managed-by": "firebreak"},
                "annotations": {"firebreak.dev/written": spec.to_string()},
                "ownerReferences": [{"apiVersion": api, "kind": "MariaDB", "name": "db1", "uid": "u-1"}]}});
        let mut cluster = ClusterCache::default();
        cluster.put(object(existing));
        for defaults in defaults {
            cluster.put(object(defaults.clone()));
        }
        let (plan, _) =
            plan_database(&object(database), &[], &BackupCache::from_cluster(&cluster), shop);
        plan
    }

    #[test]
    fn database_counts_as_injected_only_if_it_has_backups() {
        let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "default"},
            "spec": {"appliesTo": {"databases": ["PerconaXtraDBCluster"]},
                "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}});
        let mut cluster = ClusterCache::default();
        cluster.put(object(defaults));
        let cache = BackupCache::from_cluster(&cluster);
        let injected = |schedule: Value| {
            let database =
                object(json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
                "metadata": {"name": "db1", "namespace": "shop", "annotations": {ANNOTATION: "{}"}},
                "spec": {"backup": {"schedule": schedule}}}));
            let (plan, _) = plan_database(&database, &[], &cache, &shop());
            (plan.injected, plan.unprotected.is_some())
        };
        assert_eq!(injected(json!([{"name": "daily"}])), (true, false));
        assert_eq!(injected(json!([])), (false, true));
    }

    #[test]
    fn database_is_unprotected_if_its_backups_cannot_be_listed() {
        let group = "postgresql.cnpg.io";
        let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "default"},
            "spec": {"appliesTo": {"databases": ["Cluster"]},
                "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}});
        let database = json!({"apiVersion": format!("{group}/v1"), "kind": "Cluster",
            "metadata": {"name": "db1", "namespace": "shop", "annotations": {ANNOTATION: "{}"}},
            "spec": {"backup": {"barmanObjectStore": {"destinationPath": "s3://own"}}}});
        let mut cluster = ClusterCache::default();
        cluster.put(object(defaults));
        cluster.set_list_error(group, "ScheduledBackup", Some("forbidden".to_owned()));
        let (plan, _) =
            plan_database(&object(database), &[], &BackupCache::from_cluster(&cluster), &shop());
        assert!(!plan.injected);
        let reason = plan.unprotected.unwrap().reason;
        assert!(reason.contains("ScheduledBackup cannot be listed"), "{reason}");
    }

    #[test]
    fn schedule_without_valid_defaults_stays_until_database_or_namespace_opts_out() {
        let empty = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "empty"}, "spec": {}});
        let broken = [empty];
        let ignored = json!({"firebreak.dev/backup-defaults": "ignore"});
        for defaults in [&broken[..], &[]] {
            let deletions = |of_database: &Value, of_namespace: &Value| {
                plan_mariadb(of_database, defaults, &annotated_shop(of_namespace)).steps.len()
            };
            assert_eq!(deletions(&json!({}), &json!({})), 0);
            assert_eq!(deletions(&ignored, &json!({})), 1);
            assert_eq!(deletions(&json!({}), &ignored), 1);
        }
    }

    #[test]
    fn older_database_without_backups_is_pending_if_updates_add_them() {
        let database =
            object(json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
            "metadata": {"name": "db1", "namespace": "shop"}, "spec": {}}));
        for (on_update, expected) in [("Never", false), ("Inject", true)] {
            let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
                "metadata": {"name": "default"},
                "spec": {"appliesTo": {"databases": ["*"]}, "onUpdate": on_update,
                    "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                    "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}});
            let mut cluster = ClusterCache::default();
            cluster.put(object(defaults));
            let cache = BackupCache::from_cluster(&cluster);
            let (plan, _) = plan_database(&database, &[], &cache, &shop());
            assert_eq!(plan.pending.is_some(), expected, "{on_update}");
        }
    }
}
