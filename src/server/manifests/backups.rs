//! The MutatingWebhookConfiguration that adds backup defaults to databases.
//!
//! It fails open by default, because creating a database must not depend on firebreak. The patch is
//! idempotent, so the webhook can be reinvoked after another one, such as an operator's, has
//! changed the object.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::conditions::{MatchCondition, awaits_backups};
use super::webhooks::{base_webhook, match_conditions, namespace_selector, rule};
use super::{NAME, annotations, labels};
use crate::backup;
use crate::cluster::k8s::resources::{ANY, Scope, of_kind};

/// Webhook timeout. The handler's own API requests may take two seconds.
const TIMEOUT_SECONDS: u32 = 5;

/// Name of the webhook for updates that leave the spec unchanged.
const RETRY: &str = "retry.backups";

/// One mutating webhook.
struct Entry {
    name: &'static str,
    operation: &'static str,
    conditions: &'static [MatchCondition],
}

const ENTRIES: &[Entry] = &[
    Entry {
        name: "create.database",
        operation: "CREATE",
        conditions: &[MatchCondition::NotAnOperator, MatchCondition::NotOptedOut],
    },
    Entry {
        name: "update.database",
        operation: "UPDATE",
        conditions: &[
            MatchCondition::NotAnOperator,
            MatchCondition::NotLeaving,
            MatchCondition::ChangedOrOptingOut,
        ],
    },
    // The chart never lets this one fail closed, because a sync sends such updates all the time.
    Entry {
        name: RETRY,
        operation: "UPDATE",
        conditions: &[
            MatchCondition::NotAnOperator,
            MatchCondition::NotLeaving,
            MatchCondition::NotOptedOut,
        ],
    },
];

/// Builds the MutatingWebhookConfiguration, which also has the webhooks that record users and
/// hold stopped chaos.
#[must_use]
pub fn mutating_configuration() -> Value {
    let mut webhooks: Vec<Value> = ENTRIES.iter().map(webhook).collect();
    webhooks.extend(super::identities::webhooks());
    webhooks.push(super::hold::webhook());

    json!({
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingWebhookConfiguration",
        "metadata": {"name": NAME, "labels": labels(), "annotations": annotations()},
        "webhooks": webhooks,
    })
}

fn webhook(entry: &Entry) -> Value {
    let rules = rules(entry.operation);
    let mut webhook = base_webhook(entry.name, "/mutate", &rules, false, TIMEOUT_SECONDS);
    webhook["sideEffects"] = json!("None");
    webhook["reinvocationPolicy"] = json!("IfNeeded");
    webhook["namespaceSelector"] = namespace_selector();
    webhook["matchConditions"] = match_conditions(entry.conditions);
    if entry.name == RETRY
        && let Some(list) = webhook["matchConditions"].as_array_mut()
    {
        list.push(json!({"name": "unchanged-and-not-injected", "expression": awaits_backups()}));
    }
    webhook
}

/// Builds one rule per API group. All versions match, so that an unknown version gets a warning.
fn rules(operation: &str) -> Value {
    let mut groups = BTreeMap::<&str, Vec<&str>>::new();
    for database in backup::kinds() {
        let rows = of_kind(database.group, database.kind);
        let plurals = rows.iter().map(|row| row.plural);
        groups.entry(database.group).or_default().extend(plurals);
    }
    let rule = |(group, plurals): (&str, Vec<&str>)| {
        rule(group, ANY, &[operation], &plurals, Scope::Namespaced)
    };
    groups.into_iter().map(rule).collect()
}
