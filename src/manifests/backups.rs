//! The MutatingWebhookConfiguration that adds backup defaults to databases.
//!
//! It fails open by default, because creating a database must not depend on firebreak. The patch is
//! idempotent, so the webhook can be reinvoked after another one, such as an operator's, has
//! changed the object.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::conditions::Condition;
use super::webhooks::{Conditions, call, rule, spared, written};
use super::{NAME, annotations, labels};
use crate::backup;
use crate::k8s::resources::{ANY, Scope, of_kind};

/// Webhook timeout. The handler's own API requests may take two seconds.
const SECONDS: u32 = 5;

/// One mutating webhook.
struct Entry {
    name: &'static str,
    operation: &'static str,
    conditions: &'static [Condition],
}

const ENTRIES: &[Entry] = &[
    Entry {
        name: "create.database",
        operation: "CREATE",
        conditions: &[Condition::NotAnOperator, Condition::NotOptedOut],
    },
    Entry {
        name: "update.database",
        operation: "UPDATE",
        conditions: &[
            Condition::NotAnOperator,
            Condition::NotLeaving,
            Condition::NotOptedOut,
            Condition::Changed,
        ],
    },
];

/// Builds the MutatingWebhookConfiguration.
#[must_use]
pub fn injections(conditions: Conditions) -> Value {
    let entries = ENTRIES.iter().map(|entry| webhook(entry, conditions));
    json!({
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingWebhookConfiguration",
        "metadata": {"name": NAME, "labels": labels(), "annotations": annotations()},
        "webhooks": entries.collect::<Vec<_>>(),
    })
}

fn webhook(entry: &Entry, conditions: Conditions) -> Value {
    let rules = rules(entry.operation);
    let mut webhook = call((entry.name, "/mutate"), &rules, false, SECONDS);
    webhook["sideEffects"] = json!("None");
    webhook["reinvocationPolicy"] = json!("IfNeeded");
    webhook["namespaceSelector"] = spared();
    if conditions == Conditions::Known {
        webhook["matchConditions"] = written(entry.conditions);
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
        rule((group, ANY), &[operation], &plurals, Scope::Namespaced)
    };
    groups.into_iter().map(rule).collect()
}
