//! Judges existing objects as if they were created now, for example under different policies.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::{Assessment, Decision, Guard, Verdict, explain, judge};
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::chaos::Experiment;
use crate::guard::blast;
use crate::guard::policy::{self, Evaluation, PolicyCase, PolicySet, Violation};
use crate::model::inventory::Inventory;

/// Judges the creation of an object that may already exist. The existing copy is not counted as a
/// concurrent experiment.
#[must_use]
pub(crate) fn judge_again(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> Verdict {
    let creates = request.operation == Operation::Create;
    let object = request.object.as_ref().filter(|_| creates);
    let others = object.map(|object| inventory.without(object));
    judge(others.as_deref().unwrap_or(inventory), policies, request, now)
}

/// Evaluates an experiment that has no chaos object. Returns the violations and the names of the
/// policies that applied.
#[must_use]
pub(crate) fn evaluate_experiment(
    experiment: &Experiment,
    request: &Request,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> (Vec<Violation>, BTreeSet<String>) {
    let verdict = judge_without_object(experiment.clone(), request, inventory, policies, now);
    (verdict.violations, verdict.policies)
}

/// Judges an experiment that has no chaos object.
pub(crate) fn judge_without_object(
    experiment: Experiment,
    request: &Request,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Verdict {
    let inventory = &*policies.isolate(inventory);
    let blast = blast::measure(&experiment, inventory);
    let case = PolicyCase { request, experiment: &experiment, blast: &blast, inventory, now };
    let evaluation = Evaluation::of(policies, &case);
    let verdict = Verdict::of(request, evaluation.violations).by(Guard::Chaos);
    let mut warnings: Vec<Advice> =
        explain::exemption_warnings(&verdict).map(Advice::from).collect();
    if verdict.decision != Decision::Deny {
        warnings.extend(policy::caveats(&case, policies, &verdict.violations));
    }
    Verdict {
        warnings,
        policies: evaluation.policies,
        headline: explain::headline(&experiment, &blast, inventory),
        assessment: Some(Box::new(Assessment { experiment, blast })),
        ..verdict
    }
}

/// Returns the object without its status, as its author applied it. The status that the chaos tool
/// has written since would be treated as forged.
#[must_use]
pub(crate) fn without_status(object: Object) -> Object {
    let mut value = object.value().clone();
    let status = value.as_object_mut().and_then(|it| it.remove("status"));
    if status.is_none() {
        return object;
    }
    let namespace = &object.reference().namespace;
    let stripped = Object::new(value).map(|it| it.in_namespace(namespace));
    stripped.unwrap_or(object)
}

/// Splits objects into those whose controlling owner is also in the list, such as the runs of a
/// schedule, and the rest. The owner is judged instead of its children.
#[must_use]
pub(crate) fn partition_owned<T>(
    objects: Vec<T>,
    object_of: impl Fn(&T) -> &Object,
) -> (Vec<T>, Vec<T>) {
    let name = |object: &Object| {
        let it = object.reference();
        [&it.namespace, &it.kind, &it.name].map(Clone::clone)
    };
    let names: BTreeSet<[String; 3]> = objects.iter().map(|it| name(object_of(it))).collect();
    let is_owned = |it: &T| {
        let object = object_of(it);
        let namespace = &object.reference().namespace;
        object.controller().is_some_and(|(kind, name)| {
            names.contains(&[namespace.as_str(), kind, name].map(str::to_owned))
        })
    };
    objects.into_iter().partition(is_owned)
}
