//! The storage classes and labels that manifests ask for, which decide whether a backup tool's schedule reaches the
//! volumes of a database.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::helm::releases;
use crate::base::object::Object;
use crate::model::inventory::cache::kinds::{CLAIM, STATEFUL_SET};
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::{Group, Inventory};

const MAX_DEPTH: usize = 10;
const LONGHORN: &str = "longhorn";
/// The group of the Longhorn volumes that have no job of their own.
const DEFAULT_GROUP: &str = "default";

/// What some manifests say about the volumes and pods of a database. Operators and charts use the same few keys.
#[derive(Debug, Clone, Default)]
pub(super) struct VolumeRequest {
    classes: BTreeSet<String>,
    labels: BTreeSet<(String, String)>,
    existing_claims: BTreeSet<String>,
}

#[derive(Debug, Clone)]
struct StorageClass {
    is_longhorn: bool,
    is_default: bool,
    /// The entries of its `recurringJobSelector`.
    jobs: Value,
}

#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct VolumeRequests {
    /// By kind, namespace and name, and for a release also by the key of a subchart.
    by_object: BTreeMap<[String; 4], VolumeRequest>,
    classes: BTreeMap<String, StorageClass>,
}

/// Parses a list that Longhorn takes as a string with JSON.
fn job_list(written: &Value) -> Value {
    let parsed = written.as_str().and_then(|json| serde_json::from_str(json).ok());
    parsed.unwrap_or_else(|| written.clone())
}

impl VolumeRequest {
    fn of(values: &[&Value]) -> Self {
        let mut request = Self::default();
        for value in values {
            request.read(value, 0);
        }
        request
    }

    fn read(&mut self, value: &Value, depth: usize) {
        if depth > MAX_DEPTH {
            return;
        }
        for item in value.as_array().into_iter().flatten() {
            self.read(item, depth + 1);
        }
        for (key, inner) in value.as_object().into_iter().flatten() {
            let name = inner.as_str().filter(|name| !name.is_empty()).map(str::to_owned);
            if ["storageClass", "storageClassName"].contains(&key.as_str()) {
                self.classes.extend(name);
            } else if key == "existingClaim" {
                self.existing_claims.extend(name);
            } else if key.to_lowercase().ends_with("labels") && key != "matchLabels" {
                let labels = inner.as_object().into_iter().flatten();
                let pairs = labels.filter_map(|(key, value)| Some((key, value.as_str()?)));
                self.labels.extend(pairs.map(|(key, value)| (key.clone(), value.to_owned())));
            } else {
                self.read(inner, depth + 1);
            }
        }
    }

    fn add(&mut self, other: Option<&Self>) {
        let Some(other) = other else { return };
        self.classes.extend(other.classes.iter().cloned());
        self.labels.extend(other.labels.iter().cloned());
        self.existing_claims.extend(other.existing_claims.iter().cloned());
    }

    fn has_label(&self, key: &str, value: &str) -> bool {
        self.labels.iter().any(|(own_key, own_value)| own_key == key && own_value == value)
    }

    /// Whether a label selector may match. Operators and charts add recommended labels that manifests do not show.
    pub(super) fn may_match(&self, selector: &Value) -> bool {
        let may_have = |key: &str, value: &Value| {
            value.as_str().is_none_or(|value| value.contains('$') || self.has_label(key, value))
                || key.starts_with("app.kubernetes.io/")
                    && self.labels.iter().all(|(own, _)| own != key)
        };
        let mut wanted = selector["matchLabels"].as_object().into_iter().flatten();
        let mut expressions = list(selector, "/matchExpressions").iter();
        wanted.all(|(key, value)| may_have(key, value))
            && expressions.all(|expression| {
                let key = text(expression, "/key");
                expression["operator"] != "In"
                    || list(expression, "/values").iter().any(|value| may_have(key, value))
            })
    }
}

impl VolumeRequests {
    /// Reads the kinds of which the store keeps too little.
    pub(in crate::model::inventory) fn of(objects: &[Object]) -> Self {
        let mut all = Self::default();
        for object in objects {
            let value = object.value();
            if object.is(CLAIM.group(), CLAIM.name()) {
                all.insert(object, namespace(object), "", &[value]);
            } else if object.is(STATEFUL_SET.group(), STATEFUL_SET.name()) {
                all.insert(
                    object,
                    namespace(object),
                    "",
                    &[&value["spec"]["volumeClaimTemplates"]],
                );
            } else if object.is("storage.k8s.io", "StorageClass") {
                let default = object.annotation("storageclass.kubernetes.io/is-default-class");
                let class = StorageClass {
                    is_longhorn: value["provisioner"] == "driver.longhorn.io",
                    is_default: default == Some("true"),
                    jobs: job_list(&value["parameters"]["recurringJobSelector"]),
                };
                all.classes.insert(object.reference().name.clone(), class);
            }
        }
        all
    }

    fn insert(&mut self, object: &Object, namespace: &str, unit: &str, values: &[&Value]) {
        let reference = object.reference();
        let key = [&reference.kind, namespace, &reference.name, unit].map(str::to_owned);
        self.by_object.insert(key, VolumeRequest::of(values));
    }

    fn get(&self, key: [&str; 4]) -> Option<&VolumeRequest> {
        self.by_object.get(&key.map(str::to_owned))
    }

    /// Adds what the values of charts and the resources of operators ask for.
    pub(super) fn with_declarations(mut self, world: &World<'_>) -> Self {
        for object in world.store.full_objects() {
            let value = object.value();
            if object.reference().group.contains('.') {
                self.insert(object, namespace(object), "", &[value]);
            }
        }
        for release in releases(world) {
            let values = &release.values;
            self.insert(release.object, release.namespace, "", &[values]);
            for (key, section) in values.as_object().into_iter().flatten() {
                self.insert(release.object, release.namespace, key, &[section, &values["global"]]);
            }
            if release.chart == LONGHORN {
                let selector = &values["persistence"]["recurringJobSelector"];
                self.classes.entry(LONGHORN.to_owned()).or_insert_with(|| StorageClass {
                    is_longhorn: true,
                    is_default: values["persistence"]["defaultClass"] != false,
                    jobs: job_list(&selector["jobList"]),
                });
            }
        }
        self
    }

    pub(super) fn of_database(&self, inventory: &Inventory, group: &Group) -> VolumeRequest {
        let namespace = group.namespace.as_str();
        let of_resource = |unit| self.get([&group.kind, namespace, &group.name, unit]);
        let mut request = VolumeRequest::default();
        request.add(of_resource(group.unit.as_str()).or_else(|| of_resource("")));
        let mut claims = std::mem::take(&mut request.existing_claims);
        for member in group.members.iter().map(|member| inventory.pod(*member)) {
            let labels = member.labels.iter();
            request.labels.extend(labels.map(|(key, value)| (key.to_owned(), value.to_owned())));
            claims.extend(member.claims.iter().map(ToString::to_string));
            if let Some(owner) = &member.owner {
                request.add(self.get([&owner.kind, namespace, &owner.name, ""]));
            }
        }
        for claim in &claims {
            request.add(self.get([CLAIM.name(), namespace, claim, ""]));
        }
        request
    }

    /// Whether a RecurringJob of Longhorn, with this name and these groups, may back up the volumes of a request.
    pub(super) fn has_longhorn_job(
        &self,
        request: &VolumeRequest,
        name: &str,
        groups: &[String],
    ) -> bool {
        let named = request.classes.iter().map(|class| (class.as_str(), self.classes.get(class)));
        let defaults = self.classes.values().filter(|class| class.is_default);
        let classes: Vec<(&str, Option<&StorageClass>)> = if request.classes.is_empty() {
            defaults.map(|class| ("", Some(class))).collect()
        } else {
            named.collect()
        };
        // Of a class that the manifests lack, only the name is known.
        let may_be_longhorn = |(name, class): &(&str, Option<&StorageClass>)| {
            class.map_or(name.contains(LONGHORN) || name.contains('$'), |class| class.is_longhorn)
        };
        if !classes.is_empty() && !classes.iter().any(may_be_longhorn) {
            return false;
        }
        let selected =
            classes.iter().filter_map(|(_, class)| class.and_then(|it| it.jobs.as_array()));
        let of_classes = selected.flatten().map(|job| (job["isGroup"] == true, text(job, "/name")));
        let enabled = request.labels.iter().filter(|(_, value)| value == "enabled");
        let of_labels = enabled.filter_map(|(key, _)| match key.split_once('/')? {
            ("recurring-job.longhorn.io", "source") => None,
            ("recurring-job.longhorn.io", job) => Some((false, job)),
            ("recurring-job-group.longhorn.io", group) => Some((true, group)),
            _ => None,
        });
        let mut assigned: Vec<(bool, &str)> = of_classes.chain(of_labels).collect();
        if assigned.is_empty() {
            assigned.push((true, DEFAULT_GROUP));
        }
        assigned.contains(&(false, name))
            || groups.iter().any(|group| assigned.contains(&(true, group.as_str())))
    }
}
