//! The webhook configurations of the guard on data. Secrets are never among their resources.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::conditions::{MatchCondition, changed};
use super::webhooks::{base_webhook, configuration, ping_webhook, rule, validating_webhook};
use crate::cluster::k8s::resources::{ANY, Scope, of_kind};
use crate::guard::deletion::HOUSEKEEPERS;
use crate::guard::deletion::confirmation::{APPROVE, CONFIRM, CONFIRMED_AT, CONFIRMED_BY};
use crate::model::inventory::owner_kinds;
use crate::model::inventory::{FIRST_POLICY, RESTORE_DRILL_LABEL, SCRATCH_PREFIX};
use crate::operators::{BackupPlugin, DatabaseOperator};
use crate::server::webhook::mutation::CONFIRM_PATH;

/// Name of both configurations.
pub(crate) const NAME: &str = crate::api::installation::DATA_GUARD_NAME;

const TIMEOUT_SECONDS: u32 = 3;

/// API group and resource.
pub(super) type Resource = (&'static str, &'static str);

/// The resources of Kubernetes and its add-ons whose deletion can destroy data.
const HOLDERS: [Resource; 6] = [
    ("", "namespaces"),
    ("", "persistentvolumeclaims"),
    ("", "persistentvolumes"),
    ("apiextensions.k8s.io", "customresourcedefinitions"),
    ("apps", "statefulsets"),
    ("snapshot.storage.k8s.io", "volumesnapshots"),
];

/// The deletion of a policy can end a guard.
const POLICIES: Resource = (crate::api::policy::GROUP, "blastradiuspolicies");

/// Returns the resources of the kind that `select` picks from each operator.
pub(super) fn of_operators(select: fn(&DatabaseOperator) -> Option<&'static str>) -> Vec<Resource> {
    let kinds = DatabaseOperator::by_group().filter_map(|own| Some((own.group, select(own)?)));
    kinds
        .flat_map(|(group, kind)| of_kind(group, kind))
        .map(|row| (row.group, row.plural))
        .collect()
}

pub(super) fn databases() -> Vec<Resource> {
    let of_profiles = owner_kinds().iter().map(|((group, _), plural)| (*group, plural.as_str()));
    of_operators(|operator| Some(operator.kind)).into_iter().chain(of_profiles).collect()
}

fn logical_databases() -> Vec<Resource> {
    let operators = DatabaseOperator::by_group().filter(|own| own.data.logical_database.is_some());
    operators.map(|operator| (operator.group, "databases")).collect()
}

pub(super) fn backups() -> Vec<Resource> {
    of_operators(|own| Some(own.backup.as_ref().filter(|_| own.data.deletes_backups)?.kind))
}

fn restores() -> Vec<Resource> {
    of_operators(|operator| Some(operator.data.restore.as_ref()?.kind))
}

/// Returns the resources that describe the stores of backup plugins.
fn stores() -> Vec<Resource> {
    let kinds =
        BackupPlugin::all().flat_map(|plugin| of_kind(plugin.store.group(), plugin.store.name()));
    kinds.map(|row| (row.group, row.plural)).collect()
}

/// Returns the annotations whose change starts a restore in place. Operators may share them.
fn restore_annotations() -> Vec<&'static str> {
    let mut all = Vec::new();
    for key in DatabaseOperator::all().flat_map(|operator| operator.data.restore_annotations) {
        if !all.contains(key) {
            all.push(*key);
        }
    }
    all
}

/// Builds one rule for each API group.
pub(super) fn rules(operations: &[&str], resources: &[&[Resource]]) -> Value {
    let mut groups = BTreeMap::<&str, BTreeSet<&str>>::new();
    for (group, resource) in resources.concat() {
        groups.entry(group).or_default().insert(resource);
    }
    let each = groups.into_iter();
    each.map(|(group, names)| rule(group, ANY, operations, &Vec::from_iter(names), Scope::Any))
        .collect()
}

pub(super) fn annotation_differs(keys: &[&str]) -> String {
    let value = |root: &str| super::identities::annotation(root);
    format!("{}.exists(key, {} != {})", json!(keys), value("object"), value("oldObject"))
}

pub(super) fn with_conditions(mut webhook: Value, conditions: &[&(&str, String)]) -> Value {
    let each = conditions.iter().map(|(name, text)| json!({"name": name, "expression": text}));
    webhook["matchConditions"] = each.collect();
    webhook
}

/// Builds the validating configuration. The webhook `update.workload` already gets the updates of
/// StatefulSets.
pub(crate) fn validating_configuration() -> Value {
    let is_requested =
        ("not-housekeeping", format!("!(request.userInfo.username in {})", json!(HOUSEKEEPERS)));
    let is_first = (MatchCondition::NotGoing.name(), MatchCondition::NotGoing.expression());
    let is_changed = (
        "may-destroy-data",
        format!(
            "oldObject == null || {} || {}",
            changed("spec"),
            annotation_differs(&restore_annotations())
        ),
    );
    let is_no_scratch = (
        "not-a-scratch-instance",
        format!(
            "!(oldObject.metadata.name.startsWith('{SCRATCH_PREFIX}') && has(oldObject.metadata.labels) && '{RESTORE_DRILL_LABEL}' in oldObject.metadata.labels)"
        ),
    );
    let webhook = |name, rules: Value, conditions: &[&(&str, String)]| {
        with_conditions(validating_webhook(name, &rules, false, TIMEOUT_SECONDS), conditions)
    };
    let operated = of_operators(|operator| Some(operator.kind));
    let updated: [&[Resource]; 3] =
        [&operated, &logical_databases(), &[("apps", "statefulsets/scale")]];
    let mut webhooks = vec![
        webhook(
            "delete.resource",
            rules(&["DELETE"], &[&databases()]),
            &[&is_requested, &is_first, &is_no_scratch],
        ),
        webhook(
            "delete.data",
            rules(
                &["DELETE"],
                &[&HOLDERS, &stores(), &logical_databases(), &backups(), &[POLICIES]],
            ),
            &[&is_requested, &is_first],
        ),
        webhook("update.data", rules(&["UPDATE"], &updated), &[&is_changed]),
        webhook(
            "create.restore",
            rules(&["CREATE"], &[&restores(), &logical_databases()]),
            &[&is_requested],
        ),
        ping_webhook("ping.data", crate::admit::ping::OF_DATA_GUARD),
    ];
    webhooks.push(volume_webhook());
    webhooks.extend(super::update_guard::webhooks(&is_changed.1));
    webhooks.push(signature_webhook());
    configuration(NAME, &webhooks)
}

/// Gets only the updates that give up a kept volume, so that no binding of a claim waits for firebreak.
fn volume_webhook() -> Value {
    let frees = format!(
        "has(oldObject.metadata.annotations) && '{FIRST_POLICY}' in oldObject.metadata.annotations && \
        oldObject.spec.persistentVolumeReclaimPolicy == 'Retain' && has(oldObject.spec.claimRef) && \
        (object.spec.persistentVolumeReclaimPolicy != 'Retain' || !has(object.spec.claimRef) || \
        !has(object.spec.claimRef.namespace) || object.spec.claimRef.namespace != oldObject.spec.claimRef.namespace)"
    );
    let rules = rules(&["UPDATE"], &[&[("", "persistentvolumes")]]);
    with_conditions(
        validating_webhook("update.volume", &rules, false, TIMEOUT_SECONDS),
        &[&("frees-a-kept-volume", frees)],
    )
}

fn confirmation_rules() -> Value {
    rules(
        &["CREATE", "UPDATE"],
        &[&HOLDERS, &stores(), &databases(), &logical_databases(), &backups(), &restores()],
    )
}

/// Fails closed, so that the users and the time of a confirmation cannot be written while firebreak is down.
fn signature_webhook() -> Value {
    let is_signed = format!(
        "has(object.metadata.annotations) && {}.exists(key, key in object.metadata.annotations)",
        json!([CONFIRMED_AT, CONFIRMED_BY])
    );
    let conditions = [
        &("is-signed", is_signed),
        &("changes-a-confirmation", annotation_differs(&[CONFIRM, CONFIRMED_AT, CONFIRMED_BY])),
    ];
    with_conditions(
        validating_webhook("sign.confirmation", &confirmation_rules(), true, TIMEOUT_SECONDS),
        &conditions,
    )
}

/// Builds the configuration that records who confirms a deletion.
pub(crate) fn mutating_configuration() -> Value {
    let rules = confirmation_rules();
    let mut webhook =
        base_webhook("confirm.resource", CONFIRM_PATH, &rules, false, TIMEOUT_SECONDS);
    webhook["sideEffects"] = json!("None");
    let confirms = (
        "changes-a-confirmation",
        annotation_differs(&[APPROVE, CONFIRM, CONFIRMED_AT, CONFIRMED_BY]),
    );
    let mut mutating = configuration(NAME, &[with_conditions(webhook, &[&confirms])]);
    mutating["kind"] = json!("MutatingWebhookConfiguration");
    mutating
}
