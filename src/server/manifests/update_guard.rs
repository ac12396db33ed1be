//! The webhooks that the guard on updates needs besides those for workloads and for data. All of them fail open,
//! whatever the chart's values say, so that no sync depends on firebreak.

use serde_json::{Value, json};

use super::conditions::{MatchCondition, changed};
use super::data_guard::{
    Resource, annotation_differs, backups, databases, of_operators, rules, with_conditions,
};
use super::webhooks::validating_webhook;
use crate::cluster::k8s::resources::of_kind;
use crate::guard::update::RESTARTED_AT;
use crate::model::inventory::UpdateTable;
use crate::operators::{BackupPlugin, DatabaseOperator};

const TIMEOUT_SECONDS: u32 = 2;

const SERVICES: Resource = ("", "services");

/// Returns the resources through which clients reach an operator's database.
fn poolers() -> Vec<Resource> {
    let tables = UpdateTable::built_in().iter().filter(|table| table.database.is_some());
    tables
        .flat_map(|table| of_kind(&table.group, &table.kind))
        .map(|row| (row.group, row.plural))
        .collect()
}

/// Returns the resources of the operators' stores, or of their schedules.
fn backup_settings(are_stores: bool) -> Vec<Resource> {
    let kinds = DatabaseOperator::by_group().flat_map(DatabaseOperator::backup_setting_kinds);
    let wanted = kinds.filter(|kind| BackupPlugin::is_store(kind.name()) == are_stores);
    wanted
        .flat_map(|kind| of_kind(kind.group(), kind.name()))
        .map(|row| (row.group, row.plural))
        .collect()
}

/// Returns the selector of the operators' own Deployments.
fn operator_selector() -> Value {
    let mut names: Vec<&str> =
        DatabaseOperator::all().flat_map(|operator| operator.app_names).copied().collect();
    names.sort_unstable();
    names.dedup();

    json!({"matchExpressions": [{"key": "app.kubernetes.io/name", "operator": "In", "values": names}]})
}

/// `is_sent_already` is the condition under which another webhook gets the update of an operator's resource.
pub(super) fn webhooks(is_sent_already: &str) -> Vec<Value> {
    let condition = |condition: MatchCondition| (condition.name(), condition.expression());
    let is_by_user = condition(MatchCondition::NotTheCluster);
    let is_first = condition(MatchCondition::NotGoing);
    let webhook = |name, rules: Value, conditions: &[&(&str, String)]| {
        with_conditions(validating_webhook(name, &rules, false, TIMEOUT_SECONDS), conditions)
    };
    let operated = of_operators(|operator| Some(operator.kind));
    let mut of_profiles = databases();
    of_profiles.retain(|resource| !operated.contains(resource));
    let (stores, mut schedules) = (backup_settings(true), backup_settings(false));
    let poolers = poolers();
    let update = rules(&["UPDATE"], &[&of_profiles, &stores, &schedules, &poolers]);
    schedules.retain(|resource| !backups().contains(resource));
    let support_kinds = [("", "nodes"), SERVICES, ("batch", "cronjobs")];

    let mut of_operator = webhook(
        "delete.operator",
        rules(&["DELETE"], &[&[("apps", "deployments")]]),
        &[&is_by_user, &is_first],
    );
    of_operator["objectSelector"] = operator_selector();

    let pauses = DatabaseOperator::all().flat_map(|operator| operator.data.pause_annotations);
    let keys: Vec<&str> = pauses.copied().chain([RESTARTED_AT]).collect();
    let only_annotates =
        ("pauses-or-restarts", format!("!({is_sent_already}) && {}", annotation_differs(&keys)));

    vec![
        webhook("create.resource", rules(&["CREATE"], &[&databases(), &stores]), &[&is_by_user]),
        webhook("update.resource", update, &[&is_by_user, &("spec-changed", changed("spec"))]),
        webhook(
            "update.scale",
            scale_rules(&databases()),
            &[&is_by_user, &("may-harm", SCALE_MAY_HARM.to_owned())],
        ),
        webhook(
            "delete.support",
            rules(&["DELETE"], &[&support_kinds, &schedules, &poolers]),
            &[&is_by_user, &is_first],
        ),
        of_operator,
        webhook(
            "write.autoscaler",
            rules(&["CREATE", "UPDATE"], &[&[("autoscaling", "horizontalpodautoscalers")]]),
            &[&is_by_user, &condition(MatchCondition::Changed)],
        ),
        webhook(
            "update.service",
            rules(&["UPDATE"], &[&[SERVICES]]),
            &[
                &is_by_user,
                &(
                    "route-changed",
                    format!("({}) || ({})", changed("spec.selector"), changed("spec.ports")),
                ),
            ],
        ),
        webhook("resize.pod", rules(&["UPDATE"], &[&[("", "pods/resize")]]), &[&is_by_user]),
        webhook("update.annotations", rules(&["UPDATE"], &[&operated]), &[&only_annotates]),
    ]
}

/// A Deployment matters only if it goes to no pod, or beyond one. A Scale omits a count of zero.
const SCALE_MAY_HARM: &str = "request.resource.group != 'apps' || !has(object.spec) || !has(object.spec.replicas) || \
    !has(oldObject.spec) || !has(oldObject.spec.replicas) || oldObject.spec.replicas == 1";

fn scale_rules(databases: &[Resource]) -> Value {
    let mut all = rules(&["UPDATE"], &[databases, &[("apps", "deployments")]]);
    for resource in all
        .as_array_mut()
        .into_iter()
        .flatten()
        .filter_map(|rule| rule["resources"].as_array_mut())
        .flatten()
    {
        *resource = json!(format!("{}/scale", resource.as_str().unwrap_or_default()));
    }
    all
}
