//! Reader for Workflow, whose templates start each other. Everything reachable from the entry is an
//! upper bound on what may run concurrently.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::elsewhere::request;
use super::kinds::Kind;
use super::lint;
use super::schedule::schedule;
use super::site::{Found, Site, duration_at, namespace};
use crate::calendar::Dialect;
use crate::fault::{Fault, Lifetime, Overlap, Reading, Recurrence, Unreadable, rhythm};
use crate::object::{Field, Object};

/// Maximum number of steps that a Workflow may expand to.
const MOST_STEPS: usize = 1_000;

/// Template types that are not experiment kinds.
const STEPS: &str = "Task, Serial, Parallel, Suspend, Schedule, StatusCheck";

/// The templates of a Workflow.
struct Templates<'a> {
    fields: Vec<Field<'a>>,
    by_name: BTreeMap<&'a str, usize>,
}

/// Summary of the visits to one template.
#[derive(Default)]
struct Reach {
    visits: u32,
    /// Maximum duration of a visit, or `None` if any visit is unbounded.
    end: Option<Duration>,
}

/// Reads a Workflow.
pub(in crate::fault) fn read(object: &Object) -> Reading {
    let mut found = Found::default();
    expand(&object.spec(), namespace(object), &mut found)?;
    lint::last_applied(object, &mut found);
    Ok(Some(found.experiment(object)))
}

/// Reads the spec of a Workflow and returns its maximum total lifetime.
pub(super) fn expand(
    spec: &Field<'_>,
    namespace: Option<&str>,
    found: &mut Found,
) -> Result<Lifetime, Unreadable> {
    let templates = Templates::read(&spec.get("templates"))?;
    let entry = templates.named(&spec.get("entry"))?;
    let (reached, span) = templates.reach(entry)?;
    let before = found.faults.len();
    let mut schedules = Vec::new();
    for (index, field) in templates.fields.iter().enumerate() {
        match reached.get(&index) {
            None => found.note(field.path(), aside(field, namespace)),
            Some(reach) => {
                let first = found.faults.len();
                step(field, "templateType", namespace, found)?;
                for fault in found.faults.iter_mut().skip(first) {
                    reach.bound(fault);
                }
                note_endless_kill(field, reach, first, found);
                let own = found.schedule.take();
                // Each additional visit to a template creates another Schedule.
                let again = own.clone().filter(|_| reach.visits > 1);
                schedules.extend(own.into_iter().chain(again));
            }
        }
    }
    found.schedule = side_by_side(schedules)?;
    if found.faults.len() > before {
        for index in reached.keys() {
            note_neighbours(&templates.fields[*index], found)?;
        }
    }
    Ok(span)
}

/// Merges the Schedules of a Workflow into one recurrence. Their runs are not evaluated against
/// each other when they start, so the gap between any two runs has to count here.
fn side_by_side(all: Vec<Recurrence>) -> Result<Option<Recurrence>, Unreadable> {
    let schedules = all.iter().flat_map(|it| it.schedules.clone()).collect();
    let Some(fastest) = all.into_iter().min_by_key(|it| it.shortest_gap) else {
        return Ok(None);
    };
    let joined = rhythm::recurrence(schedules, fastest.field, None, Dialect::ChaosMesh)?;
    Ok(Some(Recurrence {
        time_zone: fastest.time_zone,
        ..joined
    }))
}

/// Reads one template or WorkflowNode, without its children. `type_key` is the field that holds its
/// type.
pub(super) fn step(
    field: &Field<'_>,
    type_key: &str,
    namespace: Option<&str>,
    found: &mut Found,
) -> Result<(), Unreadable> {
    let kind = field.get(type_key);
    match kind.required_text()? {
        "Serial" | "Parallel" => Ok(()),
        "StatusCheck" => {
            let asked = request(&field.get("statusCheck"))?;
            let asked = asked.map(|fault| ended_with(field, fault));
            found.faults.extend(asked);
            Ok(())
        }
        "Suspend" => field.get("deadline").required_text().map(|_| ()),
        "Task" => {
            found.faults.push(task(field));
            Ok(())
        }
        "Schedule" => nested_schedule(&field.get("schedule"), namespace, found),
        name => {
            let accepted = || kind.unreadable(format!("one of {STEPS}, {}", Kind::names()));
            let kind = Kind::named(name).ok_or_else(accepted)?;
            experiment(kind, field, namespace, found)
        }
    }
}

fn experiment(
    kind: &'static Kind,
    field: &Field<'_>,
    namespace: Option<&str>,
    found: &mut Found,
) -> Result<(), Unreadable> {
    let spec = field.get(kind.embed);
    let duration = spec.get("duration");
    if duration.is_set() {
        return Err(duration.unreadable(
            "no duration: in a Workflow, the template's deadline ends the experiment",
        ));
    }
    lint::unused_specs(field, kind.embed, found);
    let first = found.faults.len();
    Site::new(kind, spec, namespace)?.read(found)?;
    for fault in found.faults.iter_mut().skip(first) {
        field
            .get("deadline")
            .path()
            .clone_into(&mut fault.duration_field);
    }
    Ok(())
}

/// Returns the note for a template that is currently unreachable, including what it would do.
fn aside(field: &Field<'_>, namespace: Option<&str>) -> String {
    let mut found = Found::default();
    if let Err(problem) = step(field, "templateType", namespace, &mut found) {
        return format!("not reachable from the entry, and invalid: {problem}");
    }
    let actions: BTreeSet<&str> = found.faults.iter().map(|it| it.action.name()).collect();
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
fn note_neighbours(field: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let children = field.get("children");
    let serial = field.get("templateType").text()? == Some("Serial");
    if serial && children.items()?.len() > 1 {
        found.note(
            children.path(),
            "each step starts while the previous one is still recovering, so all steps count as concurrent",
        );
    }
    Ok(())
}

/// Adds a note for a kill step without a deadline, because the kill does not end the step. The
/// step's faults start at index `first`.
fn note_endless_kill(field: &Field<'_>, reach: &Reach, first: usize, found: &mut Found) {
    let mut own = found.faults.iter().skip(first);
    if reach.end.is_none() && own.any(|fault| fault.lifetime == Lifetime::Instant) {
        found.note(
            field.get("deadline").path(),
            "without a deadline, this step never ends and later steps never start",
        );
    }
}

fn nested_schedule(
    spec: &Field<'_>,
    namespace: Option<&str>,
    found: &mut Found,
) -> Result<(), Unreadable> {
    let kind = spec.get("type");
    match kind.required_text()? {
        "Workflow" => return Err(kind.unreadable("an experiment kind: Workflows cannot be nested")),
        "AzureChaos" | "BlockChaos" => found.note(
            kind.path(),
            "Chaos Mesh 2.8 drops the spec of this kind in a Workflow's Schedule, so it cannot work",
        ),
        _ => {}
    }
    if !spec.get("concurrencyPolicy").is_set() {
        found.note(
            spec.get("concurrencyPolicy").path(),
            "missing, and not defaulted in a Workflow, so the Schedule is rejected when the step starts",
        );
    }
    schedule(spec, namespace, found)
}

/// Whether a fault of a Workflow comes from one of its Schedule templates.
pub(in crate::fault) fn recurs(fault: &Fault) -> bool {
    fault.field.contains("].schedule.")
}

/// Returns the fault of a Task template, which runs an arbitrary pod.
fn task(field: &Field<'_>) -> Fault {
    let what = "the Task runs an arbitrary container";
    ended_with(field, Fault::untold(field.get("task").path(), what))
}

/// Attributes the duration of a fault to its template's deadline.
fn ended_with(field: &Field<'_>, fault: Fault) -> Fault {
    Fault {
        duration_field: field.get("deadline").path().to_owned(),
        ..fault
    }
}

impl Reach {
    fn visit(&mut self, end: Option<Duration>) {
        self.end = match (self.visits, self.end, end) {
            (0, _, end) => end,
            (_, Some(one), Some(other)) => Some(one.max(other)),
            _ => None,
        };
        self.visits = self.visits.saturating_add(1);
    }

    /// Limits the lifetime of a fault to the deadlines, and multiplies its overlap by the number of
    /// visits.
    fn bound(&self, fault: &mut Fault) {
        fault.later = true;
        fault.overlap = fault.overlap.times(Overlap::AtMost(self.visits));
        fault.lifetime = match (fault.lifetime, self.end) {
            (Lifetime::Forever, Some(end)) => Lifetime::For(end),
            (Lifetime::For(own), Some(end)) => Lifetime::For(own.min(end)),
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
            if by_name.insert(name.required_text()?, index).is_some() {
                return Err(name.unreadable("a unique template name"));
            }
        }
        Ok(Self { fields, by_name })
    }

    /// Returns the index of the template that `field` names.
    fn named(&self, field: &Field<'_>) -> Result<usize, Unreadable> {
        let index = self.by_name.get(field.required_text()?).copied();
        index.ok_or_else(|| field.unreadable("the name of a template"))
    }

    /// Returns the templates reachable from `entry`, and their maximum total lifetime.
    fn reach(&self, entry: usize) -> Result<(BTreeMap<usize, Reach>, Lifetime), Unreadable> {
        let mut reached: BTreeMap<usize, Reach> = BTreeMap::new();
        let mut leaves = Vec::new();
        let mut steps = 1;
        let mut pending = vec![(entry, None, Vec::new())];
        while let Some((index, above_ends, above)) = pending.pop() {
            let field = &self.fields[index];
            let end = shorter(above_ends, duration_at(&field.get("deadline"))?);
            reached.entry(index).or_default().visit(end);
            if !holds_steps(field)? {
                leaves.push(end);
            }
            let children = children(field)?;
            steps += children.len();
            if steps > MOST_STEPS {
                let found = format!("more than {MOST_STEPS} steps");
                return Err(Unreadable::new(
                    field.path(),
                    found,
                    "a Workflow with fewer steps",
                ));
            }
            let path: Vec<usize> = above.into_iter().chain([index]).collect();
            for child in children {
                let index = self.named(&child)?;
                if path.contains(&index) {
                    return Err(child.unreadable("a template that does not form a cycle"));
                }
                pending.push((index, end, path.clone()));
            }
        }
        let total = leaves
            .into_iter()
            .try_fold(Duration::ZERO, |sum, end| Some(sum.saturating_add(end?)));
        let own = reached.get(&entry).and_then(|reach| reach.end);
        let span = shorter(total, own).map_or(Lifetime::Forever, Lifetime::For);
        Ok((reached, span))
    }
}

/// Whether a template only groups other templates, and ends when they do.
fn holds_steps(field: &Field<'_>) -> Result<bool, Unreadable> {
    let kind = field.get("templateType").required_text()?;
    Ok(["Serial", "Parallel"].contains(&kind))
}

/// Returns the fields that name the templates that this template may start.
fn children<'a>(field: &Field<'a>) -> Result<Vec<Field<'a>>, Unreadable> {
    if holds_steps(field)? {
        return field.get("children").items();
    }
    if field.get("templateType").required_text()? != "Task" {
        return Ok(Vec::new());
    }
    let branches = field.get("conditionalBranches").items()?;
    Ok(branches.iter().map(|branch| branch.get("target")).collect())
}

fn shorter(one: Option<Duration>, other: Option<Duration>) -> Option<Duration> {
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
    fn a_workflow_of_too_many_steps_is_not_read() {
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
        assert!(is_read(MOST_STEPS));
        assert!(!is_read(MOST_STEPS + 1));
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
    fn schedules_in_one_workflow_are_as_far_apart_as_any_two_of_their_runs() {
        let hour = Duration::from_hours(1);
        assert_eq!(gap(&["0 * * * *"]), hour);
        let hourly: Vec<String> = (0..12).map(|at| format!("{} * * * *", at * 5)).collect();
        let hourly: Vec<&str> = hourly.iter().map(String::as_str).collect();
        assert_eq!(gap(&hourly), Duration::from_mins(5));
        assert_eq!(gap(&["0 1 * * *", "TZ=Asia/Tokyo 0 11 * * *"]), hour);
    }

    #[test]
    fn a_schedule_that_a_workflow_starts_twice_may_strike_twice_at_once() {
        assert_eq!(gap(&["@every 1h"]), Duration::from_hours(1));
        assert_eq!(gap(&["@every 1h", "@every 1h"]), Duration::ZERO);
    }
}
