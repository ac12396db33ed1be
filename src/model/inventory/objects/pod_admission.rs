//! Predicts whether a namespace admits the replacement of a pod: its quotas, LimitRanges, Pod Security level, and the
//! priority classes of the cluster. A running pod stays, whatever has changed there.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::lenient::{list, text};
use super::pod_security;
use crate::base::object::Object;
use crate::cel::functions::approximate_quantity;
use crate::model::inventory::cache::kinds::{LIMIT_RANGE, PRIORITY_CLASS, QUOTA};
use crate::model::inventory::{Inventory, World};

const RESOURCES: [&str; 2] = ["cpu", "memory"];
/// Share of a quota by which sums of fractions, such as millicores, may be off.
const ROUNDING: f64 = 1e-9;

/// The objects by which the API server refuses the pods of a namespace.
#[derive(Debug, Clone, Default)]
pub(crate) struct PodAdmission {
    quotas: Vec<Arc<Object>>,
    limit_ranges: Vec<Arc<Object>>,
    /// Empty if they were not read, because every cluster has two.
    priority_classes: Vec<String>,
}

fn quantity(value: &Value) -> Option<f64> {
    value.as_str().map_or(value.as_f64(), approximate_quantity)
}

fn containers(template: &Value) -> &[Value] {
    list(template, "/spec/containers")
}

impl Inventory {
    /// Returns the inventory as it is once the Pod Security level in the manifest of a Namespace applies.
    pub(crate) fn with_pod_security_of(&self, manifest: &Object) -> Cow<'_, Self> {
        let name = manifest.reference().name.as_str();
        let Some(level) = manifest.label(pod_security::ENFORCE) else {
            return Cow::Borrowed(self);
        };

        let mut inventory = self.clone();
        let namespaces = Arc::make_mut(&mut Arc::make_mut(&mut inventory.resources).namespaces);
        if let Some(namespace) = namespaces.get_mut(name) {
            Arc::make_mut(namespace)
                .labels
                .insert(pod_security::ENFORCE.to_owned(), level.to_owned());
        }
        Cow::Owned(inventory)
    }
}

impl PodAdmission {
    pub(in crate::model::inventory) fn of(world: &World<'_>, namespace: &str) -> Self {
        let [quotas, limit_ranges] = [QUOTA, LIMIT_RANGE].map(|kind| {
            world
                .readable_in(kind, namespace)
                .into_iter()
                .flat_map(BTreeMap::values)
                .cloned()
                .collect()
        });
        let priority_classes =
            world.all(PRIORITY_CLASS).map(|class| class.reference().name.clone()).collect();
        Self { quotas, limit_ranges, priority_classes }
    }

    /// Says why one of `count` pods would be refused when they go from one template to another.
    pub(crate) fn refusal(&self, old: &Value, new: &Value, count: u32) -> Option<String> {
        let class = text(new, "/spec/priorityClassName");
        if !class.is_empty()
            && !self.priority_classes.is_empty()
            && self.priority_classes.iter().all(|name| name != class)
        {
            return Some(format!("the PriorityClass {class} does not exist"));
        }
        self.exceeded_range(new).or_else(|| self.exceeded_quota(old, new, count))
    }

    /// Says why a pod would be refused, by the rules that need its whole template.
    pub(crate) fn refusal_of_whole(
        &self,
        template: &Value,
        namespace: &str,
        inventory: &Inventory,
    ) -> Option<String> {
        let level = inventory
            .namespace(namespace)
            .and_then(|namespace| namespace.labels.get(pod_security::ENFORCE));
        if let Some(level) = level
            && let Some(violation) = pod_security::violation(level, template)
        {
            return Some(format!(
                "its namespace enforces the Pod Security level {level}, and it {violation}"
            ));
        }

        for (quota, part, resource, _) in self.quota_entries() {
            if containers(template)
                .iter()
                .any(|container| self.amount(container, part, resource).is_none())
            {
                return Some(format!(
                    "the ResourceQuota {} requires {part}.{resource} of each container",
                    quota.reference().name
                ));
            }
        }
        None
    }

    fn ranges(&self, kind: &'static str) -> impl Iterator<Item = (&Object, &Value)> {
        self.limit_ranges.iter().flat_map(move |range| {
            let limits = list(range.value(), "/spec/limits").iter();
            limits.filter(move |limit| limit["type"] == kind).map(move |limit| (&**range, limit))
        })
    }

    /// Returns the `requests` or the `limits` of a container, as the API server fills them in.
    fn amount(&self, container: &Value, part: &str, resource: &str) -> Option<f64> {
        let resources = &container["resources"];
        let default = if part == "requests" { "defaultRequest" } else { "default" };

        quantity(&resources[part][resource])
            .or_else(|| quantity(&resources["limits"][resource]))
            .or_else(|| {
                self.ranges("Container").find_map(|(_, limit)| quantity(&limit[default][resource]))
            })
    }

    fn total(&self, template: &Value, part: &str, resource: &str) -> f64 {
        containers(template)
            .iter()
            .filter_map(|container| self.amount(container, part, resource))
            .sum()
    }

    fn exceeded_range(&self, template: &Value) -> Option<String> {
        for resource in RESOURCES {
            let of_containers = containers(template).iter().flat_map(|container| {
                let amounts =
                    ["requests", "limits"].map(|part| self.amount(container, part, resource));
                self.ranges("Container").map(move |range| (range, amounts))
            });
            let totals = ["requests", "limits"]
                .map(|part| Some(self.total(template, part, resource)).filter(|sum| *sum > 0.0));

            for ((range, limit), amounts) in
                of_containers.chain(self.ranges("Pod").map(|range| (range, totals)))
            {
                let [least, most] = ["min", "max"].map(|bound| quantity(&limit[bound][resource]));
                let is_outside = |amount: f64| {
                    least.is_some_and(|least| amount < least)
                        || most.is_some_and(|most| amount > most)
                };
                if amounts.into_iter().flatten().any(is_outside) {
                    return Some(format!(
                        "its {resource} is outside the LimitRange {}",
                        range.reference().name
                    ));
                }
            }
        }
        None
    }

    /// Returns each amount that a quota bounds, with its key there. A quota with scopes may not apply to a pod.
    fn quota_entries(&self) -> Vec<(&Object, &'static str, &'static str, String)> {
        let mut entries = Vec::new();
        for quota in &self.quotas {
            let spec = &quota.value()["spec"];
            if !spec["scopes"][0].is_null() || !spec["scopeSelector"].is_null() {
                continue;
            }

            for resource in RESOURCES {
                let keys = [
                    ("requests", resource.to_owned()),
                    ("requests", format!("requests.{resource}")),
                    ("limits", format!("limits.{resource}")),
                ];
                let bounded = keys.into_iter().filter(|(_, key)| !spec["hard"][key].is_null());
                entries.extend(bounded.map(|(part, key)| (&**quota, part, resource, key)));
            }
        }
        entries
    }

    fn exceeded_quota(&self, old: &Value, new: &Value, count: u32) -> Option<String> {
        self.quota_entries().into_iter().find_map(|(quota, part, resource, key)| {
            let hard = quantity(&quota.value()["spec"]["hard"][&key])?;
            let used = quantity(&quota.value()["status"]["used"][&key])?;
            let (before, after) =
                (self.total(old, part, resource), self.total(new, part, resource));

            // The first replacement must fit, and so must the last.
            let growth = (after - before).max((after - before) * f64::from(count));
            let is_exceeded = after > 0.0 && used + growth > hard * (1.0 + ROUNDING);
            is_exceeded.then(|| {
                format!("it would exceed {key} of the ResourceQuota {}", quota.reference().name)
            })
        })
    }
}
