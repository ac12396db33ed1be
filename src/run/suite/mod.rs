//! ExperimentSuites. This file validates one and selects its databases. `experiments` expands it,
//! `progress` finds the next step of one database, and `plan` decides what the controller does.

pub(crate) mod experiments;
pub(crate) mod progress;
pub(crate) mod plan;

use std::collections::BTreeSet;
use std::time::Duration;

use super::sanctioned::CompiledExperiment;
use crate::api::experiment::suite::{ExperimentSuiteSpec, StepSpec};
use crate::base::object::{Field, Object, Unreadable};
use crate::base::selector::LabelSelector;
use crate::base::selector_text::{is_dns_label, read_namespaces, read_valid};
use crate::chaos::ReferencedObjects;
use crate::guard::policy::{self, did_you_mean, nearest};
use crate::model::inventory::{Group, GroupId, Inventory};
use experiments::BUILT_IN_STEPS;

pub(crate) const KIND: &str = "ExperimentSuite";
/// Label with the name of the suite, on its experiments and on the runs that it starts.
pub(crate) const SUITE_LABEL: &str = "firebreak.dev/suite";
/// Annotation that keeps a database or a namespace out of all suites.
pub(crate) const SKIP_ANNOTATION: &str = "firebreak.dev/skip-suites";

const MIN_PERIOD: Duration = Duration::from_mins(10);
/// Fields of an experiment that the suite decides.
const RESERVED_FIELDS: [&str; 8] = [
    "concurrency",
    "database",
    "history",
    "jitter",
    "schedules",
    "stopAfterFailures",
    "suspend",
    "workload",
];

/// A valid ExperimentSuite.
pub(crate) struct Suite {
    pub(crate) name: String,
    uid: String,
    generation: Option<i64>,
    author: Option<String>,
    pub(crate) spec: ExperimentSuiteSpec,
    namespaces: LabelSelector,
    labels: LabelSelector,
}

impl Suite {
    pub(crate) fn compile(object: &Object) -> Result<Self, Vec<Unreadable>> {
        policy::compile_spec(object, |object, spec| {
            let selector = object.spec().get("selector");
            let suite = Self {
                name: object.reference().name.clone(),
                uid: object.uid().unwrap_or_default().to_owned(),
                generation: object.generation(),
                author: object.annotation(crate::base::identity::AUTHOR).map(str::to_owned),
                spec,
                namespaces: read_namespaces(&selector.get("namespaces"))?,
                labels: read_valid(&selector.get("labels")).map_err(|error| vec![error])?,
            };
            let errors = suite.errors(object);
            if errors.is_empty() { Ok(suite) } else { Err(errors) }
        })
    }

    fn errors(&self, object: &Object) -> Vec<Unreadable> {
        let spec = &self.spec;
        let field = object.spec();
        let rules = [
            (
                object.root().get("metadata").get("name"),
                is_dns_label(&self.name),
                "at most 63 lower-case letters, digits and '-'",
            ),
            (field.get("every"), spec.every.0 >= MIN_PERIOD, "at least 10m"),
            (field.get("steps"), (1..=8).contains(&spec.steps.len()), "1 to 8 steps"),
            (field.get("maxOpenRuns"), (1..=20).contains(&self.max_open_runs()), "1 to 20"),
            (
                field.get("selector").get("engines"),
                !spec.selector.engines.iter().any(Vec::is_empty),
                "at least one engine; omit the field to select all",
            ),
            (
                field.get("selector").get("except"),
                spec.selector.except.iter().all(|entry| {
                    entry.split_once('/').is_some_and(|(namespace, name)| {
                        is_dns_label(namespace) && !name.is_empty() && !name.contains('/')
                    })
                }),
                "entries of the form NAMESPACE/NAME",
            ),
        ];
        let mut errors: Vec<Unreadable> = rules
            .into_iter()
            .filter(|(_, is_valid, _)| !is_valid)
            .map(|(field, _, expected)| field.unreadable(expected))
            .collect();
        let mut names = BTreeSet::new();
        for (step, field) in
            spec.steps.iter().zip(field.get("steps").items().unwrap_or_default()).take(8)
        {
            if names.insert(&step.name) && is_dns_label(&step.name) && step.name.len() <= 20 {
                errors.extend(self.step_errors(step, &field));
            } else {
                errors.push(
                    field.get("name").unreadable(
                        "a unique name of at most 20 lower-case letters, digits and '-'",
                    ),
                );
            }
        }
        errors
    }

    /// A step is valid if its experiment is valid for some kind of database.
    fn step_errors(&self, step: &StepSpec, field: &Field<'_>) -> Vec<Unreadable> {
        let own = field.get("experiment");
        if step.experiment.iter().any(|fields| !fields.is_object()) {
            return vec![own.unreadable("fields of a SanctionedExperiment's spec")];
        }
        if let Some(reserved) = RESERVED_FIELDS.iter().map(|name| own.get(name)).find(Field::is_set)
        {
            return vec![reserved.unreadable("nothing, because the suite decides this")];
        }
        if !(BUILT_IN_STEPS.contains(&&*step.name)
            || own.get("native").is_set()
            || own.get("template").is_set())
        {
            let hint = did_you_mean(nearest(&step.name, BUILT_IN_STEPS.iter().copied()));
            let expected = format!(
                "one of {}, unless experiment has native or template{hint}",
                BUILT_IN_STEPS.join(", ")
            );
            return vec![field.get("name").unreadable(expected)];
        }
        let fewest = self
            .samples(step)
            .iter()
            .map(|sample| {
                CompiledExperiment::compile(sample, ReferencedObjects::NONE)
                    .err()
                    .unwrap_or_default()
            })
            .min_by_key(Vec::len);
        let relocate = |error: Unreadable| Unreadable {
            field: error.field.replacen("spec", own.path(), 1),
            ..error
        };
        fewest.into_iter().flatten().map(relocate).collect()
    }

    pub(crate) fn max_open_runs(&self) -> usize {
        self.spec.max_open_runs.unwrap_or(1)
    }

    fn is_excepted(&self, group: &Group) -> bool {
        let mut entries = self.spec.selector.except.iter();
        entries.any(|entry| entry.split_once('/') == Some((&group.namespace, &group.name)))
    }

    /// Returns the selected databases that have not opted out.
    pub(crate) fn select<'i>(&self, inventory: &'i Inventory) -> Vec<(GroupId, &'i Group)> {
        let is_selected = |group: &Group| {
            let (Some(database), Some(namespace)) =
                (&group.database, inventory.namespace(&group.namespace))
            else {
                return false;
            };
            let skips = [
                group.annotations.get(SKIP_ANNOTATION),
                namespace.annotations.get(SKIP_ANNOTATION).map(String::as_str),
            ];
            database.holds_data()
                && !group.is_scratch
                && !self.is_excepted(group)
                && is_readable(group, inventory)
                && skips.into_iter().flatten().all(|value| value == "false")
                && self.namespaces.matches(&namespace.labels)
                && self.labels.matches(&group.labels)
                && self
                    .spec
                    .selector
                    .engines
                    .iter()
                    .all(|engines| engines.contains(&database.engine))
        };
        inventory.groups().filter(|(_, group)| is_selected(group)).collect()
    }
}

/// Whether the resource of a database can be listed. If not, it may have opted out.
fn is_readable(group: &Group, inventory: &Inventory) -> bool {
    inventory.list_error(&group.api_group, &group.kind).is_none()
}

/// Returns the UID of the suite that owns an experiment.
pub(crate) fn owner_of(experiment: &Object) -> Option<&str> {
    let owners = experiment.at(&["metadata", "ownerReferences"])?.as_array()?;
    owners.iter().find(|owner| owner["kind"] == KIND)?["uid"].as_str()
}

/// Joins validation errors into one message.
pub(crate) fn join_errors(errors: &[Unreadable]) -> String {
    errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
}
