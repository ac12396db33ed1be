//! What is found when the leader looks at a database: what is to be done beside it, and whether it has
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

/// What is found of a database.
#[derive(Debug, Default)]
pub(super) struct Looked {
    pub(super) steps: Vec<Step>,
    /// Whether they are for want of defaults, which may only be missing for a moment.
    pub(super) wants_defaults: bool,
    /// The defaults that apply to it.
    pub(super) defaults: Option<String>,
    /// Whether it has backups by what they gave it.
    pub(super) injected: bool,
    /// That it has none, or that nobody can tell.
    pub(super) unprotected: Option<UnprotectedSpec>,
}

/// Looks at a database, by what was told so far; and what it would have been good to know.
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
            message: "it was there before its defaults".to_owned(),
        }),
        Some(_) | None => companions(database, beside.defaults(), &known),
    };
    let wanted = wanted.map(|it| it.objects);
    let why = wanted.as_ref().err().map(|left| left.why);
    let made = made(database, beside);
    // What was made may be for those that cannot be used now, and right as soon as they are mended.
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

/// Whether defaults are for a database: those that were there before are reported, and left as they are.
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

/// The objects that we made beside a database.
fn made(database: &Object, beside: &Beside) -> Vec<Object> {
    let it = database.reference();
    let kinds = COMPANIONS.iter().filter(|(group, _)| *group == it.group);
    let all = kinds.flat_map(|kind| beside.objects(*kind, &it.namespace).unwrap_or_default());
    all.filter(|object| is_ours(object, database)).collect()
}

/// Whether an object is one that we made beside this database, as long as that lives.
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
        Backed::Unknown(why) => format!("whether it has backups is not known: {why}"),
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

    /// The namespace is told.
    fn shop() -> Told {
        let shop = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
        let question = Question::Namespace("shop".to_owned());
        Told::from([(question, Answer::Objects(vec![object(shop)]))])
    }

    /// What is found of a MariaDB beside which a PhysicalBackup was made.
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
