//! Reader for Workflow, whose templates start each other. Everything reachable from the entry is an
//! upper bound on what may run concurrently.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::chaos_spec::{ChaosSpec, SpecFindings, duration_at, namespace};
use super::external::status_check_fault;
use super::kinds::ChaosKind;
use super::lint;
use super::schedule::read_schedule_spec;
use crate::base::calendar::Dialect;
use crate::base::object::{Field, Object};
use crate::chaos::{Fault, Lifetime, Overlap, ReadResult, Recurrence, Unreadable, recurrence};

/// Maximum number of steps that a Workflow may expand to.
const MAX_STEPS: usize = 1_000;

/// Template types that are not experiment kinds.
const CONTROL_TEMPLATE_TYPES: &str = "Task, Serial, Parallel, Suspend, Schedule, StatusCheck";

/// The templates of a Workflow.
struct Templates<'a> {
    fields: Vec<Field<'a>>,
    by_name: BTreeMap<&'a str, usize>,
}

/// Summary of the visits to one template.
#[derive(Default)]
struct TemplateVisits {
    visits: u32,
    /// Maximum duration of a visit, or `None` if any visit is unbounded.
    deadline: Option<Duration>,
}

/// Reads a Workflow.
pub(in crate::chaos) fn read(object: &Object) -> ReadResult {
    let mut findings = SpecFindings::default();
    read_workflow_spec(&object.spec(), namespace(object), &mut findings)?;
    lint::check_last_applied(object, &mut findings);
    Ok(Some(findings.into_experiment(object)))
}

/// Reads the spec of a Workflow and returns its maximum total lifetime.
pub(super) fn read_workflow_spec(
    spec: &Field<'_>,
    namespace: Option<&str>,
    findings: &mut SpecFindings,
) -> Result<Lifetime, Unreadable> {
    let templates = Templates::read(&spec.get("templates"))?;
    let entry = templates.index_of(&spec.get("entry"))?;
    let (reached, lifetime) = templates.reachable_from(entry)?;
    let before = findings.faults.len();
    let mut schedules = Vec::new();
    for (index, field) in templates.fields.iter().enumerate() {
        match reached.get(&index) {
            None => findings.note(field.path(), unreachable_note(field, namespace)),
            Some(template_visits) => {
                let first = findings.faults.len();
                read_step(field, "templateType", namespace, findings)?;
                for fault in findings.faults.iter_mut().skip(first) {
                    template_visits.apply_to(fault);
                }
                note_endless_kill(field, template_visits, first, findings);
                let own = findings.schedule.take();
                // Each additional visit to a template creates another Schedule.
                let duplicate = own.clone().filter(|_| template_visits.visits > 1);
                schedules.extend(own.into_iter().chain(duplicate));
            }
        }
    }
    findings.schedule = merge_recurrences(schedules)?;
    if findings.faults.len() > before {
        for index in reached.keys() {
            note_serial_overlap(&templates.fields[*index], findings)?;
        }
    }
    Ok(lifetime)
}

/// Merges the Schedules of a Workflow into one recurrence. Their runs are not evaluated against
/// each other when they start, so the gap between any two runs has to count here.
fn merge_recurrences(all: Vec<Recurrence>) -> Result<Option<Recurrence>, Unreadable> {
    let schedules = all.iter().flat_map(|it| it.schedules.clone()).collect();
    let Some(fastest) = all.into_iter().min_by_key(|it| it.shortest_gap) else {
        return Ok(None);
    };
    let joined = recurrence::parse_recurrence(schedules, fastest.field, None, Dialect::ChaosMesh)?;
    Ok(Some(Recurrence { time_zone: fastest.time_zone, ..joined }))
}

/// Reads one template or WorkflowNode, without its children. `type_key` is the field that holds its
/// type.
pub(super) fn read_step(
    field: &Field<'_>,
    type_key: &str,
    namespace: Option<&str>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    let kind = field.get(type_key);
    match kind.required_string()? {
        "Serial" | "Parallel" => Ok(()),
        "StatusCheck" => {
            let check_fault = status_check_fault(&field.get("statusCheck"))?;
            let check_fault = check_fault.map(|fault| with_template_deadline(field, fault));
            findings.faults.extend(check_fault);
            Ok(())
        }
        "Suspend" => field.get("deadline").required_string().map(|_| ()),
        "Task" => {
            findings.faults.push(task_fault(field));
            Ok(())
        }
        "Schedule" => read_nested_schedule(&field.get("schedule"), namespace, findings),
        name => {
            let accepted = || {
                kind.unreadable(format!("one of {CONTROL_TEMPLATE_TYPES}, {}", ChaosKind::names()))
            };
            let kind = ChaosKind::named(name).ok_or_else(accepted)?;
            read_experiment_step(kind, field, namespace, findings)
        }
    }
}

fn read_experiment_step(
    kind: &'static ChaosKind,
    field: &Field<'_>,
    namespace: Option<&str>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    let spec = field.get(kind.embedded_field);
    let duration = spec.get("duration");
    if duration.is_set() {
        return Err(duration.unreadable(
            "no duration: in a Workflow, the template's deadline ends the experiment",
        ));
    }
    lint::note_unused_specs(field, kind.embedded_field, findings);
    let first = findings.faults.len();
    ChaosSpec::new(kind, spec, namespace)?.read(findings)?;
    for fault in findings.faults.iter_mut().skip(first) {
        field.get("deadline").path().clone_into(&mut fault.duration_field);
    }
    Ok(())
}

/// Returns the note for a template that is currently unreachable, including what it would do.
fn unreachable_note(field: &Field<'_>, namespace: Option<&str>) -> String {
    let mut findings = SpecFindings::default();
    if let Err(error) = read_step(field, "templateType", namespace, &mut findings) {
        return format!("not reachable from the entry, and invalid: {error}");
    }
    let actions: BTreeSet<&str> = findings.faults.iter().map(|it| it.action.name()).collect();
    let actions: Vec<&str> = actions.into_iter().collect();
    match actions.as_slice() {
        [] => "not reachable from the entry".to_owned(),
        actions => format!(
            "not reachable from the entry, so not evaluated; it would cause {}",
            actions.join(", ")
        ),
    }
}

/// Adds a note that consecutive serial steps overlap.
fn note_serial_overlap(field: &Field<'_>, findings: &mut SpecFindings) -> Result<(), Unreadable> {
    let children = field.get("children");
    let serial = field.get("templateType").string()? == Some("Serial");
    if serial && children.items()?.len() > 1 {
        findings.note(
            children.path(),
            "each step starts while the previous one is still recovering, so all steps count as concurrent",
        );
    }
    Ok(())
}

/// Adds a note for a kill step without a deadline, because the kill does not end the step. The
/// step's faults start at index `first`.
fn note_endless_kill(
    field: &Field<'_>,
    template_visits: &TemplateVisits,
    first: usize,
    findings: &mut SpecFindings,
) {
    let mut own = findings.faults.iter().skip(first);
    if template_visits.deadline.is_none() && own.any(|fault| fault.lifetime == Lifetime::Instant) {
        findings.note(
            field.get("deadline").path(),
            "without a deadline, this step never ends and later steps never start",
        );
    }
}

fn read_nested_schedule(
    spec: &Field<'_>,
    namespace: Option<&str>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    let kind = spec.get("type");
    match kind.required_string()? {
        "Workflow" => return Err(kind.unreadable("an experiment kind: Workflows cannot be nested")),
        "AzureChaos" | "BlockChaos" => findings.note(
            kind.path(),
            "Chaos Mesh 2.8 drops the spec of this kind in a Workflow's Schedule, so it cannot work",
        ),
        _ => {}
    }
    if !spec.get("concurrencyPolicy").is_set() {
        findings.note(
            spec.get("concurrencyPolicy").path(),
            "missing, and not defaulted in a Workflow, so the Schedule is rejected when the step starts",
        );
    }
    read_schedule_spec(spec, namespace, findings)
}

/// Whether a fault of a Workflow comes from one of its Schedule templates.
pub(in crate::chaos) fn recurs(fault: &Fault) -> bool {
    fault.field.contains("].schedule.")
}

/// Returns the fault of a Task template, which runs an arbitrary pod.
fn task_fault(field: &Field<'_>) -> Fault {
    let description = "the Task runs an arbitrary container";
    with_template_deadline(field, Fault::unresolved(field.get("task").path(), description))
}

/// Attributes the duration of a fault to its template's deadline.
fn with_template_deadline(field: &Field<'_>, fault: Fault) -> Fault {
    Fault { duration_field: field.get("deadline").path().to_owned(), ..fault }
}

impl TemplateVisits {
    fn visit(&mut self, deadline: Option<Duration>) {
        self.deadline = match (self.visits, self.deadline, deadline) {
            (0, _, deadline) => deadline,
            (_, Some(one), Some(other)) => Some(one.max(other)),
            _ => None,
        };
        self.visits = self.visits.saturating_add(1);
    }

    /// Limits the lifetime of a fault to the deadlines, and multiplies its overlap by the number of
    /// visits.
    fn apply_to(&self, fault: &mut Fault) {
        fault.later = true;
        fault.overlap = fault.overlap.times(Overlap::AtMost(self.visits));
        fault.lifetime = match (fault.lifetime, self.deadline) {
            (Lifetime::Forever, Some(deadline)) => Lifetime::For(deadline),
            (Lifetime::For(own), Some(deadline)) => Lifetime::For(own.min(deadline)),
            (lifetime, _) => lifetime,
        };
    }
}

impl<'a> Templates<'a> {
    fn read(field: &Field<'a>) -> Result<Self, Unreadable> {
        let fields = field.items()?;
        let mut by_name = BTreeMap::new();
        for (index, field) in fields.iter().enumerate() {
            let name = field.get("name");
            if by_name.insert(name.required_string()?, index).is_some() {
                return Err(name.unreadable("a unique template name"));
            }
        }
        Ok(Self { fields, by_name })
    }

    /// Returns the index of the template that `field` names.
    fn index_of(&self, field: &Field<'_>) -> Result<usize, Unreadable> {
        let index = self.by_name.get(field.required_string()?).copied();
        index.ok_or_else(|| field.unreadable("the name of a template"))
    }

    /// Returns the templates reachable from `entry`, and their maximum total lifetime.
    fn reachable_from(
        &self,
        entry: usize,
    ) -> Result<(BTreeMap<usize, TemplateVisits>, Lifetime), Unreadable> {
        let mut reached: BTreeMap<usize, TemplateVisits> = BTreeMap::new();
        let mut leaves = Vec::new();
        let mut steps = 1;
        let mut pending = vec![(entry, None, Vec::new())];
        while let Some((index, parent_deadline, ancestors)) = pending.pop() {
            let field = &self.fields[index];
            let deadline = min_deadline(parent_deadline, duration_at(&field.get("deadline"))?);
            reached.entry(index).or_default().visit(deadline);
            if !is_group(field)? {
                leaves.push(deadline);
            }
            let children = children(field)?;
            steps += children.len();
            if steps > MAX_STEPS {
                let actual = format!("more than {MAX_STEPS} steps");
                return Err(Unreadable::new(field.path(), actual, "a Workflow with fewer steps"));
            }
            let path: Vec<usize> = ancestors.into_iter().chain([index]).collect();
            for child in children {
                let index = self.index_of(&child)?;
                if path.contains(&index) {
                    return Err(child.unreadable("a template that does not form a cycle"));
                }
                pending.push((index, deadline, path.clone()));
            }
        }
        let total = leaves
            .into_iter()
            .try_fold(Duration::ZERO, |sum, deadline| Some(sum.saturating_add(deadline?)));
        let own = reached.get(&entry).and_then(|template_visits| template_visits.deadline);
        let lifetime = min_deadline(total, own).map_or(Lifetime::Forever, Lifetime::For);
        Ok((reached, lifetime))
    }
}

/// Whether a template only groups other templates, and ends when they do.
fn is_group(field: &Field<'_>) -> Result<bool, Unreadable> {
    let kind = field.get("templateType").required_string()?;
    Ok(["Serial", "Parallel"].contains(&kind))
}

/// Returns the fields that name the templates that this template may start.
fn children<'a>(field: &Field<'a>) -> Result<Vec<Field<'a>>, Unreadable> {
    if is_group(field)? {
        return field.get("children").items();
    }
    if field.get("templateType").required_string()? != "Task" {
        return Ok(Vec::new());
    }
    let branches = field.get("conditionalBranches").items()?;
    Ok(branches.iter().map(|branch| branch.get("target")).collect())
}

fn min_deadline(one: Option<Duration>, other: Option<Duration>) -> Option<Duration> {
    match (one, other) {
        (Some(one), Some(other)) => Some(one.min(other)),
        (one, other) => one.or(other),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn workflow_with_too_many_steps_is_rejected() {
        let is_read = |steps: usize| {
            // The parent template counts as a step too.
            let children = vec!["a"; steps - 1];
            let templates = json!([
                {"name": "all", "templateType": "Serial", "children": children},
                {"name": "a", "templateType": "Suspend", "deadline": "1s"}
            ]);
            let workflow = json!({
                "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
                "metadata": {"name": "x", "namespace": "db"},
                "spec": {"entry": "all", "templates": templates}
            });
            read(&Object::new(workflow).unwrap()).is_ok()
        };
        assert!(is_read(MAX_STEPS));
        assert!(!is_read(MAX_STEPS + 1));
    }

    /// Returns the shortest gap between runs of a Workflow that starts Schedules with these cron
    /// expressions. Equal expressions share one template.
    fn gap(steps: &[&str]) -> Duration {
        let kill = json!({"action": "pod-kill", "mode": "one", "selector": {}});
        let template = |tick: &str| {
            json!({"name": tick, "templateType": "Schedule",
                "schedule": {"schedule": tick, "type": "PodChaos", "podChaos": kill}})
        };
        let ticks: BTreeSet<&str> = steps.iter().copied().collect();
        let mut templates: Vec<Value> = ticks.into_iter().map(template).collect();
        templates.push(json!({"name": "all", "templateType": "Parallel", "children": steps}));
        let workflow = json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
            "metadata": {"name": "x", "namespace": "db"},
            "spec": {"entry": "all", "templates": templates}
        });
        let read = read(&Object::new(workflow).unwrap()).unwrap().unwrap();
        read.schedule.unwrap().shortest_gap
    }

    #[test]
    fn shortest_gap_spans_all_schedules_of_a_workflow() {
        let hour = Duration::from_hours(1);
        assert_eq!(gap(&["0 * * * *"]), hour);
        let hourly: Vec<String> = (0..12).map(|at| format!("{} * * * *", at * 5)).collect();
        let hourly: Vec<&str> = hourly.iter().map(String::as_str).collect();
        assert_eq!(gap(&hourly), Duration::from_mins(5));
        assert_eq!(gap(&["0 1 * * *", "TZ=Asia/Tokyo 0 11 * * *"]), hour);
    }

    #[test]
    fn schedule_started_twice_has_zero_gap() {
        assert_eq!(gap(&["@every 1h"]), Duration::from_hours(1));
        assert_eq!(gap(&["@every 1h", "@every 1h"]), Duration::ZERO);
    }
}
