//! Finds the CronWorkflows that reference a template and will run it later.

use super::carrier::{error_inside, move_inside, note_inside};
use super::unfold::unfold;
use super::{GROUP, read_within};
use crate::fault::{Experiment, Recurrence, Surroundings, Unreadable};
use crate::object::Object;

/// Adds the faults that the callers of a template would have with this version of it. Returns true
/// if there is a caller.
///
/// Each run is judged again, but by then no user is present who could fix the template.
pub(super) fn add(
    template: &Object,
    surroundings: &Surroundings,
    experiment: &mut Experiment,
) -> Result<bool, Unreadable> {
    let surroundings = surroundings.with([template]);
    let crons = surroundings.all((GROUP, "CronWorkflow"));
    let mut called = false;
    for cron in crons.filter(|cron| calls(cron, template, &surroundings)) {
        let place = cron.reference().to_string();
        let read = read_within(cron, &surroundings, 0);
        let read = read.map_err(|error| error_inside(&place, error))?;
        let Some(caller) = read.filter(|caller| !caller.dormant) else {
            continue;
        };
        if !std::mem::replace(&mut called, true) {
            // The callers' faults replace those of the template alone.
            experiment.faults.clear();
        }
        experiment.declared |= caller.declared;
        experiment
            .faults
            .extend(caller.faults.into_iter().map(|mut fault| {
                move_inside(&place, &mut fault);
                fault
            }));
        let notes = caller.notes.into_iter();
        experiment
            .notes
            .extend(notes.map(|note| note_inside(&place, note)));
        let refusals = caller.refusals.into_iter();
        let refusals = refusals.map(|error| error_inside(&place, error));
        experiment.refusals.extend(refusals);
        let gap = |recurrence: &Recurrence| recurrence.shortest_gap;
        let schedules = [experiment.schedule.take(), caller.schedule];
        experiment.schedule = schedules.into_iter().flatten().min_by_key(gap);
    }
    Ok(called)
}

/// Returns true if a CronWorkflow references the template.
fn calls(cron: &Object, template: &Object, surroundings: &Surroundings) -> bool {
    let (cron_at, template_at) = (cron.reference(), template.reference());
    let cluster = template_at.kind == "ClusterWorkflowTemplate";
    if !cluster && cron_at.namespace != template_at.namespace {
        return false;
    }
    let workflow = cron.spec().get("workflowSpec");
    let unfolded = unfold(cron, &workflow, surroundings);
    unfolded.uses.contains(&(cluster, template_at.name.clone()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_template_of_the_cluster_is_called_from_any_namespace_that_refers_to_it() {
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
        let (called, other) = (template("t"), template("other"));
        let surroundings = Surroundings::NONE.with([&called, &other]);
        assert!(calls(&cron, &called, &surroundings));
        assert!(!calls(&cron, &other, &surroundings));
    }
}
