//! Suggests changes that would get a denied request allowed. Each suggestion is verified first: the
//! changed object is parsed, measured and evaluated like any other.

use std::time::Duration;

use serde_json::Value;

use super::{JudgeContext, parse};
use crate::api::reason_traits::Fix;
use crate::base::calendar::duration::{format_duration, parse_duration};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::{Experiment, Fault, FaultTarget, Lifetime, Target, Tool};
use crate::guard::policy::{Enforcement, Violation};
use crate::model::inventory::SelectionTime;

/// A new value for one field.
#[derive(Debug, Clone, PartialEq)]
pub struct Change {
    /// Path of the field.
    pub field: String,
    /// The verified value.
    pub value: Value,
}

impl Change {
    fn new(field: &str, value: impl Into<Value>) -> Self {
        Self { field: field.to_owned(), value: value.into() }
    }
}

/// A set of changes with which the request would be allowed.
#[derive(Debug, Clone, PartialEq)]
pub struct Suggestion {
    /// The changes, which must be applied together.
    pub changes: Vec<Change>,
}

fn fix_of(violation: &Violation) -> Fix {
    violation.reason.traits().fix
}

/// Maximum number of targets for which each is first reduced on its own, before all are reduced
/// together.
const MAX_SEPARATE_TARGETS: usize = 3;

/// Maximum duration to suggest so that an experiment ends before a window closes, in minutes.
const MAX_SUGGESTED_MINUTES: u64 = 24 * 60;

/// Returns the smallest change of counts and durations with which the object would not be denied,
/// if there is one.
pub(super) fn suggest(
    context: JudgeContext<'_>,
    experiment: &Experiment,
    object: &Object,
    violations: &[Violation],
) -> Option<Suggestion> {
    let denied: Vec<&Violation> = violations.iter().filter(|it| is_denying(it)).collect();
    let fixes: Vec<Fix> = denied.iter().copied().map(fix_of).collect();
    if fixes.contains(&Fix::Other) {
        return None;
    }
    let trial = Trial { context, object };
    let mut changes = Vec::new();
    if fixes.contains(&Fix::ShorterDuration) {
        changes = trial.shorten(experiment, &denied)?;
    }
    if fixes.contains(&Fix::FewerPods) {
        return trial.reduce_pods(experiment, &changes);
    }
    trial.allows(&changes).then_some(Suggestion { changes })
}

fn is_denying(violation: &Violation) -> bool {
    violation.enforcement == Enforcement::Deny && violation.exempted_by.is_none()
}

/// An object and the context in which changes to it are evaluated.
#[derive(Clone, Copy)]
struct Trial<'a> {
    context: JudgeContext<'a>,
    object: &'a Object,
}

impl Trial<'_> {
    /// Returns the denying violations of the object with these changes, or `None` if the changed
    /// object cannot be parsed.
    fn denying_violations(self, changes: &[Change]) -> Option<Vec<Violation>> {
        let changed = apply(self.object, changes)?;
        let experiment = parse::read(self.context, &changed).ok()??;
        // CEL rules read the object from the request.
        let request = Request { object: Some(changed), ..self.context.request.clone() };
        let context = JudgeContext { request: &request, ..self.context };
        let mut violations = context.evaluate(&experiment).1.violations;
        violations.retain(is_denying);
        Some(violations)
    }

    fn allows(self, changes: &[Change]) -> bool {
        !changes.is_empty()
            && self.denying_violations(changes).is_some_and(|remaining| remaining.is_empty())
    }

    /// Returns changes that shorten durations enough to satisfy every time limit.
    fn shorten(self, experiment: &Experiment, denied: &[&Violation]) -> Option<Vec<Change>> {
        let bounds = denied.iter().filter(|violation| fix_of(violation) == Fix::ShorterDuration);
        let bound = bounds.filter_map(|it| parse_duration(&it.permitted).ok()).min();
        let is_too_long = |changes: &[Change]| {
            let remaining = self.denying_violations(changes);
            remaining.is_none_or(|all| {
                all.iter().any(|violation| fix_of(violation) == Fix::ShorterDuration)
            })
        };
        let minutes = |count: u64| Duration::from_secs(count * 60);
        let within = bound.map(|bound| duration_changes(experiment, bound));
        if let Some(changes) = within.filter(|changes| !is_too_long(changes)) {
            return Some(changes);
        }
        // A closing window does not report a maximum duration, so search for the time that is left.
        let max = bound.map_or(MAX_SUGGESTED_MINUTES, |bound| bound.as_secs() / 60);
        let best = largest_below(max.saturating_add(1), |count| {
            let changes = duration_changes(experiment, minutes(count));
            (!is_too_long(&changes)).then_some(changes)
        });
        best.filter(|changes| !changes.is_empty())
    }

    /// Suggests the largest allowed number of pods below the current one.
    fn reduce_pods(self, experiment: &Experiment, changes: &[Change]) -> Option<Suggestion> {
        let targets = self.targets(experiment);
        let separate = if targets.len() <= MAX_SEPARATE_TARGETS { targets.len() } else { 0 };
        let mut groups: Vec<&[SizedTarget]> = targets.chunks(1).take(separate).collect();
        groups.push(&targets);
        groups.into_iter().find_map(|draws| {
            let max = draws.iter().map(SizedTarget::max_draws).max()?;
            largest_below(max, |count| {
                let reduced = draws.iter().flat_map(|draws| draws.at_most(count));
                let changes: Vec<Change> = changes.iter().cloned().chain(reduced).collect();
                self.allows(&changes).then_some(Suggestion { changes })
            })
        })
    }

    /// Returns the distinct targets of the experiment that have yet to draw their pods.
    fn targets(self, experiment: &Experiment) -> Vec<SizedTarget<'_>> {
        let mut distinct: Vec<SizedTarget> = Vec::new();
        let all = experiment.faults.iter().flat_map(targets);
        for target in all.filter(|it| !it.is_recorded()) {
            let draws = SizedTarget::of(target, self.context, experiment.tool);
            if !distinct.iter().any(|other| other.target.mode_field == target.mode_field) {
                distinct.push(draws);
            }
        }
        distinct
    }
}

fn targets(fault: &Fault) -> Vec<&Target> {
    match &fault.aim {
        FaultTarget::Pods(target) => vec![target],
        FaultTarget::Cut { from, to } => vec![from, to],
        FaultTarget::Each { .. }
        | FaultTarget::Nodes(_)
        | FaultTarget::Isolation(_)
        | FaultTarget::Unknown(_) => Vec::new(),
    }
}

/// Returns the result of `attempt` for the largest count in `1..denied` for which it succeeds. A
/// smaller count never does more harm, so a binary search works.
fn largest_below<T>(mut denied: u64, attempt: impl Fn(u64) -> Option<T>) -> Option<T> {
    let mut allowed = 0;
    let mut best = None;
    while denied > allowed + 1 {
        let middle = allowed + (denied - allowed) / 2;
        match attempt(middle) {
            Some(result) => (allowed, best) = (middle, Some(result)),
            None => denied = middle,
        }
    }
    best
}

/// Returns changes that set the duration to `bound` for each fault that lasts longer and has a
/// duration field.
fn duration_changes(experiment: &Experiment, bound: Duration) -> Vec<Change> {
    let mut changes: Vec<Change> = Vec::new();
    for fault in &experiment.faults {
        let longer = match fault.lifetime {
            Lifetime::For(duration) => duration > bound,
            Lifetime::Forever => true,
            Lifetime::Instant | Lifetime::Never => false,
        };
        let change = Change::new(&fault.duration_field, format_duration(bound));
        if longer && !change.field.is_empty() && !changes.contains(&change) {
            changes.push(change);
        }
    }
    changes
}

/// A target and the size of the list that it draws from.
struct SizedTarget<'a> {
    target: &'a Target,
    listed: usize,
    tool: Tool,
}

impl<'a> SizedTarget<'a> {
    fn of(target: &'a Target, context: JudgeContext<'_>, tool: Tool) -> Self {
        let listed = |view| context.inventory.select(&target.selection, view).listed;
        Self { target, listed: listed(SelectionTime::Now).max(listed(SelectionTime::Later)), tool }
    }

    fn max_draws(&self) -> u64 {
        u64::try_from(self.target.mode.max_draws(self.listed)).unwrap_or(u64::MAX)
    }

    /// Returns the changes that make the target draw at most `count` pods, keeping the current mode
    /// if it can express that.
    fn at_most(&self, count: u64) -> Vec<Change> {
        if self.max_draws() <= count {
            return Vec::new();
        }
        let value = |number: u64| Change::new(&self.target.value_field, number.to_string());
        match self.target.mode.max_value_for(count, self.listed) {
            Some(number) => vec![value(number)],
            None if self.tool == Tool::ChaosMesh => {
                vec![Change::new(&self.target.mode_field, "fixed"), value(count)]
            }
            None => Vec::new(),
        }
    }
}

/// Returns the object with the changes applied, or `None` if the parent of a field does not exist.
#[must_use]
pub fn apply(object: &Object, changes: &[Change]) -> Option<Object> {
    let mut value = object.value().clone();
    for change in changes {
        let (parent, key) = change.field.rsplit_once('.')?;
        let pointer = format!("/{}", parent.replace(['.', '['], "/").replace(']', ""));
        let parent = value.pointer_mut(&pointer)?.as_object_mut()?;
        parent.insert(key.to_owned(), change.value.clone());
    }
    let changed = Object::new(value).ok()?;
    Some(changed.in_namespace(&object.reference().namespace))
}
