//! The ways forward after a denial: a backup, a confirmation, and the repair of what a tool has left.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::confirmation::{APPROVE, CONFIRM, annotated_object, names};
use super::{CRD, DataLoss, subject};
use crate::base::gitops::{self, Deployer, FIELD_MANAGER};
use crate::base::object::ObjectRef;
use crate::base::object::{Object, api_version};
use crate::base::request::{Operation, Request};
use crate::base::shell::shell_quote;
use crate::model::assessment::Assessment;
use crate::model::inventory::{BackupSource, BackupStore, Inventory};
use crate::operators::{DatabaseOperator, values_at};

/// Returns a command that takes a backup of a database now, if there is one whose result would count.
pub(super) fn backup_command(loss: &DataLoss<'_>, inventory: &Inventory) -> Option<String> {
    let database = loss.group.database.as_ref()?;
    let namespace = &loss.group.namespace;
    let assessment = Assessment::lasting(inventory, loss.group)?;
    let would_count = |source, store| {
        loss.event.is_none_or(|event| assessment.next_would_outlive(source, store, event))
    };
    if let Some((own_namespace, name)) = &database.backed_up_by
        && would_count(BackupSource::CronJob, BackupStore::Unknown)
    {
        return Some(format!(
            "kubectl create job --namespace {own_namespace} --from=cronjob/{name} backup-$(date +%s)"
        ));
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
            format!(
                "kubectl annotate --overwrite --namespace {namespace} {}.{}/{} {}=$(date +%s)",
                operator.plural(),
                operator.group,
                loss.group.name,
                manual.annotation
            )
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
    Some(format!("echo {} | kubectl create -f -", shell_quote(&object.to_string())))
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

/// Returns the command that gives the object of a request these annotations.
pub(crate) fn annotate(request: &Request, annotations: &str) -> String {
    annotate_object(&subject(request), annotations)
}

/// Returns the command that gives an object these annotations.
pub(crate) fn annotate_object(subject: &ObjectRef, annotations: &str) -> String {
    let resource = match subject.group.as_str() {
        "" => subject.kind.to_lowercase(),
        group => format!("{}.{group}", subject.kind.to_lowercase()),
    };
    let namespace = match subject.namespace.as_str() {
        "" => String::new(),
        namespace => format!(" --namespace {namespace}"),
    };
    let object = shell_quote(&format!("{resource}/{}", subject.name));
    format!(
        "kubectl annotate --overwrite --field-manager={FIELD_MANAGER}{namespace} {object} {annotations}"
    )
}

/// Says how to give the existing object of a request a confirmation with this value.
pub(super) fn confirming_commands(
    request: &Request,
    value: &str,
    needs_two: bool,
    has_lapsed: bool,
) -> Vec<String> {
    let mut lines = Vec::new();
    if has_lapsed {
        lines.push("first remove the old confirmation".to_owned());
        lines.push(format!("  {}", annotate(request, &format!("{CONFIRM}-"))));
    }
    let annotation = shell_quote(&format!("{CONFIRM}={value}"));
    if needs_two {
        lines.push("if the data may be lost, two people must agree: the sender of the request counts as one, and each other runs".to_owned());
        lines.push(format!("  {}", annotate(request, &format!("{annotation} {APPROVE}=true"))));
    } else {
        lines.push("if the data may be lost, confirm that and retry".to_owned());
        lines.push(format!("  {}", annotate(request, &annotation)));
    }
    lines
}

/// Says how to confirm these losses, or how two people do that.
pub(super) fn how_to_confirm(
    request: &Request,
    losses: &[&DataLoss<'_>],
    needs_two: bool,
    has_lapsed: bool,
) -> Vec<String> {
    let value = confirming_value(request, losses);
    let in_manifest = format!("the annotation `{CONFIRM}: {value}`");
    if request.operation == Operation::Create {
        let step = if needs_two {
            "another person must first give the database"
        } else {
            "give this object"
        };
        return vec![format!("if the data may be lost, {step} {in_manifest}")];
    }
    let mut lines = confirming_commands(request, &value, needs_two, has_lapsed);
    let is_from_git = request.old_object.as_ref().and_then(Deployer::of).is_some()
        || gitops::is_controller(&request.user.name);
    if is_from_git && !needs_two {
        lines.push(format!("or {}", how_to_commit(request, losses)));
    }
    if request.operation == Operation::Update {
        lines.push("remove the annotation afterwards, or it confirms later losses too".to_owned());
    }
    lines
}

/// Says how to confirm these losses in Git.
pub(super) fn how_to_commit(request: &Request, losses: &[&DataLoss<'_>]) -> String {
    let annotation = format!("the annotation `{CONFIRM}: {}`", confirming_value(request, losses));
    if request.operation == Operation::Delete {
        format!("first merge a commit that only gives it {annotation}, and let that sync")
    } else {
        format!("give it {annotation} in the same commit")
    }
}

/// Returns the release whose chart contains an object.
fn helm_release(object: &Object) -> Option<&str> {
    object.annotation("meta.helm.sh/release-name").filter(|_| object.controller().is_none())
}

/// Returns the command that creates the objects of a release's last revision again.
pub(crate) fn helm_rollback(release: &str, namespace: &str) -> String {
    let release = format!("{} --namespace {}", shell_quote(release), shell_quote(namespace));
    format!("helm rollback {release} $(helm history {release} --max 1 | awk 'END {{print $1}}')")
}

/// Returns the warnings for a denied deletion that may come from Helm. `helm uninstall` prints
/// warnings, but replaces the denial with "failed to delete release".
pub(super) fn warnings_for_helm(request: &Request) -> Vec<String> {
    let is_deletion = request.operation == Operation::Delete && !request.dry_run;
    let Some(old) = request.old_object.as_ref().filter(|_| is_deletion) else {
        return Vec::new();
    };
    if helm_release(old).is_none() || gitops::is_controller(&request.user.name) {
        return Vec::new();
    }
    let target = &request.target;
    let kind = format!("{}.{}", target.kind.to_lowercase(), target.group);
    let object = format!("{}/{}", kind.trim_end_matches('.'), target.name);
    let scope = match target.namespace.as_str() {
        "" => String::new(),
        namespace => format!(" --namespace {}", shell_quote(namespace)),
    };
    vec![
        format!(
            "firebreak denies deleting {} {}, because a database would lose data; if this is `helm uninstall`, the release's other objects are already gone",
            target.kind, target.name
        ),
        format!(
            "for the reason, and how to undo or finish this, run: kubectl delete --dry-run=server {}{scope}",
            shell_quote(&object)
        ),
    ]
}

/// Says what the sender's tool has done by the time that its request is denied, and how to undo that.
pub(super) fn aftermath(request: &Request) -> Option<String> {
    let old = request.old_object.as_ref().filter(|_| request.operation == Operation::Delete)?;
    let user = &request.user;
    if let Some(deployer) = Deployer::of(old).filter(|_| gitops::is_controller(&user.name)) {
        return Some(format!(
            "to keep the database, revert the commit; the sync ({deployer}) may have deleted its other objects"
        ));
    }
    if let Some(release) = helm_release(old) {
        let namespace = old.annotation("meta.helm.sh/release-namespace").unwrap_or_default();
        return Some(format!(
            "if this is `helm uninstall`, the release's other objects are already gone, its Secrets too, and it stays `uninstalling`\n\
             to finish, which also deletes the last copy of those Secrets, confirm and uninstall again; to keep the database, recreate them with\n  \
             {}",
            helm_rollback(release, namespace)
        ));
    }
    let is_database = DatabaseOperator::of_resource(old).is_some() || old.is("apps", "StatefulSet");
    let is_from_file = old.annotation("kubectl.kubernetes.io/last-applied-configuration").is_some();
    if is_database && is_from_file && old.controller().is_none() && !request.dry_run {
        return Some(
            "if this is `kubectl delete -f`, the file's other objects are already gone, such as its poolers, schedules and Secrets; to keep the database, apply the file again".to_owned(),
        );
    }
    let is_part = ["PersistentVolumeClaim", "StatefulSet"].contains(&request.target.kind.as_str());
    (is_part && old.controller().is_some() && user.as_service_account().is_some()).then(|| {
        format!(
            "if {} is the database's operator, add it to the setting accounts.operators",
            user.name
        )
    })
}
