//! Finds the CronWorkflows that reference a template and will run it later.

use super::embedded::{nest_error, nest_fault, nest_note};
use super::expand::expand;
use super::{GROUP, read_nested};
use crate::base::object::Object;
use crate::chaos::{Experiment, Recurrence, ReferencedObjects, Unreadable};

/// Adds the faults that the callers of a template would have with this version of it. Returns true
/// if there is a caller.
///
/// Each run is judged again, but by then no user is present who could fix the template.
pub(super) fn add_faults(
    template: &Object,
    referenced: &ReferencedObjects,
    experiment: &mut Experiment,
) -> Result<bool, Unreadable> {
    let referenced = referenced.with([template]);
    let crons = referenced.all((GROUP, "CronWorkflow"));
    let mut called = false;
    for cron in crons.filter(|cron| references(cron, template, &referenced)) {
        let cron_name = cron.reference().to_string();
        let reading = read_nested(cron, &referenced, 0);
        let reading = reading.map_err(|error| nest_error(&cron_name, error))?;
        let Some(caller) = reading.filter(|caller| !caller.dormant) else {
            continue;
        };
        if !std::mem::replace(&mut called, true) {
            // The callers' faults replace those of the template alone.
            experiment.faults.clear();
        }
        experiment.declared |= caller.declared;
        experiment.faults.extend(caller.faults.into_iter().map(|mut fault| {
            nest_fault(&cron_name, &mut fault);
            fault
        }));
        let notes = caller.notes.into_iter();
        experiment.notes.extend(notes.map(|note| nest_note(&cron_name, note)));
        let refusals = caller.refusals.into_iter();
        let refusals = refusals.map(|error| nest_error(&cron_name, error));
        experiment.refusals.extend(refusals);
        let gap = |recurrence: &Recurrence| recurrence.shortest_gap;
        let schedules = [experiment.schedule.take(), caller.schedule];
        experiment.schedule = schedules.into_iter().flatten().min_by_key(gap);
    }
    Ok(called)
}

/// Returns true if a CronWorkflow references the template.
fn references(cron: &Object, template: &Object, referenced: &ReferencedObjects) -> bool {
    let cron_ref = cron.reference();
    let template_ref = template.reference();
    let cluster = template_ref.kind == "ClusterWorkflowTemplate";
    if !cluster && cron_ref.namespace != template_ref.namespace {
        return false;
    }
    let workflow = cron.spec().get("workflowSpec");
    let expanded = expand(cron, &workflow, referenced);
    expanded.sources.contains(&(cluster, template_ref.name.clone()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn cluster_template_is_referenced_from_any_namespace() {
        let template = |name: &str| {
            let template = json!({
                "apiVersion": "argoproj.io/v1alpha1", "kind": "ClusterWorkflowTemplate",
                "metadata": {"name": name}, "spec": {"templates": []}
            });
            Object::new(template).unwrap()
        };
        let cron = json!({
            "apiVersion": "argoproj.io/v1alpha1", "kind": "CronWorkflow",
            "metadata": {"name": "c", "namespace": "db"},
            "spec": {"workflowSpec": {"workflowTemplateRef": {"name": "t", "clusterScope": true}}}
        });
        let cron = Object::new(cron).unwrap();
        let called = template("t");
        let other = template("other");
        let referenced = ReferencedObjects::NONE.with([&called, &other]);
        assert!(references(&cron, &called, &referenced));
        assert!(!references(&cron, &other, &referenced));
    }
}
