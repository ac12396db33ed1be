//! Shows the permissions that a change gives to later ones: Exemptions, accepted risks and confirmed
//! deletions. They have reasons of their own, but a reviewer must see them.

use std::collections::BTreeSet;

use serde_json::Value;

use super::gate::Gate;
use super::removals::finding;
use super::verdicts::{ClusterVerdicts, LocatedVerdict};
use crate::api::policy::{EXEMPTION, GROUP};
use crate::base::object::{Object, escape_to_one_line};
use crate::cli::commands::review::weakening::with_reason;
use crate::cli::inputs::manifest::Manifest;
use crate::cli::inputs::repository::pruning::Placed;
use crate::guard::deletion::confirmation::CONFIRM;
use crate::guard::policy::accepted_risks::AcceptedRisk;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::guard::update::{CONFIRM_UPDATE, CONFIRM_VERSION};
use crate::model::inventory::ACCEPT_RISK;

fn exemptions(clusters: &[ClusterVerdicts]) -> impl Iterator<Item = &Manifest> {
    let written = clusters.iter().flat_map(|cluster| cluster.written.manifests());
    written.filter(|manifest| manifest.object.is(GROUP, EXEMPTION))
}

fn entries(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Whether an Exemption is known to lift no more than its earlier version.
fn lifts_no_more(old: &Object, new: &Object) -> bool {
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

fn describe(spec: &Value) -> String {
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

impl Gate<'_> {
    /// Reports each Exemption that is new or wider. Widening one needs a new reason.
    pub(super) fn wider_exemptions(&self, clusters: &[ClusterVerdicts]) -> Vec<LocatedVerdict> {
        let mut found: Vec<LocatedVerdict> = Vec::new();
        for new in exemptions(clusters) {
            let name = &new.object.reference().name;
            let earlier: Vec<&Object> = exemptions(&self.clusters)
                .map(|old| &old.object)
                .filter(|old| old.reference().name == *name)
                .collect();
            if earlier.iter().any(|old| lifts_no_more(old, &new.object)) {
                continue;
            }
            let spec = &new.object.value()["spec"];
            let verb = if earlier.is_empty() { "adds" } else { "widens" };
            let violation = Violation {
                message: format!("the change {verb} this Exemption: {}", describe(spec)),
                remedy: "if that is meant, give it a new spec.reason".into(),
                enforcement: Enforcement::Deny,
                ..Violation::new(Reason::PolicyWeakened)
            };
            let is_new =
                |reason: &&str| earlier.iter().all(|old| old.value()["spec"]["reason"] != *reason);
            let verdict = finding(
                &new.object,
                with_reason(violation, spec["reason"].as_str().filter(is_new)),
            );
            if found.iter().all(|other| other.verdict != verdict) {
                found.push(LocatedVerdict::at(new.into(), verdict));
            }
        }
        found
    }

    /// Returns a warning for each deletion, update and version that the change confirms, and for each risk that it accepts.
    pub(super) fn new_permissions(&self, head: &[Placed]) -> BTreeSet<String> {
        fn permissions(placed: &Placed) -> impl Iterator<Item = (&Object, &str, &str)> {
            let annotations =
                placed.object.value()["metadata"]["annotations"].as_object().into_iter().flatten();
            annotations
                .filter(|(key, _)| {
                    [CONFIRM, CONFIRM_UPDATE, CONFIRM_VERSION].contains(&key.as_str())
                        || key.starts_with(ACCEPT_RISK)
                })
                .filter_map(|(key, value)| Some((&placed.object, key.as_str(), value.as_str()?)))
        }
        let before = self.objects.placed.iter().flat_map(permissions);
        let before: BTreeSet<_> =
            before.map(|(object, key, value)| (object.reference(), key, value)).collect();
        let mut warnings = Vec::new();
        for (object, key, value) in head.iter().flat_map(permissions) {
            let object = object.reference();
            if before.contains(&(object, key, value)) {
                continue;
            }
            warnings.push(match key.strip_prefix(ACCEPT_RISK) {
                Some(risk) => match AcceptedRisk::from_annotation(risk, value, None) {
                    Ok(_) => format!("the change accepts the risk {risk} of {object}: {value}"),
                    Err(problem) => format!("{key} on {object} accepts nothing: {problem}"),
                },
                None if key == CONFIRM_VERSION => format!("the change confirms that {object} may move to version {value}"),
                None if key == CONFIRM_UPDATE => format!("the change confirms harmful updates of {object}, until {value}"),
                None => format!("the change confirms on {object} that the data of {value} may be lost, so a later change can delete it"),
            });
        }
        let earlier =
            self.base.project.as_ref().and_then(|project| project.written.get("acceptRisks"));
        let accepted = self.run.project.written.get("acceptRisks").map_or(&[][..], entries);
        let added =
            accepted.iter().filter(|entry| earlier.is_none_or(|old| !entries(old).contains(entry)));
        warnings.extend(added.map(|entry| format!("the change accepts a risk in the project file, for each database that this selects: {entry}")));
        warnings.iter().map(|warning| escape_to_one_line(&format!("warning: {warning}"))).collect()
    }
}
