//! The ways forward after a denial: a backup, a confirmation, and the repair of what a tool has left.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::confirmation::{APPROVE, CONFIRM, annotated_object, names};
use super::removal::orphans;
use super::{CRD, DataLoss, subject};
use crate::base::advice::{Advice, Command, Shell, advice, command};
use crate::base::gitops::{self, Deployer, FIELD_MANAGER};
use crate::base::object::ObjectRef;
use crate::base::object::{Object, api_version};
use crate::base::request::{Operation, Request};
use crate::model::assessment::Assessment;
use crate::model::inventory::{BackupSource, BackupStore, Inventory};
use crate::operators::{DatabaseOperator, values_at};

/// Returns a command that takes a backup of a database now, if there is one whose result would count.
pub(super) fn backup_command(loss: &DataLoss<'_>, inventory: &Inventory) -> Option<Command> {
    let database = loss.group.database.as_ref()?;
    let namespace = &loss.group.namespace;
    let assessment = Assessment::lasting(inventory, loss.group)?;
    let would_count = |source, store| {
        loss.event.is_none_or(|event| assessment.next_would_outlive(source, store, event))
    };
    if let Some((own_namespace, name)) = &database.backed_up_by
        && would_count(BackupSource::CronJob, BackupStore::Unknown)
    {
        let create =
            command!("kubectl create job --namespace {} --from=cronjob/{}", own_namespace, name);
        return Some(create.arg("backup-").shell(Shell::Time));
    }
    let definition = inventory.definition(loss.id)?;
    let resource = definition.resource.as_deref()?;
    let operator = DatabaseOperator::of(&loss.group.api_group)?;
    let helps = |request: &Value| {
        would_count(BackupSource::Operator, requested_store(operator, request, resource))
    };
    let Some(backup) = &operator.backup else {
        let manual = operator.manual_backup.as_ref()?;
        let settings = *values_at(resource.value(), manual.settings).first()?;
        return (settings.is_object() && helps(settings)).then(|| {
            let object = format!("{}.{}/{}", operator.plural(), operator.group, loss.group.name);
            command!(
                "kubectl annotate --overwrite --namespace {} {} {}=",
                namespace,
                object,
                manual.annotation
            )
            .shell(Shell::Time)
        });
    };
    let scheduled: Vec<Object> =
        definition.backup_objects.iter().map(|own| Object::clone(own)).collect();
    let mut spec = (backup.spec)(resource, &scheduled).filter(helps)?;
    // The backup of a standby is complete only once the primary has archived more WAL.
    if let Some((field, value)) = backup.from_primary {
        spec[field] = json!(value);
    }
    let object = json!({
        "apiVersion": api_version(operator.group, backup.version),
        "kind": backup.kind,
        "metadata": {"namespace": namespace.as_str(), "generateName": format!("{}-", loss.group.name)},
        "spec": spec,
    });
    Some(command!("echo {} | kubectl create -f -", object))
}

/// Returns the store that the request for a backup names.
fn requested_store(operator: &DatabaseOperator, request: &Value, resource: &Object) -> BackupStore {
    let store = (operator.data.requested_store)(request, &resource.value()["spec"]);
    store.map_or(BackupStore::Unnamed, BackupStore::of)
}

/// Returns the value of the annotation with which the object of a request confirms these losses too.
fn confirming_value(request: &Request, losses: &[&DataLoss<'_>]) -> String {
    let object = annotated_object(request);
    let is_crd = request.target.kind == CRD.1;
    let listed = names(object.and_then(|object| object.annotation(CONFIRM)));
    let added = losses.iter().map(|loss| match loss.group {
        group if is_crd => format!("{}/{}", group.namespace, group.name),
        group => group.name.to_string(),
    });
    let all: BTreeSet<String> = listed.map(str::to_owned).chain(added).collect();
    Vec::from_iter(all).join(",")
}

/// Returns the command that gives the object of a request an annotation, which is `KEY=VALUE`, or `KEY-` to remove one.
pub(crate) fn annotate(request: &Request, annotation: &str) -> Command {
    annotate_object(&subject(request)).arg(annotation)
}

/// Returns the command that annotates an object, without the annotations.
pub(crate) fn annotate_object(subject: &ObjectRef) -> Command {
    command!("kubectl annotate --overwrite --field-manager={}", FIELD_MANAGER)
        .namespace(&subject.namespace)
        .arg(subject.kubectl_name())
}

/// Says how to give the existing object of a request a confirmation with this value. `condition` says when to do that.
pub(super) fn confirming_commands(
    request: &Request,
    condition: &str,
    value: &str,
    needs_two: bool,
    has_lapsed: bool,
) -> Advice {
    let mut steps = Advice::default();
    if has_lapsed {
        steps = Advice::run(
            "first remove the old confirmation",
            annotate(request, &format!("{CONFIRM}-")),
        );
    }

    let confirm = annotate(request, &format!("{CONFIRM}={value}"));
    if needs_two {
        let purpose = format!(
            "{condition}, two people must agree: the sender of the request counts as one, and each other runs"
        );
        return steps.next(Advice::run(purpose, confirm.arg(format!("{APPROVE}=true"))));
    }
    steps.next(Advice::run(format!("{condition}, confirm that and retry"), confirm))
}

pub(super) const IF_DATA_MAY_GO: &str = "if the data may be lost";

/// Says when these losses are to be confirmed. Nobody should agree to a loss of data that would not happen.
pub(super) fn condition(request: &Request, losses: &[&DataLoss<'_>]) -> &'static str {
    if !losses.iter().all(|loss| loss.keeps_data()) {
        IF_DATA_MAY_GO
    } else if request.old_object.as_ref().is_some_and(|old| orphans(request, old)) {
        "its pods and data stay, but nothing replaces a member that stops; if you mean it"
    } else {
        "its data stays, but the database stops; if you mean it"
    }
}

/// Says how to confirm these losses, or how two people do that.
pub(super) fn how_to_confirm(
    request: &Request,
    losses: &[&DataLoss<'_>],
    needs_two: bool,
    has_lapsed: bool,
) -> Advice {
    let value = confirming_value(request, losses);
    let condition = condition(request, losses);
    if request.operation == Operation::Create {
        let step = if needs_two {
            "another person must first give the database"
        } else {
            "give this object"
        };
        return advice![
            format!("{condition}, {step} the annotation "),
            Advice::edit(CONFIRM, value)
        ];
    }

    let mut steps = confirming_commands(request, condition, &value, needs_two, has_lapsed);
    let is_from_git = request.old_object.as_ref().and_then(Deployer::of).is_some()
        || gitops::is_controller(&request.user.name);
    if is_from_git && !needs_two {
        steps = steps.next(advice!["or ", how_to_commit(request, losses)]);
    }
    if request.operation == Operation::Update {
        steps = steps.next("remove the annotation afterwards, or it confirms later losses too");
    }
    steps
}

/// Says how to confirm these losses in Git.
pub(super) fn how_to_commit(request: &Request, losses: &[&DataLoss<'_>]) -> Advice {
    let annotation = Advice::edit(CONFIRM, confirming_value(request, losses));
    if request.operation == Operation::Delete {
        advice![
            "first merge a commit that only gives it the annotation ",
            annotation,
            ", and let that sync"
        ]
    } else {
        advice!["give it the annotation ", annotation, " in the same commit"]
    }
}

/// Returns the release whose chart contains an object.
fn helm_release(object: &Object) -> Option<&str> {
    object.annotation("meta.helm.sh/release-name").filter(|_| object.controller().is_none())
}

/// Returns the command that creates the objects of a release's last revision again.
pub(crate) fn helm_rollback(release: &str, namespace: &str) -> Command {
    let history = command!("helm history {} --namespace {} --max 1 | awk", release, namespace);
    command!("helm rollback {} --namespace {}", release, namespace)
        .shell(Shell::OutputOf)
        .append(history.arg("END {print $1}"))
        .shell(Shell::End)
}

/// Returns the warnings for a denied deletion that may come from Helm. `helm uninstall` prints
/// warnings, but replaces the denial with "failed to delete release".
pub(super) fn warnings_for_helm(request: &Request) -> Vec<Advice> {
    let is_deletion = request.operation == Operation::Delete && !request.dry_run;
    let Some(old) = request.old_object.as_ref().filter(|_| is_deletion) else {
        return Vec::new();
    };
    if helm_release(old).is_none() || gitops::is_controller(&request.user.name) {
        return Vec::new();
    }
    let target = &request.target;
    let denial = format!(
        "firebreak denies deleting {} {}, because a database would lose data; if this is `helm uninstall`, the release's other objects are already gone",
        target.kind, target.name
    );
    let dry_run = command!("kubectl delete --dry-run=server {}", target.kubectl_name());
    vec![
        denial.into(),
        Advice::run(
            "for the reason, and how to undo or finish this, run",
            dry_run.namespace(&target.namespace),
        ),
    ]
}

/// Says what the sender's tool has done by the time that its request is denied, and how to undo that.
pub(super) fn aftermath(request: &Request) -> Option<Advice> {
    let old = request.old_object.as_ref().filter(|_| request.operation == Operation::Delete)?;
    let user = &request.user;
    if let Some(deployer) = Deployer::of(old).filter(|_| gitops::is_controller(&user.name)) {
        return Some(format!(
            "to keep the database, revert the commit; the sync ({deployer}) may have deleted its other objects"
        ).into());
    }
    if let Some(release) = helm_release(old) {
        let namespace = old.annotation("meta.helm.sh/release-namespace").unwrap_or_default();
        return Some(Advice::lines([
            "if this is `helm uninstall`, the release's other objects are already gone, its Secrets too, and it stays `uninstalling`".into(),
            Advice::run(
                "to finish, which also deletes the last copy of those Secrets, confirm and uninstall again; to keep the database, recreate them with",
                helm_rollback(release, namespace),
            ),
        ]));
    }
    let is_database = DatabaseOperator::of_resource(old).is_some() || old.is("apps", "StatefulSet");
    let is_from_file = old.annotation("kubectl.kubernetes.io/last-applied-configuration").is_some();
    if is_database && is_from_file && old.controller().is_none() && !request.dry_run {
        return Some(
            "if this is `kubectl delete -f`, the file's other objects are already gone, such as its poolers, schedules and Secrets; to keep the database, apply the file again".into(),
        );
    }
    let is_part = ["PersistentVolumeClaim", "StatefulSet"].contains(&request.target.kind.as_str());
    (is_part && old.controller().is_some() && user.as_service_account().is_some()).then(|| {
        format!(
            "if {} is the database's operator, add it to the setting accounts.operators",
            user.name
        )
        .into()
    })
}
