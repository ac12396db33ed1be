//! Plans the reconcile of one database: the changes to its backup objects, and whether it has
//! backups.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::steps::{Step, steps};
use crate::backup::spec::{OnUpdate, UnprotectedSpec};
use crate::backup::{
    ANNOTATION, Around as _, COMPANIONS, Known, Left, One, Why, companions, is_beside,
};
use crate::k8s::backup_cache::Beside;
use crate::object::Object;
use crate::webhook::backup::coverage::{Backed, backed};
use crate::webhook::backup::queries::{Asking, Question, Told};

/// Reconcile plan for one database.
#[derive(Debug, Default)]
pub(super) struct Looked {
    pub(super) steps: Vec<Step>,
    /// Whether the steps are due to missing defaults, which may be only temporary.
    pub(super) wants_defaults: bool,
    /// Name of the BackupDefaults that apply to the database.
    pub(super) defaults: Option<String>,
    /// Whether the database has backups from injected defaults.
    pub(super) injected: bool,
    /// Set if the database has no backups, or if that cannot be determined.
    pub(super) unprotected: Option<UnprotectedSpec>,
}

/// Plans a database from the query results so far. Also returns the queries that still lack a
/// result.
pub(super) fn looked(
    (database, operators): (&Object, &[String]),
    beside: &Beside,
    told: &Told,
) -> (Looked, BTreeSet<Question>) {
    let around = Asking::new(beside, told);
    let namespace = around.namespace(&database.reference().namespace);
    let one = namespace.and_then(|it| beside.defaults().for_database(database, &it));
    let known = Known {
        schema: None,
        around: &around,
        operators,
    };
    let wanted = match one {
        Some(one) if !is_meant((one, beside), database) => Err(Left {
            why: Why::Update,
            message: "the database is older than its BackupDefaults".to_owned(),
        }),
        Some(_) | None => companions(database, beside.defaults(), &known),
    };
    let wanted = wanted.map(|it| it.objects);
    let why = wanted.as_ref().err().map(|left| left.why);
    let made = made(database, beside);
    // The existing objects may belong to BackupDefaults that are currently invalid, and be correct
    // again once those are fixed.
    let doubtful = beside.has_broken() && !made.is_empty() && why != Some(Why::OptedOut);
    let steps = if doubtful {
        Vec::new()
    } else {
        steps(wanted.as_deref(), &made)
    };
    let (backed, more) = backed(database, beside, told);
    let unprotected = one.and_then(|_| lacking(database, backed));
    let looked = Looked {
        wants_defaults: why == Some(Why::NoDefaults) && !steps.is_empty(),
        steps,
        defaults: one.map(|one| one.name.clone()),
        injected: database.annotation(ANNOTATION).is_some() && unprotected.is_none(),
        unprotected,
    };
    let mut missed = around.missed();
    missed.extend(more);
    (looked, missed)
}

/// Whether the defaults should be applied to a database. One that predates them is only reported,
/// unless `onUpdate` is `Inject` or it already has injected defaults.
fn is_meant((one, beside): (&One, &Beside), database: &Object) -> bool {
    let defaults = beside.written().find(|it| it.reference().name == one.name);
    let later = defaults.and_then(created).zip(created(database));
    let later = later.is_some_and(|(defaults, database)| database >= defaults);
    later || one.spec.on_update == OnUpdate::Inject || database.annotation(ANNOTATION).is_some()
}

fn created(object: &Object) -> Option<Timestamp> {
    let created = object.root().get("metadata").get("creationTimestamp");
    created.text().ok().flatten()?.parse().ok()
}

/// Returns the backup objects that firebreak created for a database.
fn made(database: &Object, beside: &Beside) -> Vec<Object> {
    let it = database.reference();
    let kinds = COMPANIONS.iter().filter(|(group, _)| *group == it.group);
    let all = kinds.flat_map(|kind| beside.objects(*kind, &it.namespace).unwrap_or_default());
    all.filter(|object| is_ours(object, database)).collect()
}

/// Whether firebreak created `object` for this instance (UID) of the database.
fn is_ours(object: &Object, database: &Object) -> bool {
    let named = is_beside(&object.reference().name, &database.reference().name);
    let uid = |it: &Object| it.value().pointer("/metadata/uid").cloned();
    let owner = object
        .value()
        .pointer("/metadata/ownerReferences/0/uid")
        .cloned();
    named
        && object.label("app.kubernetes.io/managed-by") == Some("firebreak")
        && owner.is_some()
        && owner == uid(database)
}

fn lacking(database: &Object, backed: Backed) -> Option<UnprotectedSpec> {
    let reason = match backed {
        Backed::Yes => return None,
        Backed::No(why) => why,
        Backed::Unknown(why) => format!("cannot determine whether the database has backups: {why}"),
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
    use crate::inventory::Cluster;
    use crate::webhook::backup::Answer;

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    /// Query results that contain the namespace `shop`.
    fn shop() -> Told {
        let shop = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
        let question = Question::Namespace("shop".to_owned());
        Told::from([(question, Answer::Objects(vec![object(shop)]))])
    }

    /// Plans a MariaDB for which firebreak has created a PhysicalBackup.
    fn found(annotations: &Value, defaults: &[Value]) -> Looked {
        let api = "k8s.mariadb.com/v1alpha1";
        let database = json!({"apiVersion": api, "kind": "MariaDB", "spec": {"replicas": 3},
            "metadata": {"name": "db1", "namespace": "shop", "uid": "u-1", "annotations": annotations}});
        let spec = json!({"mariaDbRef": {"name": "db1"}, "schedule": {"cron": "0 2 * * *"}});
        let made = json!({"apiVersion": api, "kind": "PhysicalBackup", "spec": spec,
            "metadata": {"name": "db1-fb-daily", "namespace": "shop", "uid": "u-2",
                "labels": {"app.kubernetes.io/managed-by": "firebreak"},
                "annotations": {"firebreak.dev/written": spec.to_string()},
                "ownerReferences": [{"apiVersion": api, "kind": "MariaDB", "name": "db1", "uid": "u-1"}]}});
        let mut cluster = Cluster::default();
        cluster.put(object(made));
        for defaults in defaults {
            cluster.put(object(defaults.clone()));
        }
        let (looked, _) = looked((&object(database), &[]), &Beside::of(&cluster), &shop());
        looked
    }

    #[test]
    fn a_database_counts_as_given_backups_where_it_has_some() {
        let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "default"},
            "spec": {"appliesTo": {"databases": ["PerconaXtraDBCluster"]},
                "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}});
        let mut cluster = Cluster::default();
        cluster.put(object(defaults));
        let beside = Beside::of(&cluster);
        let injected = |schedule: Value| {
            let database = object(
                json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
                "metadata": {"name": "db1", "namespace": "shop", "annotations": {ANNOTATION: "{}"}},
                "spec": {"backup": {"schedule": schedule}}}),
            );
            let (looked, _) = looked((&database, &[]), &beside, &shop());
            (looked.injected, looked.unprotected.is_some())
        };
        assert_eq!(injected(json!([{"name": "daily"}])), (true, false));
        assert_eq!(injected(json!([])), (false, true));
    }

    #[test]
    fn a_database_whose_backups_cannot_be_listed_does_not_count_as_one_with_backups() {
        let group = "postgresql.cnpg.io";
        let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "default"},
            "spec": {"appliesTo": {"databases": ["Cluster"]},
                "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}});
        let database = json!({"apiVersion": format!("{group}/v1"), "kind": "Cluster",
            "metadata": {"name": "db1", "namespace": "shop", "annotations": {ANNOTATION: "{}"}},
            "spec": {"backup": {"barmanObjectStore": {"destinationPath": "s3://own"}}}});
        let mut cluster = Cluster::default();
        cluster.put(object(defaults));
        cluster.mark(group, "ScheduledBackup", Some("forbidden".to_owned()));
        let (looked, _) = looked((&object(database), &[]), &Beside::of(&cluster), &shop());
        assert!(!looked.injected);
        let reason = looked.unprotected.unwrap().reason;
        assert!(
            reason.contains("ScheduledBackup cannot be listed"),
            "{reason}"
        );
    }

    #[test]
    fn what_was_made_stays_while_some_defaults_cannot_be_used_unless_its_database_opts_out() {
        let empty = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "empty"}, "spec": {}});
        let broken = [empty];
        let ignored = json!({"firebreak.dev/backup-defaults": "ignore"});
        let told = |annotations: &Value, defaults: &[Value]| {
            let looked = found(annotations, defaults);
            (looked.steps.len(), looked.wants_defaults)
        };
        assert_eq!(told(&json!({}), &[]), (1, true));
        assert_eq!(told(&json!({}), &broken), (0, false));
        assert_eq!(told(&ignored, &broken), (1, false));
    }
}
