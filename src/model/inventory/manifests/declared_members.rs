//! The workloads that an operator or a chart would create for a declared database. `profiles/members.yaml` has
//! their templates, and explains each field.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::{Map, Value, json};

use crate::base::object::Object;
use crate::base::yaml;
use crate::cel::{
    CostBudget, Declaration, Environment, EvalResult, Program, Scope, Value as CelValue, to_json,
};
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::{Pod, SharedStr};

static TABLE: LazyLock<Value> = LazyLock::new(|| {
    let documents = yaml::read(include_str!("../../../../profiles/members.yaml"), usize::MAX);
    documents.into_iter().flatten().next().map(|document| document.value).unwrap_or_default()
});

const VARIABLES: [&str; 7] = ["name", "fullname", "chart", "spec", "related", "item", "index"];
const MAX_STEPS: u64 = 1_000_000;

static ENVIRONMENT: LazyLock<Environment> = LazyLock::new(|| {
    Environment::new(
        &[],
        &VARIABLES.map(|name| Declaration { name, kind: "dyn", says: "", example: "" }),
    )
});

/// The labels of the first pod of each such workload, and those of the others, by its namespace and name.
pub(in crate::model::inventory) type RoleLabels =
    BTreeMap<(SharedStr, SharedStr), [Map<String, Value>; 2]>;

/// Evaluates templates. Expressions are compiled when they are first needed.
#[derive(Default)]
pub(super) struct MemberTemplates {
    programs: BTreeMap<&'static str, Option<Program>>,
}

/// An object that a declaration results in.
#[derive(Debug, Clone)]
pub(crate) struct Implied {
    pub(crate) object: Object,
    roles: [Map<String, Value>; 2],
}

/// The values of [`VARIABLES`], by name.
struct Variables<'v>(&'v Value);

impl<'v> Scope<'v> for Variables<'v> {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'v> {
        Ok(CelValue::from_json(&self.0[VARIABLES[slot]]))
    }
}

impl MemberTemplates {
    /// Returns the workloads of an operator's resource. There are none if its spec does not fit the templates.
    pub(super) fn for_resource(&mut self, resource: &Object, store: &Store) -> Vec<Implied> {
        if has_real_pods(store, namespace(resource)) {
            return Vec::new();
        }
        let reference = resource.reference();
        let templates = &TABLE["resources"][format!("{}.{}", reference.kind, reference.group)];
        let related: Vec<&Value> = store
            .objects
            .get(reference.group.as_str())
            .into_iter()
            .flatten()
            .filter(|(kind, _)| **kind != reference.kind)
            .filter_map(|(_, objects)| objects.get(namespace(resource)))
            .flat_map(BTreeMap::values)
            .map(|object| object.value())
            .collect();
        let variables = json!({"name": reference.name, "spec": or_empty(&resource.value()["spec"]), "related": related});
        let owner = json!({"apiVersion": reference.api_version(), "kind": reference.kind, "name": reference.name});
        self.expand(templates, variables, namespace(resource), &owner).unwrap_or_default()
    }

    /// Returns the objects of a chart in a release.
    pub(super) fn for_chart(
        &mut self,
        chart: &str,
        release: &str,
        namespace: &str,
        values: &Value,
        store: &Store,
    ) -> Vec<Implied> {
        if has_real_pods(store, namespace) {
            return Vec::new();
        }
        let setting = |key: &str| values[key].as_str().filter(|name| !name.is_empty());
        let name = setting("nameOverride").unwrap_or(chart);
        let full_name = match setting("fullnameOverride") {
            Some(own) => own.to_owned(),
            None if release.contains(name) => release.to_owned(),
            None => format!("{release}-{name}"),
        };
        let variables = json!({"name": release, "fullname": full_name, "chart": name, "spec": with_numeric_counts(values), "related": []});
        let mut all = self
            .expand(&TABLE["charts"][chart], variables, namespace, &Value::Null)
            .unwrap_or_default();
        let of_resources: Vec<Implied> =
            all.iter().flat_map(|implied| self.for_resource(&implied.object, store)).collect();
        all.extend(of_resources);
        all
    }

    fn expand(
        &mut self,
        templates: &'static Value,
        mut variables: Value,
        namespace: &str,
        owner: &Value,
    ) -> Option<Vec<Implied>> {
        let mut all = Vec::new();
        for template in templates.as_array()? {
            let entries = match template.get("each") {
                Some(each) => self.evaluate(each, &variables)?,
                None => json!([null]),
            };
            for (index, item) in entries.as_array()?.iter().enumerate() {
                variables["item"] = item.clone();
                variables["index"] = index.into();
                if self.evaluate(&template["when"], &variables)? == false {
                    continue;
                }
                let filled = self.evaluate(template, &variables)?;
                if filled["replicas"] != 0 {
                    all.push(Implied::of(&filled, namespace, owner)?);
                }
            }
        }
        Some(all)
    }

    fn evaluate(&mut self, template: &'static Value, variables: &Value) -> Option<Value> {
        if let Some(source) = template.as_str().and_then(|written| written.strip_prefix('=')) {
            let program =
                self.programs.entry(source).or_insert_with(|| ENVIRONMENT.compile(source).ok());
            let mut budget = CostBudget::new(MAX_STEPS);
            let result = program.as_ref()?.evaluate(&Variables(variables), &mut budget).ok()?;
            return to_json(&result, &mut budget).ok();
        }
        match template {
            Value::Array(items) => {
                items.iter().map(|item| self.evaluate(item, variables)).collect()
            }
            Value::Object(fields) => fields
                .iter()
                .filter(|(key, _)| *key != "each")
                .map(|(key, field)| Some((key.clone(), self.evaluate(field, variables)?)))
                .collect(),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                Some(template.clone())
            }
        }
    }
}

fn or_empty(fields: &Value) -> Map<String, Value> {
    fields.as_object().cloned().unwrap_or_default()
}

/// Returns the values of a chart with numbers for quoted counts, which its templates print alike.
fn with_numeric_counts(values: &Value) -> Map<String, Value> {
    let mut fields = or_empty(values);
    for (key, value) in &mut fields {
        let is_count = key.ends_with("Count")
            || ["replicas", "instances", "size", "nodes", "shards"].contains(&key.as_str());
        if value.is_object() {
            *value = with_numeric_counts(value).into();
        } else if is_count
            && let Some(count) = value.as_str().and_then(|count| count.parse::<u64>().ok())
        {
            *value = count.into();
        }
    }
    fields
}

/// Whether the files have running pods in a namespace. They are then a dump, which has the members.
fn has_real_pods(store: &Store, namespace: &str) -> bool {
    store.pods.get(namespace).into_iter().flatten().any(|(_, pod)| pod.phase == "Running")
}

/// Returns the values of a subchart. The defaults of its parent are unknown, and replicas must not be invented.
pub(super) fn standalone_by_default(values: &Value) -> Value {
    let mut fields = values.as_object().cloned().unwrap_or_default();
    fields.entry("architecture").or_insert_with(|| "standalone".into());
    fields.into()
}

/// Merges a list of maps, or takes a single one.
fn labels(written: &Value) -> Map<String, Value> {
    let maps = written.as_array().map_or(std::slice::from_ref(written), Vec::as_slice);
    maps.iter()
        .flat_map(or_empty)
        .filter(|(_, value)| !value.is_null())
        .map(
            |(key, value)| {
                if value.is_string() { (key, value) } else { (key, value.to_string().into()) }
            },
        )
        .collect()
}

impl Implied {
    fn of(filled: &Value, namespace: &str, default_owner: &Value) -> Option<Self> {
        let (of_each_pod, common): (Map<String, Value>, Map<String, Value>) =
            labels(&filled["labels"]).into_iter().partition(|(_, value)| {
                value.as_str().is_some_and(|value| value.contains("{pod}"))
            });
        let mut owner = or_empty(filled.get("owner").unwrap_or(default_owner));
        owner.insert("controller".to_owned(), true.into());
        let claim = filled["volume"].as_str().map(|name| json!({"metadata": {"name": name}}));
        let object = match filled.get("object") {
            Some(object) => object.clone(),
            None => json!({
                "apiVersion": "apps/v1",
                "kind": filled["kind"].as_str().unwrap_or("StatefulSet"),
                "metadata": {
                    "name": filled["name"].as_str()?,
                    "labels": common,
                    "ownerReferences": Vec::from_iter(owner.contains_key("kind").then_some(&owner)),
                },
                "spec": {
                    "replicas": filled["replicas"].as_u64()?,
                    "ordinals": {"start": filled["start"].as_u64().unwrap_or(0)},
                    "selector": {"matchLabels": common},
                    "template": {"metadata": {"labels": common}, "spec": {"containers": filled["containers"]}},
                    "volumeClaimTemplates": Vec::from_iter(claim),
                },
            }),
        };
        Some(Self {
            object: Object::new(object).ok()?.in_namespace(namespace),
            roles: ["primary", "replica"].map(|role| labels(&json!([of_each_pod, filled[role]]))),
        })
    }

    pub(crate) fn replicas(&self) -> Option<u32> {
        u32::try_from(self.object.value()["spec"]["replicas"].as_u64()?).ok()
    }

    pub(super) fn first_claim(&self) -> Option<String> {
        let template = self.object.value().pointer("/spec/volumeClaimTemplates/0/metadata/name")?;
        Some(format!("{}-{}-0", template.as_str()?, self.object.reference().name))
    }

    /// Adds it to a store, unless that has the real object.
    pub(in crate::model::inventory) fn add_to(&self, store: &mut Store) {
        let reference = self.object.reference();
        let find = || {
            let of_kind =
                store.workloads.get(reference.group.as_str())?.get(reference.kind.as_str())?;
            of_kind.get(reference.namespace.as_str())?.get(reference.name.as_str())
        };
        if find().is_none() {
            store.put(&self.object);
            let key = (reference.namespace.as_str().into(), reference.name.as_str().into());
            store.role_labels.insert(key, self.roles.clone());
        }
    }
}

/// Gives the pod at a position in its workload the labels of its role, if that workload is implied.
pub(super) fn with_role_labels(pod: Pod, position: usize, store: &Store) -> Pod {
    let roles = store.role_labels.get(&(pod.namespace.clone(), pod.workload().name));
    let labels = roles.into_iter().flat_map(|roles| &roles[position.min(1)]);
    labels.fold(pod, |pod, (key, value)| {
        let value = value.as_str().unwrap_or_default().replace("{pod}", &pod.name);
        pod.with_label(key, &value)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_expression_compiles() {
        let mut pending = vec![&*TABLE];
        let mut compiled = 0;
        while let Some(value) = pending.pop() {
            pending.extend(value.as_array().into_iter().flatten());
            pending.extend(value.as_object().into_iter().flat_map(Map::values));
            if let Some(source) = value.as_str().and_then(|written| written.strip_prefix('=')) {
                ENVIRONMENT.compile(source).unwrap_or_else(|error| panic!("{source}: {error}"));
                compiled += 1;
            }
        }
        assert!(compiled > 100, "{compiled}");
    }
}
