//! Reads the faults of the objects that are embedded in a workflow.

use std::collections::BTreeSet;

use serde_json::Value;

use super::gather::{Found, Gathered, Verb};
use super::scope::UNTOLD;
use super::{GROUP, is_one, read_within};
use crate::fault::{
    self, Aim, Experiment, Fault, LITMUS, Note, Overlap, Reading, Recurrence, Surroundings,
    Unreadable,
};
use crate::object::Object;

/// Kinds that other objects in the same workflow may reference.
const REFERRED_TO: &[(&str, &str)] = &[
    (LITMUS, "ChaosExperiment"),
    (GROUP, "WorkflowTemplate"),
    (GROUP, "ClusterWorkflowTemplate"),
];

/// A fault of a step.
pub(super) struct Carried {
    pub(super) fault: Fault,
    /// True if the step lasts at least as long as the fault.
    pub(super) waits: bool,
}

/// Faults, notes and errors found in a workflow.
#[derive(Default)]
pub(super) struct Cargo {
    pub(super) faults: Vec<Carried>,
    pub(super) notes: Vec<Note>,
    pub(super) refusals: Vec<Unreadable>,
    /// Schedule of the embedded objects; the most frequent if there are several.
    pub(super) schedule: Option<Recurrence>,
    /// True if anything in the workflow declares itself as chaos.
    pub(super) declared: bool,
}

/// Reader of the objects that are embedded in a workflow.
pub(super) struct Carrier {
    /// Referenced objects, including those that the workflow itself applies.
    surroundings: Surroundings,
    /// Namespace and name of the ChaosExperiments and templates that depend on run-time values.
    untold: BTreeSet<(String, String)>,
    /// True if the workflow is declared or suspected to be chaos for another reason.
    suspicious: bool,
}

impl Carrier {
    pub(super) fn new(gathered: &Gathered, around: &Surroundings, suspicious: bool) -> Self {
        let applied = gathered.found.iter().filter(|it| it.verb == Verb::Apply);
        let is_referred_to = |it: &&Found| {
            REFERRED_TO
                .iter()
                .any(|(group, kind)| it.object.is(group, kind))
        };
        let definitions: Vec<&Found> = applied.filter(is_referred_to).collect();
        let key = |it: &Found| {
            let reference = it.object.reference();
            (reference.namespace.clone(), reference.name.clone())
        };
        let untold = definitions.iter().filter(|it| it.untold);
        Self {
            untold: untold.map(|it| key(it)).collect(),
            surroundings: around.with(definitions.iter().map(|it| &it.object)),
            suspicious,
        }
    }

    /// Adds the faults of applying, patching or deleting an embedded object.
    pub(super) fn carry(&self, found: &Found, cargo: &mut Cargo) -> Result<(), Unreadable> {
        match found.verb {
            Verb::Get => Ok(()),
            Verb::Delete => {
                self.delete(found, cargo);
                Ok(())
            }
            Verb::Patch => {
                self.patch(found, cargo);
                Ok(())
            }
            Verb::Apply => self.apply(found, cargo),
        }
    }

    fn apply(&self, found: &Found, cargo: &mut Cargo) -> Result<(), Unreadable> {
        let untold = found.untold || self.runs_something_untold(&found.object);
        let reference = found.object.reference();
        let nameless = [&reference.group, &reference.kind];
        let nameless = nameless.iter().any(|name| name.contains(UNTOLD));
        match (self.read(found), untold) {
            (Ok(None), _) if self.suspicious && nameless => cargo.untold(found),
            (Ok(None), _) => {}
            (Ok(Some(experiment)), false) => cargo.take(found, experiment),
            (Ok(Some(experiment)), true) => {
                let harmless = experiment.faults.is_empty();
                if !harmless && (experiment.declared || self.suspicious) {
                    cargo.declared |= experiment.declared;
                    cargo.untold(found);
                }
            }
            (Err(_), true) => cargo.untold(found),
            (Err(error), false) => return Err(error_inside(&found.path, error)),
        }
        Ok(())
    }

    fn read(&self, found: &Found) -> Reading {
        if is_one(&found.object) {
            read_within(
                &found.object,
                &self.surroundings,
                found.depth.saturating_add(1),
            )
        } else {
            fault::read(&found.object, &self.surroundings)
        }
    }

    /// Returns true for a ChaosEngine that runs a ChaosExperiment which depends on run-time values.
    fn runs_something_untold(&self, object: &Object) -> bool {
        let experiments = object.value().pointer("/spec/experiments");
        let experiments = experiments.and_then(Value::as_array).into_iter().flatten();
        let mut names = experiments.filter_map(|it| it.get("name")?.as_str());
        let namespace = &object.reference().namespace;
        object.is(LITMUS, "ChaosEngine")
            && names.any(|name| {
                let hides = |(place, it): &(String, String)| {
                    (place == namespace || place.contains(UNTOLD)) && it == name
                };
                self.untold.iter().any(hides)
            })
    }

    /// Adds the faults of a deletion. Deleting a chaos object only ends its chaos.
    fn delete(&self, found: &Found, cargo: &mut Cargo) {
        if fault::is_of_a_tool(&found.object) {
            return;
        }
        match fault::read_removal(&found.object, None) {
            Ok(Some(_)) if found.untold || found.object.reference().name.contains(UNTOLD) => {
                cargo.untold(found);
            }
            Ok(Some(experiment)) => cargo.take(found, experiment),
            Ok(None) if !self.suspicious => {}
            Ok(None) | Err(_) => {
                cargo.doubt(found, "the effect of this deletion cannot be determined")
            }
        }
    }

    fn patch(&self, found: &Found, cargo: &mut Cargo) {
        let state = found.object.value().pointer("/spec/engineState");
        if state.and_then(Value::as_str) == Some("stop") {
            return;
        }
        if fault::is_of_a_tool(&found.object) {
            let kind = &found.object.reference().kind;
            let what = format!(
                "this step patches a {kind}; the result is judged when the patch is applied"
            );
            cargo.doubt(found, &what);
            cargo.declared = true;
        } else if self.suspicious {
            cargo.doubt(found, "the effect of this patch cannot be determined");
        }
    }
}

impl Cargo {
    /// Adds a fault of the workflow itself.
    pub(super) fn push(&mut self, fault: Fault) {
        self.faults.push(Carried {
            fault,
            waits: false,
        });
    }

    fn doubt(&mut self, found: &Found, what: &str) {
        let fault = Fault::untold(found.path.clone(), what);
        self.add(fault, found.runs, found.waits);
    }

    fn add(&mut self, mut fault: Fault, runs: Overlap, waits: bool) {
        fault.overlap = fault.overlap.times(runs);
        fault.later = true;
        self.faults.push(Carried { fault, waits });
    }

    fn untold(&mut self, found: &Found) {
        self.declared |= fault::is_of_a_tool(&found.object);
        let kind = &found.object.reference().kind;
        self.doubt(found, &format!(
            "this {kind} depends on values that are only known when the workflow runs; it is judged when it is created"
        ));
    }

    /// Merges the experiment of an embedded object into the findings.
    fn take(&mut self, found: &Found, experiment: Experiment) {
        let path = &found.path;
        for mut fault in experiment.faults {
            move_inside(path, &mut fault);
            self.add(fault, found.runs, found.waits);
        }
        let notes = experiment.notes.into_iter();
        self.notes.extend(notes.map(|note| note_inside(path, note)));
        let refusals = experiment.refusals.into_iter();
        self.refusals
            .extend(refusals.map(|error| error_inside(path, error)));
        let gap = |recurrence: &Recurrence| recurrence.shortest_gap;
        let schedules = [self.schedule.take(), experiment.schedule];
        self.schedule = schedules.into_iter().flatten().min_by_key(gap);
        self.declared |= experiment.declared;
    }

    /// Adds an unknown fault for a container that depends on run-time values.
    pub(super) fn run_untold(&mut self, path: &str, runs: Overlap) {
        let what = "this container depends on values that are only known when the workflow runs";
        self.add(Fault::untold(path, what), runs, true);
    }

    /// Adds the faults of the container at `path`, except those of manifests in its script, which
    /// were already added.
    pub(super) fn run(&mut self, path: &str, experiment: Experiment, runs: Overlap) {
        let target = |fault: &Fault| {
            let mut bare = fault.clone();
            rename(&mut bare, String::clear);
            (bare.action, bare.aim)
        };
        let inside = format!("{path}.");
        let carried = self
            .faults
            .iter()
            .filter(|it| it.fault.field.starts_with(&inside));
        let carried: Vec<_> = carried.map(|it| target(&it.fault)).collect();
        for fault in experiment
            .faults
            .into_iter()
            .filter(|it| !carried.contains(&target(it)))
        {
            self.add(fault, runs, true);
        }
        self.notes.extend(experiment.notes);
        self.refusals.extend(experiment.refusals);
        self.declared |= experiment.declared;
    }
}

/// Returns the path of a field nested in the string at `path`.
fn inside(path: &str, field: &str) -> String {
    format!("{path}: {field}")
}

pub(super) fn note_inside(path: &str, note: Note) -> Note {
    Note {
        field: inside(path, &note.field),
        ..note
    }
}

pub(super) fn error_inside(path: &str, error: Unreadable) -> Unreadable {
    Unreadable {
        field: inside(path, &error.field),
        ..error
    }
}

pub(super) fn move_inside(path: &str, fault: &mut Fault) {
    rename(fault, |field| *field = inside(path, field));
}

/// Applies `change` to every field path in a fault.
pub(super) fn rename(fault: &mut Fault, mut change: impl FnMut(&mut String)) {
    change(&mut fault.field);
    change(&mut fault.duration_field);
    let targets = match &mut fault.aim {
        Aim::Pods(target) | Aim::Each { target, .. } => vec![target],
        Aim::Cut { from, to } => vec![from, to],
        Aim::Nodes(nodes) => {
            change(&mut nodes.field);
            Vec::new()
        }
        Aim::Isolation(_) | Aim::Unknown(_) => Vec::new(),
    };
    for target in targets {
        change(&mut target.mode_field);
        change(&mut target.value_field);
        change(&mut target.selector_field);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::gather::gather;
    use super::super::piece::Piece;
    use super::*;

    #[test]
    fn what_only_the_run_knows_is_in_doubt_in_a_workflow_of_chaos() {
        let cases: &[(&str, &str, &str, &[bool])] = &[
            ("delete", "Pod", "pg-0", &[false]),
            ("delete", "Pod", UNTOLD, &[true]),
            ("delete", "ConfigMap", "x", &[true]),
            ("apply", "ConfigMap", "x", &[]),
            ("apply", UNTOLD, "x", &[true]),
        ];
        for (action, kind, name, in_doubt) in cases {
            let manifest = format!("apiVersion: v1\nkind: {kind}\nmetadata:\n  name: {name}\n");
            let piece = Piece {
                path: "spec.templates[0]".to_owned(),
                content: json!({"resource": {"action": action, "manifest": manifest}}),
                runs: Overlap::AtMost(1),
            };
            let gathered = gather(&[piece], "db", 0).unwrap();
            let mut cargo = Cargo::default();
            let carrier = Carrier::new(&gathered, Surroundings::NONE, true);
            carrier.carry(&gathered.found[0], &mut cargo).unwrap();
            let aims = cargo.faults.iter().map(|it| &it.fault.aim);
            let doubts: Vec<bool> = aims.map(|aim| matches!(aim, Aim::Unknown(_))).collect();
            assert_eq!(doubts, *in_doubt, "{action} {kind} {name}");
        }
    }

    #[test]
    fn an_engine_runs_a_definition_of_its_own_namespace() {
        let engine = Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "metadata": {"name": "x", "namespace": "db"},
            "spec": {"experiments": [{"name": "pod-delete"}]}
        }))
        .unwrap();
        for (namespace, name, runs) in [
            ("db", "pod-delete", true),
            ("db", "disk-fill", false),
            ("web", "pod-delete", false),
            (UNTOLD, "pod-delete", true),
        ] {
            let carrier = Carrier {
                surroundings: Surroundings::default(),
                untold: BTreeSet::from([(namespace.to_owned(), name.to_owned())]),
                suspicious: false,
            };
            let found = carrier.runs_something_untold(&engine);
            assert_eq!(found, runs, "{namespace} {name}");
        }
    }
}
