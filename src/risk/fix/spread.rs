//! The edits that make the scheduler keep the members of a database apart.

use serde_json::{Value, json};

use super::Action;
use super::edits::Edits;
use crate::base::object::ObjectRef;
use crate::operators::SpreadSetting;
use crate::risk::Domain;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const ROLL_BY_HAND: &str = "delete its pods one at a time, replicas first and each once the others are \
    healthy, because its `updateStrategy` does not replace them";

/// Adds a required anti-affinity on a domain, unless a rule keeps the members apart already.
pub(super) fn require(edits: &mut Edits<'_, '_>, domain: Domain) {
    let subject = edits.subject;
    if subject.is_kept_apart(domain) {
        return;
    }
    let key = domain.labels()[0];
    let is_changed = match subject.settings().spread {
        SpreadSetting::Template => add_to_template(edits, key),
        SpreadSetting::Affinity(path) => add_term(edits, &format!("{path}.podAntiAffinity"), key),
        SpreadSetting::TopologyKey(path) => set_topology_key(edits, path, key),
        SpreadSetting::AntiAffinityType => set_type(edits, key),
        SpreadSetting::Instruction(text) => {
            edits.goal(text.replace("{key}", key));
            Some(true)
        }
    };
    if is_changed.is_none() {
        edits.goal(format!("have its operator or chart give the members a required anti-affinity with `topologyKey: {key}`"));
    }
    edits.restarts_members = is_changed != Some(false);
}

/// Whether a topology key can be replaced by `key` without losing a rule.
fn is_replaceable(present: &Value, key: &str) -> bool {
    let present = present.as_str().unwrap_or_default();
    ["", "none", Domain::Node.labels()[0], key].contains(&present)
}

/// Sets a topology key, whose default is the host name.
fn set_key(edits: &mut Edits<'_, '_>, path: &str, key: &str) -> Option<bool> {
    let is_default =
        key == Domain::Node.labels()[0] && edits.get(path)?.as_str().is_none_or(str::is_empty);
    if is_default { Some(false) } else { edits.set(path, json!(key)) }
}

fn set_type(edits: &mut Edits<'_, '_>, key: &str) -> Option<bool> {
    let affinity = edits.get("spec.affinity")?;
    if !is_replaceable(&affinity["topologyKey"], key) {
        return add_term(edits, "spec.affinity.additionalPodAntiAffinity", key);
    }
    let is_off = affinity["enablePodAntiAffinity"] == false;
    let enables = is_off && edits.set("spec.affinity.enablePodAntiAffinity", json!(true))?;
    let requires = edits.set("spec.affinity.podAntiAffinityType", json!("required"))?;
    Some(set_key(edits, "spec.affinity.topologyKey", key)? || requires || enables)
}

fn set_topology_key(edits: &mut Edits<'_, '_>, path: &str, key: &str) -> Option<bool> {
    let affinity = edits.get(path)?;
    if affinity["advanced"].is_object() {
        return add_term(edits, &format!("{path}.advanced.podAntiAffinity"), key);
    }
    is_replaceable(&affinity["antiAffinityTopologyKey"], key).then_some(())?;
    set_key(edits, &format!("{path}.antiAffinityTopologyKey"), key)
}

fn add_term(edits: &mut Edits<'_, '_>, anti_affinity: &str, key: &str) -> Option<bool> {
    let path = format!("{anti_affinity}.{REQUIRED}");
    let term = json!({"topologyKey": key, "labelSelector": edits.selector()?});
    let mut terms = edits.get(&path)?.as_array().cloned().unwrap_or_default();
    if terms.contains(&term) {
        return Some(false);
    }
    terms.push(term);
    edits.say(format!(
        "add a required term with `topologyKey: {key}` to `{}`",
        edits.display(anti_affinity)
    ));
    edits.write(&path, Value::Array(terms))
}

/// Patches the one StatefulSet of a database that no operator manages.
fn add_to_template(edits: &mut Edits<'_, '_>, key: &str) -> Option<bool> {
    let subject = edits.subject;
    let inventory = subject.inventory;
    let first = inventory.pod(*subject.group.members.first()?);
    let owner = first
        .owner
        .as_deref()
        .filter(|owner| owner.api_group == "apps" && owner.kind == "StatefulSet")?;
    let is_only = subject.group.workloads(inventory).all(|other| other == owner);
    (is_only && !inventory.is_operated(subject.id)).then_some(())?;
    let definition = inventory.definition(subject.id)?;
    if definition.template_keys.iter().any(|present| present == key) {
        edits.goal(if definition.is_rolled_by_hand {
            format!("its template has the rule already, so {ROLL_BY_HAND}")
        } else {
            "its template has the rule already, so find out why its rollout has not finished"
                .to_owned()
        });
        return Some(true);
    }
    let term = json!({"topologyKey": key, "labelSelector": edits.selector()?});
    let has_rules = first.spread.iter().any(|rule| rule.is_anti_affinity);
    let action = if has_rules || !definition.template_keys.is_empty() {
        let path = format!("/spec/template/spec/affinity/podAntiAffinity/{REQUIRED}/-");
        Action::JsonPatch(json!([{"op": "add", "path": path, "value": term}]))
    } else {
        let affinity = json!({"podAntiAffinity": {REQUIRED: [term]}});
        Action::MergePatch(json!({"spec": {"template": {"spec": {"affinity": affinity}}}}))
    };
    let object = ObjectRef {
        group: "apps".to_owned(),
        version: "v1".to_owned(),
        kind: owner.kind.to_string(),
        namespace: first.namespace.to_string(),
        name: owner.name.to_string(),
    };
    let clause = format!(
        "add a required term with `topologyKey: {key}` to `spec.template.spec.affinity.podAntiAffinity`, through its chart if it has one"
    );
    edits.change(clause, object, action);
    if definition.is_rolled_by_hand {
        edits.say(format!("then {ROLL_BY_HAND}"));
    }
    Some(true)
}
