//! Shows the permissions that a change gives to later ones: Exemptions, accepted risks and confirmed
//! deletions. They have reasons of their own, but a reviewer must see them.

use std::collections::BTreeSet;

use serde_json::Value;

use super::weakened_policies::with_reason;
use super::{Finding, Located, Placed, World};
use crate::api::policy::{EXEMPTION, GROUP};
use crate::base::object::{Object, escape_to_one_line};
use crate::guard::deletion::confirmation::CONFIRM;
use crate::guard::policy::accepted_risks::AcceptedRisk;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::guard::update::{CONFIRM_UPDATE, CONFIRM_VERSION};
use crate::model::inventory::ACCEPT_RISK;

fn exemptions<'w>(worlds: &'w [World<'w>]) -> impl Iterator<Item = &'w Located<'w>> {
    let written = worlds.iter().flat_map(|world| &world.documents.written);
    written.filter(|(object, _)| object.is(GROUP, EXEMPTION))
}

fn entries(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Whether an Exemption is known to lift no more than its earlier version.
pub(super) fn lifts_no_more(old: &Object, new: &Object) -> bool {
    let [old, new] = [old, new].map(|exemption| &exemption.value()["spec"]);
    let time = |spec: &Value, field: &str| spec[field].as_str()?.parse::<jiff::Timestamp>().ok();
    let is_subset =
        |list: &str| entries(&new[list]).iter().all(|entry| entries(&old[list]).contains(entry));
    is_subset("policies")
        && is_subset("permits")
        && time(new, "from") >= time(old, "from")
        && time(new, "until") <= time(old, "until")
        && ["objects", "only", "accounts", "override"].iter().all(|field| old[field] == new[field])
}

pub(super) fn describe(spec: &Value) -> String {
    let list = |field: &str| {
        entries(&spec[field]).iter().filter_map(Value::as_str).collect::<Vec<_>>().join(", ")
    };
    let only =
        if spec["only"].is_null() { String::new() } else { format!(", only {}", spec["only"]) };
    let until = spec["until"].as_str().unwrap_or_default();
    format!(
        "it permits {} under {} for {}{only}, until {until}",
        list("permits"),
        list("policies"),
        spec["objects"]
    )
}

/// Reports each Exemption that is new or wider. Widening one needs a new reason.
pub(super) fn wider_exemptions(before: &[World<'_>], after: &[World<'_>]) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for (new, source) in exemptions(after) {
        let name = &new.reference().name;
        let mut earlier: Vec<&Object> = exemptions(before).map(|(old, _)| *old).collect();
        earlier.retain(|old| old.reference().name == *name);
        if earlier.iter().any(|old| lifts_no_more(old, new)) {
            continue;
        }

        let spec = &new.value()["spec"];
        let verb = if earlier.is_empty() { "adds" } else { "widens" };
        let violation = Violation {
            message: format!("the change {verb} this Exemption: {}", describe(spec)),
            remedy: "if that is meant, give it a new spec.reason".into(),
            enforcement: Enforcement::Deny,
            ..Violation::new(Reason::PolicyWeakened)
        };
        let is_new =
            |reason: &&str| earlier.iter().all(|old| old.value()["spec"]["reason"] != *reason);
        let violation = with_reason(violation, spec["reason"].as_str().filter(is_new));

        let finding = Finding::of(source.clone(), new, violation);
        if found.iter().all(|other| other.verdict != finding.verdict) {
            found.push(finding);
        }
    }
    found
}

/// Returns the confirmations and accepted risks among the annotations of an object.
fn permissions(placed: &Placed) -> impl Iterator<Item = (&Object, &str, &str)> {
    let annotations = placed.object.value()["metadata"]["annotations"].as_object();
    let is_permission = |key: &str| {
        [CONFIRM, CONFIRM_UPDATE, CONFIRM_VERSION].contains(&key) || key.starts_with(ACCEPT_RISK)
    };
    annotations
        .into_iter()
        .flatten()
        .filter(move |(key, _)| is_permission(key))
        .filter_map(|(key, value)| Some((&placed.object, key.as_str(), value.as_str()?)))
}

/// Returns a warning for each deletion, update and version that the change confirms, and for each risk that it accepts.
pub(super) fn of_annotations(base: &[Placed], head: &[Placed]) -> Vec<String> {
    let before = base.iter().flat_map(permissions);
    let before: BTreeSet<_> =
        before.map(|(object, key, value)| (object.reference(), key, value)).collect();

    let mut warnings = BTreeSet::new();
    for (object, key, value) in head.iter().flat_map(permissions) {
        let object = object.reference();
        if before.contains(&(object, key, value)) {
            continue;
        }
        warnings.insert(match key.strip_prefix(ACCEPT_RISK) {
            Some(risk) => match AcceptedRisk::from_annotation(risk, value, None) {
                Ok(_) => format!("the change accepts the risk {risk} of {object}: {value}"),
                Err(problem) => format!("{key} on {object} accepts nothing: {problem}"),
            },
            None if key == CONFIRM_VERSION => format!("the change confirms that {object} may move to version {value}"),
            None if key == CONFIRM_UPDATE => format!("the change confirms harmful updates of {object}, with {value:?}"),
            None => format!("the change confirms on {object} that the data of {value} may be lost, so a later change can delete it"),
        });
    }
    warnings.iter().map(|warning| escape_to_one_line(&format!("warning: {warning}"))).collect()
}
