//! The mutating webhooks that record users on firebreak's own objects.
//!
//! A request that could forge a name or an approval fails closed. Creating an EmergencyStop and
//! aborting a run work while firebreak is down.

use serde_json::{Value, json};

use super::webhooks::{base_webhook, rule};
use crate::api::policy::GROUP;
use crate::base::identity::ANNOTATIONS;
use crate::cluster::k8s::resources::{ANY, Scope};
use crate::run::sanctioned::APPROVED_ANNOTATION;

const WRITES: &[&str] = &["CREATE", "UPDATE"];

/// Resources whose writes never work while firebreak is down.
const DEFINITIONS: [(&str, Scope); 3] = [
    ("exemptions", Scope::Cluster),
    ("experimentsuites", Scope::Cluster),
    ("sanctionedexperiments", Scope::Namespaced),
];

/// Resources by which chaos is stopped.
const CONTROLS: [(&str, Scope); 2] =
    [("emergencystops", Scope::Cluster), ("experimentruns", Scope::Namespaced)];

pub(super) fn webhooks() -> Vec<Value> {
    let keys = json!(ANNOTATIONS);
    let new = annotation("object");
    let old = annotation("oldObject");
    let edits = format!(
        "oldObject == null || object.spec != oldObject.spec || ({keys} + ['{APPROVED_ANNOTATION}']).exists(key, {new} != {old})"
    );
    // A stop may lose its author, and a new one may name the user who really creates it.
    let claims = format!(
        "request.kind.kind == 'EmergencyStop' ? {keys}.exists(key, {new} != '' && \
         {new} != (oldObject == null ? request.userInfo.username : {old})) : \
         {keys}.exists(key, {new} != {old}) || {} != {}",
        approval("object"),
        approval("oldObject")
    );
    let is_anonymous = format!("{keys}.all(key, {new} == '')");
    [
        (webhook("author", WRITES, &DEFINITIONS, true), "edits-or-approves", edits),
        (webhook("approver", WRITES, &CONTROLS, true), "approves-or-names-a-user", claims),
        (webhook("creator", &["CREATE"], &CONTROLS, false), "names-no-user", is_anonymous),
    ]
    .map(|(mut webhook, name, expression)| {
        webhook["matchConditions"] = json!([{"name": name, "expression": expression}]);
        webhook
    })
    .into()
}

fn webhook(
    name: &str,
    operations: &[&str],
    resources: &[(&str, Scope)],
    fails_closed: bool,
) -> Value {
    let rules =
        resources.iter().map(|(plural, scope)| rule(GROUP, ANY, operations, &[plural], *scope));
    let timeout = if fails_closed { 5 } else { 2 };
    let mut webhook = base_webhook(
        &format!("{name}.identity"),
        "/mutate",
        &rules.collect(),
        fails_closed,
        timeout,
    );
    webhook["sideEffects"] = json!("None");
    webhook["reinvocationPolicy"] = json!("IfNeeded");
    webhook
}

/// Returns CEL for the annotation `key` of `root`, or an empty string.
pub(super) fn annotation(root: &str) -> String {
    let all = format!("{root}.metadata.annotations");
    format!("({root} != null && has({all}) && key in {all} ? {all}[key] : '')")
}

fn approval(root: &str) -> String {
    format!(
        "({root} != null && has({root}.spec) && has({root}.spec.approvedBy) ? {root}.spec.approvedBy : '')"
    )
}
